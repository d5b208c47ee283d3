package io.clusterwire.netty.node.internal.migration;

import io.clusterwire.netty.node.StoredValue;
import org.jspecify.annotations.Nullable;

/** What moving keys needs from the store. The methods are specified by the public store interfaces. */
public interface Values {
    boolean exists(byte[] key);

    @Nullable
    StoredValue read(byte[] key);

    void write(byte[] key, StoredValue value);

    void delete(byte[] key);
}
