package io.clusterwire.testkit.internal.data;

/** Receives what commands have changed, as commands that bring a replica to the same state. */
@FunctionalInterface
public interface Effects {
    /**
     * Receives a command. A replica runs it with time 0, see {@link DataCommands#execute}.
     *
     * @param command name and arguments; not to be changed
     */
    void add(byte[]... command);
}
