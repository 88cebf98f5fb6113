package io.fizeau.studies.payload;

import io.fizeau.bench.fork.fixture.ClosedLoopTrial;
import io.fizeau.bench.fork.load.ClosedLoop;
import io.fizeau.bench.fork.load.PayloadCodec;
import io.fizeau.bench.fork.load.StageTimer;
import io.fizeau.bench.jmh.SecondaryMetric;
import io.fizeau.bench.protocol.MessageCheck;
import io.fizeau.bench.suite.TrialBenchmark;
import io.fizeau.core.message.BenchmarkFrame;
import io.fizeau.core.settings.SendMode;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Level;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.infra.IterationParams;

/**
 * Measures the cost of encoding and decoding a message, compared with the cost of transporting it.
 *
 * <p>The client encodes an {@link Order}, sends it, and reads every field of the echo. After each iteration,
 * {@code codec:roundTrip} times all of that, interleaved with {@code codec:transport}: a round trip of pre-encoded bytes,
 * including the copy out. {@code codec:encode} and {@code codec:decode} are those of a plain loop over the orders. Between system
 * calls, with colder caches, they take longer.
 * {@code codec:bytes} is the encoded length.
 */
@State(Scope.Thread)
public class CodecBenchmark extends TrialBenchmark<ClosedLoopTrial> {
    private static final int ORDER_COUNT = 255;

    /** The name of a {@link Codec}. */
    @Param({"hand-written", "sbe", "protobuf", "json", "kryo", "java"})
    public String codec;

    /** The transport's spec string. */
    @Param({"inproc", "tcp-nio"})
    public String transport;

    private final Order[] orders = new Order[ORDER_COUNT];
    private final UnsafeBuffer[] encodedOrders = new UnsafeBuffer[ORDER_COUNT];
    /** All buffers are off-heap, like the loop's. A mixture would pollute the type profile of Agrona's accessors. */
    private final UnsafeBuffer scratch = new UnsafeBuffer(ByteBuffer.allocateDirect(4 << 10));

    private final EncodingPayload encodingPayload = new EncodingPayload();
    private Codec codecInstance;
    private ClosedLoop loop;
    private double meanBytes;
    private int orderIndex;

    /** Pre-encodes the orders, and opens client and server. */
    @Setup(Level.Trial)
    public void open() {
        codecInstance = Codec.named(codec);
        int maxLength = 0;
        long totalLength = 0;
        for (int i = 0; i < ORDER_COUNT; i++) {
            orders[i] = Order.of(i);
            final int length = codecInstance.encode(orders[i], scratch, 0);
            encodedOrders[i] = new UnsafeBuffer(ByteBuffer.allocateDirect(length));
            encodedOrders[i].putBytes(0, scratch, 0, length);
            maxLength = Math.max(maxLength, length);
            totalLength += length;
        }
        meanBytes = (double) totalLength / ORDER_COUNT;
        final int messageBytes = BenchmarkFrame.HEADER_BYTES + Integer.BYTES + maxLength;
        trial = ClosedLoopTrial.open(settings(transport, SendMode.EACH, messageBytes));
        loop = trial.loop();
    }

    @Override
    public void beginIteration(final IterationParams iteration) {
        loop.setPayload(encodingPayload);
        super.beginIteration(iteration);
    }

    @Override
    public void endIteration() {
        trial.endIteration(this::timeStages);
    }

    private List<SecondaryMetric> timeStages() {
        loop.begin(MessageCheck.SEQUENCE);
        final PreEncodedPayload preEncoded = new PreEncodedPayload();
        final double[] roundTripsNs =
                StageTimer.medianNs(() -> roundTrip(preEncoded), () -> roundTrip(encodingPayload));
        loop.endPhase();
        final double[] passesNs = StageTimer.medianNs(this::encodeAll, this::decodeAll);
        return List.of(
                SecondaryMetric.mean(PayloadSuites.ENCODE_TIME, passesNs[0] / ORDER_COUNT),
                SecondaryMetric.mean(PayloadSuites.DECODE_TIME, passesNs[1] / ORDER_COUNT),
                SecondaryMetric.mean("codec:transport", roundTripsNs[0], "ns"),
                SecondaryMetric.mean(PayloadSuites.CODEC_ROUND_TRIP, roundTripsNs[1]),
                SecondaryMetric.mean("codec:bytes", meanBytes, "B"));
    }

    private long roundTrip(final PayloadCodec payload) {
        loop.setPayload(payload);
        return echoed();
    }

    private int nextOrderIndex() {
        orderIndex = orderIndex + 1 == ORDER_COUNT ? 0 : orderIndex + 1;
        return orderIndex;
    }

    private long encodeAll() {
        long bytes = 0;
        for (final Order order : orders) {
            bytes += codecInstance.encode(order, scratch, 0);
        }
        return bytes;
    }

    private long decodeAll() {
        long digest = 0;
        for (final UnsafeBuffer order : encodedOrders) {
            digest ^= codecInstance.digest(order, 0, order.capacity());
        }
        return digest;
    }

    /** Runs one round trip of an order and returns a digest of all fields of the echo. */
    @Benchmark
    @BenchmarkMode(Mode.AverageTime)
    @OutputTimeUnit(TimeUnit.NANOSECONDS)
    public long echoed() {
        loop.roundTrip();
        return encodingPayload.digest;
    }

    /**
     * Resends the last encoded order. The receiver reads every byte, which includes the cross-core cache line
     * transfers.
     */
    private final class PreEncodedPayload implements PayloadCodec {
        private final byte[] responseCopy = new byte[scratch.capacity()];

        @Override
        public void write(final MutableDirectBuffer message, final int offset) {
            // The buffer still holds the previous order.
        }

        @Override
        public void read(final DirectBuffer response, final int offset) {
            response.getBytes(offset + Integer.BYTES, responseCopy, 0, response.getInt(offset));
        }
    }

    /**
     * Encodes into the message and decodes a copy of the echo. Decoding in place would include cross-core cache misses.
     */
    private final class EncodingPayload implements PayloadCodec {
        private final UnsafeBuffer responseCopy = new UnsafeBuffer(ByteBuffer.allocateDirect(scratch.capacity()));
        private long digest;

        @Override
        public void write(final MutableDirectBuffer message, final int offset) {
            message.putInt(offset, codecInstance.encode(orders[nextOrderIndex()], message, offset + Integer.BYTES));
        }

        @Override
        public void read(final DirectBuffer response, final int offset) {
            final int length = response.getInt(offset);
            response.getBytes(offset + Integer.BYTES, responseCopy, 0, length);
            digest = codecInstance.digest(responseCopy, 0, length);
        }
    }
}
