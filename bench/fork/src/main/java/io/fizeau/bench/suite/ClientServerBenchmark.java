package io.fizeau.bench.suite;

import io.fizeau.bench.fork.fixture.TrialImpairment;
import io.fizeau.bench.fork.fixture.TrialSettings;
import io.fizeau.core.settings.SendMode;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.State;

/**
 * Base class for benchmarks with a client and a server. The process that starts the forks configures the emulated link from
 * {@code impair}, {@code congestion} and {@code rtoMin}.
 *
 * <p>The impairment schedule is indexed by packet, including retransmissions, whose timing varies with TCP. The
 * schedule is therefore reproducible, but the packet flow is not.
 */
@State(Scope.Thread)
public abstract class ClientServerBenchmark extends PinnedBenchmark {
    /** The server's location: process, thread, or the address of a running server. */
    @Param("process")
    public String server;

    /** The link impairment, in the syntax of {@link io.fizeau.transports.link.impair.Impairment}. */
    @Param("none")
    public String impair;

    /** The TCP congestion control: reno, cubic, bbr, or host for the host's default and for non-TCP transports. */
    @Param(TrialImpairment.HOST_DEFAULT)
    public String congestion;

    /** TCP's minimum RTO: 200ms, 5ms, or host for the host's default. */
    @Param(TrialImpairment.HOST_DEFAULT)
    public String rtoMin;

    /** Returns the settings of a trial with this benchmark's server, CPUs and link. */
    protected final TrialSettings settings(final String transport, final SendMode sendMode, final int messageBytes) {
        return new TrialSettings(transport, sendMode, messageBytes, server, clientCpu, serverCpu)
                .withImpairment(TrialImpairment.parse(impair, congestion, rtoMin));
    }
}
