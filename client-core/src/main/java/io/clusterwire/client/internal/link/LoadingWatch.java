package io.clusterwire.client.internal.link;

import io.clusterwire.client.internal.state.CoreCall;
import io.clusterwire.client.internal.state.Link;
import io.clusterwire.client.internal.state.ReplyHandler;
import io.clusterwire.client.internal.state.Timer;
import io.clusterwire.client.internal.state.Timers;
import io.clusterwire.client.internal.state.Trouble;
import io.clusterwire.client.internal.wire.ReplyFrame;

/**
 * Sends PING on a connection whose greeting has met LOADING, until the node has its data. The node counts as loading
 * for one more interval, because it connects to the cluster bus only then.
 */
final class LoadingWatch extends Timer implements Timer.Action, ReplyHandler {
    private static final long INTERVAL = 1_000;

    private final Timers timers;
    private final Connections connections;
    private final Link link;
    private boolean hasData;

    LoadingWatch(Timers timers, Connections connections, Link link) {
        this.timers = timers;
        this.connections = connections;
        this.link = link;
    }

    void checkLater() {
        timers.schedule(this, timers.now() + INTERVAL);
    }

    @Override
    public void due() {
        if (hasData) {
            link.greeting().loaded();
        } else if (link.state() == Link.State.IN_USE || link.state() == Link.State.SPARE) {
            connections.send(link, this, "PING");
        }
    }

    @Override
    public void reply(CoreCall call, ReplyFrame reply) {
        hasData = true;
        checkLater();
    }

    @Override
    public void failed(CoreCall call, Trouble trouble) {
        checkLater();
    }
}
