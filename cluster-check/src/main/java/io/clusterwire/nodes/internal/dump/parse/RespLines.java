package io.clusterwire.nodes.internal.dump.parse;

import io.clusterwire.nodes.Problem;
import io.clusterwire.nodes.TopologyException;
import io.clusterwire.nodes.dump.Dump;
import io.clusterwire.nodes.internal.dump.notation.TextBlock;
import io.clusterwire.nodes.internal.dump.split.ListingEnds;
import io.clusterwire.resp.RespException;
import java.io.ByteArrayOutputStream;
import org.jspecify.annotations.Nullable;

/**
 * A reply of CLUSTER SLOTS, SHARDS or LINKS in RESP without carriage returns, as it is copied from a terminal on which {@code nc}
 * printed it. No string in these replies contains a line end.
 */
final class RespLines {
    private RespLines() {}

    static Dump read(TextBlock text, @Nullable String command) {
        byte[] reply = reply(text);
        try {
            return RespDump.read(reply, command);
        } catch (TopologyException e) {
            boolean early = e.problem().code().equals(Dump.ENDS_EARLY);
            throw early
                    ? new TopologyException(new Problem(Dump.ENDS_EARLY, text.size(), "", "", "the rest of a reply"))
                    : e;
        } catch (RespException e) {
            int line = 1;
            for (int i = 0; i < e.offset(); i++) {
                line += reply[i] == '\n' ? 1 : 0;
            }
            throw new TopologyException(new Problem(Dump.BAD_RESP, line, "", "", e.detail()));
        }
    }

    /** The reply as it was sent. The lengths of strings are those of their lines, which a terminal may have changed. */
    private static byte[] reply(TextBlock text) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        for (int i = 0; i < text.size(); i++) {
            String line = text.line(i).strip();
            if (ListingEnds.isRespString(line) && (i + 1 < text.size() || line.equals("$0"))) {
                i++;
                String content = text.line(i).strip();
                line = line.charAt(0) + "" + content.length() + "\r\n" + content;
            }
            out.writeBytes(TextBlock.bytes(line + "\r\n"));
        }
        return out.toByteArray();
    }
}
