package io.clusterwire.resp;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Where the children of an aggregate are in the bytes of a reply. It is built for decoders with functions inside, which
 * may run only after the whole reply, and which choose the decoders of the elements only then.
 */
final class Layout {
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

    /** {@return the children in the bytes of the reply, which must not change any more} */
    Children in(byte[] reply) {
        return new Children(type, isStreamed, size) {
            @Override
            @Nullable
            Object get(int index, ReplyDecoder<?> decoder) {
                Children aggregate = decoder.plain == ReplyDecoder.LAYOUT ? aggregate(index) : null;
                int from = offsets[index];
                return aggregate != null
                        ? aggregate.convert(decoder)
                        : SingleReply.decode(reply, from, offsets[index + 1] - from, decoder, SingleReply.CHECKED);
            }

            @Override
            @Nullable
            Children aggregate(int index) {
                Layout child = nested == null ? null : nested[index];
                return child == null ? null : child.in(reply);
            }
        };
    }
}
