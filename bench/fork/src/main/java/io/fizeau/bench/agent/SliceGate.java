package io.fizeau.bench.agent;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.SocketChannel;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Properties;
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
 * is no slice: it includes the trial's teardown, and is discarded. Used by the fork's main thread.
 */
public final class SliceGate implements InternalProfiler {

    /** The setting that is {@code true} if the fork needs the machine to itself from its first warm-up iteration. */
    public static final String WARMS_UP_ALONE = "warmsUpAlone";

    private final Path directory;
    private final boolean warmsUpAlone;
    private final int slicesPerIteration;
    private @Nullable SliceChannel channel;
    private @Nullable SliceLengths lengths;
    private long iterationCount;
    private int measuredCount;

    /** Creates the gate of the fork with the given directory. Called by JMH. */
    public SliceGate(final String directory) throws IOException {
        this.directory = Path.of(directory);
        final Properties settings = ForkFile.SETTINGS.read(this.directory);
        this.warmsUpAlone = Boolean.parseBoolean(settings.getProperty(WARMS_UP_ALONE));
        this.slicesPerIteration = Integer.parseInt(settings.getProperty(JmhMain.SLICES_PER_ITERATION));
    }

    @Override
    public String getDescription() {
        return "waits for a time slice";
    }

    @Override
    public void beforeIteration(final BenchmarkParams benchmark, final IterationParams iteration) {
        iterationCount++;
        try {
            // This loads and compiles much of the JDK, so it precedes the warm-up.
            if (channel == null) {
                channel =
                        new SliceChannel(SocketChannel.open(UnixDomainSocketAddress.of(ForkFile.SOCKET.in(directory))));
            }
            if (iteration.getType() == IterationType.MEASUREMENT || (warmsUpAlone && iterationCount == 1)) {
                awaitTurn(channel);
            }
        } catch (final IOException e) {
            throw new UncheckedIOException(e);
        }
        // The trial's setup precedes the slices, and its teardown is in the last iteration.
        SliceClock.watchWallClock(
                iteration.getType() == IterationType.MEASUREMENT && ++measuredCount < iteration.getCount());
    }

    private void awaitTurn(final SliceChannel coordinator) throws IOException {
        final SliceReady ready = new SliceReady(iterationCount, 0, 0, 0, 0, 0);
        SliceTurn turn;
        do {
            turn = coordinator.awaitTurn(ready);
        } while (turn == SliceTurn.KEEP_ALIVE);
    }

    @Override
    public Collection<? extends Result<?>> afterIteration(
            final BenchmarkParams benchmark, final IterationParams iteration, final IterationResult result) {
        SliceClock.watchWallClock(false);
        if (iteration.getType() == IterationType.MEASUREMENT) {
            final long lengthNs = iteration.getTime().convertTo(TimeUnit.NANOSECONDS);
            if (lengths == null) {
                lengths = new SliceLengths(lengthNs, slicesPerIteration);
            }
            // A fork's first iteration includes the trial's setup, which is no overrun.
            IterationFields.setTimeNs(
                    iteration, lengths.nextNs(iterationCount == 1 ? lengthNs : SliceClock.lastIterationNs()));
        }
        return List.of();
    }
}
