package io.fizeau.studies.payload;

import io.fizeau.bench.common.workload.SamplePayload;
import io.fizeau.bench.common.workload.Workload;
import io.fizeau.bench.fork.fixture.BenchmarkFixture;
import io.fizeau.bench.fork.fixture.TrialTransport;
import io.fizeau.bench.fork.load.CreditBasedStream;
import io.fizeau.bench.fork.load.PhaseCounts;
import io.fizeau.bench.fork.load.SampleData;
import io.fizeau.bench.fork.load.StageTimer;
import io.fizeau.bench.jmh.IterationMetrics;
import io.fizeau.bench.jmh.SecondaryMetric;
import io.fizeau.bench.protocol.MessageCheck;
import io.fizeau.bench.suite.ClientServerBenchmark;
import io.fizeau.core.error.TransportException;
import io.fizeau.core.layer.Transform;
import io.fizeau.core.layer.TransformLayer;
import io.fizeau.core.registry.ConfiguredTransport;
import io.fizeau.core.registry.SpecPart;
import io.fizeau.core.registry.Transports;
import io.fizeau.core.settings.SendMode;
import io.fizeau.core.settings.Settings;
import io.fizeau.transports.layer.BatchLayer;
import io.fizeau.transports.link.LinkClient;
import io.fizeau.transports.link.impair.Impairment;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.IntFunction;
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
 * Finds the link bandwidth below which compression increases throughput.
 *
 * <p>The score is the throughput of compressed messages over the link that {@link #impair} defines. After each
 * measurement iteration, the benchmark searches for the bandwidth at which the transport has the same throughput with
 * and without its layers: {@code compression:breakEven}, in Mbit/s; 0 if the layers save nothing.
 * {@code compression:predictedBreakEven} is the
 * prediction from the speed of the layers in isolation: the lower of the compression and decompression rates.
 * {@code compression:latencyBreakEven} is the bandwidth below which compression reduces the latency of a single
 * message, that is, where size * (1 - 1/ratio) / bandwidth exceeds the sum of compression and decompression time.
 * {@code compression:ratio} is the ratio of payload bytes to wire bytes, including all headers.
 */
@State(Scope.Thread)
@Warmup(iterations = 1, time = 2)
@Measurement(iterations = 1, time = 1)
public class CompressionBenchmark extends ClientServerBenchmark {
    /** Must be a power of two. */
    private static final int PAYLOAD_COUNT = 64;

    private static final double BITS_PER_BYTE = 8;
    /** Converts bits per nanosecond (Gbit/s) to Mbit/s. */
    private static final double MBIT_PER_GBIT = 1_000;

    /** A smaller saving is below the resolution of the search, which would then find a random crossing. */
    private static final double MIN_SAVED_FRACTION = 0.01;

    private static final double MAX_MBIT = 10_000;
    private static final double SEARCH_STEP_FACTOR = 1.3;
    private static final int MAX_SEARCH_STEPS = 12;
    private static final double IN_FLIGHT_SECONDS = 0.02;
    private static final double CALIBRATION_SECONDS = 0.15;
    private static final long MIN_QUEUE_BYTES = 64 << 10;
    private static final int MIN_IN_FLIGHT = 4;
    private static final int MIN_MESSAGES = 60;

    /** Space for a layer's overhead on incompressible messages. */
    private static final int HEADROOM_BYTES = 1 << 10;

    /** The transport's spec string, including the compression layers. */
    @Param({"tcp-nio+lz4", "tcp-nio+zstd", "tcp-nio+zstd?level=15", "tcp-nio+deflate"})
    public String transport;

    /** The payload: text, ticks, or a number for data with that compression ratio; see {@link SampleData}. */
    @Param({"text", "ticks", "4"})
    public String data;

    /** The length of each message in bytes, header included. */
    @Param("8192")
    public int messageBytes;

    /** The content hash of the samples that fill the messages; set by --payload, replaces {@link #data}. */
    @Param(Workload.RANDOM_PAYLOAD)
    public String payload;

    private BenchmarkFixture uncompressedFixture;
    private CreditBasedStream uncompressedStream;
    private BenchmarkFixture compressedFixture;
    private CreditBasedStream compressedStream;
    private LinkClient link;

    /** Opens two client/server pairs, with and without the layers. */
    @Setup(Level.Trial)
    public void open() {
        final ConfiguredTransport baselineTransport = Transports.installed()
                .baselineOf(Transports.installed().resolve(transport))
                .orElseThrow(() -> TransportException.badRequest("transport=" + transport
                        + " has no compression layer: add one, such as " + transport + "+lz4"));
        uncompressedFixture = open(baselineTransport.spec().text());
        try {
            compressedFixture = open(transport);
            compressedFixture.meters().excludeServer(uncompressedFixture.server());
            link = compressedFixture
                    .network()
                    .link()
                    .orElseThrow(() -> TransportException.badRequest("compression is measured over links of different"
                            + " bandwidth: start it with 'fizeau run --suites compression'"));
            uncompressedStream = uncompressedFixture.client().connectStream();
            compressedStream = compressedFixture.client().connectStream();
        } catch (final RuntimeException | Error e) {
            close();
            throw e;
        }
        if (compressedFixture.client().workload().samples().isEmpty()) {
            uncompressedStream.setContents(payloads(messageBytes));
            compressedStream.setContents(payloads(messageBytes));
        }
    }

    /** Returns generated data, or chunks that are spread evenly over the user's samples. */
    private List<byte[]> payloads(final int bytes) {
        final Optional<SamplePayload> samples =
                compressedFixture.client().workload().samples();
        return IntStream.range(0, PAYLOAD_COUNT)
                .mapToObj(index -> samples.map(all -> all.chunk(all.lengthBytes() / PAYLOAD_COUNT * index, bytes))
                        .orElseGet(() -> SampleData.generate(data, bytes, index)))
                .toList();
    }

    private BenchmarkFixture open(final String spec) {
        return new BenchmarkFixture(TrialTransport.withOrder(settings(spec, SendMode.BATCHED, messageBytes))
                .withWorkload(Workload.ofParams(Workload.NO_SIZES, payload)));
    }

    /** Resets the counters. */
    @Setup(Level.Iteration)
    public void beginIteration() {
        compressedFixture.warmUpInOnePhase(
                () -> compressedStream.begin(MessageCheck.SEQUENCE), this::oneWay, compressedStream::endPhase);
        compressedStream.begin(MessageCheck.SEQUENCE);

        compressedFixture.startMeters();
    }

    /** Waits for in-flight messages and, in measurement iterations, searches for the break-even bandwidth. */
    @TearDown(Level.Iteration)
    public void endIteration(final IterationParams params) {
        final PhaseCounts counts = compressedStream.endPhase();
        compressedFixture.stopMeters();
        final List<SecondaryMetric> costMetrics = compressedFixture.report(counts.received(), Double.NaN);
        final double ratio = (double) counts.received()
                * messageBytes
                / compressedFixture.meters().traffic().counts().wireBytes();
        final LayerTimes times =
                LayerTimes.measure(Transports.installed().resolve(transport), this::payloads, messageBytes);
        // Without a transform, only the wire shows what the layers save.
        final boolean savesBytes = times.compressNs > 0 ? times.sizeFraction <= 1 - MIN_SAVED_FRACTION : ratio > 1;
        final double predictedMbit =
                savesBytes ? toMbitPerSecond(messageBytes, Math.max(times.compressNs, times.decompressNs)) : Double.NaN;
        final double latencyMbit = savesBytes && ratio > 1
                ? toMbitPerSecond(messageBytes * (1 - 1 / ratio), times.compressNs + times.decompressNs)
                : Double.NaN;
        final double breakEvenMbit =
                savesBytes && params.getType() == IterationType.MEASUREMENT ? findBreakEvenMbit(predictedMbit) : 0;
        link.apply(Impairment.parse(impair));
        IterationMetrics.ofCostMetrics(costMetrics)
                .with(List.of(
                        SecondaryMetric.mean(PayloadSuites.COMPRESSION_RATIO, ratio),
                        SecondaryMetric.mean(PayloadSuites.COMPRESS_TIME, times.compressNs),
                        SecondaryMetric.mean(PayloadSuites.DECOMPRESS_TIME, times.decompressNs),
                        SecondaryMetric.mean("compression:predictedBreakEven", predictedMbit, "Mbit/s"),
                        SecondaryMetric.mean("compression:latencyBreakEven", latencyMbit, "Mbit/s"),
                        SecondaryMetric.mean(PayloadSuites.BREAK_EVEN, breakEvenMbit)))
                .publish();
    }

    private static double toMbitPerSecond(final double bytes, final double ns) {
        return bytes * BITS_PER_BYTE * MBIT_PER_GBIT / ns;
    }

    /** Closes both client/server pairs. */
    @TearDown(Level.Trial)
    public void close() {
        if (compressedFixture != null) {
            compressedFixture.close();
        }
        uncompressedFixture.close();
    }

    /** Sends until one more message is acknowledged. Returns the number received in this iteration. */
    @Benchmark
    public long oneWay() {
        return compressedStream.advance(1);
    }

    /**
     * Returns the bandwidth in Mbit/s at which both streams have equal throughput, capped at 10,000, or NaN if the
     * search finds none.
     *
     * @param predictedMbit the starting point of the search, in Mbit/s.
     */
    private double findBreakEvenMbit(final double predictedMbit) {
        double mbit = Math.min(MAX_MBIT, predictedMbit);
        double speedup = speedup(mbit);
        final double step = speedup > 1 ? SEARCH_STEP_FACTOR : 1 / SEARCH_STEP_FACTOR;
        for (int i = 0; i < MAX_SEARCH_STEPS && (step < 1 || mbit < MAX_MBIT); i++) {
            final double nextMbit = mbit * step;
            final double nextSpeedup = speedup(nextMbit);
            if (speedup > 1 != nextSpeedup > 1) {
                return mbit * Math.pow(step, Math.log(speedup) / Math.log(speedup / nextSpeedup));
            }
            mbit = nextMbit;
            speedup = nextSpeedup;
        }
        return speedup > 1 ? MAX_MBIT : Double.NaN;
    }

    /** Returns the ratio of compressed to uncompressed throughput at the given bandwidth. */
    private double speedup(final double mbit) {
        final double bytesPerSecond = mbit * 1e6 / BITS_PER_BYTE;
        final long queueBytes = Math.max(MIN_QUEUE_BYTES, (long) (bytesPerSecond * IN_FLIGHT_SECONDS));
        link.apply(Impairment.parse("rate=" + (long) (mbit * 1e6) + "bit:queue=" + queueBytes));
        final double messagesPerSecond = bytesPerSecond / messageBytes;
        return measureThroughput(compressedStream, messagesPerSecond)
                / measureThroughput(uncompressedStream, messagesPerSecond);
    }

    private static double measureThroughput(final CreditBasedStream stream, final double messagesPerSecond) {
        final int inFlight = Math.max(MIN_IN_FLIGHT, (int) (messagesPerSecond * IN_FLIGHT_SECONDS));
        final int messages = Math.max(MIN_MESSAGES, (int) (messagesPerSecond * CALIBRATION_SECONDS));
        stream.limitWindow(inFlight);
        stream.begin(MessageCheck.SEQUENCE);
        stream.advance(inFlight);
        final long startNs = System.nanoTime();
        stream.advance(messages);
        final long elapsedNs = System.nanoTime() - startNs;
        stream.endPhase();
        return (double) messages / elapsedNs;
    }

    /**
     * The time per message of the layers in isolation.
     *
     * @param compressNs the compression time.
     * @param decompressNs the decompression time.
     * @param sizeFraction the encoded size as a fraction of the original size.
     */
    private record LayerTimes(double compressNs, double decompressNs, double sizeFraction) {
        static LayerTimes measure(
                final ConfiguredTransport transport, final IntFunction<List<byte[]>> payloads, final int messageBytes) {
            final int bytes = batchBytes(transport, messageBytes);
            final List<Transform> layers = transforms(transport);
            try {
                final LayerTimes times = measure(layers, payloads.apply(bytes), bytes);
                final double fraction = (double) messageBytes / bytes;
                return new LayerTimes(times.compressNs * fraction, times.decompressNs * fraction, times.sizeFraction);
            } finally {
                layers.forEach(Transform::close);
            }
        }

        /** Returns the batch size if the transport has a batch layer, otherwise the message size. */
        private static int batchBytes(final ConfiguredTransport transport, final int messageBytes) {
            for (final SpecPart part : transport.spec().layers()) {
                if (Transports.installed().layers().get(part.name()) instanceof BatchLayer layer) {
                    return Settings.of(part.name(), layer.options(), part.options())
                            .get(BatchLayer.BYTES);
                }
            }
            return messageBytes;
        }

        /** Returns the transforms in send order. */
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
                final List<Transform> layers, final List<byte[]> payloads, final int messageBytes) {
            UnsafeBuffer[] messages = payloads.stream().map(UnsafeBuffer::new).toArray(UnsafeBuffer[]::new);
            final UnsafeBuffer encodeBuffer = new UnsafeBuffer(new byte[2 * messageBytes + HEADROOM_BYTES]);
            final DirectBuffer decoded = new UnsafeBuffer(new byte[0]);
            double compressNs = 0;
            double decompressNs = 0;
            for (final Transform layer : layers) {
                final UnsafeBuffer[] inputs = messages;
                final UnsafeBuffer[] outputs = new UnsafeBuffer[inputs.length];
                for (int i = 0; i < inputs.length; i++) {
                    outputs[i] = new UnsafeBuffer(
                            Arrays.copyOf(encodeBuffer.byteArray(), encode(layer, inputs[i], encodeBuffer)));
                }
                final int[] nextIndices = new int[2];
                final double[] timesNs = StageTimer.medianNs(
                        () -> encode(layer, inputs[nextIndices[0]++ & PAYLOAD_COUNT - 1], encodeBuffer),
                        () -> decode(layer, outputs[nextIndices[1]++ & PAYLOAD_COUNT - 1], decoded));
                compressNs += timesNs[0];
                decompressNs += timesNs[1];
                messages = outputs;
            }
            final double meanBytes = Arrays.stream(messages)
                    .mapToInt(UnsafeBuffer::capacity)
                    .average()
                    .orElseThrow();
            return new LayerTimes(compressNs, decompressNs, meanBytes / messageBytes);
        }

        private static int encode(final Transform layer, final DirectBuffer message, final UnsafeBuffer encodeBuffer) {
            final int length = layer.encode(message, 0, message.capacity(), encodeBuffer);
            layer.onAccepted();
            return length;
        }

        private static int decode(final Transform layer, final DirectBuffer encoded, final DirectBuffer decoded) {
            layer.decode(encoded, 0, encoded.capacity(), decoded);
            return decoded.capacity();
        }
    }
}
