package io.fizeau.bench.suite;

import io.fizeau.bench.fork.fixture.TrialImpairment;
import io.fizeau.bench.fork.fixture.TrialSettings;
import io.fizeau.core.settings.SendMode;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.State;

/**
 * The parameters shared by all suites that use an impaired link. The run configures the link from the row's
 * {@code impair}, {@code congestion} and {@code rtoMin} before the fork starts.
 *
 * <p>The impairment schedule is indexed by packet, including retransmissions, whose timing varies with TCP. The
 * schedule is therefore reproducible, but the packet flow is not.
 */
@State(Scope.Thread)
public abstract class ImpairedParams extends ClientServerBenchmark {
    /** The transport's spec string. */
    @Param({"tcp-nio", "aeron-udp", "udp", "arq-stop-and-wait", "arq-go-back-n", "arq-selective", "arq-nak", "arq-fec"})
    public String transport;

    /** The link impairment, in the syntax of {@link io.fizeau.transports.link.impair.Impairment}. */
    @Param("none")
    public String impair;

    /** The TCP congestion control: reno, cubic, bbr, or host for the host's default and for non-TCP transports. */
    @Param(TrialImpairment.HOST_DEFAULT)
    public String congestion;

    /** TCP's minimum RTO: 200ms, 5ms, or host for the host's default. */
    @Param(TrialImpairment.HOST_DEFAULT)
    public String rtoMin;

    /** Returns trial settings that connect client and server through the link. */
    final TrialSettings impairedSettings(final String spec, final SendMode sendMode, final int messageBytes) {
        return settings(spec, sendMode, messageBytes).withImpairment(TrialImpairment.parse(impair, congestion, rtoMin));
    }
}
