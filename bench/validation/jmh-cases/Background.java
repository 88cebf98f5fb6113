package cases;

import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Fork;
import org.openjdk.jmh.annotations.Measurement;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.TearDown;
import org.openjdk.jmh.annotations.Warmup;

/** Changes whose cost arises beside the benchmark's thread, or over time. Side.NEW is false in old.jar and true in new.jar. */
public class Background {
    static final long OPERATION_NS = 10_000;

    static void spin(long ns) {
        for (long end = System.nanoTime() + ns; System.nanoTime() < end; ) {}
    }

    @State(Scope.Benchmark) @BenchmarkMode(Mode.AverageTime) @OutputTimeUnit(TimeUnit.NANOSECONDS)
    @Warmup(iterations = 1, time = 1) @Measurement(iterations = 1, time = 1)
    public abstract static class Base {}

    /** The new side's writer takes a percentage longer than the operation that feeds its bounded queue. */
    public static class Writer extends Base {
        @Param("14") int percent;
        volatile long added;
        volatile long written;
        volatile boolean isRunning = true;

        @Setup public void start() {
            new Thread(() -> {
                while (isRunning) {
                    if (written < added) {
                        spin(Side.NEW ? OPERATION_NS * (100 + percent) / 100 : OPERATION_NS / 2);
                        written++;
                    }
                }
            }).start();
        }

        @Benchmark public void run() {
            spin(OPERATION_NS);
            while (added - written >= 512) {}
            added++;
        }

        @TearDown public void stop() { isRunning = false; }
    }

    /** The new side's housekeeping excludes the operations for a percentage of each period. Its thread ends in the teardown. */
    public static class Timer extends Base {
        @Param("5") int percent;
        @Param("100") int periodMs;
        final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();
        volatile boolean isSweeping;

        @Setup public void start() {
            ThreadMXBean cpu = ManagementFactory.getThreadMXBean();
            timer.scheduleAtFixedRate(() -> {
                isSweeping = true;
                long endNs = cpu.getCurrentThreadCpuTime() + (Side.NEW ? 10_000L * percent * periodMs : 0);
                while (cpu.getCurrentThreadCpuTime() < endNs) {
                    spin(OPERATION_NS);
                }
                isSweeping = false;
            }, 0, periodMs, TimeUnit.MILLISECONDS);
        }

        @Benchmark public void run() {
            while (isSweeping) {}
            spin(OPERATION_NS);
        }

        @TearDown public void stop() throws InterruptedException {
            timer.shutdown();
            timer.awaitTermination(1, TimeUnit.MINUTES);
        }
    }

    /** The benchmark's own thread reloads an entry that expires by the clock. Only the new side's reload takes time. */
    public static class Expiry extends Base {
        @Param("6500") int reloadUs;
        long expiryNs = System.nanoTime();

        @Benchmark public void run() {
            if (System.nanoTime() - expiryNs > 0) {
                spin(Side.NEW ? 1000L * reloadUs : 0);
                expiryNs = System.nanoTime() + 100_000_000;
            }
            spin(OPERATION_NS);
        }
    }

    /** One side has work that runs by the clock, and takes a percentage of each period. Its operation is shorter by a percentage too. */
    public abstract static class ByClock extends Base {
        @Param("8") int percent;
        @Param("100") int periodMs;
        @Param("false") boolean isOnNewSide;
        @Param("nanoTime") String clock;
        @Param("0") int savedPercent;

        boolean hasClock() {
            return Side.NEW == isOnNewSide;
        }

        long periodNs() {
            return periodMs * 1_000_000L;
        }

        void operate() {
            spin(hasClock() ? OPERATION_NS * (100 - savedPercent) / 100 : OPERATION_NS);
        }

        long nowNs() {
            return switch (clock) {
                case "currentTimeMillis" -> System.currentTimeMillis() * 1_000_000;
                case "Instant" -> Instant.EPOCH.until(Instant.now(), ChronoUnit.NANOS);
                default -> System.nanoTime();
            };
        }
    }

    /** The benchmark's own thread refreshes a cache. */
    public static class Refresh extends ByClock {
        long dueNs;

        @Setup public void start() { dueNs = nowNs(); }

        @Benchmark public void run() {
            long nowNs = nowNs();
            if (hasClock() && nowNs - dueNs >= 0) {
                dueNs = nowNs + periodNs();
                spin(periodNs() * percent / 100);
            }
            operate();
        }
    }

    /** A token bucket that starts empty, and holds the tokens of one period. */
    public static class Bucket extends ByClock {
        long nextNs;

        @Setup public void start() { nextNs = nowNs(); }

        @Benchmark public void run() {
            nextNs = Math.max(nextNs, nowNs() - periodNs()) + OPERATION_NS * 100 / (100 - percent);
            while (hasClock() && nowNs() - nextNs < 0) {}
            operate();
        }
    }

    /** A limiter that grants the permits of a period at once, by the clock or from a thread that sleeps. */
    public static class Window extends ByClock {
        @Param("false") boolean hasThread;
        volatile long ticks;
        long window;
        long used;

        @Setup public void start() {
            Thread ticker = new Thread(() -> {
                while (true) {
                    LockSupport.parkNanos(periodNs());
                    ticks++;
                }
            });
            ticker.setDaemon(true);
            if (hasClock() && hasThread) {
                ticker.start();
            }
        }

        @Benchmark public void run() {
            do {
                long current = hasThread ? ticks : nowNs() / periodNs();
                used = current == window ? used : 0;
                window = current;
            } while (hasClock() && used >= periodNs() * (100 - percent) / 100 / OPERATION_NS);
            used++;
            operate();
        }
    }

    /** A task of a pool marks a cache as stale every 100 ms. Only the old side reloads it, and the new side's operation is longer. */
    public static class PoolTimer extends Base {
        volatile boolean isStale;

        @Setup public void start() {
            java.util.concurrent.ForkJoinPool.commonPool().execute(() -> {
                while (true) {
                    LockSupport.parkNanos(100_000_000);
                    isStale = true;
                }
            });
        }

        @Benchmark public void run() {
            if (isStale && !Side.NEW) {
                isStale = false;
                spin(8_000_000);
            }
            spin(Side.NEW ? OPERATION_NS * 5 / 4 : OPERATION_NS);
        }
    }

    /** The new side rebuilds a file that is older than 85 ms by the kernel's clock. */
    public static class FileAge extends Base {
        java.io.File file;

        @Setup public void create() throws java.io.IOException { file = java.io.File.createTempFile("cache", ""); }

        @Benchmark public void run() throws java.io.IOException {
            if (System.currentTimeMillis() - file.lastModified() > 85 && Side.NEW) {
                spin(15_000_000);
                java.nio.file.Files.write(file.toPath(), new byte[8]);
            }
            spin(10 * OPERATION_NS);
        }

        @TearDown public void delete() { file.delete(); }
    }

    /** The new side's operation grows by 4% in each second. It has one iteration, which is not sliced. */
    public static class SampledLeak extends Base {
        long calls;

        @Benchmark @BenchmarkMode(Mode.SampleTime) public void run() {
            spin(OPERATION_NS + (Side.NEW ? calls++ / 250 : 0));
        }
    }

    /** The new side keeps more objects alive, which only the collector visits. */
    public static class Marking extends Base {
        @Param("2000000") int objects;
        Object[] chain;

        @Setup public void fill() {
            for (int i = 0; i < (Side.NEW ? objects : 100_000); i++) {
                chain = new Object[] {chain};
            }
        }

        @Benchmark @Fork(jvmArgs = {"-XX:+UseZGC", "-Xms256m", "-Xmx256m", "-XX:+AlwaysPreTouch"})
        public byte[] run() {
            spin(500);
            return new byte[2048];
        }
    }

    /** The new side writes all over an old array, whose cards G1 refines concurrently. With one slot, both sides are ordinary. */
    public static class Refinement extends Base {
        @Param("4000000") int slots;
        final Object value = new Object();
        Object[] table;
        int random = 1;

        @Setup public void fill() {
            table = new Object[slots];
            System.gc();
        }

        @Benchmark @Fork(jvmArgs = {"-XX:+UseG1GC", "-Xms256m", "-Xmx256m", "-XX:+AlwaysPreTouch"})
        public byte[] run() {
            spin(500);
            random = random * 1664525 + 1013904223;
            table[Side.NEW ? (random >>> 8) % slots : 0] = value;
            return new byte[256];
        }
    }

    /** The new side's operation grows by a percentage in each second of its work. It declares no iterations. */
    @State(Scope.Thread) @BenchmarkMode(Mode.AverageTime) @OutputTimeUnit(TimeUnit.NANOSECONDS)
    public static class Leak {
        @Param("2.5") double percent;
        final int[] listeners = new int[1 << 20];
        long startNs;
        long workNs;
        int calls;
        int count = 2000;

        @Benchmark public int run() {
            if (calls++ % 100 == 0) {
                long nowNs = System.nanoTime();
                workNs += calls > 1 && nowNs - startNs < 5_000_000 ? nowNs - startNs : 0; // not while it is suspended
                startNs = nowNs;
                count = 2000 + (Side.NEW ? (int) (20 * percent * workNs / 1e9) : 0);
            }
            int hash = 0;
            for (int i = 0; i < count; i++) {
                hash = 31 * hash + listeners[i];
            }
            return hash;
        }
    }
}
