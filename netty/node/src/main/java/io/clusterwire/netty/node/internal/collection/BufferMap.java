package io.clusterwire.netty.node.internal.collection;

import java.nio.ByteBuffer;
import java.util.AbstractMap;
import java.util.AbstractSet;
import java.util.Collections;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A map in the order of insertion that stays fast when many keys have one hash code. A hash table of the JDK turns a
 * long chain into a search tree only if the class of the keys declares {@link Comparable} itself, and the subclasses of
 * {@link ByteBuffer} only inherit it.
 */
public final class BufferMap<V> extends AbstractMap<ByteBuffer, V> {
    private record Key(ByteBuffer bytes) implements Comparable<Key> {
        @Override
        public int compareTo(Key other) {
            return bytes.compareTo(other.bytes);
        }
    }

    private final Map<Key, V> table = new LinkedHashMap<>();

    /** Returns an empty set with the same properties. */
    public static Set<ByteBuffer> newSet() {
        return Collections.newSetFromMap(new BufferMap<>());
    }

    @Override
    public boolean containsKey(@Nullable Object key) {
        return key instanceof ByteBuffer bytes && table.containsKey(new Key(bytes));
    }

    @Override
    public @Nullable V get(@Nullable Object key) {
        return key instanceof ByteBuffer bytes ? table.get(new Key(bytes)) : null;
    }

    @Override
    public @Nullable V put(ByteBuffer key, V value) {
        return table.put(new Key(key), value);
    }

    @Override
    public @Nullable V remove(@Nullable Object key) {
        return key instanceof ByteBuffer bytes ? table.remove(new Key(bytes)) : null;
    }

    /** The inherited view searches all entries to remove one. */
    @Override
    public Set<ByteBuffer> keySet() {
        Set<ByteBuffer> inherited = super.keySet();
        return new AbstractSet<>() {
            @Override
            public int size() {
                return table.size();
            }

            @Override
            public Iterator<ByteBuffer> iterator() {
                return inherited.iterator();
            }

            @Override
            public boolean contains(@Nullable Object key) {
                return containsKey(key);
            }

            @Override
            public boolean remove(@Nullable Object key) {
                return key instanceof ByteBuffer bytes && table.keySet().remove(new Key(bytes));
            }
        };
    }

    @Override
    public Set<Entry<ByteBuffer, V>> entrySet() {
        return new AbstractSet<>() {
            @Override
            public int size() {
                return table.size();
            }

            @Override
            public Iterator<Entry<ByteBuffer, V>> iterator() {
                return new Entries<>(table.entrySet().iterator());
            }
        };
    }

    private record Entries<V>(Iterator<Entry<Key, V>> source) implements Iterator<Entry<ByteBuffer, V>> {
        @Override
        public boolean hasNext() {
            return source.hasNext();
        }

        @Override
        public Entry<ByteBuffer, V> next() {
            Entry<Key, V> entry = source.next();
            return new SimpleEntry<>(entry.getKey().bytes, entry.getValue()) {
                private static final long serialVersionUID = 1;

                @Override
                public V setValue(V value) {
                    entry.setValue(value);
                    return super.setValue(value);
                }
            };
        }

        @Override
        public void remove() {
            source.remove();
        }
    }
}
