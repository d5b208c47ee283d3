package io.clusterwire.resp;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A reply or push as an object. Immutable, with its own bytes, and equal to values with the same content. {@link RespText} and {@link RespScalar} have no
 * children, a {@link RespAggregate} has, and a {@link RespAttributed} is a value with attributes. There are no other types.
 *
 * <p>{@link #toString()} returns a value in this notation, and {@link #parse} reads it:
 *
 * <pre>
 * +"text"  -"text"          simple string, simple error
 * $"text"  !"text"          bulk string, bulk error
 * ="txt""text"              verbatim string, with its format
 * $?["one", "two"]          streamed string, with its chunks
 * :1  ,1.5  (123  #t        integer, double, big number, boolean
 * nil  $nil  *nil           null of RESP3, the two nulls of RESP2
 * *[a, b]  ~[a, b]  &gt;[a, b] array, set, push
 * %{k =&gt; v, k =&gt; v}         map, in the order received, keys may repeat
 * *?[a, b]  ~?[a]  %?{}     the same, sent without a count
 * |{k =&gt; v} a               the value a with an attribute
 * </pre>
 *
 * <p>Doubles have the digits that {@link RespWriter} writes. Bytes outside 0x20 to 0x7e are written as {@code \r}, {@code \n}, {@code \t} or {@code \xHH}; a
 * backslash precedes quotes and backslashes.
 *
 * <p>No method is recursive, so that deep nesting causes no stack overflow.
 */
public sealed interface RespValue permits RespText, RespScalar, RespAggregate, RespAttributed {
    /** {@return the type of the value; attributes are ignored} */
    RespType type();

    /** {@return the attributes of the value in order, usually none} */
    default List<RespAggregate> attributes() {
        return List.of();
    }

    /** {@return the value without its attributes} */
    default RespValue bare() {
        return this;
    }

    /** {@return whether it is one of the three nulls} */
    default boolean isNull() {
        return type().isNull();
    }

    /** {@return whether it is a simple or bulk error} */
    default boolean isError() {
        return type().isError();
    }

    /**
     * {@return the bytes of a string, an error or a big number as UTF-8 text} Invalid UTF-8 is replaced; attributes are ignored.
     *
     * @throws IllegalStateException if the value has another type
     */
    default String text() {
        throw new IllegalStateException("text of " + type() + " (expected: a string, an error or a big number)");
    }

    /**
     * {@return the value of an integer} Attributes are ignored.
     *
     * @throws IllegalStateException if the value has another type; for an error, its cause is an
     *     {@link ErrorReplyException}
     */
    default long longValue() {
        throw new IllegalStateException(
                "integer value of " + type() + " (expected: INTEGER)" + (isError() ? ": " + text() : ""),
                isError() ? new ErrorReplyException(ErrorReply.of(text())) : null);
    }

    /** {@return the value in the notation above} */
    @Override
    String toString();

    /**
     * {@return the value that a text in the notation above describes}
     *
     * @param notation exactly one value
     * @throws IllegalArgumentException if the text is something else; the message contains the position
     */
    static RespValue parse(String notation) {
        return new NotationParser(notation).value();
    }

    /**
     * {@return a copy of a reply that another client, such as Jedis or Lettuce, has returned as Java objects}
     * A {@code byte[]}, {@code CharSequence} (as UTF-8) or {@code BigDecimal} gives a bulk string, a {@code BigInteger}
     * a big number, and another {@code Number} an integer or a double. A {@code Map} or a non-empty collection of
     * {@code Map.Entry} gives a map, a {@code Set} a set, and another {@code Collection} an array.
     *
     * @param value one of these types, a {@code Boolean} or null; the same applies to each element
     * @throws IllegalArgumentException for another type, a cycle, or nesting beyond {@link RespLimits#DEFAULT}
     */
    static RespValue ofJava(@Nullable Object value) {
        return JavaValues.convert(value);
    }
}
