package io.fizeau.bench.common.profile;

import io.fizeau.core.error.RecoveryAction;
import io.fizeau.core.error.TransportException;
import io.fizeau.core.poll.PollLog;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongUnaryOperator;

/**
 * Profiles all threads of this process, with async-profiler or else with JFR. It samples from its start, so that the
 * warm-up runs under the same conditions, and keeps only the samples between {@link #resume()} and {@link #pause()}. A
 * process has at most one. Not thread-safe.
 */
public final class ProcessProfiler {
    /**
     * The options of a profiled JVM. Without the debug information, the time of an inlined method would be attributed to
     * its neighbours. So would the time in the intrinsic of {@code nanoTime}, whose call site has no debug information.
     */
    public static final List<String> JVM_OPTIONS = List.of(
            "-XX:+UnlockDiagnosticVMOptions",
            "-XX:+DebugNonSafepoints",
            "-XX:DisableIntrinsic=_nanoTime",
            "-D" + PollLog.PROPERTY + "=true");

    private final ProcessCosts costs = new ProcessCosts();
    private final Path file;
    private final StackSampler sampler;
    private final String fallbackReason;

    private ProcessProfiler(final Path file, final StackSampler sampler, final String fallbackReason) {
        this.file = file;
        this.sampler = sampler;
        this.fallbackReason = fallbackReason;
    }

    /**
     * Starts sampling if this process has the {@link #JVM_OPTIONS}. The caller must not be pinned, because the
     * profiler's threads inherit its CPU affinity.
     *
     * @throws TransportException if neither profiler starts.
     */
    public static Optional<ProcessProfiler> startIfEnabled() {
        if (!PollLog.IS_ENABLED) {
            return Optional.empty();
        }
        // Loads the classes that would otherwise be loaded in the first window.
        final ProcessCosts rehearsal = new ProcessCosts();
        rehearsal.resume();
        rehearsal.pause();
        try {
            final Path file = Files.createTempFile("fizeau-profile", ".jfr");
            file.toFile().deleteOnExit();
            return Optional.of(start(file));
        } catch (final IOException | RuntimeException | LinkageError e) {
            throw new TransportException(
                    RecoveryAction.FAIL_BENCHMARK, "neither async-profiler nor JFR starts: " + e, e);
        }
    }

    private static ProcessProfiler start(final Path file) {
        try {
            return new ProcessProfiler(file, new AsyncSampler(file), "");
        } catch (final IOException | RuntimeException | LinkageError e) {
            return new ProcessProfiler(file, new JfrSampler(file), TransportException.messageOf(e));
        }
    }

    /** Starts a measurement window. */
    public void resume() {
        if (!costs.hasWindows()) {
            PollLog.clear();
        }
        costs.resume();
    }

    /** Ends the window, on the thread that started it. */
    public void pause() {
        costs.pause();
    }

    /**
     * Stops sampling, and returns the profile of all windows. May block for seconds.
     *
     * @throws TransportException if the profile is unreadable or incomplete.
     */
    public ProcessProfile finish() {
        final List<StackSample> samples;
        try {
            final LongUnaryOperator ticksToNs = sampler.stop();
            samples = SampleFile.read(file, event -> ticksToNs.applyAsLong(SampleFile.ticks(event))).stream()
                    .filter(sample -> costs.isInWindow(sample.timeNs()))
                    .toList();
        } catch (final IOException e) {
            throw new TransportException(
                    RecoveryAction.FAIL_BENCHMARK, "cannot read the profile: " + e.getMessage(), e);
        }
        if (!PollLog.isComplete()) {
            throw new TransportException(
                    RecoveryAction.FAIL_BENCHMARK, "the log of empty polls is full: shorten the measurement to 5 s");
        }
        final Map<String, Long> stacks = CollapsedStacks.of(
                samples,
                costs.cpuNsByThread(),
                costs.cpuNs(),
                sample -> EmptyPollRule.isEmptyPoll(
                        sample.frames(), PollLog.wasWaiting(sample.threadId(), sample.timeNs())));
        return new ProcessProfile(
                sampler.name(),
                fallbackReason,
                costs.cpuNs() / Math.max(1, samples.size()),
                costs.contextSwitches(),
                costs.allocatedBytes(),
                stacks);
    }
}
