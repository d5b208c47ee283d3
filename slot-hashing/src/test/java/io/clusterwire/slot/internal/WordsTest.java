package io.clusterwire.slot.internal;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.fail;

import org.junit.jupiter.api.Test;

class WordsTest {
    /** Bytes that differ from a brace in one bit, or by one, and some others. */
    private static final long NEIGHBOURS = 0x7a7c_7e7f_fbfd_00ffL;

    @Test
    void shouldFindOnlyTheByteSearchedFor() {
        for (int value = 0; value < 256; value++) {
            for (int index = 0; index < 8; index++) {
                long found = Words.find(withByte(NEIGHBOURS, index, value), '{');
                assertThat(found != 0).isEqualTo(value == '{');
                assertThat(Long.numberOfTrailingZeros(found) >>> 3).isEqualTo(value == '{' ? index : 8);
                assertThat(Words.bitsBefore(withByte(NEIGHBOURS, index, value), '{'))
                        .isEqualTo(value == '{' ? 8 * index : 64);
            }
        }
    }

    @Test
    void shouldFindFirstOfSeveralBytes() {
        byte[] bytes = "ab{c{{d{efgh}ij}".getBytes(ISO_8859_1);
        assertThat(Words.indexOf(bytes, 0, 16, '{')).isEqualTo(2);
        assertThat(Words.indexOf(bytes, 3, 16, '{')).isEqualTo(4);
        assertThat(Words.indexOf(bytes, 0, 16, '}')).isEqualTo(12);
        assertThat(Words.indexOf(bytes, 0, 16, 'x')).isEqualTo(16);
        assertThat(Words.indexOf(bytes, 8, 16, '}')).isEqualTo(12);
        assertThat(Words.indexOf(bytes, 13, 15, '}')).isEqualTo(15);
        assertThat(Words.indexOf(bytes, 16, 16, '}')).isEqualTo(16);
    }

    /** Pairs, since a byte above 127 carries into its neighbour. */
    @Test
    void shouldJudgeEveryPairOfBytesAtEveryPlaceOfAnId() {
        String valid = "0123456789abcdefghijklmnopqrstuvwxyz";
        for (int at = 1; at < 40; at++) {
            byte[] id = ("-" + valid + "09az-").getBytes(ISO_8859_1);
            for (int pair = 0; pair <= 0xffff; pair++) {
                id[at] = (byte) (pair >> 8);
                id[at + 1] = (byte) pair;
                boolean expected = valid.indexOf(pair >> 8) >= 0 && valid.indexOf(pair & 0xff) >= 0;
                if (Words.isNodeId(id, 1) != expected) {
                    fail("%04x at %d (expected: %b)", pair, at, expected);
                }
            }
        }
    }

    private static long withByte(long word, int index, int value) {
        return (word & ~(0xffL << (8 * index))) | (long) value << (8 * index);
    }

    @Test
    void shouldMarkEveryByteOfARange() {
        for (int value = 0; value < 256; value++) {
            for (int index = 0; index < 8; index++) {
                long word = withByte(NEIGHBOURS, index, value);
                long mark = value >= '0' && value <= '9' ? 0x80L << (8 * index) : 0;
                assertThat(Words.within(word, '0', '9')).isEqualTo(mark);
                assertThat(Words.outside(word, '0', '9')).isEqualTo(0x8080_8080_8080_8080L - mark);
            }
        }
    }

    @Test
    void shouldPadAtTheEndOfTheArray() {
        byte[] bytes = {1, 2, 3, 4, 5, 6, -1, 8};
        assertThat(Words.getPadded(bytes, 0)).isEqualTo(0x08ff_0605_0403_0201L);
        assertThat(Words.getPadded(bytes, 1)).isEqualTo(0x08_ff06_0504_0302L);
        assertThat(Words.getPadded(bytes, 8)).isZero();
    }
}
