package io.clusterwire.nodes.text;

import io.clusterwire.nodes.ClusterNode;
import io.clusterwire.nodes.ClusterNode.OpenSlot;
import io.clusterwire.nodes.ServerVersion;
import io.clusterwire.nodes.internal.ClientAddresses;
import io.clusterwire.slot.NodeId;
import io.clusterwire.slot.internal.Escaped;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Refuses nodes whose line a reader would take for something else. The builder of a node has already checked its texts for separators. */
final class WritableWords {
    private static final String BYTE_ORDER_MARK = "\u00ef\u00bb\u00bf";

    private WritableWords() {}

    static void check(List<ClusterNode> nodes, ServerVersion version, boolean conf) {
        for (int i = 0; i < nodes.size(); i++) {
            check(nodes.get(i), version, conf);
        }
    }

    static void check(ClusterNode node, ServerVersion version, boolean conf) {
        NodeId id = node.id();
        // Some systems print CLUSTER NODES with an empty id. In nodes.conf, leading blanks do not count.
        if (conf || id.length() > 0) {
            checkId("id", id, startsWith(id, "txt:") || startsWith(id, BYTE_ORDER_MARK) || (conf && is(id, "vars")));
        }
        NodeId primary = node.primaryId();
        if (primary != null) {
            checkId("primary id", primary, is(primary, "-"));
        }
        checkOpen(node.migrating());
        checkOpen(node.importing());
        checkText("host", conf ? node.host() : ClientAddresses.ip(node, version));
        for (int i = 0; conf && i < node.flags().size(); i++) {
            checkText("flag", node.flags().get(i));
        }
        checkText("link state", conf ? node.linkState() : null);
    }

    private static void checkOpen(List<OpenSlot> open) {
        for (int i = 0; i < open.size(); i++) {
            checkId("id of an open slot", open.get(i).node(), false);
        }
    }

    private static void checkId(String field, NodeId id, boolean reserved) {
        boolean valid = !reserved && id.length() > 0 && !isQuote(id.byteAt(0)) && (id.byteAt(0) & 0xff) > ' ';
        for (int i = 0; valid && i < id.length(); i++) {
            valid = !ConfWords.isBlank(id.byteAt(i));
        }
        if (!valid) {
            throw refusal(field, Escaped.of(id.toByteArray(), 0, id.length()));
        }
    }

    private static void checkText(String field, @Nullable String text) {
        if (text != null && !text.isEmpty() && isQuote(text.charAt(0))) {
            throw refusal(field, Escaped.of(text));
        }
    }

    private static boolean isQuote(int c) {
        return c == '"' || c == '\'';
    }

    private static boolean is(NodeId id, String word) {
        return id.length() == word.length() && startsWith(id, word);
    }

    private static boolean startsWith(NodeId id, String prefix) {
        boolean same = id.length() >= prefix.length();
        for (int i = 0; same && i < prefix.length(); i++) {
            same = (id.byteAt(i) & 0xff) == prefix.charAt(i);
        }
        return same;
    }

    private static IllegalArgumentException refusal(String field, String found) {
        return new IllegalArgumentException(
                field + ": \"" + found + "\" (expected: a word that is read back as it is written)");
    }
}
