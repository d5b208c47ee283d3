package io.clusterwire.resp;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import java.nio.CharBuffer;
import java.util.List;
import java.util.Random;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.ShrinkingMode;

/** Text of every length and kind is written as the bytes of {@code String.getBytes}. */
class TextEncodingProperties {
    /** Around the short loop, the stage, the chunk, and where the bytes have more digits than the characters. */
    private static final int[] LENGTHS = {0, 28, 60, 440, 4092, 8188, 9990, 33_330};

    private static final String CHARACTERS = "\u007f\u0080\u07ff\u0800\ud7ff\uffff\ud800\udbff\udc00\udfff";

    /** The path of a key depends on the alphabets of the texts before it. */
    @Property(tries = 50, seed = "1", shrinking = ShrinkingMode.OFF)
    void keysGiveTheBytesOfTheJdkInAnyOrder(@ForAll Random random) {
        ByteBuf expected = Unpooled.buffer();
        ByteBuf out = random.nextBoolean() ? Unpooled.buffer() : Unpooled.directBuffer();
        RespWriter ofBytes = new RespWriter().wrap(expected);
        RespWriter ofText = new RespWriter().wrap(out);
        for (int i = 0; i < 200; i++) {
            char[] chars = "k".repeat(random.nextInt(28, 68)).toCharArray();
            if (random.nextInt(10) == 0) {
                chars[random.nextInt(chars.length)] = CHARACTERS.charAt(random.nextInt(CHARACTERS.length()));
            }
            String key = new String(chars);
            ofBytes.command(key.getBytes(UTF_8));
            ofText.command(key);
        }
        assertThat(ByteBufUtil.getBytes(out)).isEqualTo(ByteBufUtil.getBytes(expected));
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
