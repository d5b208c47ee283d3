package io.clusterwire.netty.node.internal.io;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.clusterwire.node.NodeCore;
import io.clusterwire.nodes.ClusterView;
import io.clusterwire.nodes.TopologyException;
import io.clusterwire.nodes.text.NodesTextReader;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** The locked folder of a node, with its nodes.conf. */
public final class NodeFolder {
    /** The folders of this process. The system ends a lock when any channel of the process to that file is closed, so no second one may be opened. */
    private static final Set<Path> LOCKED = ConcurrentHashMap.newKeySet();

    private static final String NAME = "nodes.conf";

    private final @Nullable Path folder;
    private @Nullable FileChannel lock;

    private NodeFolder(@Nullable Path folder) {
        this.folder = folder;
    }

    /** Locks a folder; null keeps nothing. The lock has a file of its own, because each save replaces nodes.conf. */
    public static NodeFolder lock(@Nullable Path path) throws IOException {
        if (path == null) {
            return new NodeFolder(null);
        }
        try {
            Path real = (Files.isDirectory(path) ? path : Files.createDirectories(path)).toRealPath();
            NodeFolder folder = new NodeFolder(real);
            if (LOCKED.add(real) && folder.tryLock(real.resolve("nodes.lock"))) {
                return folder;
            }
        } catch (IOException e) {
            throw new IOException("cannot use the folder " + path + ": " + e, e);
        }
        throw new IOException("folder " + path + " is used by another node: give each node a folder of its own");
    }

    private boolean tryLock(Path file) throws IOException {
        boolean isLocked = false;
        try {
            lock = FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
            isLocked = lock.tryLock() != null;
            return isLocked;
        } finally {
            if (!isLocked) {
                unlock();
            }
        }
    }

    public void unlock() throws IOException {
        try {
            if (lock != null) {
                lock.close();
            }
        } finally {
            if (folder != null) {
                LOCKED.remove(folder);
            }
        }
    }

    /** Returns the saved member, null if there is none. As for servers, an empty file is none. */
    public @Nullable NodeCore restore(Function<ClusterView, NodeCore> create) throws IOException {
        if (folder == null || Files.notExists(folder.resolve(NAME))) {
            return null;
        }
        Path file = folder.resolve(NAME);
        try {
            // An editor may have added a byte order mark and changed the line ends.
            String text = Files.readString(file, ISO_8859_1)
                    .replaceFirst("^\u00ef\u00bb\u00bf", "")
                    .replaceAll("[ \t]*+\r\n?|[ \t]++\n", "\n");
            if (text.isEmpty()) {
                return null;
            }
            ClusterView view = NodesTextReader.NODES_CONF.parse(text.getBytes(ISO_8859_1));
            if (view.currentEpoch().isEmpty() || view.lastVoteEpoch().isEmpty()) {
                throw new IllegalArgumentException("line " + text.lines().count()
                        + ": the file ends early (expected: vars currentEpoch and lastVoteEpoch)");
            }
            return create.apply(view);
        } catch (TopologyException | IllegalArgumentException e) {
            throw new IOException(
                    file + " is malformed: " + e.getMessage() + ". Correct it, or delete it to start as a new member",
                    e);
        } catch (IOException e) {
            throw new IOException("cannot read " + file + ": " + e, e);
        }
    }

    /** Executes {@link NodeCore.Event#SAVE}. A crash leaves the old file or the new one. */
    public void save(NodeCore core) throws IOException {
        if (folder == null) {
            return;
        }
        ByteBuf text = Unpooled.buffer();
        core.writeTo(text);
        Path temporary = folder.resolve(NAME + ".tmp");
        try {
            Files.write(
                    temporary,
                    ByteBufUtil.getBytes(text),
                    StandardOpenOption.CREATE,
                    StandardOpenOption.TRUNCATE_EXISTING,
                    StandardOpenOption.SYNC);
            Files.move(temporary, folder.resolve(NAME), StandardCopyOption.ATOMIC_MOVE);
            // The new name is in the directory, which Windows does not let a program open.
            if (core.isDurable()
                    && folder.getFileSystem().supportedFileAttributeViews().contains("posix")) {
                try (FileChannel directory = FileChannel.open(folder)) {
                    directory.force(true);
                }
            }
        } catch (IOException e) {
            throw new IOException("cannot write " + folder.resolve(NAME) + ": " + e, e);
        }
    }
}
