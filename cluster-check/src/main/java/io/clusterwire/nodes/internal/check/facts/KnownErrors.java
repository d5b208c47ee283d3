package io.clusterwire.nodes.internal.check.facts;

import java.util.List;
import java.util.regex.Pattern;

/** The causes and remedies of errors that {@code redis-cli --cluster}, {@code valkey-cli --cluster} and {@code redis-trib.rb} print. */
public final class KnownErrors {
    private static final String REFUSAL = "Please fix your cluster problems";
    private static final String NO_REASON = "failed: (null)";

    private record Entry(Pattern error, String explanation) {
        Entry(String error, String explanation) {
            this(Pattern.compile(error), explanation);
        }
    }

    /** The first entry that matches counts. */
    private static final List<Entry> ENTRIES = List.of(
            new Entry(
                    "BUSYKEY|Target key exists|in both source node and target",
                    "A key exists at both the source and the target, usually because an earlier MIGRATE of a large key timed out. If the tool stopped, the slot is still open."
                            + " Compare the two copies (at the target, send ASKING first), delete the outdated one, and finish the move with a larger"
                            + " --cluster-timeout. --cluster-replace overwrites the target's copy."),
            new Entry(
                    "a program is missing|-cli\\W*: (?:(?:command )?not found|No such file)",
                    "No node was asked. Install that program, or name another one, such as --cli valkey-cli."),
            new Entry(
                    "DEBUG command not allowed",
                    "The tool could not compare the two copies of a key that exists at both nodes. Compare them yourself; you need not enable DEBUG."),
            new Entry(
                    "IOERR",
                    "MIGRATE timed out, or the source cannot reach the target's client port. The slot is still open, and a key can be at both nodes."
                            + " Check the network between them; for large keys, raise --cluster-timeout (milliseconds)."),
            new Entry(
                    "OOM command",
                    "The node has reached maxmemory. If a slot was being moved to it, that slot is still open: raise the limit, then finish the move."),
            new Entry(
                    "DUMP payload version",
                    "The target cannot read the source's data format, usually because it runs an older release. The slot is still open."),
            new Entry(
                    "NOAUTH|WRONGPASS|invalid password",
                    "A password is missing or wrong. Set REDISCLI_AUTH, and --user for an ACL user. The tool uses one password for all nodes, also in MIGRATE."),
            new Entry(
                    "NOPERM",
                    "The user lacks the ACL permission for this command. Use a user that has it on every node."),
            new Entry("DENIED", "The node is in protected mode and accepts only local clients. Give it a password."),
            new Entry(
                    "is not empty! Reshard",
                    "Only a node without slots can be removed. Move its slots away first: see clusterwire nodes plan."),
            new Entry(
                    "is not empty",
                    "Only a node without keys that knows no other node can be added. It is a member already, or has the files of an earlier cluster."
                            + " Check its CLUSTER NODES and DBSIZE. FLUSHALL and CLUSTER RESET make it empty, and delete its data."),
            new Entry(
                    "not configured as a cluster node|cluster support disabled",
                    "The server does not run in cluster mode. Set cluster-enabled yes and restart it."),
            new Entry(
                    "is already busy",
                    "The node already knows an owner of this slot, often from an earlier attempt to create the cluster. Check its CLUSTER NODES."
                            + " To start again, send CLUSTER RESET to every node; a primary with keys refuses it."),
            new Entry(
                    "Invalid node address",
                    "CLUSTER MEET accepts IP addresses, not hostnames. Give the tool IP addresses."),
            new Entry(
                    "Invalid configuration for cluster creation",
                    "redis-cli needs at least three primaries, each with --cluster-replicas replicas: six nodes for one replica each."),
            new Entry(
                    "SETSLOT only with",
                    "The node has become a replica: after a failover, or because it gave away its last slot. Check whether a slot is still open."),
            new Entry(
                    "Can't assign hashslot",
                    "The source still has keys of the slot, possibly in another database. The slot is still open: move these keys first."),
            new Entry(
                    "I'm (?:not|already) the owner",
                    "The slot has another owner than the tool expected. Let only one tool move slots at a time, and compare the views of all nodes."),
            new Entry(
                    "Unknown node|don't know about node",
                    "This node does not know that node id. A new node needs some seconds to become known. If the error remains, check the bus ports."),
            new Entry(
                    "No such (?:node|master|primary)|is not known or not a ",
                    "The tool needs the full id of a node that it can reach, and for slots or a new replica the id of a primary. CLUSTER NODES lists the ids."),
            new Entry(
                    "in the same host",
                    "One host failure would take several copies of a shard. That is harmless in a test; otherwise spread the nodes over more hosts."),
            new Entry(
                    "has [0-9]+ owners|can't fix this slot|Can't select a slot owner",
                    "The nodes disagree about a slot, and several can have its keys. Check all views together: see clusterwire nodes collect."),
            new Entry(
                    " is dangerous: ",
                    "The tool would give away the slots of unreachable primaries, and their keys would be lost. "
                            + "Start those that have an append-only file. The others can start with old data, which"
                            + " their replicas copy: first promote a replica that has newer data."),
            new Entry(
                    "can't connect to node|Unable to load info",
                    "The tool connects to every node at the address that the cluster lists. Check that address, the password, and whether the port needs --tls."),
            new Entry(
                    "Invalid arguments|Invalid address format|Wrong number of arguments for specified",
                    "The tool did not understand its arguments. Give each node as HOST:PORT; --cluster help lists the rest."),
            new Entry(
                    "unknown command",
                    "The server lacks a command that the tool needs: check rename-command. Managed services disable some commands."),
            new Entry(
                    REFUSAL,
                    "The tool moves no slots while its check finds open slots, slots without an owner or nodes that disagree. Check the whole output."));

    private KnownErrors() {}

    /** Whether a tool prints this line after others that give the reason. */
    public static boolean isConsequence(String line) {
        return line.contains(REFUSAL) || line.endsWith(NO_REASON);
    }

    /** The line without the word that a tool prints for a missing reason. */
    public static String quoted(String line) {
        return line.replace(NO_REASON, "failed");
    }

    /** The explanation of a line; empty if the error is not known. */
    public static String explain(String line) {
        return ENTRIES.stream()
                .filter(entry -> entry.error.matcher(line).find())
                .map(Entry::explanation)
                .findFirst()
                .orElse("");
    }
}
