package io.clusterwire.slot;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.util.Arrays;
import java.util.BitSet;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;
import net.jqwik.api.constraints.Size;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.util.DefaultLocale;

class NodeIdTest {
    private static final String TEXT = "07c37dfeb235213a872192d90877d0cd55635b91";

    @Test
    void shouldEqualIdFromSameBytes() {
        NodeId id = NodeId.parse(TEXT);
        byte[] surrounded = ("xx" + TEXT + "y").getBytes(ISO_8859_1);
        assertThat(id)
                .isEqualTo(NodeId.of(TEXT.getBytes(ISO_8859_1)))
                .isEqualTo(NodeId.of(surrounded, 2, 40))
                .hasSameHashCodeAs(NodeId.of(surrounded, 2, 40))
                .isNotEqualTo(NodeId.of(surrounded, 1, 40))
                .isNotEqualTo(NodeId.of(surrounded, 2, 39))
                .isNotEqualTo(TEXT)
                .hasToString(TEXT);
        assertThat(id.length()).isEqualTo(40);
        assertThat(id.equalsBytes(surrounded, 2, 40)).isTrue();
        assertThat(id.equalsBytes(surrounded, 2, 39)).isFalse();
        assertThat(id.equalsBytes(surrounded, 1, 40)).isFalse();
    }

    @Test
    void shouldCopyBytes() {
        byte[] bytes = {1, 2, 3};
        NodeId id = NodeId.of(bytes);
        bytes[0] = 9;
        id.toByteArray()[1] = 9;
        assertThat(id.toByteArray()).containsExactly(1, 2, 3);
        assertThat(id.byteAt(0)).isEqualTo((byte) 1);
        byte[] target = new byte[5];
        id.copyTo(target, 2);
        assertThat(target).containsExactly(0, 0, 1, 2, 3);
    }

    @Test
    void shouldDistinguishEveryByteAtEveryLength() {
        for (int length = 0; length <= 42; length++) {
            byte[] surrounded = new byte[length + 3];
            for (int i = 0; i < surrounded.length; i++) {
                surrounded[i] = (byte) (0xa3 + 7 * i);
            }
            byte[] bytes = Arrays.copyOfRange(surrounded, 2, 2 + length);
            NodeId id = NodeId.of(surrounded, 2, length);
            assertThat(id.length()).isEqualTo(length);
            assertThat(id.toByteArray()).isEqualTo(bytes);
            assertThat(id).isEqualTo(NodeId.of(bytes)).hasSameHashCodeAs(NodeId.of(bytes));
            assertThat(id).isEqualTo(NodeId.parse(new String(bytes, ISO_8859_1)));
            assertThat(id.compareTo(NodeId.of(bytes))).isZero();
            assertThat(id.equalsBytes(surrounded, 2, length)).isTrue();
            assertThat(NodeId.hashCode(surrounded, 2, length)).isEqualTo(id.hashCode());
            byte[] target = new byte[length + 2];
            id.copyTo(target, 1);
            assertThat(Arrays.copyOfRange(target, 1, 1 + length)).isEqualTo(bytes);
            assertThat(target[0]).isZero();
            assertThat(target[length + 1]).isZero();
            for (int i = 0; i < length; i++) {
                assertThat(id.byteAt(i)).isEqualTo(bytes[i]);
                byte[] other = bytes.clone();
                other[i] ^= (byte) 0x80;
                assertThat(id).isNotEqualTo(NodeId.of(other)).doesNotHaveSameHashCodeAs(NodeId.of(other));
                assertThat(id.equalsBytes(other, 0, length)).isFalse();
                assertThat(Integer.signum(id.compareTo(NodeId.of(other))))
                        .isEqualTo(Integer.signum(Arrays.compareUnsigned(bytes, other)));
            }
            int end = length;
            assertThatExceptionOfType(IndexOutOfBoundsException.class).isThrownBy(() -> id.byteAt(end));
            assertThatExceptionOfType(IndexOutOfBoundsException.class).isThrownBy(() -> id.copyTo(target, 3));
        }
    }

    /** Hash tables use the low bits. */
    @Test
    void shouldChangeLowBitsOfHashCodeWithEveryByte() {
        for (int index = 0; index < 40; index++) {
            BitSet lowBits = new BitSet();
            byte[] id = new byte[40];
            for (int value = 0; value < 256; value++) {
                id[index] = (byte) value;
                lowBits.set(NodeId.of(id).hashCode() & 31);
            }
            assertThat(lowBits.cardinality()).as("byte %d", index).isEqualTo(32);
        }
    }

    @Test
    void shouldDistinguishZerosByLength() {
        NodeId[] zeros = new NodeId[43];
        for (int length = 0; length < zeros.length; length++) {
            zeros[length] = NodeId.of(new byte[length]);
            for (int shorter = 0; shorter < length; shorter++) {
                assertThat(zeros[length]).isNotEqualTo(zeros[shorter]).isGreaterThan(zeros[shorter]);
                assertThat(zeros[shorter]).isNotEqualTo(zeros[length]).isLessThan(zeros[length]);
                assertThat(zeros[length].equalsBytes(new byte[length], 0, shorter))
                        .isFalse();
            }
        }
    }

    @Test
    void shouldPrintUnprintableBytesEscaped() {
        assertThat(NodeId.of(new byte[] {'a', ' ', '~', 0x7f, 0, (byte) 0xff, '\n', '\\', '"'}))
                .hasToString("a ~\\x7f\\x00\\xff\\x0a\\\\\\\"");
        assertThat(NodeId.parse("")).hasToString("");
        assertThat(NodeId.parse("\u00ff").toByteArray()).containsExactly(0xff);
    }

    @Test
    @DefaultLocale("ar-EG") // has other digits
    void shouldRejectWideCharactersAndIndexesOutOfRange() {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> NodeId.parse("a\u0100"))
                .withMessage("node id: U+0100 (expected: at most U+00FF) at character 1");
        NodeId id = NodeId.parse("abc");
        byte[] array = new byte[4];
        assertThatExceptionOfType(IndexOutOfBoundsException.class).isThrownBy(() -> id.copyTo(array, 2));
        assertThat(array).containsOnly(0);
        assertThatExceptionOfType(IndexOutOfBoundsException.class).isThrownBy(() -> id.byteAt(3));
        assertThatExceptionOfType(IndexOutOfBoundsException.class).isThrownBy(() -> id.byteAt(-1));
        assertThatExceptionOfType(IndexOutOfBoundsException.class).isThrownBy(() -> id.equalsBytes(array, 2, 3));
        assertThatExceptionOfType(IndexOutOfBoundsException.class).isThrownBy(() -> NodeId.of(array, 2, 3));
        assertThatExceptionOfType(IndexOutOfBoundsException.class).isThrownBy(() -> NodeId.of(array, 0, -1));
    }

    @Property(seed = "1", tries = 300)
    void shouldBeOrderedByUnsignedBytes(@ForAll byte[] a, @ForAll byte[] b) {
        assertOrder(a, b);
    }

    @Property(seed = "1", tries = 300)
    void shouldBeOrderedByUnsignedBytesAfterCommonPrefix(
            @ForAll @Size(40) byte[] a, @ForAll @Size(max = 42) byte[] b, @ForAll @IntRange(max = 40) int same) {
        System.arraycopy(a, 0, b, 0, Math.min(same, b.length));
        assertOrder(a, b);
    }

    private static void assertOrder(byte[] a, byte[] b) {
        NodeId left = NodeId.of(a);
        NodeId right = NodeId.of(b);
        assertThat(Integer.signum(left.compareTo(right))).isEqualTo(Integer.signum(Arrays.compareUnsigned(a, b)));
        assertThat(left.equals(right)).isEqualTo(left.compareTo(right) == 0);
    }

    @Test
    void shouldRefuseToHashOutsideTheArray() {
        byte[] array = new byte[48];
        for (int length : new int[] {-1, 0, 8, 9, 16, 17, 40}) {
            for (int offset : new int[] {Integer.MIN_VALUE, -1, array.length - length + 1, Integer.MAX_VALUE}) {
                assertThatExceptionOfType(IndexOutOfBoundsException.class)
                        .isThrownBy(() -> NodeId.hashCode(array, offset, length));
            }
        }
    }
}
