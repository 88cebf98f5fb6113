package io.fizeau.bench.coordinator.runner;

import io.fizeau.bench.coordinator.runfolder.JmhJson;
import io.fizeau.bench.jmh.IntervalResult;
import io.fizeau.bench.protocol.SliceChannel;
import io.fizeau.bench.protocol.SliceReady;
import io.fizeau.bench.protocol.SliceTurn;
import io.fizeau.results.run.Slices;
import java.io.IOException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import org.agrona.CloseHelper;
import org.jspecify.annotations.Nullable;
import org.openjdk.jmh.results.AggregationPolicy;
import org.openjdk.jmh.results.Result;
import org.openjdk.jmh.results.RunResult;

/** A member of a {@link SliceGroup}: a fork that is either running its turn, stopped, or ended. Used by one thread. */
final class SlicedFork implements AutoCloseable {
    private static final Duration POLL_INTERVAL = Duration.ofMillis(50);
    private static final long RESULT_TRANSFER_TIMEOUT_NS = TimeUnit.MILLISECONDS.toNanos(20);
    private static final long RESULT_TRANSFER_POLL_NS = TimeUnit.MICROSECONDS.toNanos(20);

    private enum SlicedForkState {
        RUNNING,
        STOPPED,
        EXITING,
        ENDED
    }

    /** The factory of an ended fork's outcome. */
    interface ForkOutcomeFactory {
        ForkOutcome create(@Nullable RunResult result, String failure, Instant startedAt);
    }

    /** The measurements of one slice, which are reported under the labels in {@link Slices}. */
    private record Slice(long durationNs, long boundaryNs) {}

    private final Selector selector = Selector.open();
    private final ServerSocketChannel listener = ServerSocketChannel.open(StandardProtocolFamily.UNIX);
    private final RunningFork fork;
    private final Duration turnTimeout;
    private final ForkOutcomeFactory outcomeFactory;
    private @Nullable SliceChannel channel;
    private SlicedForkState state = SlicedForkState.RUNNING;
    private long stateEnteredNs = System.nanoTime();
    private Duration timeout;
    private final List<Slice> slices = new ArrayList<>();
    private long previousEndNs;
    private long sliceEndNs;
    private boolean wasStopped;
    private String abortReason = "";
    private boolean lacksReaper;
    private boolean hasExitedByItself;

    /**
     * Listens at the socket, and launches the fork. Its first turn is its warm-up.
     */
    SlicedFork(
            final Path socket,
            final Supplier<RunningFork> launcher,
            final Duration warmUpTimeout,
            final Duration turnTimeout,
            final ForkOutcomeFactory outcomeFactory)
            throws IOException {
        try {
            Files.deleteIfExists(socket);
            listener.bind(UnixDomainSocketAddress.of(socket)).configureBlocking(false);
            listener.register(selector, SelectionKey.OP_ACCEPT);
        } catch (final IOException e) {
            CloseHelper.quietCloseAll(listener, selector);
            throw e;
        }
        this.timeout = warmUpTimeout;
        this.turnTimeout = turnTimeout;
        this.outcomeFactory = outcomeFactory;
        this.fork = launcher.get();
    }

    /**
     * Resumes the stopped fork for its next slice.
     *
     * @param previousSliceEndNs when the group's previous slice ended; 0 before the first one.
     */
    void resumeForSlice(final long previousSliceEndNs) {
        previousEndNs = previousSliceEndNs;
        grant(SliceTurn.PROCEED);
    }

    /** Resumes the stopped fork for one turn. */
    void grant(final SliceTurn turn) {
        transitionTo(SlicedForkState.RUNNING);
        timeout = turnTimeout;
        try {
            Objects.requireNonNull(channel).grant(turn);
        } catch (final IOException e) {
            transitionTo(SlicedForkState.EXITING);
        }
        fork.processes().forEach(JobControl::resume);
    }

    /** Waits briefly for the current turn to end, and stops the fork if it has. Returns whether the turn has ended. */
    boolean poll() {
        try {
            if (state == SlicedForkState.EXITING) {
                fork.awaitExit(POLL_INTERVAL);
            } else if (selector.select(key -> {}, POLL_INTERVAL.toMillis()) > 0) {
                onReadable();
            }
        } catch (final IOException e) {
            transitionTo(SlicedForkState.EXITING);
        }
        if (state != SlicedForkState.STOPPED && !fork.hasExited() && timeInStateNs() > timeout.toNanos()) {
            abort(RunningFork.timeoutMessage(wasStopped ? "a slice" : "the fork", timeout));
        } else if (state != SlicedForkState.STOPPED && fork.hasExited()) {
            hasExitedByItself = true;
            close();
        }
        return state == SlicedForkState.STOPPED || state == SlicedForkState.ENDED;
    }

    private void onReadable() throws IOException {
        if (channel == null) {
            final SocketChannel accepted = Objects.requireNonNull(listener.accept());
            channel = new SliceChannel(accepted);
            accepted.configureBlocking(false).register(selector, SelectionKey.OP_READ);
            return;
        }
        final SliceReady ready = channel.awaitReady();
        if (ready.sliceCount() > slices.size()) {
            sliceEndNs = ready.endNs();
            slices.add(new Slice(
                    ready.endNs() - ready.startNs(), previousEndNs == 0 ? 0 : ready.leadInStartNs() - previousEndNs));
        }
        final boolean isGuarded = wasStopped || fork.guardProcesses();
        wasStopped = true;
        if (!isGuarded) {
            lacksReaper = true;
            abort("cannot start the process reaper");
            return;
        }
        fork.processes().forEach(JobControl::stop);
        transitionTo(SlicedForkState.STOPPED);
        // JMH's runner must have deserialised this slice's results before the next slice needs both CPUs.
        while (fork.iterationCount() < ready.iterationCount() && timeInStateNs() < RESULT_TRANSFER_TIMEOUT_NS) {
            LockSupport.parkNanos(RESULT_TRANSFER_POLL_NS);
        }
    }

    private void abort(final String reason) {
        abortReason = reason;
        close();
    }

    private void transitionTo(final SlicedForkState newState) {
        state = newState;
        stateEnteredNs = System.nanoTime();
    }

    boolean isStopped() {
        return state == SlicedForkState.STOPPED;
    }

    /** Returns whether this ended fork cannot be sliced: it ignored the slices, or stopping it would not have been safe. */
    boolean isUnsliceable() {
        return lacksReaper || (fork.result() != null && !wasStopped);
    }

    /** Returns whether the fork exited before its group was closed. */
    boolean hasExitedByItself() {
        return hasExitedByItself;
    }

    /** Returns the time since the fork's last state change. */
    long timeInStateNs() {
        return System.nanoTime() - stateEnteredNs;
    }

    /** Returns the {@link System#nanoTime()} at which its last slice ended. */
    long sliceEndNs() {
        return sliceEndNs;
    }

    List<ProcessHandle> processes() {
        return fork.processes();
    }

    /** Returns the outcome of a fork that is closed. Call it once. */
    ForkOutcome outcome() {
        final RunResult result = fork.result();
        if (result != null && !wasStopped) {
            return outcomeFactory.create(null, "the benchmark never waited for its turn", fork.startedAt);
        }
        return outcomeFactory.create(
                result == null ? null : JmhJson.memoize(result, index -> results(slices.get(index))),
                abortReason.isEmpty() ? fork.failure() : abortReason,
                fork.startedAt);
    }

    /**
     * Returns the JMH results of a slice. The coordinator creates them, because serializing them in the fork would
     * lengthen the gap between slices.
     */
    private static List<Result<?>> results(final Slice slice) {
        return List.of(result(Slices.DURATION, slice.durationNs), result(Slices.BOUNDARY, slice.boundaryNs));
    }

    private static Result<?> result(final String label, final long valueNs) {
        return new IntervalResult(label, (double) valueNs, "ns", AggregationPolicy.AVG);
    }

    @Override
    public void close() {
        if (state != SlicedForkState.ENDED) {
            transitionTo(SlicedForkState.ENDED);
            fork.close();
            CloseHelper.quietCloseAll(channel, listener, selector);
        }
    }
}
