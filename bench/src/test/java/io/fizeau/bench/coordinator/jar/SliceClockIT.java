package io.fizeau.bench.coordinator.jar;

import static org.assertj.core.api.Assertions.assertThat;

import io.fizeau.bench.agent.SliceClock;
import io.fizeau.bench.agent.SliceExecutor;
import io.fizeau.bench.coordinator.cli.FizeauProcess;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Date;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.LongSupplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Reads each kind of clock in a JVM with the agent of a sliced fork. The bounds hold on a host of any speed. */
class SliceClockIT {
    private static final long WORK_MS = 30;
    private static final long PAUSE_MS = 200;
    private static final long ROUNDING_MS = 3;

    @TempDir
    private Path home;

    @Test
    void shouldStopTheMonotonicClockBetweenIterations() throws Exception {
        assertThat(run(TwoIterations.class)).hasSize(3).allSatisfy(line -> {
            String[] fields = line.split(":", -1);
            long realMs = Long.parseLong(fields[2]);

            assertThat(Long.parseLong(fields[1]))
                    .as(line)
                    .isBetween(2 * WORK_MS - ROUNDING_MS, realMs - PAUSE_MS + ROUNDING_MS);
        });
    }

    @ParameterizedTest
    @CsvSource({"currentTimeMillis, true", "Instant, true", "Date, true", "nanoTime, false"})
    void shouldKeepTheWallClockRealAndNoticeItsReadings(String clock, boolean isWallClock) throws Exception {
        assertThat(run(OneReading.class, clock)).containsExactly("false", "" + isWallClock, "true");
    }

    private List<String> run(Class<?> main, String... arguments) throws Exception {
        try (AgentWorkspace workspace = new AgentWorkspace()) {
            List<String> command = new ArrayList<>(List.of(
                    Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                    workspace.sliceClockOption(),
                    "-cp",
                    System.getProperty("java.class.path"),
                    main.getName()));
            command.addAll(List.of(arguments));
            try (FizeauProcess fork = FizeauProcess.start(home, new ProcessBuilder(command))) {
                assertThat(fork.exitStatus()).as(fork.err()).isZero();
                return fork.out().lines().toList();
            }
        }
    }

    /** Prints whether a reading before and during a slice is noticed, and whether the wall clock has kept up with the JVM's. */
    static final class OneReading {
        public static void main(String[] arguments) throws Exception {
            Callable<?> read = switch (arguments[0]) {
                case "currentTimeMillis" -> System::currentTimeMillis;
                case "Instant" -> Instant::now;
                case "Date" -> Date::new;
                default -> System::nanoTime;
            };
            Callable<Void> reading = () -> {
                read.call();
                return null; // a worker takes any other value for JMH's result
            };
            ExecutorService workers = new SliceExecutor(1, "test");
            long startMs = System.currentTimeMillis();
            workers.submit(reading).get();
            System.out.println(SliceClock.hasReadWallClock());
            TwoIterations.await(PAUSE_MS);
            SliceClock.watchWallClock(true);
            workers.submit(reading).get();
            System.out.println(SliceClock.hasReadWallClock());
            System.out.println(System.currentTimeMillis() - startMs >= PAUSE_MS - ROUNDING_MS);
        }
    }

    /** Prints, for each clock, the milliseconds from the start of one iteration to the end of the next, and those that really passed. */
    static final class TwoIterations {
        public static void main(String[] arguments) throws Exception {
            ScheduledThreadPoolExecutor timer = new ScheduledThreadPoolExecutor(1);
            ScheduledFuture<?> due = timer.schedule(() -> {}, 1, TimeUnit.DAYS);
            LongSupplier reference = System::nanoTime;
            Map<String, LongSupplier> clocks = Map.of(
                    "nanoTime", () -> System.nanoTime() / 1_000_000,
                    "method reference", () -> reference.getAsLong() / 1_000_000,
                    "executor", () -> -due.getDelay(TimeUnit.MILLISECONDS));
            Map<String, Long> elapsedMs = new HashMap<>();
            ExecutorService workers = new SliceExecutor(1, "test");

            long startMs = uptimeMs();
            workers.submit(iteration(
                            () -> clocks.forEach((name, clock) -> elapsedMs.put(name, -clock.getAsLong())),
                            () -> await(WORK_MS)))
                    .get();
            await(PAUSE_MS);
            workers.submit(iteration(
                            () -> await(WORK_MS),
                            () -> clocks.forEach((name, clock) -> elapsedMs.merge(name, clock.getAsLong(), Long::sum))))
                    .get();
            long realMs = uptimeMs() - startMs;

            elapsedMs.forEach((name, ms) -> System.out.println(name + ':' + ms + ':' + realMs));
            timer.shutdownNow();
        }

        private static Callable<Void> iteration(Runnable first, Runnable second) {
            return () -> {
                first.run();
                second.run();
                return null;
            };
        }

        private static void await(long ms) {
            long endMs = uptimeMs() + ms + 1;
            while (uptimeMs() < endMs) {
                LockSupport.parkNanos(1_000_000);
            }
        }

        /** The JVM reads this clock in native code. */
        private static long uptimeMs() {
            return ManagementFactory.getRuntimeMXBean().getUptime();
        }
    }
}
