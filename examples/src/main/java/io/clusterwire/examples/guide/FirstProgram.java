package io.clusterwire.examples.guide;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.clusterwire.resp.ReplyDecoder;
import io.clusterwire.resp.RespWriter;
import io.clusterwire.slot.SlotHash;
import java.io.ByteArrayOutputStream;
import java.io.IOException;

/** Hashes keys, writes a command and decodes a reply. */
final class FirstProgram {
    private FirstProgram() {}

    public static void main(String[] arguments) throws IOException {
        System.out.println(SlotHash.slot("user:{42}:name"));
        System.out.println(SlotHash.sameSlot("user:{42}:name", "user:{42}:cart"));

        ByteArrayOutputStream request = new ByteArrayOutputStream();
        RespWriter.writeCommand(request, "GET", "user:{42}:name");
        System.out.println(request.toString(UTF_8).lines().toList());

        byte[] reply = "*2\r\n$3\r\nAda\r\n$-1\r\n".getBytes(UTF_8);
        System.out.println(ReplyDecoder.listOf(ReplyDecoder.STRING).decode(reply));
    }
}
