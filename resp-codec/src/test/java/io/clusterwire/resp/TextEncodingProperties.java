package io.clusterwire.resp;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import java.nio.CharBuffer;
import java.util.List;
import java.util.Random;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.ShrinkingMode;

/** Text of every length and kind is written as the bytes of {@code String.getBytes}. */
class TextEncodingProperties {
    /** Around the short loop, the stage, the chunk, and where the bytes have more digits than the characters. */
    private static final int[] LENGTHS = {0, 28, 60, 440, 4092, 8188, 9990, 33_330};

    private static final String CHARACTERS = "\u007f\u0080\u07ff\u0800\ud7ff\uffff\ud800\udbff\udc00\udfff";

    /**
     * Short strings are copied in words that overlap.
     * The low byte of U+0161 is a letter, that of U+010A a line end.
     */
    @Example
    void eachCharacterOfAShortStringIsChecked() {
        for (int length = 1; length <= 41; length++) {
            for (int at = 0; at < length; at++) {
                for (char c : ("\0\t\n\r\016\u0100\u010a\u0161" + CHARACTERS).toCharArray()) {
                    char[] chars = "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNO".toCharArray();
                    chars[at] = c;
                    assertWritten(new String(chars, 0, length), Unpooled.buffer());
                    assertWritten(new String(chars, 0, length), Unpooled.directBuffer());
                }
            }
        }
    }

    private static void assertWritten(String text, ByteBuf out) {
        RespWriter writer = new RespWriter().wrap(out).bulkString(text).error(text);
        String line = text.replaceAll("[\r\n]\\z", "").replaceAll("[\r\n]", " ");
        String expected = "$" + text.getBytes(UTF_8).length + "\r\n" + text + "\r\n-" + line + "\r\n";
        if (line.equals(text)) {
            writer.simpleString(text);
            expected += "+" + text + "\r\n";
        } else {
            assertThatIllegalArgumentException().isThrownBy(() -> writer.simpleString(text));
        }
        assertThat(ByteBufUtil.getBytes(out)).as(text).isEqualTo(expected.getBytes(UTF_8));
        out.release();
    }

    @SuppressWarnings("UnnecessaryStringBuilder") // The encoder has a path for this class.
    @Property(tries = 600, seed = "1", shrinking = ShrinkingMode.OFF)
    void textGivesTheBytesOfTheJdk(@ForAll Random random) {
        char[] chars = new char[LENGTHS[random.nextInt(LENGTHS.length)] + random.nextInt(10)];
        int rarity = new int[] {1, 10, 5000, Integer.MAX_VALUE}[random.nextInt(4)];
        // After a first chunk of ASCII, the header that was written first can be too short.
        int ascii = random.nextBoolean() ? 0 : chars.length / 2;
        for (int i = 0; i < chars.length; i++) {
            chars[i] = i >= ascii && random.nextInt(rarity) == 0
                    ? CHARACTERS.charAt(random.nextInt(CHARACTERS.length()))
                    : (char) ('a' + i % 26);
        }
        String string = new String(chars);
        byte[] bytes = string.getBytes(UTF_8);
        ByteBuf expected = Unpooled.buffer();
        new RespWriter()
                .wrap(expected)
                .protocol(3)
                .command(bytes, bytes)
                .value(RespText.verbatim("txt", bytes))
                .value(RespText.of(RespType.SIMPLE_STRING, bytes));
        CharSequence text = List.<CharSequence>of(string, new StringBuilder().append(chars), CharBuffer.wrap(chars))
                .get(random.nextInt(3));
        int most = expected.readableBytes();
        int first = random.nextBoolean() ? most : 1;
        ByteBuf out = random.nextBoolean() ? Unpooled.buffer(first, most) : Unpooled.directBuffer(first, most);
        new RespWriter()
                .wrap(out)
                .protocol(3)
                .command(2)
                .argument(text)
                .argument(text)
                .verbatimString("txt", text)
                .simpleString(text);
        assertThat(ByteBufUtil.getBytes(out)).isEqualTo(ByteBufUtil.getBytes(expected));
        out.release();
    }
}
