package io.clusterwire.nodes.dump;

import io.clusterwire.nodes.internal.dump.syntax.ClientOptions;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * A listing together with what the same input shows about the node that printed it: its replication, its number of keys, and how it was
 * reached. {@link DumpReader#observe} reads them. Immutable and safe to share.
 *
 * <p>A reply belongs to the listing with the same address or pod. Without such a listing, it belongs to the adjacent listing if the roles agree. A
 * reply of DBSIZE is recognised only after its command. A listing that {@linkplain #isOutdated is outdated} is not compared with the later listing.
 */
public final class Observation {
    private final Dump dump;
    private final Map<String, String> replication;
    private final OptionalLong keys;
    private final Map<String, String> usage;
    private final ClientOptions client;
    private final boolean outdated;

    Observation(
            Dump dump,
            Map<String, String> replication,
            OptionalLong keys,
            Map<String, String> usage,
            ClientOptions client,
            boolean outdated) {
        this.dump = Objects.requireNonNull(dump, "dump");
        this.replication = Collections.unmodifiableMap(new LinkedHashMap<>(replication));
        this.keys = keys;
        this.usage = Collections.unmodifiableMap(new LinkedHashMap<>(usage));
        this.client = client;
        this.outdated = outdated;
    }

    /**
     * {@return a listing of a node about which nothing else is known}
     *
     * @param dump the listing
     */
    public static Observation of(Dump dump) {
        return new Observation(dump, Map.of(), OptionalLong.empty(), Map.of(), ClientOptions.NONE, false);
    }

    Observation with(Dump other) {
        return new Observation(other, replication, keys, usage, client, outdated);
    }

    /** Whether there is a listing or reported trouble, and not only other replies. */
    boolean isListing() {
        return !(dump.content() instanceof Dump.Empty) || (replication.isEmpty() && keys.isEmpty());
    }

    /** {@return the listing; its content is {@link Dump.Empty} if the input has only other replies of this node} */
    public Dump dump() {
        return dump;
    }

    /**
     * Returns the fields of INFO replication. The reply of ROLE is converted to {@code role}, {@code master_host}, {@code master_port}, {@code
     * master_link_status} and {@code slave_repl_offset}, or to {@code role} and {@code master_repl_offset}.
     *
     * @return keys and values in the order printed; unmodifiable, empty if the input has neither reply
     */
    public Map<String, String> replication() {
        return replication;
    }

    /** {@return the number of keys in all databases of INFO keyspace, or else the reply of DBSIZE; empty if the input has neither} */
    public OptionalLong keys() {
        return keys;
    }

    /**
     * Returns the fields of INFO keyspace and INFO memory, such as {@code db0} and {@code used_memory}. The script of {@code clusterwire nodes
     * collect} adds {@code stranded_keys}: the number of keys in slots that the node neither owns nor imports. It also
     * adds the fields and settings that make a primary refuse writes, such as {@code rdb_last_bgsave_status},
     * {@code cluster_preferred_endpoint_type}, and
     * {@code not_checked_SUBJECT} with the reason for each probe that failed. At its end the script asks each node
     * again. It then adds {@code slots_changed}, the slots whose owner or open state has changed at this node, as
     * {@code 0-99,200} or empty, and {@code migration_running} if a tool was working on the node's open slots. With
     * changed slots it adds {@code last_owners}, their owners at the end, as {@code ID=0-99;ID=200}. It adds {@code
     * members_changed} if the node has learned of a member or forgotten one. If the node has stopped answering, or has
     * been reset or replaced, the script adds {@code slots_unanswered} instead: the node's slots in the newest listing.
     * {@code first_node} is the id of the first node that answered the script, and is the same in all views of a run.
     * If a node did not reply at the address that it lists, {@code queried_address} says whether the queried address is
     * its {@code own}, an {@code other} one, or {@code unknown}.
     *
     * @return keys and values as printed; unmodifiable, empty if the input has none of these replies
     */
    public Map<String, String> usage() {
        return usage;
    }

    /** {@return the command line client that the text names, such as {@code valkey-cli}, without its folder} */
    public Optional<String> program() {
        return client.program().isEmpty() ? Optional.empty() : Optional.of(client.program());
    }

    /**
     * Returns the TLS options of that client, such as {@code --tls}, {@code --cacert}, {@code ca.pem}. They never include a password. They are text
     * from the input: quote them before they become part of a command.
     *
     * @return the words; unmodifiable, empty without TLS
     */
    public List<String> tlsOptions() {
        return client.tls();
    }

    /** {@return whether the listing is followed by a command that changed the cluster, and then by a newer view} */
    public boolean isOutdated() {
        return outdated;
    }
}
