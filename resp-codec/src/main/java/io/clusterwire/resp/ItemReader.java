package io.clusterwire.resp;

import static io.clusterwire.resp.Conversions.UNREAD;

import io.clusterwire.resp.internal.Words;
import io.netty.buffer.ByteBuf;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Skips, measures and decodes whole items, which are replies and pushes, for {@link RespReader}.
 *
 * <p>{@link ReplyReader} tries each reply first, in the hope that all of it has arrived. If it gives up, the tokens
 * are only measured until the item is complete. Then it tries again, and what it still cannot read is built as a value
 * and converted. So no byte is read more than four times, however the bytes arrive.
 */
final class ItemReader {
    /** Returned instead of a result if more bytes are needed. */
    static final Object NEED_MORE = new Object();

    private final ReplyReader tokens;
    private @Nullable ValueAssembler assembler;

    @Nullable
    Consumer<? super RespValue> pushes;

    /** Bytes after the reader index that the tokens have passed while an incomplete item was measured. */
    private int measured;
    /** Whether those bytes are the start of the item, so that the tokens can start again. */
    private boolean isMeasuredFromStart;

    /** Whether a payload was skipped in part. */
    private boolean isSkippingPayload;

    /** Index after the last token that {@link #pass} has read. */
    private int passed;

    ItemReader(ReplyReader tokens) {
        this.tokens = tokens;
    }

    void reset() {
        measured = 0;
        isSkippingPayload = false;
        if (assembler != null) {
            assembler.reset();
        }
    }

    /** Prepares the tokens for a call that returns the token at the reader index. */
    void beforeToken() {
        if (!tokens.endsItem()) {
            if (isSkippingPayload && !tokens.inParts) {
                throw new IllegalStateException("A part of this string has been skipped. Skip the rest first.");
            }
            rewind();
            isSkippingPayload = false;
        }
    }

    /** Makes the tokens continue at the reader index. */
    void rewind() {
        requireNoValue();
        if (measured > 0) {
            if (!isMeasuredFromStart) {
                throw new IllegalStateException(
                        "itemLength has measured a part of the rest of this reply. Call it until it returns the length.");
            }
            measured = 0;
            tokens.restartItem();
        }
    }

    /** A value is left incomplete if the listener throws for a push inside it. */
    private void requireNoValue() {
        if (isAssembling()) {
            throw new IllegalStateException("A part of this reply has been decoded. Decode the rest first.");
        }
    }

    private boolean isAssembling() {
        return assembler != null && !assembler.isBetweenItems();
    }

    /** See {@link RespReader#skip}. */
    boolean skip(ByteBuf in) {
        if (tokens.readWhole(in, ReplyDecoder.NOTHING) != UNREAD) {
            return true;
        }
        tokens.begin(in.readerIndex());
        rewind();
        boolean ended = pass(in, in.readerIndex());
        tokens.consume(in, passed);
        isSkippingPayload = !tokens.isLastPart();
        return ended;
    }

    /** See {@link RespReader#itemLength}. */
    int length(ByteBuf in) {
        int start = Words.readerIndex(in);
        if (tokens.readWhole(in, ReplyDecoder.NOTHING) != UNREAD) {
            int length = Words.readerIndex(in) - start;
            in.readerIndex(start);
            return length;
        }
        tokens.begin(start);
        requireNoValue();
        int length = measure(in, start);
        if (length >= 0) {
            isSkippingPayload = false;
            tokens.consumedTo(start + length);
        }
        return length;
    }

    /** Returns the length of the rest of the item, or -1. Consumes nothing. */
    private int measure(ByteBuf in, int start) {
        if (measured > in.readableBytes()) {
            throw new IllegalStateException("The buffer has " + in.readableBytes() + " bytes, but " + measured
                    + " bytes of an incomplete reply have not been consumed. Keep them, or call reset.");
        }
        isMeasuredFromStart = measured > 0 ? isMeasuredFromStart : tokens.endsItem();
        boolean ended = pass(in, start + measured);
        measured = ended ? 0 : passed - start;
        return ended ? passed - start : -1;
    }

    /** Reads tokens and parts of payloads from an index on. Returns whether the item has ended. */
    private boolean pass(ByteBuf in, int from) {
        int end = Words.writerIndex(in);
        byte[] array = Words.array(in);
        int offset = Words.offset(in, array);
        boolean inParts = tokens.inParts;
        tokens.inParts = true;
        try {
            passed = from;
            do {
                int next = tokens.read(in, array, offset, passed, end);
                if (next < 0) {
                    return false;
                }
                passed = next;
            } while (!tokens.endsItem());
            return true;
        } finally {
            tokens.inParts = inParts;
        }
    }

    /**
     * Consumes the next reply and the pushes before it, after {@link ReplyReader#readWhole} has given up.
     *
     * @param consumesParts whether an incomplete reply is consumed and kept here, instead of waiting in the buffer
     * @return the result, or {@link #NEED_MORE}
     */
    @Nullable
    Object decode(ByteBuf in, ReplyDecoder<?> decoder, boolean consumesParts) {
        while (true) {
            tokens.begin(in.readerIndex());
            if (!isAssembling()) {
                if (measured > 0 ? !isMeasuredFromStart : !tokens.endsItem()) {
                    throw new IllegalStateException(
                            "Tokens of this reply have been read. Read or skip the rest first.");
                }
                int start = in.readerIndex();
                int length = measure(in, start);
                tokens.checkLength(in, start, length < 0 ? in.writerIndex() : start + length);
                if (length < 0 && !consumesParts) {
                    return NEED_MORE;
                }
                Object result = length < 0 ? UNREAD : tokens.readAny(in, start, length, decoder.plain);
                if (result != UNREAD) {
                    return decoder.finish(result);
                }
            }
            RespValue item = nextValue(in);
            if (item == null) {
                return NEED_MORE;
            }
            if (item.type() != RespType.PUSH) {
                return ValueConverter.convert(item, decoder, true);
            }
            if (pushes != null) {
                pushes.accept(item);
            }
        }
    }

    /** {@return the next reply or push, or null} An incomplete one is consumed and kept here. */
    @Nullable
    RespValue nextValue(ByteBuf in) {
        if (!isAssembling()) {
            rewind();
        }
        if (assembler == null) {
            assembler = new ValueAssembler(tokens, ReplyDecoder.SPELLED_VALUE);
        }
        return assembler.next(in);
    }

    /** {@return the bytes of an incomplete item that have been consumed} */
    long keptBytes() {
        return assembler == null ? 0 : assembler.received();
    }
}
