package io.fizeau.bench.suite;

import io.fizeau.bench.fork.fixture.Trial.StreamTrial;
import io.fizeau.bench.fork.load.CreditedStream;
import io.fizeau.core.settings.Sends;
import java.util.Locale;
import org.openjdk.jmh.annotations.AuxCounters;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.Level;
import org.openjdk.jmh.annotations.OperationsPerInvocation;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;

/**
 * How many messages a second arrive at the server, when the client sends as fast as the transport takes them?
 *
 * <p>Counted where they arrive, by cumulative credit: what was sent and did not arrive counts for nothing. Its baselines are the
 * one-way loops in {@link BaselineBenchmark}.
 */
@State(Scope.Thread)
public class ThroughputBenchmark extends BaseBenchmark.TrialEnds<StreamTrial> {
    private static final int BATCH = 1_000;

    /** The transport's spec string. */
    @Param({"tcp-blocking", "tcp-nio", "aeron-udp", "aeron-ipc", "inproc"})
    public String transport;

    /** The length of each message in bytes, header included. */
    @Param({"32", "256", "1024"})
    public int messageBytes;

    /** Whether messages may travel together: each or gathered. */
    @Param({"each", "gathered"})
    public String sends;

    private CreditedStream stream;

    /** What else became of the messages of an iteration. */
    @State(Scope.Thread)
    @AuxCounters(AuxCounters.Type.EVENTS)
    public static class Fates {
        StreamTrial trial;

        /** {@return how many never arrived} */
        public long lost() {
            return trial.counts().lost();
        }

        /** {@return how often the transport did not take a message; it was offered again} */
        public long refused() {
            return trial.counts().refused();
        }
    }

    /** Opens both ends, and checks every byte of some messages. */
    @Setup(Level.Trial)
    public void open() {
        trial = StreamTrial.open(settings(transport, Sends.valueOf(sends.toUpperCase(Locale.ROOT)), messageBytes));
        stream = trial.stream();
    }

    /**
     * Messages one way until so many more have arrived.
     *
     * @param fates gets what else became of them.
     * @return how many have arrived in this iteration.
     */
    @Benchmark
    @OperationsPerInvocation(BATCH)
    public long oneWay(final Fates fates) {
        fates.trial = trial;
        return stream.advance(BATCH);
    }
}
