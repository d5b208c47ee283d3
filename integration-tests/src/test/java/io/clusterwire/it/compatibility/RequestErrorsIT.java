package io.clusterwire.it.compatibility;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.clusterwire.it.support.Live;
import io.clusterwire.resp.ReplyStream;
import io.clusterwire.resp.RespException;
import io.clusterwire.resp.RespRequestReader;
import io.netty.buffer.Unpooled;
import io.netty.util.NetUtil;
import java.net.Socket;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Compares the error for a request with a bad line end with that of a server. */
@Live
class RequestErrorsIT {
    @Test
    void shouldHaveTheTextOfTheServer(@TempDir Path folder) throws Exception {
        List<String> requests = new ArrayList<>(List.of("*1\n$4\r\nPING\r\n", "*1\r\n$4\nPING\r\n"));
        // Other servers do not read the bytes in the place of a line end.
        if (LoneServer.version().isValkey(9, 1)) {
            requests.addAll(List.of(
                    "*1\rX$4\r\nPING\r\n", "*1\r\n$4\rXPING\r\n", "*1\r\n$3\r\nPING\r\n", "*1\r\n$4\r\nPING\n*"));
        }
        try (LoneServer server = LoneServer.standalone(folder)) {
            for (String request : requests) {
                byte[] bytes = request.getBytes(UTF_8);
                RespException ours = assertThatExceptionOfType(RespException.class)
                        .isThrownBy(() -> new RespRequestReader().next(Unpooled.wrappedBuffer(bytes)))
                        .actual();
                try (Socket socket = new Socket(NetUtil.LOCALHOST4, server.port())) {
                    socket.setSoTimeout(60_000);
                    socket.getOutputStream().write(bytes);
                    assertThat(ours.serverText())
                            .as(request)
                            .isEqualTo(new ReplyStream(socket.getInputStream())
                                    .read()
                                    .text());
                }
            }
        }
    }
}
