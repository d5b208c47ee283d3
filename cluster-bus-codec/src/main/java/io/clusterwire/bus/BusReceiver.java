package io.clusterwire.bus;

import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * How received frames are judged: which versions, how strictly, up to which length. Immutable; each method returns a
 * changed copy.
 *
 * <p>{@link #STRICT} is for peers that are not trusted: it refuses what servers refuse and what they should refuse. A
 * {@link #lenient} receiver accepts every frame that a release of the servers accepts and that can be read without
 * leaving the frame.
 */
public final class BusReceiver {
    /**
     * The default limit for the length of a frame: 64 MiB. Servers have no limit and buffer up to 4 GiB. The largest
     * gossip section has less than 7 MiB; the rest is for published messages.
     */
    public static final int DEFAULT_MAX_FRAME_LENGTH = 64 << 20;

    /**
     * Accepts both versions and light frames, reads V1 as {@link BusLayout#V1_7_0}, and finds the family of the sender
     * out.
     */
    public static final BusReceiver STRICT = new BusReceiver(null, null, true, DEFAULT_MAX_FRAME_LENGTH);

    final @Nullable BusLayout layout;
    final @Nullable Family family;
    final boolean strict;
    final int maxFrameLength;

    private BusReceiver(@Nullable BusLayout layout, @Nullable Family family, boolean strict, int maxFrameLength) {
        this.layout = layout;
        this.family = family;
        this.strict = strict;
        this.maxFrameLength = maxFrameLength;
    }

    /**
     * Judges frames like a server of one release range: frames of the other version are dropped, and only the fields of
     * its layout are read. Only {@link BusLayout#V1_7_0} reads light frames; to the others they are too short or of an
     * unknown type.
     *
     * @param layout the layout of the receiver, not {@link BusLayout#LIGHT}
     * @return the changed receiver
     * @throws IllegalArgumentException if {@code layout} is {@link BusLayout#LIGHT}
     */
    public BusReceiver withLayout(BusLayout layout) {
        if (!layout.hasSender()) {
            throw new IllegalArgumentException("layout: LIGHT (expected: the layout of a release)");
        }
        return new BusReceiver(layout, family, strict, maxFrameLength);
    }

    /**
     * Reads extension type 4 as the given family uses it, whatever the rest of the frame shows.
     *
     * @param family the family of the senders
     * @return the changed receiver
     */
    public BusReceiver withFamily(Family family) {
        return new BusReceiver(layout, Objects.requireNonNull(family), strict, maxFrameLength);
    }

    /** {@return a receiver that accepts what servers accept} */
    public BusReceiver lenient() {
        return new BusReceiver(layout, family, false, maxFrameLength);
    }

    /**
     * Sets the limit for the length of a frame. A longer frame closes the link before its body arrives.
     *
     * @param bytes the greatest accepted length, at least 2256
     * @return the changed receiver
     * @throws IllegalArgumentException if {@code bytes} is less than 2256
     */
    public BusReceiver withMaxFrameLength(int bytes) {
        if (bytes < BusLayout.V1_7_0.headerLength()) {
            throw new IllegalArgumentException("maxFrameLength: " + bytes + " (expected: >= 2256)");
        }
        return new BusReceiver(layout, family, strict, bytes);
    }

    /**
     * {@return whether bit 15 of the type marks a light frame for this receiver; otherwise it is a part of the type}
     */
    private boolean readsLight() {
        return layout == null || layout == BusLayout.V1_7_0;
    }

    /** The layout by which a frame with this version and light bit is read. */
    BusLayout layoutOf(int version, boolean lightBit) {
        if (lightBit && readsLight()) {
            return BusLayout.LIGHT;
        }
        if (layout != null) {
            return layout;
        }
        return version == 0 ? BusLayout.V0 : BusLayout.V1_7_0;
    }
}
