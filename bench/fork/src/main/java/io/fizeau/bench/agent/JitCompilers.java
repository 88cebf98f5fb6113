package io.fizeau.bench.agent;

import java.io.FileInputStream;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.IntConsumer;

/**
 * A monitor of HotSpot's compiler threads in one or more JVMs. On a host with two CPUs, a compilation preempts a
 * measuring thread. The threads are found in {@code /proc}. {@link PortableCompilers} watches each process that shows none
 * there. Not thread-safe.
 */
public final class JitCompilers implements AutoCloseable {
    /** Bounds the wait, so that a program that never stops compiling is still measured. */
    private static final long IDLE_TIMEOUT_NS = TimeUnit.SECONDS.toNanos(3);

    private static final long POLL_INTERVAL_MS = 20;
    private static final long YIELD_POLL_NS = TimeUnit.MILLISECONDS.toNanos(2);
    private static final int REQUIRED_IDLE_POLLS = 2;
    /** Compilers that use less than 5% of a CPU are idle. */
    private static final long IDLE_THRESHOLD_NS = TimeUnit.MILLISECONDS.toNanos(POLL_INTERVAL_MS) / 20;

    private final byte[] buffer = new byte[128];
    private final Set<Path> taskDirectories = new LinkedHashSet<>();
    private final Set<String> knownThreadIds = new HashSet<>();

    private final List<CompilerThread> threads = new ArrayList<>();
    private final PortableCompilers portable;

    /** Watches the JVMs with these process ids, which may repeat. */
    public JitCompilers(final List<Long> pids) {
        this(pids, Path.of("/proc"));
    }

    JitCompilers(final List<Long> pids, final Path proc) {
        for (final long pid : pids) {
            taskDirectories.add(proc.resolve(pid + "/task"));
        }
        taskDirectories.forEach(this::discoverThreads);
        final Set<Long> otherPids = new HashSet<>(pids);
        for (final CompilerThread thread : threads) {
            otherPids.remove(thread.pid);
        }
        portable = new PortableCompilers(otherPids);
    }

    /**
     * Waits until the compilers are idle, for at most three seconds.
     *
     * @param onPoll a task to run on each poll, every 20 ms.
     */
    public void awaitIdle(final Runnable onPoll) {
        final long startNs = System.nanoTime();
        long previousCpuNs = cpuNs();
        int idlePolls = 0;
        while (idlePolls < REQUIRED_IDLE_POLLS && System.nanoTime() - startNs < IDLE_TIMEOUT_NS) {
            try {
                Thread.sleep(POLL_INTERVAL_MS);
            } catch (final InterruptedException e) {
                Thread.currentThread().interrupt();
                break;
            }
            onPoll.run();
            final long currentCpuNs = cpuNs();
            idlePolls = currentCpuNs - previousCpuNs < IDLE_THRESHOLD_NS ? idlePolls + 1 : 0;
            previousCpuNs = currentCpuNs;
        }
    }

    /** Sleeps while a compiler is busy, which leaves it this thread's CPU. Returns false if it still is after the timeout. */
    public boolean yieldTo(final long timeoutNs) {
        final long deadlineNs = System.nanoTime() + timeoutNs;
        while (isCompiling()) {
            if (System.nanoTime() - deadlineNs > 0) {
                return false;
            }
            LockSupport.parkNanos(YIELD_POLL_NS);
        }
        return true;
    }

    /** Returns whether a compiler thread that {@link #cpuNs()} has found is running or runnable. Does not allocate. */
    public boolean isCompiling() {
        for (int i = 0; i < threads.size(); i++) {
            // The state follows the thread's name, which is in parentheses.
            final int length = reread(threads.get(i).stat);
            int end = 0;
            while (end < length && buffer[end] != ')') {
                end++;
            }
            if (end + 2 < length && buffer[end + 2] == 'R') {
                return true;
            }
        }
        return portable.isCompiling();
    }

    /** Finds new compiler threads, and passes the kernel's ID of each one in the given processes to an action. */
    public void forEachThread(final List<Long> pids, final IntConsumer action) {
        taskDirectories.forEach(this::discoverThreads);
        threads.stream().filter(thread -> pids.contains(thread.pid)).forEach(thread -> action.accept(thread.id));
    }

    /** Returns whether {@link #cpuNs()} has found a compiler thread. */
    public boolean isObservable() {
        return !threads.isEmpty() || portable.isObservable();
    }

    /** Returns whether {@link #cpuNs()} has found a thread of the optimising compiler, or cannot rule one out. */
    public boolean hasC2() {
        return portable.hasC2()
                || threads.stream().anyMatch(thread -> thread.kind == JvmThreadKind.OPTIMIZING_COMPILER);
    }

    /**
     * Finds new compiler threads, and returns the total CPU time of all compiler threads. The result never decreases.
     */
    public long cpuNs() {
        taskDirectories.forEach(this::discoverThreads);
        return scheduledNs() + portable.totalNs();
    }

    /**
     * Returns the total CPU time of the threads found so far. HotSpot never terminates the first thread of each
     * compiler.
     */
    public long knownCpuNs() {
        return scheduledNs() + portable.ownCpuNs();
    }

    private long scheduledNs() {
        long sumNs = 0;
        for (int i = 0; i < threads.size(); i++) {
            final CompilerThread thread = threads.get(i);
            final int length = reread(thread.schedstat);
            long valueNs = 0;
            for (int digit = 0; digit < length && buffer[digit] != ' '; digit++) {
                valueNs = 10 * valueNs + buffer[digit] - '0';
            }
            thread.cpuNs = Math.max(thread.cpuNs, valueNs);
            sumNs += thread.cpuNs;
        }
        return sumNs;
    }

    private void discoverThreads(final Path taskDirectory) {
        final String[] threadIds = taskDirectory.toFile().list();
        if (threadIds == null) {
            return;
        }
        for (final String id : threadIds) {
            final JvmThreadKind kind = knownThreadIds.add(id)
                    ? JvmThreadKind.of(read(taskDirectory + "/" + id + "/comm"))
                    : JvmThreadKind.OTHER;
            if (kind.isCompiler()) {
                try {
                    threads.add(new CompilerThread(kind, taskDirectory.resolve(id)));
                } catch (final IOException ignored) {
                    // The thread has just ended.
                }
            }
        }
    }

    private String read(final String file) {
        // java.io runs far less bytecode than java.nio.file, so polling does not itself keep the compilers busy.
        try (FileInputStream in = new FileInputStream(file)) {
            return new String(buffer, 0, Math.max(0, in.read(buffer)), StandardCharsets.ISO_8859_1);
        } catch (final IOException e) {
            return ""; // the thread has ended
        }
    }

    /** Reads the start of an open file into the buffer, and returns the length; 0 if its thread has ended. */
    private int reread(final RandomAccessFile file) {
        try {
            file.seek(0);
            return file.read(buffer);
        } catch (final IOException e) {
            return 0;
        }
    }

    @Override
    public void close() {
        for (final CompilerThread thread : threads) {
            try {
                thread.schedstat.close();
                thread.stat.close();
            } catch (final IOException ignored) {
                // The files were only read.
            }
        }
    }

    private static final class CompilerThread {
        final long pid;
        final int id;
        final JvmThreadKind kind;
        final RandomAccessFile schedstat;
        final RandomAccessFile stat;
        long cpuNs; // the last reading, which still counts after HotSpot has ended the thread

        CompilerThread(final JvmThreadKind kind, final Path directory) throws IOException {
            this.pid = Long.parseLong(
                    directory.getName(directory.getNameCount() - 3).toString());
            this.id = Integer.parseInt(directory.getFileName().toString());
            this.kind = kind;
            this.schedstat = new RandomAccessFile(directory.resolve("schedstat").toFile(), "r");
            this.stat = new RandomAccessFile(directory.resolve("stat").toFile(), "r");
        }
    }
}
