package io.fizeau.transports.datagram.trace;

import io.fizeau.core.error.RecoveryAction;
import io.fizeau.core.error.TransportException;
import io.fizeau.core.host.HostFiles;
import io.fizeau.core.transport.NodeContext;
import io.fizeau.transports.datagram.session.DatagramTrace;
import io.fizeau.transports.datagram.session.DatagramTraceEvent;
import io.fizeau.transports.datagram.session.DatagramTraceFactory;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * The traces of a node. To limit memory, only the first {@value #MAX_CONNECTIONS} connections are traced. The traces
 * are readable while the node is open and are written to files when it closes. Thread-safe.
 */
public final class NodeTraces implements DatagramTraceFactory, AutoCloseable {
    /** The maximum number of traced connections per node. */
    public static final int MAX_CONNECTIONS = 4;

    private static final String BOOT_ID_PATH = "/proc/sys/kernel/random/boot_id";
    private static final Set<NodeTraces> OPEN_INSTANCES = ConcurrentHashMap.newKeySet();

    private final TraceSettings settings;
    private final String transportName;
    private final NodeContext context;
    private final List<TraceRecorder> recorders = new ArrayList<>(); // guarded by this

    /**
     * Creates the traces of a node.
     *
     * @param settings whether to trace, and the output directory.
     * @param transportName the transport's name.
     * @param context supplies the node's name and the error handler for write failures.
     */
    public NodeTraces(final TraceSettings settings, final String transportName, final NodeContext context) {
        this.settings = settings;
        this.transportName = transportName;
        this.context = context;
    }

    /** Returns a snapshot of the traces of all open nodes in this process. */
    public static List<Trace> snapshotAll() {
        return OPEN_INSTANCES.stream()
                .flatMap(traces -> traces.traces().stream())
                .toList();
    }

    @Override
    public synchronized DatagramTrace open(final long connectionId, final boolean isClient) {
        if (settings.maxRecords() == 0 || recorders.size() == MAX_CONNECTIONS) {
            return DatagramTrace.NONE;
        }
        final TraceHeader header = new TraceHeader(
                connectionId,
                isClient ? TraceRole.CLIENT : TraceRole.SERVER,
                ProcessHandle.current().pid(),
                transportName,
                context.name(),
                clockId());
        final TraceRecorder recorder = new TraceRecorder(header, settings.maxRecords());
        recorders.add(recorder);
        OPEN_INSTANCES.add(this);
        return recorder;
    }

    /** Returns a snapshot of each traced connection. */
    public synchronized List<Trace> traces() {
        return recorders.stream().map(TraceRecorder::trace).toList();
    }

    /** Writes the trace files if a directory is configured. Call after all connections have closed. */
    @Override
    public void close() {
        OPEN_INSTANCES.remove(this);
        settings.directory().ifPresent(directory -> {
            for (final Trace trace : traces()) {
                try {
                    TraceFile.write(directory, trace);
                } catch (final IOException e) {
                    context.errors()
                            .onError(new TransportException(
                                    RecoveryAction.FAIL_BENCHMARK,
                                    "cannot write a trace to " + directory + ": " + e,
                                    e));
                }
            }
        });
    }

    private static String clockId() {
        final String bootId = HostFiles.ofThisHost().readText(BOOT_ID_PATH);
        return HostFiles.isAvailable(bootId) ? bootId.strip() : "";
    }

    /**
     * Records the events of one side of a connection into a preallocated buffer, without allocating or blocking. When
     * the buffer is full, later records are only counted, so that the first messages keep their complete timelines.
     *
     * <p>Single writer. Any thread may call {@link #trace()} concurrently.
     */
    public static final class TraceRecorder implements DatagramTrace {
        private final TraceHeader header;
        private final UnsafeBuffer records;
        private final int capacity;
        private final AtomicInteger size = new AtomicInteger();
        private long droppedCount;

        /**
         * Allocates the buffer.
         *
         * @param header identifies the connection and side.
         * @param capacity the maximum number of records, 32 bytes each.
         */
        public TraceRecorder(final TraceHeader header, final int capacity) {
            this.header = header;
            this.capacity = capacity;
            this.records =
                    new UnsafeBuffer(ByteBuffer.allocateDirect(Math.multiplyExact(capacity, Trace.RECORD_BYTES)));
        }

        @Override
        public void record(
                final long nowNs,
                final DatagramTraceEvent event,
                final long number,
                final long sequence,
                final int length) {
            final int index = size.getPlain();
            if (index == capacity) {
                droppedCount++;
                return;
            }
            final int offset = index * Trace.RECORD_BYTES;
            records.putLong(offset + Trace.TIMESTAMP_OFFSET, nowNs, ByteOrder.LITTLE_ENDIAN);
            records.putLong(offset + Trace.NUMBER_OFFSET, number, ByteOrder.LITTLE_ENDIAN);
            records.putLong(offset + Trace.SEQUENCE_OFFSET, sequence, ByteOrder.LITTLE_ENDIAN);
            records.putInt(offset + Trace.LENGTH_OFFSET, length, ByteOrder.LITTLE_ENDIAN);
            records.putInt(offset + Trace.EVENT_OFFSET, Trace.code(event), ByteOrder.LITTLE_ENDIAN);
            size.setRelease(index + 1);
        }

        /** Returns a snapshot of the records so far. */
        public Trace trace() {
            return new Trace(header, records, size.getAcquire(), droppedCount);
        }
    }
}
