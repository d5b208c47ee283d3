package io.clusterwire.resp;

import org.jspecify.annotations.Nullable;

/**
 * Bulk strings of up to eight bytes, of which the recent ones are returned again: names of fields repeat in most
 * replies, and creating them takes a large part of the time to read one.
 */
final class RecentTexts {
    private static final int BITS = 6;
    private static final long MIX = 0x9e37_79b9_7f4a_7c15L;

    /** The bytes of the texts, by a hash of them. */
    private final long[] words = new long[1 << BITS];

    private final @Nullable RespText[] texts = new RespText[1 << BITS];

    /** {@return the text in the first {@code length} of eight bytes, of which the first is in the lowest bits} */
    RespText get(long eight, int length) {
        long word = eight << -(length * Byte.SIZE); // without the bytes after the text
        int place = (int) ((word * MIX) >>> -BITS);
        RespText recent = texts[place];
        if (recent != null && words[place] == word && recent.length() == length) {
            return recent;
        }
        byte[] bytes = new byte[length];
        for (int i = 0; i < length; i++) {
            bytes[i] = (byte) (eight >>> (i * Byte.SIZE));
        }
        RespText text = RespText.owning(RespType.BULK_STRING, bytes);
        words[place] = word;
        texts[place] = text;
        return text;
    }
}
