package io.clusterwire.bus;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterwire.slot.SlotSet;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.lang.reflect.Method;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

class BusMisuseTest {
    private final HeaderTemplate header = Frames.header(BusLayout.V1_7_0);
    private final BusFrameWriter writer = new BusFrameWriter();
    private final ByteBuf out = Unpooled.buffer(1 << 14);

    private PingWriter ping() {
        return writer.ping(out, header, BusMessageType.PING);
    }

    private BusFrame written() {
        return Frames.wrapped(Frames.bytes(out), BusReceiver.STRICT);
    }

    @Test
    void shouldKeepTheEntriesOfAFrameApart() {
        BusFrame frame = new BusFrame();
        for (int count : new int[] {2, 5, 11_000, 3}) {
            byte[] bytes = Frames.ping(BusLayout.V1_7_0, count);
            assertThat(frame.wrap(Unpooled.wrappedBuffer(bytes), 0, bytes.length, BusReceiver.STRICT))
                    .isEqualTo(BusVerdict.ACCEPT);
            List<BusBytes> ids = IntStream.range(0, count)
                    .mapToObj(i -> frame.gossip(i).node())
                    .toList();
            assertThat(IntStream.range(0, count)).allMatch(i -> ids.get(i).matches(Frames.node(i)));
        }
    }

    @Test
    void shouldRefuseToUseAViewAsAValue() {
        ping().end();
        BusFrame frame = written();
        Map<Object, Object> copies =
                Map.of(frame.sender().toNodeId(), 1, frame.slots().toSlotSet(), 2);
        for (Object view : List.of(frame.sender(), frame.slots())) {
            assertThatThrownBy(() -> List.copyOf(copies.keySet()).contains(view))
                    .isInstanceOf(UnsupportedOperationException.class)
                    .hasMessageContaining("matches()");
            assertThatThrownBy(() -> copies.get(view)).isInstanceOf(UnsupportedOperationException.class);
        }
    }

    @ParameterizedTest
    @CsvSource({
        "0, text",
        "1, text",
        "2, ''",
        "3, id",
        "4, text id",
        "5, text",
        "6, port",
        "7, port",
        "8, text",
        "9, ''",
        "6379, text id",
        "-1, ''",
        "65536, ''"
    })
    void shouldWriteAnExtensionOnlyInTheFormOfItsType(int type, String forms) {
        Map<String, Consumer<PingWriter>> writes = Map.of(
                "text", ping -> ping.text(type, "6379"),
                "id", ping -> ping.id(type, Frames.OTHER),
                "port", ping -> ping.port(type, ExtensionType.CLIENT_PORT));
        writes.forEach((form, write) -> {
            out.clear();
            PingWriter ping = ping();
            if (forms.contains(form)) {
                write.accept(ping);
            } else {
                assertThatIllegalArgumentException().isThrownBy(() -> write.accept(ping));
            }
            ping.end();
            assertThat(written().extensionCount()).isEqualTo(forms.contains(form) ? 1 : 0);
        });
    }

    @Test
    void shouldHaveTheLightBitOnlyInTheTypeField() {
        ByteBuf empty = Unpooled.EMPTY_BUFFER;
        writer.publish(out, new HeaderTemplate(BusLayout.LIGHT), BusMessageType.PUBLISH, empty, empty);
        assertThat(written().messageType()).isEqualTo(BusMessageType.PUBLISH);
        assertThat(written().typeField()).isEqualTo(BusMessageType.PUBLISH | BusMessageType.LIGHT_BIT);
        assertThat(BusFrame.class.getMethods()).extracting(Method::getName).doesNotContain("type");
    }

    @Test
    void shouldCloseTheLinkAfterBytesOfAnotherProtocol() {
        out.writeCharSequence("GET /health HTTP/1.1\r\n\r\n", StandardCharsets.US_ASCII);
        BusVerdict verdict = new BusFrameSplitter(BusReceiver.STRICT).next(out, new BusFrame());
        assertThat(verdict).isEqualTo(BusVerdict.SIGNATURE);
        assertThat(verdict.closesLink()).isTrue();
    }

    @ParameterizedTest
    @EnumSource(BusVerdict.class)
    void shouldCloseTheLinkOnlyIfTheVerdictSaysSo(BusVerdict verdict) {
        assertThat(verdict.closesLink()).isEqualTo(verdict.toString().startsWith("close-link:"));
    }

    @Test
    void shouldKeepTheValuesOfExtensionsApart() {
        ping().text(ExtensionType.HOSTNAME, "a")
                .id(ExtensionType.SHARD_ID, Frames.OTHER)
                .text(ExtensionType.HUMAN_NODENAME, "b")
                .end();
        List<BusBytes> values = new ArrayList<>();
        for (PingExtension extension = written().extensions(); extension.next(); ) {
            values.add(extension.form() == PingExtension.Form.TEXT ? extension.text() : extension.id());
            assertThat(extension.payload().length() % 8).isZero();
        }
        assertThat(values).map(String::valueOf).containsExactly("a", Frames.OTHER.toString(), "b");
    }

    @Test
    void shouldKeepTheMessageApartFromTheWholeBody() {
        ByteBuf text = Unpooled.wrappedBuffer(new byte[] {'m'});
        writer.publish(out, header, BusMessageType.PUBLISH, text, text);
        BusBody body = written().body();
        BusBytes message = body.message();
        assertThat(body.bytes().length()).isEqualTo(10);
        assertThat(message).hasToString("m");
    }

    @Test
    void shouldRefuseTheAccessorsOfAnotherForm() {
        ping().text(ExtensionType.HOSTNAME, "a".repeat(50))
                .port(ExtensionType.CLIENT_PORT, 7)
                .payload(999, Unpooled.copyShort(8))
                .end();
        PingExtension extension = written().extensions();
        extension.next();
        assertThatIllegalStateException().isThrownBy(extension::id);
        assertThatIllegalStateException().isThrownBy(extension::ttl);
        assertThatIllegalStateException().isThrownBy(extension::port);
        assertThatIllegalStateException().isThrownBy(extension::priority);
        extension.next();
        assertThatIllegalStateException().isThrownBy(extension::text);
        extension.next();
        assertThat(extension.port()).isEqualTo(8);
    }

    @Test
    void shouldRefuseASlotOutOfRange() {
        ping().end();
        SlotBitmap slots = written().slots();
        assertThat(slots.nextDifference(SlotSet.ALL, 16384)).isEqualTo(16384);
        assertThatIllegalArgumentException().isThrownBy(() -> slots.nextDifference(SlotSet.ALL, -1));
        assertThatIllegalArgumentException().isThrownBy(() -> slots.nextDifference(SlotSet.ALL, 16385));
    }

    @ParameterizedTest
    @CsvSource({"0, !#$%&()*+-./:;<>?@[\\]^_`{|}~", "1, -./_`", "5, -./:\\_`", "8, -./:\\_`"})
    void shouldWriteOnlyTextsThatServersReadFromTheirConfiguration(int type, String punctuation) {
        for (char c = 0; c < 127; c++) {
            String text = (type == ExtensionType.HOSTNAME ? "z" : "z\u00fc") + c;
            if (Character.isLetterOrDigit(c) || punctuation.indexOf(c) >= 0) {
                assertThat(ping().text(type, text).end()).isPositive();
            } else {
                assertThatIllegalArgumentException().as(text).isThrownBy(() -> ping().text(type, text));
            }
        }
    }

    @Test
    void shouldKeepAnAddressThatIsNotReplaced() {
        header.myIp("fe80::1%eth0");
        assertThatIllegalArgumentException().isThrownBy(() -> header.myIp("10.0.0.7\n"));
        ping().end();
        assertThat(written().myIp()).hasToString("fe80::1%eth0");
    }

    @Test
    void shouldNoticeABufferThatChangesInsideAPing() {
        List<Consumer<ByteBuf>> changes =
                List.of(ByteBuf::clear, buf -> buf.writeByte(1), buf -> buf.capacity(2 * buf.capacity()));
        for (Consumer<ByteBuf> change : changes) {
            ping().end();
            PingWriter ping = ping();
            change.accept(out);
            int length = out.writerIndex();
            assertThatIllegalStateException().isThrownBy(ping::end);
            assertThat(out.writerIndex()).isEqualTo(length);
        }
    }

    @Test
    void shouldForgetAPingAtAnotherFrame() {
        PingWriter ping = ping();
        writer.fail(out, header, Frames.OTHER);
        assertThatIllegalStateException().isThrownBy(() -> ping.gossip(Frames.gossip(BusLayout.V1_7_0, 1), 0, 0, 0));
        assertThatIllegalStateException().isThrownBy(ping::end);
    }

    @Test
    void shouldLeaveOutAnExtensionWhosePayloadFails() {
        ByteBuf released = Unpooled.directBuffer().writeLong(1);
        released.release();
        PingWriter ping = ping();
        assertThatThrownBy(() -> ping.payload(999, released)).hasMessageContaining("refCnt");
        ping.text(ExtensionType.HOSTNAME, "a").end();
        assertThat(written().extensionCount()).isOne();
    }
}
