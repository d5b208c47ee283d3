package io.clusterwire.resp;

import static io.clusterwire.resp.ReplyDecoder.VALUE;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** In the texts of this class, a space stands for CR LF. */
class InnerPushTest {
    @ParameterizedTest
    @CsvSource({
        "*1 >2 $9 subscribe :1 :7 , true",
        "*2 :0 *1 >2 $12 sunsubscribe :1 :7 , true",
        "*? >2 $10 psubscribe :1 . , true",
        "*1 >2 $7 message :1 :7 , false",
        "*1 >2 $9 subscribx :1 :7 , false",
        "*1 >2 |1 +a +b :5 :1 :7 , false",
        ">2 $9 subscribe :1 :7 , false",
        "|1 +a +b >2 $9 subscribe :1 :7 , false"
    })
    void shouldRefuseOnlyASubscriptionInsideAReply(String text, boolean isRefused) {
        byte[] bytes = (text + " ").replace(" ", "\r\n").getBytes(ISO_8859_1);
        for (int split = 0; split < bytes.length; split++) {
            RespValueReader values = new RespValueReader(push -> {});
            RespReader decoding = new RespReader();
            RespReader tokens = new RespReader();
            RespReader skipping = new RespReader();
            RespReader measuring = new RespReader();
            List<Consumer<ByteBuf>> reads = List.of(
                    values::next,
                    in -> decoding.tryRead(in, VALUE, value -> {}),
                    tokens::next,
                    skipping::skip,
                    in -> in.skipBytes(Math.max(0, measuring.itemLength(in))));
            for (Consumer<ByteBuf> read : reads) {
                ByteBuf in = Unpooled.wrappedBuffer(bytes).writerIndex(split);
                try {
                    for (int call = 0; call < 40; call++) {
                        read.accept(call < 20 ? in : in.writerIndex(bytes.length));
                    }
                    assertThat(isRefused || in.isReadable()).isFalse();
                } catch (RespException e) {
                    assertThat(isRefused).as("%s", e).isTrue();
                    assertThat(e.kind()).isEqualTo(RespException.Kind.PUSH);
                }
            }
        }
    }
}
