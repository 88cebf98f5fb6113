package example;

import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.zip.Adler32;
import java.util.zip.CRC32;
import java.util.zip.CRC32C;
import java.util.zip.Checksum;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Fork;
import org.openjdk.jmh.annotations.Measurement;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.Warmup;

/** What does the checksum of a message cost? Plain JMH wrote the files next to this one, with {@code -prof gc -rf json}. */
@BenchmarkMode(Mode.AverageTime)
@OutputTimeUnit(TimeUnit.NANOSECONDS)
@Fork(2)
@Warmup(iterations = 3, time = 300, timeUnit = TimeUnit.MILLISECONDS)
@Measurement(iterations = 5, time = 200, timeUnit = TimeUnit.MILLISECONDS)
@State(Scope.Thread)
public class ChecksumBenchmark {
    @Param({"crc32", "crc32c", "adler32"})
    public String algorithm;

    @Param({"64", "1024", "16384"})
    public int bytes;

    private Checksum checksum;
    private byte[] message;

    @Setup
    public void setUp() {
        checksum = switch (algorithm) {
            case "crc32" -> new CRC32();
            case "crc32c" -> new CRC32C();
            default -> new Adler32();
        };
        message = new byte[bytes];
        new Random(1).nextBytes(message);
    }

    @Benchmark
    public long checksum() {
        checksum.reset();
        checksum.update(message);
        return checksum.getValue();
    }
}
