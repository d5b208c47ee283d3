package io.clusterwire.resp;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class FullHeapTest {
    @Test
    void shouldGiveNoOtherCommandAReplyThatDidNotFitIntoTheHeap() throws IOException, InterruptedException {
        String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
        String path =
                System.getProperty("java.class.path") + File.pathSeparator + System.getProperty("jdk.module.path", "");
        Process child = new ProcessBuilder(java, "-Xmx16m", "-XX:+UseSerialGC", "-cp", path, Child.class.getName())
                .redirectErrorStream(true)
                .start();
        String output = new String(child.getInputStream().readAllBytes(), ISO_8859_1);
        assertThat(child.waitFor()).as(output).isZero();
        assertThat(output).contains("An earlier read has failed").endsWith("4000 OK");
    }

    static final class Child {
        static final List<byte[]> OTHER_WORK = new ArrayList<>(10_000);

        private Child() {}

        public static void main(String[] arguments) throws IOException {
            String reply = "*4000\r\n" + "+a\r\n".repeat(4000);
            byte[] bytes = (reply.repeat(2) + "+OK\r\n").getBytes(ISO_8859_1);
            ReplyStream replies = new ReplyStream(new ByteArrayInputStream(bytes));
            replies.read(); // Loads the classes.
            try {
                while (true) {
                    OTHER_WORK.add(new byte[8 << 10]);
                }
            } catch (OutOfMemoryError full) {
                OTHER_WORK.remove(0);
            }
            try {
                replies.read();
            } catch (OutOfMemoryError expected) {
                OTHER_WORK.clear();
            }
            try {
                replies.read();
            } catch (IOException refused) {
                System.out.println(refused.getMessage());
                System.out.print(((RespAggregate) replies.resume().read()).size() + " "
                        + replies.read().text());
            }
        }
    }
}
