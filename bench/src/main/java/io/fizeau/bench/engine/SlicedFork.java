package io.fizeau.bench.engine;

import io.fizeau.bench.agent.SliceChannel;
import io.fizeau.bench.agent.SliceReady;
import io.fizeau.bench.agent.SliceSum;
import io.fizeau.bench.agent.SliceTurn;
import io.fizeau.core.host.HostFiles;
import io.fizeau.core.host.HostMemory;
import io.fizeau.results.run.Notes;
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
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.agrona.CloseHelper;
import org.jspecify.annotations.Nullable;
import org.openjdk.jmh.results.AggregationPolicy;
import org.openjdk.jmh.results.IterationResult;
import org.openjdk.jmh.results.Result;
import org.openjdk.jmh.results.RunResult;
import org.openjdk.jmh.results.ScalarResult;

/** A fork that reports the end of each turn over a {@link SliceChannel}, and is then stopped with SIGSTOP. Used by one thread. */
public final class SlicedFork implements GroupMember {
    private static final Duration POLL_INTERVAL = Duration.ofMillis(50);
    private static final long RESULT_TRANSFER_TIMEOUT_NS = TimeUnit.MILLISECONDS.toNanos(20);
    private static final long RESULT_TRANSFER_POLL_NS = TimeUnit.MICROSECONDS.toNanos(20);

    private enum SlicedForkState {
        RUNNING,
        STOPPED,
        EXITING,
        ENDED
    }

    /** The measurements of one slice, which are reported under the labels in {@link Slices}. */
    private record Slice(long durationNs, long boundaryNs, long medianNs, long coreToCoreNs) {}

    private final Selector selector = Selector.open();
    private final ServerSocketChannel listener = ServerSocketChannel.open(StandardProtocolFamily.UNIX);
    private final ForkProcess fork;
    private final Duration turnTimeout;
    private final Duration sliceTime;
    private final LongSupplier coreToCoreNs;

    private @Nullable SliceChannel channel;
    private SlicedForkState state = SlicedForkState.RUNNING;
    private long stateEnteredNs = System.nanoTime();
    private Duration timeout;
    private final List<Slice> slices = new ArrayList<>();
    private long previousEndNs;
    private long sliceEndNs;
    private long iterationCount; // at the last stop
    private String abortReason = "";
    private boolean lacksReaper;
    private boolean hasExitedByItself;

    /**
     * Listens at the socket, and launches the fork. Its first turn is its warm-up.
     *
     * @param coreToCoreNs measures {@link Slices#CORE_TO_CORE} after a slice, while all forks are stopped.
     */
    public SlicedFork(
            final Path socket,
            final Supplier<ForkProcess> launcher,
            final Duration warmUpTimeout,
            final Duration turnTimeout,
            final Duration sliceTime,
            final LongSupplier coreToCoreNs)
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
        this.sliceTime = sliceTime;
        this.coreToCoreNs = coreToCoreNs;

        this.fork = launcher.get();
    }

    @Override
    public void resume(final SliceTurn turn, final long previousSliceEndNs) {
        previousEndNs = previousSliceEndNs;
        transitionTo(SlicedForkState.RUNNING);
        timeout = turnTimeout;
        try {
            Objects.requireNonNull(channel).grant(turn);
        } catch (final IOException e) {
            transitionTo(SlicedForkState.EXITING);
        }
        fork.processes().members().forEach(JobControl::resume);
    }

    @Override
    public boolean poll() {
        try {
            if (state == SlicedForkState.EXITING) {
                fork.awaitExit(POLL_INTERVAL);
            } else if (state != SlicedForkState.ENDED && selector.select(key -> {}, POLL_INTERVAL.toMillis()) > 0) {
                onReadable();
            }
        } catch (final IOException e) {
            transitionTo(SlicedForkState.EXITING);
        }
        if (state != SlicedForkState.STOPPED && state != SlicedForkState.ENDED && fork.awaitExit(Duration.ZERO)) {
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
            // The time for which the group has waited for another fork does not count against this one.
            transitionTo(SlicedForkState.RUNNING);
            return;
        }
        final SliceReady ready = channel.awaitReady();
        // The trial's setup in the first iteration may start processes, and so may the adaptive warm-up in the second.
        final boolean isGuarded = iterationCount > 2 || fork.processes().guard();
        iterationCount = ready.iterationCount();
        if (!isGuarded) {
            lacksReaper = true;
            abort("cannot start the process reaper");
            return;
        }
        fork.processes().members().forEach(JobControl::stop);
        transitionTo(SlicedForkState.STOPPED);
        // JMH's runner must have deserialised this slice's results before the next slice needs both CPUs.
        while (fork.isReceivingResults(ready.iterationCount()) && timeInStateNs() < RESULT_TRANSFER_TIMEOUT_NS) {
            LockSupport.parkNanos(RESULT_TRANSFER_POLL_NS);
        }
        if (ready.sliceCount() > slices.size()) {
            sliceEndNs = ready.endNs();
            slices.add(new Slice(
                    ready.endNs() - ready.startNs(),
                    previousEndNs == 0 ? 0 : ready.leadInStartNs() - previousEndNs,
                    ready.medianNs(),
                    coreToCoreNs.getAsLong()));
        }
    }

    @Override
    public void abort(final String reason) {
        abortReason = reason;
        close();
    }

    private void transitionTo(final SlicedForkState newState) {
        state = newState;
        stateEnteredNs = System.nanoTime();
    }

    @Override
    public boolean isStopped() {
        return state == SlicedForkState.STOPPED;
    }

    @Override
    public boolean hasExitedByItself() {
        return hasExitedByItself;
    }

    @Override
    public long timeInStateNs() {
        return System.nanoTime() - stateEnteredNs;
    }

    @Override
    public Duration turnTimeout() {
        return timeout;
    }

    @Override
    public Duration sliceTime() {
        return sliceTime;
    }

    @Override
    public long sliceEndNs() {
        return sliceEndNs;
    }

    @Override
    public long residentBytes() {
        return new HostMemory(HostFiles.ofThisHost())
                .residentBytes(fork.processes().members());
    }

    @Override
    public ForkOutcome outcome() {
        final ForkOutcome outcome = fork.outcome();
        final RunResult result = outcome.result();
        if (lacksReaper || (result != null && iterationCount == 0)) {
            final String reason = lacksReaper ? abortReason : "the benchmark never waited for its turn";
            return outcome.withResult(null, reason).withNotes(Map.of(Notes.UNSLICED, reason));
        }
        if (result == null) {
            return abortReason.isEmpty() ? outcome : outcome.withResult(null, abortReason);
        }
        return slices.isEmpty()
                ? outcome
                : outcome.withResult(
                        MemoizedResults.memoize(result, (index, iteration) -> results(slices.get(index), iteration)),
                        "");
    }

    /**
     * Returns the JMH results of a slice. The coordinator creates them, because serializing them in the fork would
     * lengthen the gap between slices.
     */
    private List<Result<?>> results(final Slice slice, final IterationResult iteration) {
        final double measuredNs = SliceSum.timeNs(
                iteration.getPrimaryResult(),
                iteration.getMetadata().getMeasuredOps(),
                iteration.getBenchmarkParams().getTimeUnit());
        final List<Result<?>> results = new ArrayList<>(List.of(
                result(Slices.DURATION, measuredNs > 0 ? Math.round(measuredNs) : slice.durationNs),
                result(Slices.BOUNDARY, slice.boundaryNs)));
        if (slices.stream().anyMatch(each -> each.coreToCoreNs > 0)) {
            results.add(result(Slices.CORE_TO_CORE, slice.coreToCoreNs));
        }
        if (slice.medianNs > 0) {
            results.add(result(Slices.MEDIAN, slice.medianNs));
        }
        return results;
    }

    private static Result<?> result(final String label, final long valueNs) {
        return new ScalarResult(label, (double) valueNs, "ns", AggregationPolicy.AVG);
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
