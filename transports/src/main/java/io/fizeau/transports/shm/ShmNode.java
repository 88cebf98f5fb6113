package io.fizeau.transports.shm;

import io.fizeau.core.address.Address;
import io.fizeau.core.address.LocalPath;
import io.fizeau.core.error.RecoveryAction;
import io.fizeau.core.error.TransportException;
import io.fizeau.core.settings.ThreadingMode;
import io.fizeau.core.transport.Connection;
import io.fizeau.core.transport.ConnectionHandler;
import io.fizeau.core.transport.Listener;
import io.fizeau.core.transport.NodeContext;
import io.fizeau.transports.loop.PolledConnection;
import io.fizeau.transports.loop.PollingNode;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * A node that polls the rings of its connections round-robin. The close methods are thread-safe; all other methods are
 * confined to the polling thread.
 */
final class ShmNode extends PollingNode {
    /** The clock is read only once per this many polls, because a read costs as much as several polls. */
    private static final int POLLS_PER_CLOCK_READ = 16;

    private static final long SLOW_POLL_THRESHOLD_NS = TimeUnit.MILLISECONDS.toNanos(10);
    private static final long LIVENESS_CHECK_INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(100);
    private static final long UNMAP_TIMEOUT_NS = TimeUnit.MILLISECONDS.toNanos(200);

    private final long connectTimeoutNs;
    private final ProcessIdentity self;
    private final ArrayDeque<ShmConnection> pendingConnects = new ArrayDeque<>(); // polling thread only

    /** Mappings that were in use when they were closed. */
    private final ConcurrentLinkedQueue<BooleanSupplier> deferredUnmaps = new ConcurrentLinkedQueue<>();

    private final Map<ProcessIdentity, ProcessMonitor> monitors = new HashMap<>(); // guarded by itself

    private int pollsUntilClockRead; // polling thread only
    private long lastClockReadNs; // polling thread only
    private long lastLivenessCheckNs; // polling thread only

    ShmNode(
            final int maxMessageBytes,
            final long connectTimeoutNs,
            final ProcessIdentity self,
            final ThreadingMode threadingMode,
            final NodeContext context) {
        super(maxMessageBytes, threadingMode, context);
        this.connectTimeoutNs = connectTimeoutNs;
        this.self = self;
    }

    @Override
    public Listener listen(final Address address, final ConnectionHandler handler) {
        final LocalPath path = requirePath(address);
        requireOpen();
        return add(new ShmListener(this, ListenerDirectory.create(path, maxMessageBytes(), self), handler));
    }

    @Override
    public Connection connect(final Address address, final ConnectionHandler handler) {
        final LocalPath path = requirePath(address);
        requireOpen();
        final ShmConnection connection = requestConnection(path, handler);
        if (!add(connection)) {
            throw closedException();
        }
        pendingConnects.add(connection);
        return connection;
    }

    private ShmConnection requestConnection(final LocalPath address, final ConnectionHandler handler) {
        final Path path = Path.of(address.path());
        final RendezvousFile listenerFile;
        final ProcessMonitor monitor;
        try {
            listenerFile = ListenerDirectory.read(path);
            if (listenerFile.maxMessageBytes() != maxMessageBytes()) {
                throw new IOException(
                        "the peer's maxMessage is " + listenerFile.maxMessageBytes() + ", but the local value is "
                                + maxMessageBytes() + ": set the same value on client and server");
            }
            monitor = acquireMonitor(listenerFile.owner());
        } catch (final NoSuchFileException e) {
            return unreachableConnection(address, handler);
        } catch (final IOException e) {
            report("cannot connect to " + address.text() + ": " + e.getMessage());
            return unreachableConnection(address, handler);
        }
        final SealedMemory memory;
        final ShmRings rings;
        try {
            memory = SealedMemory.create(ShmLayout.connectionBytes(maxMessageBytes()));
            rings = map(memory);
        } catch (final IOException e) {
            releaseMonitor(monitor);
            throw new TransportException(
                    RecoveryAction.FAIL_BENCHMARK,
                    "cannot connect to " + address.text() + ": " + e.getMessage()
                            + "; a lower maxMessage needs less memory",
                    e);
        }
        try {
            final Path requestPath = ListenerDirectory.submitRequest(
                    path,
                    listenerFile,
                    new RendezvousFile(RendezvousFileKind.CONNECTION, maxMessageBytes(), self, memory.descriptor()));
            return new ShmConnection(
                    this, rings, monitor, address, handler, null, new ShmConnectRequest(requestPath, memory));
        } catch (final IOException e) {
            rings.tryUnmap();
            memory.close();
            releaseMonitor(monitor);
            if (!(e instanceof NoSuchFileException)) { // otherwise the listener has closed
                report("cannot connect to " + address.text() + ": " + e.getMessage());
            }
            return unreachableConnection(address, handler);
        }
    }

    private ShmRings map(final SealedMemory memory) throws IOException {
        try {
            return ShmRings.map(memory, maxMessageBytes(), false);
        } catch (final IOException e) {
            memory.close();
            throw e;
        }
    }

    private ShmConnection unreachableConnection(final LocalPath address, final ConnectionHandler handler) {
        return new ShmConnection(this, ShmRings.unreachable(), null, address, handler, null, null);
    }

    /** Opens a connection that a listener has accepted. Called by the polling thread. */
    void onAccepted(final ShmListener listener, final ShmRings rings, final ProcessMonitor monitor) {
        final ShmConnection connection =
                new ShmConnection(this, rings, monitor, listener.address(), listener.handler(), listener, null);
        if (add(connection) && connection.admit()) {
            listener.onAccepted();
            connection.accept();
        }
    }

    @Override
    protected int pollPendingConnects() {
        pollsUntilClockRead--;
        int workCount = pollsUntilClockRead > 0 ? 0 : doHousekeeping();
        for (int remaining = pendingConnects.size(); remaining > 0; remaining--) {
            final ShmConnection connection = pendingConnects.remove();
            if (connection.finishConnect()) {
                workCount++;
            } else {
                pendingConnects.add(connection);
            }
        }
        return workCount;
    }

    /** Periodically checks peer liveness and retries deferred unmaps. */
    private int doHousekeeping() {
        final long nowNs = System.nanoTime();
        // If polls are infrequent, read the clock on each one so that detection is not delayed.
        pollsUntilClockRead = nowNs - lastClockReadNs > SLOW_POLL_THRESHOLD_NS ? 1 : POLLS_PER_CLOCK_READ;
        lastClockReadNs = nowNs;
        if (nowNs - lastLivenessCheckNs < LIVENESS_CHECK_INTERVAL_NS) {
            return 0;
        }
        lastLivenessCheckNs = nowNs;
        deferredUnmaps.removeIf(BooleanSupplier::getAsBoolean);
        int deadCount = 0;
        synchronized (monitors) {
            for (final ProcessMonitor monitor : monitors.values()) {
                if (!monitor.isAlive()) {
                    deadCount++;
                    for (final PolledConnection connection : connections()) {
                        ((ShmConnection) connection).onProcessDied(monitor);
                    }
                }
            }
        }
        return deadCount;
    }

    /**
     * Returns the reference-counted monitor of a peer process. Release it with {@link #releaseMonitor}.
     *
     * @throws IOException if the process is dead or cannot be monitored.
     */
    ProcessMonitor acquireMonitor(final ProcessIdentity process) throws IOException {
        if (process.pidNamespace() != self.pidNamespace()) {
            throw new IOException("the peer is in another PID namespace (" + process.pidNamespace() + ", local "
                    + self.pidNamespace() + "), where its death cannot be detected: use the same namespace");
        }
        synchronized (monitors) {
            ProcessMonitor monitor = monitors.get(process);
            if (monitor == null) {
                monitor = ProcessMonitor.open(process);
                monitors.put(process, monitor);
            }
            monitor.retain();
            return monitor;
        }
    }

    void releaseMonitor(final ProcessMonitor monitor) {
        synchronized (monitors) {
            if (monitor.release()) {
                monitors.values().remove(monitor);
                monitor.close();
            }
        }
    }

    /**
     * Unmaps closed memory now, or later if it is in use.
     *
     * @param tryUnmap attempts the unmap and returns whether it succeeded.
     */
    void unmap(final BooleanSupplier tryUnmap) {
        if (!tryUnmap.getAsBoolean()) {
            deferredUnmaps.add(tryUnmap);
        }
    }

    @Override
    public void close() {
        super.close();
        // Another thread holds a guard only for the duration of a send or a callback.
        final long startNs = System.nanoTime();
        deferredUnmaps.removeIf(BooleanSupplier::getAsBoolean);
        while (!deferredUnmaps.isEmpty() && System.nanoTime() - startNs < UNMAP_TIMEOUT_NS) {
            Thread.onSpinWait();
            deferredUnmaps.removeIf(BooleanSupplier::getAsBoolean);
        }
    }

    /** Reports a one-line error to the error handler. */
    void report(final String message) {
        context()
                .errors()
                .onError(new TransportException(
                        RecoveryAction.FAIL_BENCHMARK, "node " + context().name() + " " + message));
    }

    /** Reports a rejected peer to the error handler. Does not increment the listener's count of rejected peers. */
    void reportRejected(final String subject, final Address address, final @Nullable String reason) {
        context()
                .errors()
                .onError(new TransportException(
                        RecoveryAction.CONTINUE, "shm refused " + subject + " at " + address.text() + ": " + reason));
    }

    long connectTimeoutNs() {
        return connectTimeoutNs;
    }

    private static LocalPath requirePath(final Address address) {
        if (address instanceof LocalPath path) {
            return path;
        }
        throw TransportException.badRequest("address " + address.text()
                + " is not valid for shm: specify an absolute path, for example /dev/shm/orders");
    }
}
