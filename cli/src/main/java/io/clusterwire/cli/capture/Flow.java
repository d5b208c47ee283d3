package io.clusterwire.cli.capture;

import tools.jackson.core.JsonGenerator;

/** One direction of a TCP connection. */
public record Flow(Address from, Address to) implements Comparable<Flow> {
    /** Keeps hash tables fast if a capture has many flows with one hash code. */
    @Override
    public int compareTo(Flow other) {
        return from.equals(other.from) ? to.compareTo(other.to) : from.compareTo(other.from);
    }

    /** Returns the other direction. */
    public Flow reversed() {
        return new Flow(to, from);
    }

    /** Writes the members {@code from} and {@code to}. */
    public void write(JsonGenerator json) {
        json.writeStringProperty("from", from.toString());
        json.writeStringProperty("to", to.toString());
    }

    @Override
    public String toString() {
        return from + " > " + to;
    }
}
