package io.fizeau.bench.suite;

import io.fizeau.bench.fork.counters.WireProtocol;
import io.fizeau.bench.fork.fixture.BenchmarkFixture;
import io.fizeau.bench.fork.fixture.TrialImpairment;
import io.fizeau.bench.fork.fixture.TrialSettings;
import io.fizeau.core.settings.Sends;
import org.openjdk.jmh.annotations.Level;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.TearDown;

/**
 * The parameters that all suites over a bad link have. The link itself is the run's: it is set up before the fork starts, after the
 * row's {@code impair}, {@code congestion} and {@code rtoMin}.
 *
 * <p>The index of a packet, by which the schedule goes, counts retransmissions too, and when TCP sends these depends on time: the
 * schedule is reproducible, the flow is not.
 */
@State(Scope.Thread)
public abstract class ImpairedParams extends BaseBenchmark.Ends {
    /** The transport's spec string. */
    @Param({"tcp-nio", "aeron-udp", "udp", "arq-stop-and-wait", "arq-go-back-n", "arq-selective", "arq-nak", "arq-fec"})
    public String transport;

    /** What the link does, as {@link io.fizeau.transports.link.impair.Impairment} reads it. */
    @Param("none")
    public String impair;

    /** TCP's congestion control: reno, cubic, bbr, or host for what this host has, and for what is not TCP. */
    @Param(WireProtocol.HOST)
    public String congestion;

    /** The floor of TCP's retransmission time-out: 200ms, 5ms, or host. */
    @Param(WireProtocol.HOST)
    public String rtoMin;

    /** Both ends over the link. */
    final TrialSettings overLink(final String spec, final Sends sends, final int messageBytes) {
        return settings(spec, sends, messageBytes).over(TrialImpairment.parse(impair, congestion, rtoMin));
    }

    /** Both ends of a loop over the link, which a subclass connects. */
    @State(Scope.Thread)
    public abstract static class LoopOverLink extends ImpairedParams {
        BenchmarkFixture ends;

        /** Connects the loop, and checks every byte of some messages. If that fails, nothing is left running. */
        final void open(final TrialSettings settings, final Runnable connecting) {
            ends = new BenchmarkFixture(settings);
            try {
                connecting.run();
                verify();
                ends.noteConnection();
            } catch (final RuntimeException | Error e) {
                ends.close();
                throw e;
            }
        }

        /** Checks every byte of some messages. */
        abstract void verify();

        /** Checks every byte once more, and closes both ends. */
        @TearDown(Level.Trial)
        public void close() {
            try {
                verify();
            } finally {
                ends.close();
            }
        }
    }
}
