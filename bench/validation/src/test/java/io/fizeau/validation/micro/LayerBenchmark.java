package io.fizeau.validation.micro;

import io.fizeau.bench.suite.BaseBenchmark;
import io.fizeau.core.layer.DecodeResult;
import io.fizeau.core.layer.Transform;
import io.fizeau.core.layer.TransformLayer;
import io.fizeau.core.layer.TransformSource;
import io.fizeau.core.registry.Transports;
import io.fizeau.core.settings.Settings;
import io.fizeau.core.transport.Guarantee;
import io.fizeau.core.transport.Guarantees;
import java.nio.ByteBuffer;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.zip.CRC32C;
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

/** Measures the layer {@code crc32c}, compared with the library calls that it wraps. Nothing is sent. */
@State(Scope.Thread)
@BenchmarkMode(Mode.AverageTime)
@OutputTimeUnit(TimeUnit.NANOSECONDS)
public class LayerBenchmark extends BaseBenchmark {
    private static final String LAYER = "crc32c";
    private static final int HEADROOM_BYTES = 64;
    private static final long SEED = 42;

    /** Length of a message, in bytes. */
    @Param({"32", "1024", "16384"})
    public int size;

    private final UnsafeBuffer decoded = new UnsafeBuffer(0, 0);
    private final CRC32C crc = new CRC32C();
    private byte[] bytes;
    private UnsafeBuffer message;
    private UnsafeBuffer encodeBuffer;
    private UnsafeBuffer wireBuffer;
    private Transform clientTransform;
    private Transform serverTransform;

    /** Creates the layer's client and server transforms, without a transport. */
    @Setup(Level.Trial)
    public void open() {
        bytes = new byte[size];
        new Random(SEED).nextBytes(bytes);
        message = new UnsafeBuffer(bytes);
        encodeBuffer = new UnsafeBuffer(new byte[size + HEADROOM_BYTES]);
        wireBuffer = new UnsafeBuffer(ByteBuffer.allocateDirect(size + HEADROOM_BYTES));
        final TransformLayer layer =
                (TransformLayer) Transports.installed().layers().get(LAYER);
        final Guarantees underlyingGuarantees = Guarantees.of(
                1 << 20, Guarantee.RELIABLE, Guarantee.ORDERED, Guarantee.KEEPS_BOUNDARIES, Guarantee.DUPLEX);
        final TransformSource source =
                layer.source(Settings.of(LAYER, layer.options(), Map.of()), underlyingGuarantees);
        clientTransform = source.newTransform(true);
        serverTransform = source.newTransform(false);
    }

    /** Encodes a message, copies it off-heap as a transport does, and decodes it. Returns the decoded length. */
    @Benchmark
    public int encodeDecode() {
        final int length = clientTransform.encode(message, 0, size, encodeBuffer);
        wireBuffer.putBytes(0, encodeBuffer, 0, length);
        if (serverTransform.decode(wireBuffer, 0, length, decoded) != DecodeResult.MESSAGE) {
            throw new IllegalStateException(serverTransform.rejectionReason());
        }
        return decoded.capacity();
    }

    /** Does the same with direct library calls. Returns the sum of both checksums. */
    @Benchmark
    public long libraryEncodeDecode() {
        crc.reset();
        crc.update(bytes, 0, size);
        final long sentChecksum = crc.getValue();
        wireBuffer.putBytes(0, bytes);
        crc.reset();
        crc.update(wireBuffer.byteBuffer().clear().limit(size));
        return sentChecksum + crc.getValue();
    }
}
