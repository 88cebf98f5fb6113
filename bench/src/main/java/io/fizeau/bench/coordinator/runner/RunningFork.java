package io.fizeau.bench.coordinator.runner;

import io.fizeau.bench.common.pin.PinnedThreads;
import io.fizeau.core.error.TransportException;
import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Deque;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.agrona.CloseHelper;
import org.jspecify.annotations.Nullable;
import org.openjdk.jmh.results.RunResult;
import org.openjdk.jmh.runner.Runner;
import org.openjdk.jmh.runner.RunnerException;
import org.openjdk.jmh.runner.format.OutputFormat;
import org.openjdk.jmh.runner.format.OutputFormatFactory;
import org.openjdk.jmh.runner.options.Options;
import org.openjdk.jmh.runner.options.VerboseMode;

/**
 * A running JMH fork and the processes that it has started. JMH's runner has a thread of its own, so several forks can be
 * alive together; they must be launched one at a time. Used by one thread.
 */
final class RunningFork implements AutoCloseable {
    /** How JMH begins its message when a fork's JVM exits without a result. */
    private static final String JVM_EXIT_MESSAGE = "Forked VM failed with exit code";

    private static final Set<String> RESULT_METHODS = Set.of("iteration", "iterationResult", "endBenchmark", "endRun");

    private static final Duration LAUNCH_POLL = Duration.ofMillis(100);

    final Instant startedAt = Instant.now();

    private final JmhLog log;
    private final CompletableFuture<Boolean> launched = new CompletableFuture<>();
    private final CompletableFuture<Boolean> exited = new CompletableFuture<>();
    private final AtomicLong iterations = new AtomicLong();
    private final List<ProcessHandle> roots;
    private List<ProcessHandle> processes = List.of();
    private @Nullable ProcessReaper reaper;
    private volatile @Nullable RunResult result; // Set by JMH's thread.
    private volatile String failure = ""; // Set by JMH's thread.

    /**
     * Launches the fork, and blocks until it begins its first iteration, ends, or exceeds the time limit.
     *
     * @param log receives JMH's output, and is closed when the fork ends.
     * @param logsResults false for slices, whose results would flood the log and keep the coordinator busy.
     * @param whileLaunching runs periodically until the constructor returns; it must not start processes.
     */
    RunningFork(
            final Options options,
            final ForkLaunch launch,
            final JmhLog log,
            final boolean logsResults,
            final Duration timeout,
            final Runnable whileLaunching) {
        this.log = log;
        final Set<ProcessHandle> existingChildren =
                ProcessHandle.current().children().collect(Collectors.toSet());
        launch.withClassPath(() -> {
            PinnedThreads.newDaemon("jmh-runner", () -> run(options, logsResults))
                    .start();
            while (!await(launched, LAUNCH_POLL) && Instant.now().isBefore(startedAt.plus(timeout))) {
                whileLaunching.run();
            }
        });
        roots = ProcessHandle.current()
                .children()
                .filter(child -> !existingChildren.contains(child))
                .toList();
        guardProcesses();
    }

    private void run(final Options options, final boolean logsResults) {
        try (log) {
            result = new Runner(options, output(logsResults)).runSingle();
        } catch (final RunnerException | RuntimeException | Error e) {
            final String reason = reason(e);
            failure = reason.startsWith(JVM_EXIT_MESSAGE) ? log.exitReason() : reason;
        } finally {
            launched.complete(true);
            exited.complete(true);
        }
    }

    private OutputFormat output(final boolean logsResults) {
        final OutputFormat text = OutputFormatFactory.createFormatInstance(log, VerboseMode.NORMAL);
        return (OutputFormat) Proxy.newProxyInstance(
                OutputFormat.class.getClassLoader(),
                new Class<?>[] {OutputFormat.class},
                (proxy, method, arguments) -> {
                    if (method.getName().equals("iteration")) {
                        iterations.incrementAndGet();
                        launched.complete(true);
                    }
                    try {
                        return logsResults || !RESULT_METHODS.contains(method.getName())
                                ? method.invoke(text, arguments)
                                : null;
                    } catch (final InvocationTargetException e) {
                        throw e.getCause();
                    }
                });
    }

    /** Finds the fork's current processes. Returns whether they would be ended if the coordinator were killed. */
    boolean guardProcesses() {
        processes = Stream.concat(processes.stream(), processTree().stream())
                .distinct()
                .filter(ProcessHandle::isAlive)
                .toList();
        try {
            if (reaper == null) {
                reaper = new ProcessReaper();
            }
            reaper.guard(processes);
            return true;
        } catch (final IOException e) {
            return false;
        }
    }

    private List<ProcessHandle> processTree() {
        return roots.stream()
                .filter(ProcessHandle::isAlive)
                .flatMap(root -> Stream.concat(root.descendants(), Stream.of(root)))
                .toList();
    }

    /** Returns the processes that {@link #guardProcesses()} has found. */
    List<ProcessHandle> processes() {
        return processes;
    }

    /** Returns the number of iterations whose start JMH's runner has received. */
    long iterations() {
        return iterations.get();
    }

    /** Blocks until JMH has returned or the time has passed, and returns whether JMH has returned. */
    boolean awaitExit(final Duration timeout) {
        return await(exited, timeout);
    }

    private static boolean await(final CompletableFuture<Boolean> event, final Duration timeout) {
        return event.copy()
                .completeOnTimeout(false, timeout.toNanos(), TimeUnit.NANOSECONDS)
                .join();
    }

    boolean hasExited() {
        return exited.isDone();
    }

    /** Returns the result of a fork that has ended, or null if it failed. */
    @Nullable
    RunResult result() {
        return result;
    }

    /** Returns why a fork that has ended failed, in one line; empty if it did not. */
    String failure() {
        return failure;
    }

    /** Returns whether JMH interrupted an iteration at its time limit. */
    boolean hasIterationTimedOut() {
        return log.isTimedOut;
    }

    /** Ends the processes that still run or are stopped, and waits for JMH to return. */
    @Override
    public void close() {
        ChildProcesses.terminate(Stream.concat(processes.stream(), processTree().stream())
                .distinct()
                .filter(ProcessHandle::isAlive)
                .toList());
        awaitExit(Duration.ofSeconds(10));
        CloseHelper.close(reaper);
    }

    /**
     * Returns the message of the root cause. JMH wraps a benchmark's exception several times, partly as suppressed
     * exceptions.
     */
    static String reason(final Throwable thrown) {
        final Set<Throwable> seen = Collections.newSetFromMap(new IdentityHashMap<>());
        final Deque<Throwable> queue = new ArrayDeque<>(List.of(thrown));
        Throwable deepest = thrown;
        while (!queue.isEmpty()) {
            final Throwable next = queue.poll();
            if (seen.add(next)) {
                if (next instanceof TransportException) {
                    return oneLine(String.valueOf(next.getMessage()));
                }
                deepest = next;
                if (next.getCause() != null) {
                    queue.add(next.getCause());
                }
                queue.addAll(List.of(next.getSuppressed()));
            }
        }
        final String message = deepest.getMessage();
        return oneLine(message == null ? deepest.getClass().getName() : message);
    }

    /** Returns the failure reason of a fork, iteration or slice that exceeded its timeout. */
    static String timeoutMessage(final String subject, final Duration timeout) {
        return subject + " was killed at its time limit of " + timeout.toSeconds()
                + " s: jmh.log in the run folder has its output; '-- -to TIME' sets the limit of an iteration";
    }

    private static String oneLine(final String text) {
        return text.lines().findFirst().orElse("").strip();
    }
}
