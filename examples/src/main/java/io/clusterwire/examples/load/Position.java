package io.clusterwire.examples.load;

/** Where a command starts in the input. Commands and lines count from 1, the offset in bytes from 0. */
record Position(long command, long line, long offset) {
    @Override
    public String toString() {
        return "command " + command + " (line " + line + ", byte " + offset + ")";
    }
}
