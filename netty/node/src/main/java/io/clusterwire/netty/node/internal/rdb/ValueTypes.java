package io.clusterwire.netty.node.internal.rdb;

/** The first byte of a value in the RDB format. Redis and Valkey agree on the numbers up to 21. */
final class ValueTypes {
    static final int LIST = 1;
    static final int SET = 2;
    static final int HASH = 4;
    /** With binary scores. */
    static final int SORTED_SET = 5;

    static final int SET_INTEGERS = 11;
    static final int HASH_LISTPACK = 16;
    static final int SORTED_SET_LISTPACK = 17;
    /** A quicklist, whose nodes are listpacks or single large elements. */
    static final int LIST_NODES = 18;

    static final int SET_LISTPACK = 20;
    /** Valkey 9: each field is followed by its value and its expiry. */
    static final int VALKEY_HASH_EXPIRY = 22;
    /** Redis 7.4: the earliest expiry comes first, and each field follows its expiry. */
    static final int REDIS_HASH_EXPIRY = 24;
    /** Redis 7.4: the earliest expiry, and a listpack of fields, values and expiries. A hash keeps this form when no field expires any more. */
    static final int REDIS_HASH_LISTPACK_EXPIRY = 25;
    /** From this version of the format on, the numbers are Valkey's own. */
    static final int FIRST_VALKEY_VERSION = 80;

    private ValueTypes() {}
}
