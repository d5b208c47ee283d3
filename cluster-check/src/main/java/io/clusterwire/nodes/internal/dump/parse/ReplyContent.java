package io.clusterwire.nodes.internal.dump.parse;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.US_ASCII;

import io.clusterwire.nodes.ClusterView;
import io.clusterwire.nodes.Problem;
import io.clusterwire.nodes.Reading;
import io.clusterwire.nodes.TopologyException;
import io.clusterwire.nodes.dump.Dump;
import io.clusterwire.nodes.internal.LinksReply;
import io.clusterwire.nodes.internal.Problems;
import io.clusterwire.nodes.internal.ReplyFields;
import io.clusterwire.nodes.internal.ShardsReply;
import io.clusterwire.nodes.internal.SlotsReply;
import io.clusterwire.nodes.reply.ReplyReader;
import io.clusterwire.nodes.text.NodesTextReader;
import io.clusterwire.resp.RespAggregate;
import io.clusterwire.resp.RespScalar;
import io.clusterwire.resp.RespText;
import io.clusterwire.resp.RespValue;
import io.clusterwire.slot.internal.Escaped;
import java.util.List;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/** Finds out which command a reply belongs to, and reads it as the reply of that command. */
final class ReplyContent {
    private ReplyContent() {}

    /**
     * Converts a reply to the content of a dump.
     *
     * @param command what an empty reply belongs to, and whether a text is a nodes.conf; null if unknown
     * @throws TopologyException if it is an error, the reply of another command, or nothing of it can be read
     */
    static Dump dump(RespValue reply, @Nullable String command, String form, Problems problems) {
        String found = command(reply);
        if (command != null && (found.equals("empty") || (found.startsWith("nodes") && command.startsWith("nodes")))) {
            found = command;
        }
        if (found.startsWith("nodes")
                && reply.bare() instanceof RespAggregate all
                && all.children().isEmpty()) {
            // CLUSTER REPLICAS may be empty, but that is no dump of a cluster.
            new ReplyFields(problems).report(Problem.BAD_REPLY, "type", reply, "a string");
        }
        return ReadableDump.of(content(reply, found, problems), form, problems);
    }

    private static Dump.Content content(RespValue reply, String command, Problems problems) {
        return switch (command) {
            case "slots" -> new Dump.Slots(read(SlotsReply::read, reply, problems));
            case "shards" -> new Dump.Shards(read(ShardsReply::read, reply, problems));
            case "links" -> new Dump.Links(read(LinksReply::read, reply, problems));
            case "info" -> new Dump.Info(readText(ReplyReader.INFO, reply, problems));
            case "nodes" -> new Dump.Nodes(readText(ReplyReader.NODES, reply, problems));
            case "nodes.conf" -> new Dump.Nodes(nodesConf(reply, problems));
            default -> new Dump.Empty();
        };
    }

    /** Reads an array leniently, and gives each problem the line of its part. */
    private static <T> T read(BiFunction<RespValue, Problems, T> reader, RespValue reply, Problems problems) {
        Problems own = Problems.collected(problems::lineOf);
        return problems.take(new Reading<>(reader.apply(reply, own), own.toList()));
    }

    /** Reads a string leniently. Its problems have their lines, except that of a reply of another type. */
    private static <T> T readText(ReplyReader<T> reader, RespValue reply, Problems problems) {
        Reading<T> reading = reader.readLenient(reply);
        for (Problem problem : reading.problems()) {
            problems.add(problem.code().equals(Problem.BAD_REPLY) ? problem.atLine(problems.lineOf(reply)) : problem);
        }
        return reading.value();
    }

    /** A nodes.conf inside a string reply. */
    private static ClusterView nodesConf(RespValue reply, Problems problems) {
        if (reply.bare() instanceof RespText text && !text.isError()) {
            return problems.take(NodesTextReader.NODES_CONF.parseLenient(text.toByteArray()));
        }
        return problems.take(ReplyReader.NODES.readLenient(reply));
    }

    /** The command that a reply belongs to; {@code empty} if it may be any. */
    private static String command(RespValue reply) {
        RespValue bare = reply.bare();
        if (bare instanceof RespText text && !text.isError()) {
            byte[] bytes = text.toByteArray();
            return bytes.length == 0 ? "empty" : commandOfText(new String(bytes, ISO_8859_1));
        }
        if (bare instanceof RespText) {
            return "nodes"; // The error in it is reported by any reader.
        }
        if (bare instanceof RespAggregate all && !all.isPairs()) {
            if (all.children().isEmpty()) {
                return "empty";
            }
            return all.children().get(0).bare() instanceof RespText ? "nodes" : commandOfElement(all);
        }
        throw unknown(bare);
    }

    /** Lines {@code key:value} are CLUSTER INFO; only a nodes.conf has a line {@code vars …}. */
    private static String commandOfText(String text) {
        if (text.matches("(?s)\\s*[A-Za-z][\\w()-]*:.*")) {
            return "info";
        }
        return ("\n" + text).contains("\nvars ") ? "nodes.conf" : "nodes";
    }

    private static String commandOfElement(RespAggregate reply) {
        for (RespValue element : reply.children()) {
            if (!(element.bare() instanceof RespAggregate all)) {
                continue;
            }
            List<RespValue> children = all.children();
            if (!all.isPairs() && !children.isEmpty() && children.get(0).bare() instanceof RespScalar) {
                return "slots";
            }
            for (int i = 0; i + 1 < children.size(); i += 2) {
                if (children.get(i).bare() instanceof RespText key) {
                    if (key.isText("nodes") || key.isText("slots")) {
                        return "shards";
                    }
                    if (key.isText("direction") || key.isText("create-time")) {
                        return "links";
                    }
                }
            }
        }
        throw unknown(reply);
    }

    private static TopologyException unknown(RespValue reply) {
        return new TopologyException(new Problem(
                Problem.BAD_REPLY,
                0,
                "reply",
                notation(reply),
                "the reply of CLUSTER NODES, SLOTS, SHARDS, LINKS or INFO"));
    }

    private static String notation(RespValue reply) {
        byte[] notation = reply.toString().getBytes(US_ASCII);
        return Escaped.of(notation, 0, notation.length);
    }
}
