package io.clusterwire.slot;

import java.util.Arrays;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.Tag;
import net.jqwik.api.Tuple;

/** Keys of every kind against the naive model. */
@Tag("long")
class SlotHashProperties {
    /**
     * Mostly braces and their neighbours in ASCII, so that tags begin and end everywhere; also bytes that differ from a
     * brace in one bit.
     */
    @Provide
    Arbitrary<byte[]> keys() {
        Arbitrary<Byte> bytes = Arbitraries.frequencyOf(
                Tuple.of(6, Arbitraries.bytes()),
                Tuple.of(1, Arbitraries.of((byte) '{', (byte) '}')),
                Tuple.of(1, Arbitraries.of((byte) 'z', (byte) '|', (byte) '~', (byte) 0xfb, (byte) 0xfd, (byte) 0)));
        return bytes.array(byte[].class).ofMinSize(0).ofMaxSize(80);
    }

    /** Long keys without braces but for one pair, anywhere. */
    @Provide
    Arbitrary<byte[]> longKeys() {
        return Arbitraries.bytes()
                .filter(b -> b != '{' && b != '}')
                .array(byte[].class)
                .ofMinSize(20)
                .ofMaxSize(600)
                .flatMap(key -> Arbitraries.integers()
                        .between(0, key.length - 1)
                        .tuple2()
                        .map(places -> {
                            key[places.get1()] = '{';
                            key[places.get2()] = '}';
                            return key;
                        }));
    }

    /** Text with characters of every UTF-8 length, braces, and surrogates in and out of pairs. */
    @Provide
    Arbitrary<String> texts() {
        Arbitrary<String> parts = Arbitraries.frequencyOf(
                Tuple.of(6, Arbitraries.strings().ascii().ofLength(1)),
                Tuple.of(2, Arbitraries.of("{", "}")),
                Tuple.of(
                        1,
                        Arbitraries.of("\u007f", "\u0080", "\u07ff", "\u0800", "\ud7ff", "\ue000", "\uffff", "\u017b")),
                Tuple.of(1, Arbitraries.of("\ud800", "\udfff", "\ud83d\ude00", "\ude00\ud83d", "\udbff\udfff")));
        return parts.list().ofMaxSize(40).map(list -> String.join("", list));
    }

    /** Runs of ASCII that are long enough for whole words, between braces and any other characters. */
    @Provide
    Arbitrary<String> longTexts() {
        return Arbitraries.oneOf(
                        Arbitraries.strings().withCharRange('\0', 'z').ofMaxLength(40),
                        Arbitraries.of("{", "}", "\ud83d", "\ude00"),
                        Arbitraries.integers()
                                .between(0, Character.MAX_CODE_POINT)
                                .map(Character::toString))
                .list()
                .ofMaxSize(10)
                .map(list -> String.join("", list));
    }

    @Property(seed = "1", tries = 1500)
    void shouldAgreeWithModel(@ForAll("keys") byte[] key) {
        check(key);
    }

    @Property(seed = "1", tries = 300)
    void shouldAgreeWithModelOnLongKeys(@ForAll("longKeys") byte[] key) {
        check(key);
    }

    @Property(seed = "1", tries = 2000)
    void shouldHashTextAsUtf8(@ForAll("texts") String text) {
        KeyShapes.assertHashesAsUtf8(text);
    }

    @Property(seed = "1", tries = 2000)
    void shouldHashLongTextAsUtf8(@ForAll("longTexts") String text) {
        KeyShapes.assertHashesAsUtf8(text);
    }

    private static void check(byte[] key) {
        int[] tag = NaiveModel.tag(key);
        byte[] hashed = tag == null ? key : Arrays.copyOfRange(key, tag[0], tag[1]);
        int crc = NaiveModel.crc16(hashed, 0, hashed.length);
        KeyShapes.assertHashes(key, tag, crc, NaiveModel.slot(key));
    }
}
