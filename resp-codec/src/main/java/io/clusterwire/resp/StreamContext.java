package io.clusterwire.resp;

import static io.clusterwire.resp.ReplicationReader.UNKNOWN_DATABASE;

import io.netty.buffer.ByteBuf;

/** What the commands of a replication stream or AOF set for later commands: the database and the open transaction. */
final class StreamContext {
    private boolean inTransaction;
    private int database = UNKNOWN_DATABASE;
    /** The database after the last command outside a transaction. */
    private int committedDatabase = UNKNOWN_DATABASE;

    /** Sets the database before the first command. */
    void startIn(int first) {
        database = first;
        committedDatabase = first;
    }

    /** Applies the command that a reader has just read from a buffer. */
    void apply(RespRequestReader command, ByteBuf in) {
        if (isNamed(command, in, "select")) {
            database = command.argumentCount() == 2
                    ? database(in, command.argumentIndex(1), command.argumentLength(1))
                    : UNKNOWN_DATABASE;
        } else if (!inTransaction) {
            inTransaction = isNamed(command, in, "multi");
        } else if (isNamed(command, in, "discard")) {
            inTransaction = false;
            database = committedDatabase;
        } else {
            inTransaction = !isNamed(command, in, "exec");
        }
        committedDatabase = inTransaction ? committedDatabase : database;
    }

    boolean inTransaction() {
        return inTransaction;
    }

    int database() {
        return database;
    }

    int committedDatabase() {
        return committedDatabase;
    }

    /** Returns the database that decimal digits name, or {@link ReplicationReader#UNKNOWN_DATABASE} for other bytes. */
    static int database(ByteBuf in, int index, int length) {
        long number = 0;
        for (int i = 0; i < length; i++) {
            int digit = in.getByte(index + i) - '0';
            number = 10 * number + digit;
            if (digit < 0 || digit > 9 || number > Integer.MAX_VALUE) {
                return UNKNOWN_DATABASE;
            }
        }
        return length == 0 ? UNKNOWN_DATABASE : (int) number;
    }

    private static boolean isNamed(RespRequestReader command, ByteBuf in, String name) {
        boolean same = command.argumentLength(0) == name.length();
        for (int i = 0; same && i < name.length(); i++) {
            same = (in.getByte(command.argumentIndex(0) + i) | 0x20) == name.charAt(i);
        }
        return same;
    }
}
