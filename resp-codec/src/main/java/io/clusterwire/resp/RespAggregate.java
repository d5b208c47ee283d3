package io.clusterwire.resp;

import java.util.AbstractList;
import java.util.List;
import java.util.Map;
import java.util.RandomAccess;
import org.jspecify.annotations.Nullable;

/**
 * An array, set, map, push or attribute: a value that contains others. Immutable. The pairs of a map are kept in the order received, and keys may repeat.
 */
public final class RespAggregate implements RespValue {
    private static final RespValue[] NOTHING = {};

    private final RespType type;
    private final boolean streamed;
    /** The children; of a map or attribute, alternating keys and values. */
    private final RespValue[] children;

    RespAggregate(RespType type, boolean streamed, RespValue[] owned) {
        this.type = type;
        this.streamed = streamed;
        this.children = owned.length == 0 ? NOTHING : owned;
    }

    /**
     * {@return an array}
     *
     * @param elements its elements, copied
     */
    public static RespAggregate array(RespValue... elements) {
        return of(RespType.ARRAY, false, List.of(elements));
    }

    /**
     * {@return a set, whose members may repeat}
     *
     * @param elements its elements, copied
     */
    public static RespAggregate set(RespValue... elements) {
        return of(RespType.SET, false, List.of(elements));
    }

    /**
     * {@return a map}
     *
     * @param keysAndValues alternating keys and values, copied
     */
    public static RespAggregate map(RespValue... keysAndValues) {
        return of(RespType.MAP, false, List.of(keysAndValues));
    }

    /**
     * {@return a push; its kind is the first element}
     *
     * @param elements its elements, copied
     */
    public static RespAggregate push(RespValue... elements) {
        return of(RespType.PUSH, false, List.of(elements));
    }

    /**
     * {@return an attribute, which describes the value after it; see {@link RespAttributed}}
     *
     * @param keysAndValues alternating keys and values, copied
     */
    public static RespAggregate attribute(RespValue... keysAndValues) {
        return of(RespType.ATTRIBUTE, false, List.of(keysAndValues));
    }

    /**
     * {@return an aggregate of any type}
     *
     * @param type {@link RespType#ARRAY}, {@link RespType#SET}, {@link RespType#MAP}, {@link RespType#PUSH} or {@link RespType#ATTRIBUTE}
     * @param streamed whether it is sent without a count, which is not possible for pushes and attributes
     * @param children copied; of a map or attribute, alternating keys and values
     * @throws IllegalArgumentException for a key without a value, a push whose first element is not a string, or a streamed push or attribute
     */
    public static RespAggregate of(RespType type, boolean streamed, List<? extends RespValue> children) {
        if (!type.isAggregate()) {
            throw new IllegalArgumentException("type: " + type + " (expected: an aggregate)");
        }
        if (streamed && (type == RespType.PUSH || type == RespType.ATTRIBUTE)) {
            throw new IllegalArgumentException("streamed " + type + " (expected: ARRAY, SET or MAP)");
        }
        RespValue[] own = children.toArray(NOTHING);
        if (type.isPairs() && own.length % 2 != 0) {
            throw new IllegalArgumentException(own.length + " keys and values (expected: an even number)");
        }
        if (type == RespType.PUSH && (own.length == 0 || !isKind(own[0]))) {
            throw new IllegalArgumentException("push without a kind (expected: a string as first element)");
        }
        return new RespAggregate(type, streamed, own);
    }

    private static boolean isKind(RespValue first) {
        return switch (first.type()) {
            case SIMPLE_STRING, BULK_STRING, VERBATIM_STRING -> true;
            default -> false;
        };
    }

    @Override
    public RespType type() {
        return type;
    }

    /** {@return whether it is sent without a count} */
    public boolean isStreamed() {
        return streamed;
    }

    /** {@return whether it has keys and values: a map or an attribute} */
    public boolean isPairs() {
        return type.isPairs();
    }

    /**
     * {@return the number of elements of an array, set or push}
     *
     * @throws IllegalStateException for a map or attribute: take the size of {@link #entries()}, or {@link #childCount()}
     */
    public int size() {
        if (isPairs()) {
            throw new IllegalStateException(
                    "size of " + type + ": use entries().size() for pairs, or children().size() for keys and values");
        }
        return children.length;
    }

    /** {@return the count in its header: of elements, or of pairs} */
    int headerCount() {
        return isPairs() ? children.length / 2 : children.length;
    }

    /** {@return the children in order; of a map or attribute, alternating keys and values} */
    public List<RespValue> children() {
        return new Children();
    }

    /**
     * {@return a child; of a map or attribute, keys have even indexes and values odd ones}
     *
     * @param index 0 for the first
     * @throws IndexOutOfBoundsException if there are fewer children
     */
    public RespValue child(int index) {
        return children[index];
    }

    /**
     * {@return the bound of {@link #child}: the number of elements, or of keys and values} A map has the same number
     * as the flat array that replaces it under RESP2.
     */
    public int childCount() {
        return children.length;
    }

    /**
     * {@return the pairs of a map or attribute in order; keys may repeat}
     *
     * @throws IllegalStateException if the type is another
     */
    public List<Map.Entry<RespValue, RespValue>> entries() {
        checkPairs();
        return new Entries();
    }

    /**
     * {@return the value of the first key with this text in a map or attribute; null if there is none} Takes time in proportion to the number of pairs.
     *
     * @param key text of the key
     * @throws IllegalStateException if the type is another
     */
    public @Nullable RespValue find(String key) {
        checkPairs();
        for (int i = 0; i < children.length; i += 2) {
            if (children[i].bare() instanceof RespText text && text.isText(key)) {
                return children[i + 1];
            }
        }
        return null;
    }

    private void checkPairs() {
        if (!isPairs()) {
            throw new IllegalStateException("is " + type + " (expected: MAP or ATTRIBUTE)");
        }
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof RespAggregate that && ValueWalk.equal(this, that);
    }

    @Override
    public int hashCode() {
        return ValueWalk.hash(this);
    }

    @Override
    public String toString() {
        return Notation.of(this);
    }

    private final class Children extends AbstractList<RespValue> implements RandomAccess {
        @Override
        public RespValue get(int index) {
            return children[index];
        }

        @Override
        public int size() {
            return children.length;
        }
    }

    private final class Entries extends AbstractList<Map.Entry<RespValue, RespValue>> implements RandomAccess {
        @Override
        public Map.Entry<RespValue, RespValue> get(int index) {
            return Map.entry(children[2 * index], children[2 * index + 1]);
        }

        @Override
        public int size() {
            return children.length / 2;
        }
    }
}
