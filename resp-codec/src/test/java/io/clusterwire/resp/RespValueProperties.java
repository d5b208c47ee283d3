package io.clusterwire.resp;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.Tag;

@Tag("long")
class RespValueProperties {
    @Provide
    Arbitrary<RespValue> values() {
        return Replies.values();
    }

    @Property(seed = "1", tries = 500)
    void shouldReadWhatIsWritten(@ForAll("values") RespValue value, @ForAll int seed) {
        assertThat(read(write(value, 3), new Random(seed))).containsExactly(value);
    }

    @Property(seed = "1", tries = 500)
    void shouldReadBackTheNotation(@ForAll("values") RespValue value) {
        RespValue back = RespValue.parse(value.toString());
        assertThat(back).isEqualTo(value).hasSameHashCodeAs(value);
    }

    @Property(seed = "1", tries = 500)
    void shouldReadDownConvertedValueInResp2(@ForAll("values") RespValue value, @ForAll int seed) {
        List<RespValue> once = read(write(value, 2), new Random(seed));
        assertThat(once).containsExactly(Resp2Form.of(value));
    }

    private static ByteBuf write(RespValue value, int protocol) {
        ByteBuf out = Unpooled.buffer();
        new RespWriter().wrap(out).protocol(protocol).value(value);
        return out;
    }

    private static List<RespValue> read(ByteBuf written, Random cuts) {
        byte[] bytes = ByteBufUtil.getBytes(written);
        List<RespValue> values = new ArrayList<>();
        RespValueReader reader = new RespValueReader(values::add);
        int read = 0;
        for (int end = 0; end < bytes.length; ) {
            end = Math.min(bytes.length, end + 1 + cuts.nextInt(64));
            ByteBuf in = Unpooled.wrappedBuffer(bytes, read, end - read);
            for (RespValue value = reader.next(in); value != null; value = reader.next(in)) {
                values.add(value);
            }
            read += in.readerIndex();
        }
        assertThat(read).isEqualTo(bytes.length);
        assertThat(reader.isBetweenItems()).isTrue();
        return values;
    }
}
