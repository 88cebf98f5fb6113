package io.fizeau.bench.suite;

import io.fizeau.bench.fork.fixture.Trial.ClosedTrial;
import io.fizeau.bench.fork.load.ClosedLoop;
import io.fizeau.bench.fork.load.PartTimes;
import io.fizeau.bench.jmh.Figure;
import io.fizeau.bench.protocol.LoadSettings.Check;
import io.fizeau.bench.suite.codec.Codec;
import io.fizeau.bench.suite.codec.Order;
import io.fizeau.core.message.BenchmarkFrame;
import io.fizeau.core.settings.Sends;
import io.fizeau.results.suite.Metrics;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.CompilerControl;
import org.openjdk.jmh.annotations.Level;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;

/**
 * What does it cost to encode and decode a message, beside its transport?
 *
 * <p>A client encodes an {@link Order}, sends it, and reads every field of the echo. After each iteration, the parts are timed as well, in
 * turn and each by itself: {@code codec:encode}, {@code codec:decode}, {@code codec:carry} (a round trip of ready
 * bytes, copied out) and {@code codec:whole}. No part is what is left of another. {@code codec:bytes} is the encoded length.
 */
@State(Scope.Thread)
public class CodecBenchmark extends BaseBenchmark.TrialEnds<ClosedTrial> {
    /** Odd, so that each of the parts, which take turns, comes to all of them. */
    private static final int ORDERS = 255;

    /** The name of a {@link Codec}. */
    @Param({"by-hand", "sbe", "protobuf", "json", "kryo", "java"})
    public String codec;

    /** The transport's spec string. */
    @Param({"inproc", "tcp-nio"})
    public String transport;

    private final Order[] orders = new Order[ORDERS];
    private final UnsafeBuffer[] encoded = new UnsafeBuffer[ORDERS];
    /** Outside the heap, as the messages of the loop. */
    private final UnsafeBuffer scratch = new UnsafeBuffer(ByteBuffer.allocateDirect(4 << 10));

    private final Content content = new Content();
    private Codec coder;
    private ClosedLoop loop;
    private double meanBytes;
    private int next;

    /** Encodes some orders, and opens both ends. */
    @Setup(Level.Trial)
    public void open() {
        coder = Codec.named(codec);
        int longest = 0;
        long sum = 0;
        for (int i = 0; i < ORDERS; i++) {
            orders[i] = Order.of(i);
            final int length = coder.encode(orders[i], scratch, 0);
            encoded[i] = new UnsafeBuffer(new byte[length]);
            encoded[i].putBytes(0, scratch, 0, length);
            longest = Math.max(longest, length);
            sum += length;
        }
        meanBytes = (double) sum / ORDERS;
        final int messageBytes = BenchmarkFrame.HEADER_BYTES + Integer.BYTES + longest;
        trial = ClosedTrial.open(settings(transport, Sends.EACH, messageBytes));
        loop = trial.loop();
    }

    @Override
    public void beginIteration() {
        loop.carry(content);
        super.beginIteration();
    }

    @Override
    public void endIteration() {
        trial.endIteration(this::timeParts);
    }

    private List<Figure> timeParts() {
        loop.begin(Check.SEQUENCE);
        final ReadyBytes ready = new ReadyBytes();
        // An echo after a pause takes longer. In this order, the pauses are as long as those of the benchmark.
        final double[] ns = PartTimes.medianNs(
                () -> encode(scratch, 0), () -> carried(ready), this::decodeReady, () -> carried(content));
        loop.end();
        return List.of(
                Figure.mean(Metrics.ENCODE_TIME, ns[0]),
                Figure.mean(Metrics.DECODE_TIME, ns[2]),
                Figure.mean("codec:carry", ns[1], "ns"),
                Figure.mean(Metrics.CODEC_ROUND_TRIP, ns[3]),
                Figure.mean("codec:sum", (ns[0] + ns[1] + ns[2]) / ns[3], "share"),
                Figure.mean("codec:bytes", meanBytes, "B"));
    }

    private long carried(final ClosedLoop.Payload payload) {
        loop.carry(payload);
        return echoed();
    }

    private int turn() {
        next = next + 1 == ORDERS ? 0 : next + 1;
        return next;
    }

    /** {@return the length of the next order, now encoded} Compiled by itself, so that it costs the same wherever it is called. */
    @CompilerControl(CompilerControl.Mode.DONT_INLINE)
    int encode(final MutableDirectBuffer buffer, final int offset) {
        return coder.encode(orders[turn()], buffer, offset);
    }

    /** {@return a number that depends on all fields of an order} Compiled by itself as well. */
    @CompilerControl(CompilerControl.Mode.DONT_INLINE)
    long decode(final DirectBuffer buffer, final int length) {
        return coder.digest(buffer, 0, length);
    }

    private long decodeReady() {
        final UnsafeBuffer order = encoded[turn()];
        return decode(order, order.capacity());
    }

    /**
     * One order there and back.
     *
     * @return a number that depends on all fields of the echo.
     */
    @Benchmark
    @BenchmarkMode(Mode.AverageTime)
    @OutputTimeUnit(TimeUnit.NANOSECONDS)
    public long echoed() {
        loop.roundTrip();
        return content.digest;
    }

    /** Sends the last order once more, as it is. The receiver reads every byte, which first has to come from the other processor. */
    private final class ReadyBytes implements ClosedLoop.Payload {
        private final byte[] read = new byte[scratch.capacity()];

        @Override
        public void write(final MutableDirectBuffer message, final int offset) {
            // It is still there.
        }

        @Override
        public void read(final DirectBuffer answer, final int offset) {
            answer.getBytes(offset + Integer.BYTES, read, 0, answer.getInt(offset));
        }
    }

    /** Encodes into the message, and decodes a copy of the echo: where it lies, reading waits for the other processor. */
    private final class Content implements ClosedLoop.Payload {
        private final UnsafeBuffer copy = new UnsafeBuffer(new byte[scratch.capacity()]);
        private long digest;

        @Override
        public void write(final MutableDirectBuffer message, final int offset) {
            message.putInt(offset, encode(message, offset + Integer.BYTES));
        }

        @Override
        public void read(final DirectBuffer answer, final int offset) {
            final int length = answer.getInt(offset);
            answer.getBytes(offset + Integer.BYTES, copy, 0, length);
            digest = decode(copy, length);
        }
    }
}
