package io.fizeau.bench.coordinator.runner;

import io.fizeau.bench.common.pin.PinnedThreads;
import io.fizeau.bench.coordinator.source.JmhLog;
import io.fizeau.bench.engine.ForkOutcome;
import io.fizeau.bench.engine.ForkProcess;
import io.fizeau.bench.engine.ProcessTree;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.openjdk.jmh.results.IterationResult;
import org.openjdk.jmh.results.RunResult;
import org.openjdk.jmh.runner.IterationType;
import org.openjdk.jmh.runner.Runner;
import org.openjdk.jmh.runner.RunnerException;
import org.openjdk.jmh.runner.format.OutputFormat;
import org.openjdk.jmh.runner.format.OutputFormatFactory;
import org.openjdk.jmh.runner.options.Options;
import org.openjdk.jmh.runner.options.VerboseMode;

/**
 * A running JMH fork and the processes that it has started. Each instance runs JMH's runner on a separate thread, so
 * several forks can be alive at the same time. They must be launched one at a time. Used by one thread.
 */
final class RunningFork implements ForkProcess {
    /** The prefix of JMH's error message for a fork whose JVM exits without a result. */
    private static final String JVM_EXIT_MESSAGE = "Forked VM failed with exit code";

    private static final Set<String> RESULT_METHODS = Set.of("iteration", "iterationResult", "endBenchmark", "endRun");

    private static final Duration LAUNCH_POLL_INTERVAL = Duration.ofMillis(100);

    /** Adds the notes of an ended fork to its result. */
    interface ForkOutcomeFactory {
        ForkOutcome create(@Nullable RunResult result, String failure, Instant startedAt);
    }

    private final Instant startedAt = Instant.now();

    private final JmhLog log;
    private final CompletableFuture<Boolean> launched = new CompletableFuture<>();
    private final CompletableFuture<Boolean> exited = new CompletableFuture<>();
    private final AtomicLong iterationCount = new AtomicLong();
    private final ProcessTree processes;
    private final ForkOutcomeFactory outcomeFactory;
    private volatile @Nullable RunResult result; // Set by JMH's thread.
    private volatile String failure = ""; // Set by JMH's thread.

    /**
     * Launches the fork, and blocks until it begins its first iteration, ends, or exceeds the time limit.
     *
     * @param log receives JMH's output, and is closed when the fork ends.
     * @param measurements receives each measured iteration on another thread. It is empty for slices, whose results are not logged either,
     *     because they would flood the log and keep the coordinator busy.
     * @param idleTask runs periodically until the constructor returns; it must not start processes.
     */
    RunningFork(
            final Options options,
            final ForkLaunch launch,
            final JmhLog log,
            final Optional<Consumer<IterationResult>> measurements,
            final Duration timeout,
            final Runnable idleTask,
            final ForkOutcomeFactory outcomeFactory) {
        this.log = log;
        this.outcomeFactory = outcomeFactory;
        final Set<ProcessHandle> existingChildren =
                ProcessHandle.current().children().collect(Collectors.toSet());
        launch.withClassPath(() -> {
            PinnedThreads.newDaemon("jmh-runner", () -> run(options, measurements))
                    .start();
            while (!await(launched, LAUNCH_POLL_INTERVAL) && Instant.now().isBefore(startedAt.plus(timeout))) {
                idleTask.run();
            }
        });
        processes = new ProcessTree(ProcessHandle.current()
                .children()
                .filter(child -> !existingChildren.contains(child))
                .toList());
    }

    private void run(final Options options, final Optional<Consumer<IterationResult>> measurements) {
        try (log) {
            result = new Runner(options, outputFormat(measurements)).runSingle();
        } catch (final RunnerException | RuntimeException | Error e) {
            final String reason = FailureReason.of(e);
            failure = reason.startsWith(JVM_EXIT_MESSAGE) && log.hasForkExited() ? log.exitReason() : reason;
        } finally {
            launched.complete(true);
            exited.complete(true);
        }
    }

    private OutputFormat outputFormat(final Optional<Consumer<IterationResult>> measurements) {
        final OutputFormat textFormat = OutputFormatFactory.createFormatInstance(log, VerboseMode.NORMAL);
        return (OutputFormat) Proxy.newProxyInstance(
                OutputFormat.class.getClassLoader(),
                new Class<?>[] {OutputFormat.class},
                (proxy, method, arguments) -> {
                    if (method.getName().equals("iteration")) {
                        iterationCount.incrementAndGet();
                        launched.complete(true);
                    }
                    if (method.getName().equals("iterationResult")
                            && arguments[3] instanceof IterationResult iteration
                            && iteration.getParams().getType() == IterationType.MEASUREMENT) {
                        measurements.ifPresent(consumer -> consumer.accept(iteration));
                    }
                    try {
                        return measurements.isPresent() || !RESULT_METHODS.contains(method.getName())
                                ? method.invoke(textFormat, arguments)
                                : null;
                    } catch (final InvocationTargetException e) {
                        throw e.getCause();
                    }
                });
    }

    @Override
    public ProcessTree processes() {
        return processes;
    }

    @Override
    public boolean isReceivingResults(final long reportedCount) {
        return iterationCount.get() < reportedCount;
    }

    @Override
    public ForkOutcome outcome() {
        return outcomeFactory.create(result, failure, startedAt);
    }

    @Override
    public boolean awaitExit(final Duration timeout) {
        return timeout.isZero() ? exited.isDone() : await(exited, timeout);
    }

    private static boolean await(final CompletableFuture<Boolean> event, final Duration timeout) {
        return event.copy()
                .completeOnTimeout(false, timeout.toNanos(), TimeUnit.NANOSECONDS)
                .join();
    }

    /** Returns whether JMH interrupted an iteration at its time limit. */
    boolean hasIterationTimedOut() {
        return log.isTimedOut();
    }

    /** Terminates the fork's remaining processes, whether running or stopped, and waits for JMH's runner to return. */
    @Override
    public void close() {
        processes.close();
        awaitExit(Duration.ofSeconds(10));
    }
}
