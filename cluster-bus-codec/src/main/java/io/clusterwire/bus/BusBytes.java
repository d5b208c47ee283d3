package io.clusterwire.bus;

import io.clusterwire.slot.NodeId;
import io.clusterwire.slot.internal.Utf8;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * A node id, text or payload of a {@link BusFrame}, read in place. The view is valid as long as the frame is.
 * {@code matches} and {@link #hash} allocate nothing, and the {@code to…} methods copy. {@code equals} and
 * {@code hashCode} throw, so use a copy as the key of a map. Not thread-safe.
 */
public final class BusBytes {
    private final BusFrame frame;
    private int start;
    private int length;

    BusBytes(BusFrame frame) {
        this.frame = frame;
    }

    BusBytes point(int start, int length) {
        this.start = start;
        this.length = length;
        return this;
    }

    /** A text padded with NUL: the bytes before the first NUL. */
    BusBytes pointText(int start, int length) {
        return point(start, Bytes.lengthToNul(frame.bytes, start, length));
    }

    /** A node id: 40 bytes of any value, or none if all are zero. */
    BusBytes pointId(int start) {
        return point(start, Bytes.isNoNode(frame.bytes, start) ? 0 : BusLayout.NODE_ID_LENGTH);
    }

    /** {@return the number of bytes, without the padding of a text} */
    public int length() {
        return length;
    }

    /** {@return whether there are no bytes: for a node id "no node", for an address "not announced"} */
    public boolean isEmpty() {
        return length == 0;
    }

    /**
     * {@return the index of the first byte in {@link BusFrame#buffer}, for example to slice a payload without copying
     * it}
     */
    public int index() {
        return frame.indexOf(start);
    }

    /**
     * Compares with a node id.
     *
     * @param id the id
     * @return true if the bytes are the same
     */
    public boolean matches(NodeId id) {
        return id.equalsBytes(frame.bytes, start, length);
    }

    /**
     * Compares with a text.
     *
     * @param text compared in its UTF-8 encoding
     * @return true if the bytes are the same
     */
    public boolean matches(CharSequence text) {
        return Utf8.matches(text, frame.bytes, start, length);
    }

    /**
     * Returns the {@link NodeId#hashCode} of the node id with these bytes. Together with {@link #matches(NodeId)} it
     * finds a node in a hash table of the caller without creating a {@link NodeId}.
     *
     * @return the hash code
     */
    public int hash() {
        return NodeId.hashCode(frame.bytes, start, length);
    }

    /** {@return a copy of the bytes} */
    public byte[] toByteArray() {
        return Arrays.copyOfRange(frame.bytes, start, start + length);
    }

    /**
     * Copies the bytes into a node id.
     *
     * @return a new id
     * @throws IllegalStateException if the view is empty, which stands for "no node"
     */
    public NodeId toNodeId() {
        if (isEmpty()) {
            throw new IllegalStateException("node id: none, all 40 bytes are zero");
        }
        return NodeId.of(frame.bytes, start, length);
    }

    /** {@return the bytes as UTF-8 text} Invalid UTF-8 is replaced. Peers can send any characters, so escape them before showing them. */
    @Override
    public String toString() {
        return new String(frame.bytes, start, length, StandardCharsets.UTF_8);
    }

    /**
     * Not supported, because the next frame changes this view. Use {@code matches}, or copy the value with a {@code to…} method.
     *
     * @throws UnsupportedOperationException always
     */
    @Override
    public boolean equals(@Nullable Object other) {
        throw notAValue();
    }

    /**
     * Not supported, like {@link #equals}.
     *
     * @throws UnsupportedOperationException always
     */
    @Override
    public int hashCode() {
        throw notAValue();
    }

    private static UnsupportedOperationException notAValue() {
        return new UnsupportedOperationException("A BusBytes changes with the next frame."
                + " Compare it with matches(), or copy it with toNodeId(), toString() or toByteArray().");
    }
}
