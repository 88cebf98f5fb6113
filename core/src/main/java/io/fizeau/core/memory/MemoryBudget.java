package io.fizeau.core.memory;

import com.sun.management.HotSpotDiagnosticMXBean;
import java.lang.management.ManagementFactory;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;

/**
 * A limit on the memory that the connections of a process hold for messages, all of them together. Who wants more than is left is
 * refused at once, so that the rest of the process always finds memory. Thread-safe.
 *
 * <p>A process has two budgets: half of the heap, and half of what may be allocated outside of it. Buffers take their part through a
 * {@link BufferLease}. Memory that a connection holds until it closes is counted by a {@link MemoryAccount}.
 */
public final class MemoryBudget {
    /** A budget has no room for what a connection needs. */
    public static final class ExceededException extends RuntimeException {
        private static final long serialVersionUID = 1;

        /**
         * Creates one, without a stack trace: a peer decides how often it is thrown.
         *
         * @param message what was wanted, and the limit.
         */
        ExceededException(final String message) {
            super(message, null, false, false);
        }
    }

    private static final int SHARE = 2;
    private static final int HEADROOM_DIVISOR = 4;

    /** From this size on an array can take twice its length, because G1 gives it whole regions of the heap. */
    private static final int WHOLE_REGION_BYTES = 512 << 10;

    private final String name;
    private final long limitBytes;
    private final AtomicLong usedBytes = new AtomicLong();
    private final Set<BufferLease> leases = ConcurrentHashMap.newKeySet();

    /** Read once, when the first connection asks. */
    private static final class OfProcess {
        private static final MemoryBudget HEAP =
                new MemoryBudget("on the heap (-Xmx)", Runtime.getRuntime().maxMemory() / SHARE);
        private static final MemoryBudget DIRECT =
                new MemoryBudget("outside the heap (-XX:MaxDirectMemorySize)", mostDirectBytes() / SHARE);

        private OfProcess() {}

        private static long mostDirectBytes() {
            final HotSpotDiagnosticMXBean flags = ManagementFactory.getPlatformMXBean(HotSpotDiagnosticMXBean.class);
            final long bytes = flags == null
                    ? 0
                    : Long.parseLong(flags.getVMOption("MaxDirectMemorySize").getValue());
            return bytes > 0 ? bytes : Runtime.getRuntime().maxMemory(); // that is what 0 means
        }
    }

    /**
     * Creates a budget of which nothing is used.
     *
     * @param name where the memory is and which flag sets it, for messages.
     * @param limitBytes how much may be used at the same time.
     */
    public MemoryBudget(final String name, final long limitBytes) {
        this.name = name;
        this.limitBytes = limitBytes;
    }

    /**
     * One of the two budgets of this process.
     *
     * @param isDirect whether the memory is outside the heap.
     * @return always the same one.
     */
    public static MemoryBudget ofProcess(final boolean isDirect) {
        return isDirect ? OfProcess.DIRECT : OfProcess.HEAP;
    }

    /**
     * Takes a part. If there is too little left, buffers that nobody uses at the moment are given up first.
     *
     * @param bytes how much.
     * @return false if nothing was taken, because the limit would be exceeded.
     */
    public boolean reserve(final long bytes) {
        return reserve(bytes, 0);
    }

    boolean reserve(final long bytes, final long headroomBytes) {
        if (tryReserve(bytes, headroomBytes)) {
            return true;
        }
        leases.forEach(BufferLease::dropSpare);
        return tryReserve(bytes, headroomBytes);
    }

    /** Returns by how much small accounts may exceed the limit. */
    long headroomBytes() {
        return limitBytes / HEADROOM_DIVISOR;
    }

    void charge(final long bytes) {
        usedBytes.addAndGet(bytes);
    }

    /** Returns the heap bytes to reserve for a byte array, including the waste of a G1 humongous allocation. */
    public static long arrayBytes(final int lengthBytes) {
        return lengthBytes < WHOLE_REGION_BYTES ? lengthBytes : 2L * lengthBytes;
    }

    private boolean tryReserve(final long bytes, final long headroomBytes) {
        long seen;
        do {
            seen = usedBytes.get();
            if (bytes - headroomBytes > limitBytes - seen) {
                return false;
            }
        } while (!usedBytes.compareAndSet(seen, seen + bytes));
        return true;
    }

    /**
     * Gives a part back.
     *
     * @param bytes as much as was reserved.
     */
    public void release(final long bytes) {
        usedBytes.addAndGet(-bytes);
    }

    /**
     * Whether more than half of it is used: time to hold nothing that is not needed.
     *
     * @return true if so.
     */
    public boolean isScarce() {
        return usedBytes.get() > limitBytes / 2;
    }

    /**
     * How much is used.
     *
     * @return bytes.
     */
    public long usedBytes() {
        return usedBytes.get();
    }

    ExceededException exceeded(final long bytes) {
        return new ExceededException("a request for " + bytes + " bytes exceeds what remains of the memory budget of "
                + limitBytes + " bytes " + name
                + ": raise that JVM limit, or use a smaller maxMessage or fewer connections");
    }

    void add(final BufferLease lease) {
        leases.add(lease);
    }

    void remove(final BufferLease lease) {
        leases.remove(lease);
    }
}
