package io.clusterwire.client.internal.recovery;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.clusterwire.client.ClientOptions;
import io.clusterwire.client.internal.command.CommandParser;
import io.clusterwire.client.internal.state.Calls;
import io.clusterwire.client.internal.state.Cluster;
import io.clusterwire.client.internal.state.CoreCall;
import io.clusterwire.client.internal.state.Link;
import io.clusterwire.client.internal.state.Shard;
import io.clusterwire.client.internal.wire.ReplyFrame;
import io.clusterwire.client.internal.wire.Tracking;
import io.clusterwire.resp.Push;
import io.clusterwire.resp.RespAggregate;
import io.clusterwire.resp.RespScalar;
import io.clusterwire.resp.RespText;
import io.clusterwire.resp.RespType;
import io.clusterwire.resp.RespValue;
import java.util.Collection;
import java.util.Set;

/**
 * Lets a driver that caches values drop them all when servers no longer report which ones have changed: after a lost
 * connection, and when a slot has another primary. The driver gets the push that servers send after FLUSHALL.
 */
public final class CacheInvalidation {
    private static final RespValue ALL_KEYS = RespAggregate.push(RespText.bulk(Push.INVALIDATE), RespScalar.NULL);

    private final boolean isActive;
    private final Cluster cluster;
    private final Calls calls;
    private final CommandParser parser;
    private long invalidations;

    public CacheInvalidation(ClientOptions options, Cluster cluster, Calls calls, CommandParser parser) {
        isActive = Tracking.isOn(options);
        this.cluster = cluster;
        this.calls = calls;
        this.parser = parser;
    }

    public boolean isActive() {
        return isActive;
    }

    /** The connection is lost, or has been silent for long. */
    public void lost(Link link) {
        if (link.isReady()) {
            invalidateAll();
        }
    }

    void invalidateAll() {
        if (isActive) {
            invalidations++;
            calls.push(ALL_KEYS);
        }
    }

    /** The driver gets a push that may be an invalidation. */
    public void pushed() {
        invalidations++;
    }

    /** {@return a number that changes with each invalidation} */
    public long invalidations() {
        return invalidations;
    }

    /** Invalidates a reply at once if no invalidation would follow a change of its keys. */
    public void answered(CoreCall call, Link link, ReplyFrame reply) {
        if (!isActive
                || call.slot() == CoreCall.NO_SLOT
                || call.traits().isInternal()
                || call.traits().isBlocking()
                || call.traits().confirmations() != null) {
            return;
        }
        if (call.traits().earlierReplies() > 0) {
            // Redis up to 7.0 sends pushes inside the reply to EXEC.
            for (RespValue push : reply.innerPushes()) {
                invalidations++;
                calls.push(push);
            }
        }
        Shard owner = cluster.owner(call.slot());
        boolean serves = owner != null
                && (owner.primary() == link.node() || owner.replicas().contains(link.node()));
        if (!serves || link.use() != Link.Use.ORDINARY) {
            invalidate(keys(call));
        }
    }

    public Set<String> keys(CoreCall call) {
        return parser.footprint(call.command()).names();
    }

    public void invalidate(Collection<String> keys) {
        if (!keys.isEmpty()) {
            invalidations++;
            RespValue[] names = keys.stream()
                    .map(key -> RespText.of(RespType.BULK_STRING, key.getBytes(ISO_8859_1)))
                    .toArray(RespValue[]::new);
            calls.push(RespAggregate.push(RespText.bulk(Push.INVALIDATE), RespAggregate.array(names)));
        }
    }
}
