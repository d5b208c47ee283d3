package io.clusterwire.cli.resp;

import io.clusterwire.cli.capture.Stamp;
import io.clusterwire.resp.RespAggregate;
import io.clusterwire.resp.RespText;
import io.clusterwire.resp.RespType;
import io.clusterwire.resp.RespValue;
import java.util.List;
import java.util.Locale;

/**
 * A command, reply or push in a capture.
 *
 * @param value the message; if it is not whole, an aggregate of the strings at its start, which can be empty
 * @param whole false if it was cut or is too large
 * @param memory an estimate of the bytes that it takes
 */
record Message(RespValue value, boolean whole, Stamp stamp, long memory) {
    private static final int OVERHEAD = 64;
    /** Less than any message takes. */
    private static final int PLACEHOLDER_MEMORY = 2 * OVERHEAD;

    static Message of(RespValue value, boolean whole, Stamp stamp, int length) {
        List<RespValue> children = value instanceof RespAggregate aggregate ? aggregate.children() : List.of(value);
        // Nested values are not counted: each has at least 3 bytes.
        int parts = children.stream().allMatch(RespText.class::isInstance) ? children.size() : length / 3;
        return new Message(value, whole, stamp, length + OVERHEAD * (3L + parts));
    }

    /** Returns the elements: the name and the arguments, if this is a command. */
    List<RespValue> words() {
        return value instanceof RespAggregate aggregate ? aggregate.children() : List.of();
    }

    /** Returns an element in lower case; empty if it is absent or not a string. */
    String word(int index) {
        return index < words().size() ? lowerCase(words().get(index)) : "";
    }

    static String lowerCase(RespValue value) {
        return value instanceof RespText text ? text.text().toLowerCase(Locale.ROOT) : "";
    }

    boolean is(String name, String subcommand) {
        return word(0).equals(name) && word(1).equals(subcommand);
    }

    boolean hasCommandShape() {
        return value.type() == RespType.ARRAY
                && !words().isEmpty()
                && words().stream().allMatch(word -> word instanceof RespText && word.type() == RespType.BULK_STRING);
    }

    /** Returns a command that was not captured, or is {@code malformed}. It keeps the place of its reply. */
    static Message placeholder(boolean malformed, Stamp stamp) {
        return new Message(RespAggregate.array(), malformed, stamp, PLACEHOLDER_MEMORY);
    }

    /** Returns whether this is a {@link #placeholder}, and not an empty request, which gets no reply. */
    boolean isPlaceholder() {
        return memory == PLACEHOLDER_MEMORY;
    }

    /** Returns a small stand-in for a command with secrets, by which its result can be masked later. */
    Message standIn() {

        return of(
                is("acl", "genpass") ? RespAggregate.array(words().get(0), words().get(1)) : RespAggregate.array(),
                false,
                stamp,
                0);
    }

    Message with(RespValue other) {
        return new Message(other, whole, stamp, memory);
    }
}
