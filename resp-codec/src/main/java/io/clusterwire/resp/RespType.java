package io.clusterwire.resp;

/**
 * The types of tokens and values: those of RESP2 and RESP3, the parts of streamed values, and {@link #NEED_MORE}.
 *
 * <p>The RESP3 specification, revision 1.6, defines no others.
 */
public enum RespType {
    /** No token: more bytes are needed. */
    NEED_MORE(0),
    /** {@code +text}: a line without CR and LF. */
    SIMPLE_STRING('+'),
    /** {@code -text}: an error in a line. */
    SIMPLE_ERROR('-'),
    /** {@code :n}: a signed 64-bit integer. */
    INTEGER(':'),
    /** {@code $n}: a string of any bytes, which the specification calls blob string; or the header of a streamed string. */
    BULK_STRING('$'),
    /** {@code $-1}: the null of RESP2 in place of a string. */
    NULL_BULK_STRING('$'),
    /** {@code *n}: an array, counted or streamed. */
    ARRAY('*'),
    /** {@code *-1}: the null of RESP2 in place of an array. */
    NULL_ARRAY('*'),
    /** {@code _}: the null of RESP3. */
    NULL('_'),
    /** {@code ,d}: a double, with infinities and NaN. */
    DOUBLE(','),
    /** {@code #t} or {@code #f}. */
    BOOLEAN('#'),
    /** {@code !n}: an error of any bytes, even CR and LF. */
    BULK_ERROR('!'),
    /** {@code =n}: a string with a format of three bytes, such as {@code txt}. */
    VERBATIM_STRING('='),
    /** {@code (n}: an integer of any size. */
    BIG_NUMBER('('),
    /** {@code %n}: pairs of keys and values, counted or streamed. */
    MAP('%'),
    /** {@code ~n}: a set, counted or streamed; members may repeat. */
    SET('~'),
    /** {@code |n}: pairs that describe the value after them. */
    ATTRIBUTE('|'),
    /** {@code >n}: a message that is not a reply; its first element is its kind. */
    PUSH('>'),
    /** {@code ;n}: a part of a streamed string. */
    CHUNK(';'),
    /** {@code .} or {@code ;0}: the end of a streamed aggregate or string. */
    END('.');

    private static final RespType[] BY_TOKEN = new RespType[128];

    static {
        for (RespType type : values()) {
            BY_TOKEN[type.wireByte] = type;
        }
        BY_TOKEN['$'] = BULK_STRING;
        BY_TOKEN['*'] = ARRAY;
        BY_TOKEN[TokenReader.NULL_STRING] = NULL_BULK_STRING;
        BY_TOKEN[TokenReader.NULL_ARRAY] = NULL_ARRAY;
    }

    private final byte wireByte;

    RespType(int wireByte) {
        this.wireByte = (byte) wireByte;
    }

    /** {@return the first byte of such a token; 0 for {@link #NEED_MORE}} */
    public byte wireByte() {
        return wireByte;
    }

    /** {@return the type of a {@linkplain TokenReader#type token}} */
    static RespType ofToken(int token) {
        return BY_TOKEN[token];
    }

    /** {@return whether RESP2 has a type with this first byte} */
    static boolean isResp2(int head) {
        return head == '$' || head == '*' || head == ':' || head == '+' || head == '-';
    }

    /** {@return whether it is one of the three nulls} */
    public boolean isNull() {
        return this == NULL || this == NULL_BULK_STRING || this == NULL_ARRAY;
    }

    /** {@return whether it is a simple or bulk error} */
    public boolean isError() {
        return this == SIMPLE_ERROR || this == BULK_ERROR;
    }

    /** {@return whether its token has bytes that the caller can read in place} */
    boolean isText() {
        return switch (this) {
            case SIMPLE_STRING, SIMPLE_ERROR, BULK_STRING, BULK_ERROR, VERBATIM_STRING, BIG_NUMBER, DOUBLE, CHUNK ->
                true;
            default -> false;
        };
    }

    /** {@return whether it has keys and values: map and attribute} */
    boolean isPairs() {
        return this == MAP || this == ATTRIBUTE;
    }

    /** {@return whether it contains other values: array, set, map, push and attribute} */
    public boolean isAggregate() {
        return switch (this) {
            case ARRAY, SET, MAP, PUSH, ATTRIBUTE -> true;
            default -> false;
        };
    }
}
