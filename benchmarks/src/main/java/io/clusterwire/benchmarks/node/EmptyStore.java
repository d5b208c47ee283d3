package io.clusterwire.benchmarks.node;

import io.clusterwire.netty.node.CommandDescription;
import io.clusterwire.netty.node.Request;
import io.clusterwire.netty.node.Store;
import java.util.List;

/** Keeps nothing, and so shows the cost of the node itself. Its replies are as long as those of a real store. */
final class EmptyStore implements Store {
    private final byte[] value;

    EmptyStore(int valueBytes) {
        value = new byte[valueBytes];
    }

    @Override
    public boolean keepsRequests() {
        return false;
    }

    @Override
    public List<CommandDescription> commands() {
        return CommandDescription.parse("get 2 readonly 1 1 1 \n set 3 write 1 1 1");
    }

    @Override
    public void execute(Request request) {
        if (request.name().equals("set")) {
            request.reply().simpleString("OK");
        } else {
            request.reply().bulkString(value);
        }
    }

    @Override
    public boolean exists(byte[] key) {
        return false;
    }

    @Override
    public long count(int slot) {
        return 0;
    }

    @Override
    public List<byte[]> keys(int slot, int limit) {
        return List.of();
    }

    @Override
    public void drop(int slot) {}
}
