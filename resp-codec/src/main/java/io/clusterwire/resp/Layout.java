package io.clusterwire.resp;

import io.clusterwire.resp.ReplyDecoder.Elements;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Where the children of an aggregate are in the bytes of a reply. It is built for {@code arrayOf}, whose function
 * may run only after the whole reply, and chooses the decoders of the elements only then.
 */
final class Layout {
    /** Elements of up to so many bytes get their own copy if the reply is more than four times as long as this. */
    private static final int SMALL = 16 << 10;

    private final RespType type;
    private final boolean isStreamed;
    private int size;
    /** Child i is between the offsets i and i + 1. That includes its attributes, and any pushes before it. */
    private int[] offsets;
    /** The layouts of the children that are aggregates; null until there is one. */
    private @Nullable Layout @Nullable [] nested;

    Layout(RespType type, boolean isStreamed, int capacity, int start) {
        this.type = type;
        this.isStreamed = isStreamed;
        offsets = new int[capacity + 1];
        offsets[0] = start;
    }

    /** Adds a child, whose layout is null unless it is an aggregate. */
    void add(@Nullable Layout child, int end) {
        if (size + 1 == offsets.length) {
            offsets = Arrays.copyOf(offsets, 2 * offsets.length);
            nested = nested == null ? null : Arrays.copyOf(nested, offsets.length);
        }
        if (child != null) {
            nested = nested == null ? new Layout[offsets.length] : nested;
            nested[size] = child;
        }
        offsets[++size] = end;
    }

    /** {@return the children in the bytes of the reply from {@code origin} on, which must not change any more} */
    Children in(byte[] reply, int origin) {
        return new Children(type, isStreamed, size) {
            @Override
            @Nullable
            Object get(int index, ReplyDecoder<?> decoder) {
                Children aggregate = decoder.plain == ReplyDecoder.LAYOUT ? aggregate(index) : null;
                int length = offsets[index + 1] - offsets[index];
                return aggregate != null
                        ? aggregate.convert(decoder)
                        : SingleReply.decode(reply, offsets[index] - origin, length, decoder, SingleReply.CHECKED);
            }

            @Override
            @Nullable
            Children aggregate(int index) {
                Layout child = nested == null ? null : nested[index];
                return child == null ? null : child.in(reply, origin);
            }

            @Override
            Elements elements(int first, int count) {
                int from = offsets[first];
                int to = offsets[first + count];
                if (reply.length <= 4 * SMALL || to - from > SMALL) {
                    return new Elements(this, first, count);
                }
                Layout part = count == size ? Layout.this : new Layout(type, false, count, from);
                for (int i = first; part.size < count; i++) {
                    part.add(nested == null ? null : nested[i], offsets[i + 1]);
                }
                return new Elements(part.in(Arrays.copyOfRange(reply, from - origin, to - origin), from), 0, count);
            }
        };
    }
}
