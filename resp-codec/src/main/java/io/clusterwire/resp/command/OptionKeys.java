package io.clusterwire.resp.command;

import static io.clusterwire.resp.command.CommandCursor.BAD_ARGUMENTS;

/**
 * Finds the keys of commands with options, by reading the options as the server does when it executes the command. Key
 * specifications cannot do that: options come in any order and may be repeated, and a value may look like an option.
 */
final class OptionKeys {
    /** Result of {@link #find} for all other commands. */
    static final int OTHER_COMMAND = Integer.MIN_VALUE;

    private OptionKeys() {}

    /** Adds the keys of a command to the cursor, which has none yet. Returns their number or a negative result. */
    static int find(String name, CommandCursor command) {
        return switch (name) {
            case "sort" -> sort(command);
            case "sort_ro" -> addKeys(command, 0);
            case "georadius" -> geoRadius(command, 6);
            case "georadiusbymember" -> geoRadius(command, 5);
            case "xreadgroup" -> readGroup(command);
            case "migrate" -> migrate(command);
            case "exec" -> conditions(command);
            default -> OTHER_COMMAND;
        };
    }

    /** {@code SORT key [BY pattern] [LIMIT offset count] [GET pattern]… [ASC|DESC] [ALPHA] [STORE key]}. */
    private static int sort(CommandCursor command) {
        int count = command.argumentCount();
        int store = 0;
        for (int i = 2; i + 1 < count; i++) {
            if (command.isWord(i, "limit")) {
                i += 2;
            } else if (command.isWord(i, "get") || command.isWord(i, "by")) {
                i++;
            } else if (command.isWord(i, "store")) {
                store = ++i;
            }
        }
        return addKeys(command, store);
    }

    /** The last STORE or STOREDIST counts. The values of all other options are numbers. */
    private static int geoRadius(CommandCursor command, int firstOption) {
        int store = 0;
        for (int i = firstOption; i + 1 < command.argumentCount(); i++) {
            if (command.isWord(i, "store") || command.isWord(i, "storedist")) {
                store = ++i;
            }
        }
        return addKeys(command, store);
    }

    /** Adds argument 1, and the destination unless it is 0. */
    private static int addKeys(CommandCursor command, int destination) {
        if (command.argumentCount() < 2) {
            return BAD_ARGUMENTS;
        }
        int keys = command.addKey(1);
        return destination == 0 ? keys : command.addKey(destination);
    }

    /** {@code XREADGROUP option… STREAMS key… id…}. Only the two values of GROUP are not numbers. */
    private static int readGroup(CommandCursor command) {
        int count = command.argumentCount();
        int streams = 1;
        while (streams < count && !command.isWord(streams, "streams")) {
            streams += command.isWord(streams, "group") ? 3 : 1;
        }
        int keys = (count - streams - 1) / 2;
        for (int key = 1; key <= keys; key++) {
            command.addKey(streams + key);
        }
        return keys > 0 ? keys : BAD_ARGUMENTS;
    }

    /** {@code MIGRATE host port key|"" db timeout [option…] [AUTH password | AUTH2 user password] [KEYS key…]}. */
    private static int migrate(CommandCursor command) {
        int count = command.argumentCount();
        for (int i = 6; i < count; i++) {
            if (i + 1 < count && command.isWord(i, "keys")) {
                for (int key = i + 1; key < count && command.length(3) == 0; key++) {
                    command.addKey(key);
                }
                return command.keyCount() == 0 ? BAD_ARGUMENTS : command.keyCount();
            }
            i += command.isWord(i, "auth") ? 1 : command.isWord(i, "auth2") ? 2 : 0;
        }
        return count > 5 ? command.addKey(3) : BAD_ARGUMENTS;
    }

    /** {@code EXEC [IFEQ key value | IFNE key value | NX key | XX key]…}, from Valkey 9.2 on. */
    private static int conditions(CommandCursor command) {
        int i = 1;
        while (i < command.argumentCount()) {
            boolean hasValue = command.isWord(i, "ifeq") || command.isWord(i, "ifne");
            int next = i + (hasValue ? 3 : 2);
            if (next > command.argumentCount() || !(hasValue || command.isWord(i, "nx") || command.isWord(i, "xx"))) {
                break; // The command itself reports that.
            }
            command.addKey(i + 1);
            i = next;
        }
        return command.keyCount();
    }
}
