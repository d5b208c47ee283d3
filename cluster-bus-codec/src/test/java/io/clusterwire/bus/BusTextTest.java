package io.clusterwire.bus;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.clusterwire.slot.NodeId;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class BusTextTest {
    private final HeaderTemplate header = new HeaderTemplate(BusLayout.V1_7_0).sender(NodeId.parse("a".repeat(40)));

    @ParameterizedTest
    @ValueSource(
            strings = {"", "a", "zürich-1", "züric-1", "北京-1", "\u0080\u07ff\u0800\uffff", "😀😀", "a\ud83db", "\ude00"
            })
    void shouldSendTextAsUtf8(String text) {
        ByteBuf out = Unpooled.buffer();
        new BusFrameWriter()
                .ping(out, header.myIp(text), BusMessageType.PING)
                .text(ExtensionType.AVAILABILITY_ZONE, text)
                .end();
        BusFrame frame = new BusFrame();
        assertThat(new BusFrameSplitter(BusReceiver.STRICT).next(out, frame)).isEqualTo(BusVerdict.ACCEPT);
        PingExtension extension = frame.extensions();
        assertThat(extension.next()).isTrue();

        byte[] bytes = text.getBytes(UTF_8);
        for (BusBytes read : List.of(extension.text(), frame.myIp())) {
            assertThat(read.toByteArray()).isEqualTo(bytes);
            assertThat(read).hasToString(new String(bytes, UTF_8));
            assertThat(read.matches(text)).isTrue();
            assertThat(read.matches(text + "é")).isFalse();
            assertThat(read.matches("")).isEqualTo(text.isEmpty());
        }
    }

    @Test
    void shouldCountTheBytesOfAnAddressAndRefuseNul() {
        header.myIp("é".repeat(22) + "a");
        assertThatIllegalArgumentException()
                .isThrownBy(() -> header.myIp("é".repeat(23)))
                .withMessageContaining("46 bytes");
        assertThatIllegalArgumentException().isThrownBy(() -> header.myIp("é\0"));
    }
}
