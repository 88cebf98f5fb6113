package io.fizeau.bench.suite;

import io.fizeau.bench.fork.fixture.Trial;
import io.fizeau.bench.fork.fixture.Trial.ClosedTrial;
import io.fizeau.bench.fork.fixture.Trial.StreamTrial;
import io.fizeau.bench.fork.load.ClosedLoop;
import io.fizeau.bench.fork.load.CreditedStream;
import io.fizeau.core.settings.Sends;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Level;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OperationsPerInvocation;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;

/**
 * What do TLS, sealing and checksums add to a message, by its size?
 *
 * <p>The loops are those of {@link RoundTripBenchmark} and {@link ThroughputBenchmark}. Its baseline is the same transport without: {@code
 * fizeau run} measures both in each round, and the table has what is added, paired by round. What a new connection costs with security and
 * without, {@link ConnectionBenchmark#setUp} tells.
 */
public class SecurityBenchmark extends BaseBenchmark {
    private static final int BATCH = 100;

    /**
     * The parameters of both loops.
     *
     * @param <T> the kind of trial.
     */
    @State(Scope.Thread)
    public abstract static class SecurityEnds<T extends Trial> extends BaseBenchmark.TrialEnds<T> {
        /** The transport's spec string: with the security, or without it. */
        @Param({
            "tls-nio",
            "tls-nio?provider=conscrypt",
            "tls-blocking",
            "tls-blocking?provider=conscrypt",
            "tcp-nio+aes-gcm",
            "tcp-nio+chacha20",
            "tcp-nio+crc32c"
        })
        public String transport;

        /** The length of each message in bytes, header included. */
        @Param({"32", "1024", "16384"})
        public int messageBytes;
    }

    /** One message under way. */
    @State(Scope.Thread)
    public static class PingPong extends SecurityEnds<ClosedTrial> {
        private ClosedLoop loop;

        /** Opens both ends, and checks every byte of some messages. */
        @Setup(Level.Trial)
        public void open() {
            trial = ClosedTrial.open(settings(transport, Sends.EACH, messageBytes));
            loop = trial.loop();
        }
    }

    /** Messages one way. */
    @State(Scope.Thread)
    public static class Stream extends SecurityEnds<StreamTrial> {
        /** Whether messages may travel together: each or gathered. */
        @Param("gathered")
        public String sends;

        private CreditedStream stream;

        /** Opens both ends, and checks every byte of some messages. */
        @Setup(Level.Trial)
        public void open() {
            trial = StreamTrial.open(settings(transport, Sends.valueOf(sends.toUpperCase(Locale.ROOT)), messageBytes));
            stream = trial.stream();
        }
    }

    /**
     * One round trip, each timed; the secondary rows {@code service} are of all.
     *
     * @return the message's sequence.
     */
    @Benchmark
    @BenchmarkMode(Mode.SampleTime)
    @OutputTimeUnit(TimeUnit.NANOSECONDS)
    public long closed(final PingPong ends) {
        return ends.loop.recordedRoundTrip();
    }

    /**
     * Messages one way until so many more have arrived.
     *
     * @param fates gets what else became of them.
     * @return how many have arrived in this iteration.
     */
    @Benchmark
    @OperationsPerInvocation(BATCH)
    public long oneWay(final Stream ends, final ThroughputBenchmark.Fates fates) {
        fates.trial = ends.trial;
        return ends.stream.advance(BATCH);
    }
}
