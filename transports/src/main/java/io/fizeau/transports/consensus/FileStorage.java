package io.fizeau.transports.consensus;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;
import static java.nio.file.StandardOpenOption.CREATE_NEW;
import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.WRITE;

import io.fizeau.core.cluster.FsyncPolicy;
import io.fizeau.core.error.TransportException;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import org.agrona.CloseHelper;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.jspecify.annotations.Nullable;

/**
 * The write-ahead log of one node. {@link #fsync()} blocks until the data is durable. A snapshot compacts the log into
 * a new file, which atomically replaces the old file. Not thread-safe.
 *
 * <p>Methods throw {@link TransportException} on I/O errors and corruption. After such a failure, every write fails and
 * the node must leave its cluster.
 */
public final class FileStorage implements LogStorage {
    private static final int PROMISE = 1;
    private static final int ENTRY = 2;
    private static final int SNAPSHOT = 3;
    private static final int COMMITTED = 4;
    private static final long COMPACTION_BYTES = 16L << 20;
    private static final DirectBuffer EMPTY = new UnsafeBuffer(new byte[0]);

    private final Path file;
    private final FsyncPolicy policy;
    private final long clusterId;
    private final int nodeId;
    private LogFile log;
    private long writePosition;
    private long durablePosition;
    private long bytesSinceSnapshot;
    private long ballot;
    private int votedFor = ReplicatedLog.NONE;
    private @Nullable TransportException failure;

    private FileStorage(
            final Path file, final long clusterId, final int nodeId, final FsyncPolicy policy, final boolean isNew) {
        this.policy = policy;
        this.file = file;
        this.clusterId = clusterId;
        this.nodeId = nodeId;
        try {
            this.log = openFile(file, isNew);
        } catch (final IOException e) {
            throw fail(e);
        }
        try {
            if (isNew) {
                log.writeHeader();
                log.fsync();
            } else {
                log.readHeader();
                log.repair();
            }
            fsyncDirectory(); // also after a restart: the process may have been killed right after a rename
        } catch (final IOException e) {
            CloseHelper.quietClose(log);
            throw fail(e);
        }
    }

    /**
     * Creates an empty log for the first start of a node, and fsyncs the file and its directory.
     *
     * @param file a path that does not exist yet.
     * @param clusterId a random number that identifies this instance of the cluster.
     * @param nodeId the node's ID.
     * @param fsync what makes a write durable.
     * @return the storage, which the caller closes.
     * @throws TransportException if the file exists or cannot be written.
     */
    public static FileStorage create(final Path file, final long clusterId, final int nodeId, final FsyncPolicy fsync) {
        return new FileStorage(file, clusterId, nodeId, fsync, true);
    }

    /**
     * Opens and verifies the log of a restarted node, and truncates a torn tail.
     *
     * @param file as passed to {@link #create}.
     * @param clusterId as passed to {@link #create}.
     * @param nodeId as passed to {@link #create}.
     * @param fsync what makes a write durable.
     * @return the storage, which the caller closes.
     * @throws TransportException if the log is missing, corrupt, a symlink or another node's. The file then stays unchanged.
     */
    public static FileStorage open(final Path file, final long clusterId, final int nodeId, final FsyncPolicy fsync) {
        return new FileStorage(file, clusterId, nodeId, fsync, false);
    }

    /** Makes the log's directory entry durable. */
    private void fsyncDirectory() throws IOException {
        try (FileChannel directory = FileChannel.open(file.toAbsolutePath().getParent(), READ)) {
            LogFile.force(directory, policy, true);
        }
    }

    private void verifyOwner() throws IOException {
        try (LogFile logFile = new LogFile(FileChannel.open(file, READ, NOFOLLOW_LINKS), clusterId, nodeId, policy)) {
            logFile.readHeader();
        }
    }

    /** Returns a path that only this log uses, because it contains the random cluster ID. */
    private Path compactionFile() {
        return file.resolveSibling(file.getFileName() + "." + Long.toHexString(clusterId) + ".compaction");
    }

    private LogFile openFile(final Path path, final boolean isNew) throws IOException {
        return new LogFile(
                FileChannel.open(path, READ, WRITE, isNew ? CREATE_NEW : NOFOLLOW_LINKS), clusterId, nodeId, policy);
    }

    @Override
    public void writePromise(final long newBallot, final int newVote) {
        ballot = newBallot;
        votedFor = newVote;
        append(PROMISE, newVote, newBallot, EMPTY, 0);
    }

    @Override
    public void writeEntry(final long index, final long entryBallot, final DirectBuffer content, final int length) {
        append(ENTRY, index, entryBallot, content, length);
    }

    @Override
    public void writeCommitIndex(final long index) {
        append(COMMITTED, index, 0, EMPTY, 0);
    }

    /** Compacts the log into a new file. The old file stays until the new one is complete. */
    @Override
    public void writeSnapshot(
            final long index,
            final long entryBallot,
            final long lastIndex,
            final DirectBuffer state,
            final int length) {
        throwIfFailed();
        try (LogFile oldLog = log) {
            Files.deleteIfExists(compactionFile());
            log = openFile(compactionFile(), true);
            log.append(SNAPSHOT, index, entryBallot, state, length);
            log.append(PROMISE, votedFor, ballot, EMPTY, 0);
            oldLog.forEachAbove(index, (type, recordIndex, recordBallot, content) -> {
                if (type == ENTRY && recordIndex <= lastIndex) {
                    log.append(ENTRY, recordIndex, recordBallot, content, content.capacity());
                }
            });
            log.fsyncUnpublished();
            verifyOwner();
            Files.move(compactionFile(), file, StandardCopyOption.ATOMIC_MOVE);
            fsyncDirectory();
            durablePosition = writePosition;
            bytesSinceSnapshot = 0;
        } catch (final IOException e) {
            throw fail(e);
        }
    }

    @Override
    public boolean needsCompaction() {
        return bytesSinceSnapshot > COMPACTION_BYTES;
    }

    private void append(
            final int type, final long index, final long recordBallot, final DirectBuffer content, final int length) {
        throwIfFailed();
        try {
            log.append(type, index, recordBallot, content, length);
        } catch (final IOException e) {
            throw fail(e);
        }
        writePosition++;
        bytesSinceSnapshot += LogFile.RECORD_HEADER_BYTES + length;
    }

    @Override
    public void fsync() {
        throwIfFailed();
        if (durablePosition == writePosition) {
            return;
        }
        try {
            log.fsync();
        } catch (final IOException e) {
            throw fail(e);
        }
        durablePosition = writePosition;
    }

    @Override
    public long writePosition() {
        return writePosition;
    }

    @Override
    public long durablePosition() {
        return durablePosition;
    }

    @Override
    public void recover(final LogStorage visitor) {
        try {
            bytesSinceSnapshot = log.forEach((type, index, recordBallot, content) -> {
                switch (type) {
                    case PROMISE -> {
                        ballot = recordBallot;
                        votedFor = (int) index;
                        visitor.writePromise(recordBallot, votedFor);
                    }
                    case ENTRY -> visitor.writeEntry(index, recordBallot, content, content.capacity());
                    case COMMITTED -> visitor.writeCommitIndex(index);
                    // Compaction has already dropped the entries beyond the end of the log.
                    default -> visitor.writeSnapshot(index, recordBallot, Long.MAX_VALUE, content, content.capacity());
                }
            });
        } catch (final IOException e) {
            throw fail(e);
        }
    }

    @Override
    public void close() {
        try {
            log.close();
        } catch (final IOException e) {
            throw fail(e);
        }
    }

    /**
     * Throws the earlier failure, if there was one. A retry is unsafe, because after a failed fsync the next fsync can
     * succeed although the data is lost.
     */
    @Override
    public void throwIfFailed() {
        if (failure != null) {
            throw failure;
        }
    }

    private TransportException fail(final IOException cause) {
        failure = TransportException.badRequest(
                "node " + nodeId + " cannot use its log " + file + ": "
                        + describe(cause)
                        + ". The node must not vote. Check the disk under java.io.tmpdir; do not restore an older copy",
                cause);
        return failure;
    }

    private static String describe(final IOException cause) {
        if (cause instanceof NoSuchFileException) {
            return "the file or its directory is missing";
        }
        if (cause instanceof FileAlreadyExistsException) {
            return "the file already exists";
        }
        final String message = cause.getMessage();
        return cause.getClass() == IOException.class && message != null ? message : cause.toString();
    }
}
