package io.clusterwire.nodes.reply;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.clusterwire.nodes.TopologyException;
import io.clusterwire.testing.BufferShape;
import io.clusterwire.testing.FuzzTarget;
import io.netty.buffer.ByteBuf;
import java.util.List;
import java.util.Optional;

/** Redirections: the cursor agrees with the values in every buffer, and a redirection reads its own text. */
public final class RedirectFuzz implements FuzzTarget {
    /** Called by the fuzzer too. */
    public RedirectFuzz() {}

    @Override
    public List<byte[]> seeds() {
        return RedirectTest.vectors().stream().map(RedirectTest.Vector::line).toList();
    }

    @Override
    public void check(byte[] input) {
        Redirect.Kind kind = kind(input);
        RedirectCursor cursor = new RedirectCursor();
        int from = input.length > 0 && input[0] == '-' ? 1 : 0;
        for (BufferShape shape : BufferShape.values()) {
            ByteBuf in = shape.of(input);
            assertThat(cursor.read(in, in.readerIndex() + from, input.length - from))
                    .isEqualTo(kind);
            in.release();
        }
        try {
            Optional<Redirect> parsed = Redirect.parse(input);
            parsed.ifPresent(
                    redirect -> assertThat(Redirect.parse(redirect.toString().getBytes(UTF_8)))
                            .contains(redirect));
        } catch (TopologyException e) {
            assertThat(e.getMessage()).hasSizeLessThan(500);
        }
    }

    private static Redirect.Kind kind(byte[] input) {
        try {
            return Redirect.parse(input).map(Redirect::kind).orElse(Redirect.Kind.NONE);
        } catch (TopologyException e) {
            assertThat(e.getMessage()).hasSizeLessThan(500);
            return Redirect.Kind.MALFORMED;
        }
    }
}
