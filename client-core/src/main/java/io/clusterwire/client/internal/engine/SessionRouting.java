package io.clusterwire.client.internal.engine;

import io.clusterwire.client.internal.command.CommandParser;
import io.clusterwire.resp.ErrorReply;
import java.util.LinkedHashSet;
import java.util.Set;

/**
 * Sends the commands of sessions. At a node that imports the slot, each needs ASKING. That node would also accept a
 * key that is still at the owner, and treat it as missing, so the owner is asked about each new key first.
 */
final class SessionRouting {
    /** After this time, the owner is asked about a key again: a session can outlast a migration that is reversed. */
    private static final long LOCATION_TIME = 1_000;

    private final Timers timers;
    private final Cluster cluster;
    private final Dispatcher dispatcher;
    private final CommandParser parser;

    SessionRouting(Timers timers, Cluster cluster, Dispatcher dispatcher, CommandParser parser) {
        this.timers = timers;
        this.cluster = cluster;
        this.dispatcher = dispatcher;
        this.parser = parser;
    }

    void send(Call call, Session session) {
        if (!session.bound && !session.blocked) {
            // Nothing follows until it is known where the session stays.
            dispatcher.order.hold(call.slot);
        }
        if (call.asked != null) {
            session.importer = call.asked;
            moved(parser.footprint(call.command()).keys(), session);
        }
        Shard owner = cluster.owner(session.slot);
        if (session.importer != null && owner != null && owner.primary() != session.importer) {
            Set<String> keys =
                    new LinkedHashSet<>(parser.footprint(call.command()).keys());
            keys.removeIf(key -> session.movedKeys.getOrDefault(key, Long.MIN_VALUE) > timers.now() - LOCATION_TIME);
            if (!keys.isEmpty()) {
                locate(keys, owner.primary(), call, session);
                return;
            }
            call.asked = session.importer;
        }
        proceed(call, session);
    }

    private void moved(Iterable<String> keys, Session session) {
        keys.forEach(key -> session.movedKeys.put(key, timers.now()));
    }

    private void locate(Set<String> keys, Node owner, Call call, Session session) {
        long sequence = call.sequence;
        dispatcher.order.hold(call.slot);
        ReplyHandler handler = new ReplyHandler() {
            @Override
            public void reply(Call query, ReplyFrame reply) {
                resume(reply.hasCode(ErrorReply.ASK)
                        || (reply.hasCode(ErrorReply.NOPERM)
                                && session.movedKeys.keySet().containsAll(keys)));
            }

            @Override
            public void failed(Call query, Trouble trouble) {
                resume(false);
            }

            /** Without ASKING, the node redirects the command unless it owns the slot by now. */
            private void resume(boolean haveMoved) {
                if (call.sequence == sequence && !call.isAbandoned()) {
                    if (haveMoved) {
                        moved(keys, session);
                        call.asked = session.importer;
                    }
                    proceed(call, session);
                }
            }
        };
        dispatcher.sendOnce(
                dispatcher.calls.internal(CommandParser.encode(keys, "EXISTS"), handler, call.deadline), owner);
    }

    private void proceed(Call call, Session session) {
        if (session.aborted != null) {
            dispatcher.fail(call, session.aborted);
            return;
        }
        Link link = session.link;
        if (link == null) {
            dispatcher.route(call);
            return;
        }
        session.blocked &= !link.isIdle();
        session.bound = true;
        dispatcher.connections.add(link, call);
        if (session.blocked
                || (call.blocking && parser.footprint(call.command()).keys().isEmpty())) {
            dispatcher.leaveOrder(call);
        }
    }
}
