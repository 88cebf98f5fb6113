package io.fizeau.core.memory;

import com.sun.management.HotSpotDiagnosticMXBean;
import java.lang.management.ManagementFactory;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;

/**
 * A limit on the total message memory of all connections in a process. A reservation above the limit fails immediately,
 * which protects the rest of the process from running out of memory. Thread-safe.
 *
 * <p>A process has two budgets: half of the maximum heap size and half of the maximum direct memory size. Resizable
 * buffers reserve memory through a {@link BufferLease}. Memory that a connection holds until it closes is counted by a
 * {@link MemoryAccount}.
 */
public final class MemoryBudget {

    private static final int JVM_LIMIT_DIVISOR = 2;
    private static final int HEADROOM_DIVISOR = 4;

    /** An array of at least this size can occupy twice its length, because G1 allocates whole regions for it. */
    private static final int HUMONGOUS_THRESHOLD_BYTES = 512 << 10;

    private final String name;
    private final long limitBytes;
    private final AtomicLong usedBytes = new AtomicLong();
    private final Set<BufferLease> leases = ConcurrentHashMap.newKeySet();

    /** A lazy holder, initialised when the first connection needs a budget. */
    private static final class ProcessBudgets {
        private static final MemoryBudget HEAP =
                new MemoryBudget("on the heap (-Xmx)", Runtime.getRuntime().maxMemory() / JVM_LIMIT_DIVISOR);
        private static final MemoryBudget DIRECT = new MemoryBudget(
                "outside the heap (-XX:MaxDirectMemorySize)", maxDirectMemoryBytes() / JVM_LIMIT_DIVISOR);

        private ProcessBudgets() {}

        private static long maxDirectMemoryBytes() {
            final HotSpotDiagnosticMXBean diagnosticBean =
                    ManagementFactory.getPlatformMXBean(HotSpotDiagnosticMXBean.class);
            final long bytes = diagnosticBean == null
                    ? 0
                    : Long.parseLong(
                            diagnosticBean.getVMOption("MaxDirectMemorySize").getValue());
            return bytes > 0 ? bytes : Runtime.getRuntime().maxMemory(); // 0 means the maximum heap size
        }
    }

    /**
     * Creates an unused budget.
     *
     * @param name the memory area and the JVM flag that sizes it, for error messages.
     * @param limitBytes the maximum total of all reservations.
     */
    public MemoryBudget(final String name, final long limitBytes) {
        this.name = name;
        this.limitBytes = limitBytes;
    }

    /** Returns the process-wide off-heap budget if {@code isDirect} is true, otherwise the heap budget. */
    public static MemoryBudget ofProcess(final boolean isDirect) {
        return isDirect ? ProcessBudgets.DIRECT : ProcessBudgets.HEAP;
    }

    /**
     * Reserves memory, and evicts all spare buffers if that is needed to make room.
     *
     * @return false if the limit would be exceeded, in which case nothing is reserved.
     */
    public boolean reserve(final long bytes) {
        return reserve(bytes, 0);
    }

    boolean reserve(final long bytes, final long headroomBytes) {
        if (tryReserve(bytes, headroomBytes)) {
            return true;
        }
        leases.forEach(BufferLease::evictSpare);
        return tryReserve(bytes, headroomBytes);
    }

    /** Returns the number of bytes by which a {@link MemoryAccount} that holds little memory may exceed the limit. */
    long headroomBytes() {
        return limitBytes / HEADROOM_DIVISOR;
    }

    void charge(final long bytes) {
        usedBytes.addAndGet(bytes);
    }

    /** Returns the heap bytes to reserve for a byte array, including the waste of a G1 humongous allocation. */
    public static long arrayBytes(final int lengthBytes) {
        return lengthBytes < HUMONGOUS_THRESHOLD_BYTES ? lengthBytes : 2L * lengthBytes;
    }

    private boolean tryReserve(final long bytes, final long headroomBytes) {
        long current;
        do {
            current = usedBytes.get();
            if (bytes - headroomBytes > limitBytes - current) {
                return false;
            }
        } while (!usedBytes.compareAndSet(current, current + bytes));
        return true;
    }

    /** Releases an earlier reservation of the given size. */
    public void release(final long bytes) {
        usedBytes.addAndGet(-bytes);
    }

    /** Returns whether more than half of the budget is in use, so that idle buffers should be released. */
    public boolean isScarce() {
        return usedBytes.get() > limitBytes / 2;
    }

    /** Returns the total of all current reservations. */
    public long usedBytes() {
        return usedBytes.get();
    }

    MemoryBudgetExceededException newExceededException(final long bytes) {
        return new MemoryBudgetExceededException(
                "a request for " + bytes + " bytes exceeds what remains of the memory budget of "
                        + limitBytes + " bytes " + name
                        + ": raise that JVM limit, or use a smaller maxMessage or fewer connections");
    }

    void register(final BufferLease lease) {
        leases.add(lease);
    }

    void unregister(final BufferLease lease) {
        leases.remove(lease);
    }
}
