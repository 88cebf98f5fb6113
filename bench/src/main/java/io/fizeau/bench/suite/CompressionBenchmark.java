package io.fizeau.bench.suite;

import io.fizeau.bench.fork.counters.WireProtocol;
import io.fizeau.bench.fork.fixture.BenchmarkFixture;
import io.fizeau.bench.fork.fixture.TrialImpairment;
import io.fizeau.bench.fork.load.CreditedStream;
import io.fizeau.bench.fork.load.PartTimes;
import io.fizeau.bench.fork.load.PhaseReport.PhaseCounts;
import io.fizeau.bench.fork.load.SampleData;
import io.fizeau.bench.jmh.Figure;
import io.fizeau.bench.jmh.LatencyFigures;
import io.fizeau.bench.protocol.LoadSettings.Check;
import io.fizeau.core.error.TransportException;
import io.fizeau.core.layer.Transform;
import io.fizeau.core.layer.TransformLayer;
import io.fizeau.core.registry.ConfiguredTransport;
import io.fizeau.core.registry.TransportSpec.SpecPart;
import io.fizeau.core.registry.Transports;
import io.fizeau.core.settings.Sends;
import io.fizeau.core.settings.Settings;
import io.fizeau.results.suite.Metrics;
import io.fizeau.transports.layer.BatchLayer;
import io.fizeau.transports.link.LinkClient;
import io.fizeau.transports.link.impair.Impairment;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.Level;
import org.openjdk.jmh.annotations.Measurement;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.TearDown;
import org.openjdk.jmh.annotations.Warmup;
import org.openjdk.jmh.infra.IterationParams;
import org.openjdk.jmh.runner.IterationType;

/**
 * On which links does compression pay?
 *
 * <p>The score is how many messages a second arrive over the link of the row, compressed on their way. After each measured iteration, the link
 * gets other bandwidths, until one is found at which the same transport carries as much without its layers: {@code compression:breakEven},
 * in Mbit/s. {@code compression:computed} is what the layers' own speed predicts: a stream pays on links that are slower than the slower
 * one of compressing and decompressing. {@code compression:single} is the bandwidth below which one message arrives sooner: where
 * size (1 - 1/ratio) / bandwidth is more than both times together. {@code compression:ratio} is payload to bytes on the link, with all headers.
 */
@State(Scope.Thread)
@Warmup(iterations = 1, time = 2)
@Measurement(iterations = 1, time = 1)
public class CompressionBenchmark extends BaseBenchmark.Ends {
    /** As many as a power of two. */
    private static final int CONTENTS = 64;

    private static final double BITS_A_BYTE = 8;
    /** Bits in a nanosecond are gigabits in a second. */
    private static final double MBIT_PER_GBIT = 1_000;

    private static final double MOST_MBIT = 10_000;
    private static final double STEP = 1.3;
    private static final int MOST_STEPS = 12;
    private static final double UNDER_WAY_SECONDS = 0.02;
    private static final double TRIAL_SECONDS = 0.15;
    private static final long LEAST_QUEUE_BYTES = 64 << 10;
    private static final int LEAST_UNDER_WAY = 4;
    private static final int LEAST_MESSAGES = 60;

    /** Of a layer for a message that does not shrink. */
    private static final int LEAST_ROOM = 1 << 10;

    /** The transport's spec string, with the layers that compress. */
    @Param({"tcp-nio+lz4", "tcp-nio+zstd", "tcp-nio+zstd?level=15", "tcp-nio+deflate"})
    public String transport;

    /** What is sent: text, ticks, or a number for data that shrinks to that part; see {@link SampleData}. */
    @Param({"text", "ticks", "4"})
    public String data;

    /** The length of each message in bytes, header included. */
    @Param("8192")
    public int messageBytes;

    /** What the link does while the score is measured. */
    @Param("none")
    public String impair;

    /** TCP's congestion control: reno, cubic, bbr, or host for what this host has. */
    @Param(WireProtocol.HOST)
    public String congestion;

    private BenchmarkFixture plainEnds;
    private CreditedStream plain;
    private BenchmarkFixture ends;
    private CreditedStream compressed;
    private LinkClient link;

    /** Opens both ends twice, with the layers and without. */
    @Setup(Level.Trial)
    public void open() {
        final ConfiguredTransport bare = Transports.installed()
                .bare(Transports.installed().resolve(transport))
                .orElseThrow(() -> TransportException.badRequest(
                        "transport=" + transport + " compresses nothing: add a layer, such as " + transport + "+lz4"));
        plainEnds = open(bare.spec().text());
        try {
            ends = open(transport);
            link = ends.link()
                    .orElseThrow(() -> TransportException.badRequest("compression is measured over links of different"
                            + " bandwidth: start it with ./fizeau run --suites compression"));
            plain = plainEnds.connectStream();
            compressed = ends.connectStream();
        } catch (final RuntimeException | Error e) {
            close();
            throw e;
        }
        plain.carry(contents(data, messageBytes));
        compressed.carry(contents(data, messageBytes));
    }

    private static List<byte[]> contents(final String data, final int bytes) {
        return IntStream.range(0, CONTENTS)
                .mapToObj(seed -> SampleData.of(data, bytes, seed))
                .toList();
    }

    private BenchmarkFixture open(final String spec) {
        return new BenchmarkFixture(settings(spec, Sends.GATHERED, messageBytes)
                .over(TrialImpairment.parse(impair, congestion, WireProtocol.HOST)));
    }

    /** Starts to count anew. */
    @Setup(Level.Iteration)
    public void beginIteration() {
        ends.warmUpInOnePhase(() -> compressed.begin(Check.SEQUENCE), this::oneWay, compressed::end);
        compressed.begin(Check.SEQUENCE);
        ends.protocol().begin();
        ends.beginIteration();
    }

    /**
     * Waits for what is under way, and looks for the bandwidth at which both carry as much.
     *
     * @param params says whether the iteration counts.
     */
    @TearDown(Level.Iteration)
    public void endIteration(final IterationParams params) {
        final PhaseCounts counts = compressed.end();
        ends.endMessages();
        final List<Figure> cost = ends.cost(counts.arrived(), Double.NaN);
        final double ratio =
                (double) counts.arrived() * messageBytes / ends.protocol().end().wireBytes();
        final LayerTimes times = LayerTimes.measure(Transports.installed().resolve(transport), data, messageBytes);
        final double computed = mbit(messageBytes, Math.max(times.inNs, times.outNs));
        final double breakEven = params.getType() == IterationType.MEASUREMENT ? search(computed) : Double.NaN;
        link.apply(Impairment.parse(impair));
        LatencyFigures.ofCost(cost)
                .with(List.of(
                        Figure.mean(Metrics.COMPRESSION_RATIO, ratio),
                        Figure.mean(Metrics.COMPRESS_TIME, times.inNs),
                        Figure.mean(Metrics.DECOMPRESS_TIME, times.outNs),
                        Figure.mean("compression:computed", computed, "Mbit/s"),
                        Figure.mean(
                                "compression:single",
                                mbit(messageBytes * (1 - 1 / ratio), times.inNs + times.outNs),
                                "Mbit/s"),
                        Figure.mean(Metrics.BREAK_EVEN, breakEven)))
                .leave();
        ends.endIteration();
    }

    private static double mbit(final double bytes, final double ns) {
        return bytes * BITS_A_BYTE * MBIT_PER_GBIT / ns;
    }

    /** Closes all ends. */
    @TearDown(Level.Trial)
    public void close() {
        if (ends != null) {
            ends.close();
        }
        plainEnds.close();
    }

    /**
     * Messages one way until one more has arrived.
     *
     * @return how many have arrived in this iteration.
     */
    @Benchmark
    public long oneWay() {
        return compressed.advance(1);
    }

    /**
     * {@return the bandwidth in Mbit/s at which both streams carry as much, at most 10,000; NaN if there is none near}
     *
     * @param predicted where to begin.
     */
    private double search(final double predicted) {
        double mbit = Math.min(MOST_MBIT, predicted);
        double gain = gain(mbit);
        final double step = gain > 1 ? STEP : 1 / STEP;
        for (int i = 0; i < MOST_STEPS && (step < 1 || mbit < MOST_MBIT); i++) {
            final double next = mbit * step;
            final double nextGain = gain(next);
            if (gain > 1 != nextGain > 1) {
                return mbit * Math.pow(step, Math.log(gain) / Math.log(gain / nextGain));
            }
            mbit = next;
            gain = nextGain;
        }
        return gain > 1 ? MOST_MBIT : Double.NaN;
    }

    /** How much more is carried with the layers than without. */
    private double gain(final double mbit) {
        final double bytesPerSecond = mbit * 1e6 / BITS_A_BYTE;
        final long queueBytes = Math.max(LEAST_QUEUE_BYTES, (long) (bytesPerSecond * UNDER_WAY_SECONDS));
        link.apply(Impairment.parse("rate=" + (long) (mbit * 1e6) + "bit:queue=" + queueBytes));
        final double messagesPerSecond = bytesPerSecond / messageBytes;
        return rate(compressed, messagesPerSecond) / rate(plain, messagesPerSecond);
    }

    private static double rate(final CreditedStream stream, final double messagesPerSecond) {
        final int underWay = Math.max(LEAST_UNDER_WAY, (int) (messagesPerSecond * UNDER_WAY_SECONDS));
        final int messages = Math.max(LEAST_MESSAGES, (int) (messagesPerSecond * TRIAL_SECONDS));
        stream.limitWindow(underWay);
        stream.begin(Check.SEQUENCE);
        stream.advance(underWay);
        final long startNs = System.nanoTime();
        stream.advance(messages);
        final long tookNs = System.nanoTime() - startNs;
        stream.end();
        return (double) messages / tookNs;
    }

    /**
     * How fast the layers are by themselves.
     *
     * @param inNs to compress a message.
     * @param outNs to decompress it.
     */
    private record LayerTimes(double inNs, double outNs) {
        static LayerTimes measure(final ConfiguredTransport transport, final String data, final int messageBytes) {
            final int bytes = bytesTogether(transport, messageBytes);
            final List<Transform> layers = transforms(transport);
            try {
                final LayerTimes times = measure(layers, contents(data, bytes), bytes);
                final double share = (double) messageBytes / bytes;
                return new LayerTimes(times.inNs * share, times.outNs * share);
            } finally {
                layers.forEach(Transform::close);
            }
        }

        /** {@return how long a message is once a layer has put several together} */
        private static int bytesTogether(final ConfiguredTransport transport, final int messageBytes) {
            for (final SpecPart part : transport.spec().layers()) {
                if (Transports.installed().layers().get(part.name()) instanceof BatchLayer layer) {
                    return Settings.of(part.name(), layer.options(), part.options())
                            .get(BatchLayer.BYTES);
                }
            }
            return messageBytes;
        }

        /** In the order of a message on its way out. */
        private static List<Transform> transforms(final ConfiguredTransport transport) {
            final List<Transform> transforms = new ArrayList<>();
            for (final SpecPart part : transport.spec().layers()) {
                if (Transports.installed().layers().get(part.name()) instanceof TransformLayer layer) {
                    final Settings settings = Settings.of(part.name(), layer.options(), part.options());
                    transforms.add(
                            0, layer.source(settings, transport.guarantees()).newTransform(true));
                }
            }
            return transforms;
        }

        private static LayerTimes measure(
                final List<Transform> layers, final List<byte[]> contents, final int messageBytes) {
            UnsafeBuffer[] messages = contents.stream().map(UnsafeBuffer::new).toArray(UnsafeBuffer[]::new);
            final UnsafeBuffer target = new UnsafeBuffer(new byte[2 * messageBytes + LEAST_ROOM]);
            final DirectBuffer opened = new UnsafeBuffer(new byte[0]);
            double inNs = 0;
            double outNs = 0;
            for (final Transform layer : layers) {
                final UnsafeBuffer[] before = messages;
                final UnsafeBuffer[] after = new UnsafeBuffer[before.length];
                for (int i = 0; i < before.length; i++) {
                    after[i] = new UnsafeBuffer(Arrays.copyOf(target.byteArray(), encode(layer, before[i], target)));
                }
                final int[] next = new int[2];
                final double[] timesNs = PartTimes.medianNs(
                        () -> encode(layer, before[next[0]++ & CONTENTS - 1], target),
                        () -> decode(layer, after[next[1]++ & CONTENTS - 1], opened));
                inNs += timesNs[0];
                outNs += timesNs[1];
                messages = after;
            }
            return new LayerTimes(inNs, outNs);
        }

        private static int encode(final Transform layer, final DirectBuffer message, final UnsafeBuffer target) {
            final int length = layer.encode(message, 0, message.capacity(), target);
            layer.onAccepted();
            return length;
        }

        private static int decode(final Transform layer, final DirectBuffer encoded, final DirectBuffer opened) {
            layer.decode(encoded, 0, encoded.capacity(), opened);
            return opened.capacity();
        }
    }
}
