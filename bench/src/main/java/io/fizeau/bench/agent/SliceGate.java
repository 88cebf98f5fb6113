package io.fizeau.bench.agent;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.openjdk.jmh.infra.BenchmarkParams;
import org.openjdk.jmh.infra.IterationParams;
import org.openjdk.jmh.profile.InternalProfiler;
import org.openjdk.jmh.results.IterationResult;
import org.openjdk.jmh.results.Result;
import org.openjdk.jmh.runner.IterationType;

/**
 * A JMH profiler that makes each measurement iteration of an unmodified benchmark wait for its time slice. The last iteration
 * is no slice: it includes the trial's teardown, and the coordinator discards it. Used by the fork's main thread.
 */
public final class SliceGate implements InternalProfiler {
    /** The minimum number of warm-up iterations. The first includes the trial's setup, and the next ones run cold code. */
    public static final int MIN_WARM_UP_ITERATIONS = 4;

    /** An iteration that takes this many times its planned duration is no time slice. */
    private static final int MAX_OVERRUN_FACTOR = 4;

    private final Path directory;
    private @Nullable SliceChannel channel;
    private long iterationCount;
    private long sliceCount;
    private long startNs;
    private long endNs;
    private long shortestIterationNs = Long.MAX_VALUE;

    /** Creates the gate of the fork with the given directory. Called by JMH. */
    public SliceGate(final String directory) {
        this.directory = Path.of(directory);
    }

    @Override
    public String getDescription() {
        return "waits for a time slice";
    }

    @Override
    public void beforeIteration(final BenchmarkParams benchmark, final IterationParams iteration) {
        try {
            if (iterationCount++ == MIN_WARM_UP_ITERATIONS) {
                requireShortIterations(iteration.getTime().convertTo(TimeUnit.NANOSECONDS));
            }
            if (iteration.getType() == IterationType.MEASUREMENT) {
                awaitSlice();
            }
        } catch (final IOException e) {
            throw new UncheckedIOException(e);
        }
        startNs = System.nanoTime();
    }

    private void requireShortIterations(final long plannedNs) throws IOException {
        if (shortestIterationNs > MAX_OVERRUN_FACTOR * plannedNs) {
            final String reason =
                    "its operations are too slow for slices of " + TimeUnit.NANOSECONDS.toMillis(plannedNs) + " ms";
            Files.writeString(ForkFile.UNSLICEABLE.in(directory), reason);
            throw new IllegalStateException(reason);
        }
    }

    private void awaitSlice() throws IOException {
        if (channel == null) {
            channel = new SliceChannel(SocketChannel.open(UnixDomainSocketAddress.of(ForkFile.SOCKET.in(directory))));
        }
        final SliceReady ready = new SliceReady(iterationCount, sliceCount++, startNs, startNs, endNs);
        SliceTurn turn;
        do {
            turn = channel.awaitTurn(ready);
        } while (turn == SliceTurn.KEEP_ALIVE);
    }

    @Override
    public Collection<? extends Result<?>> afterIteration(
            final BenchmarkParams benchmark, final IterationParams iteration, final IterationResult result) {
        endNs = System.nanoTime();
        shortestIterationNs = Math.min(shortestIterationNs, endNs - startNs);
        return List.of();
    }
}
