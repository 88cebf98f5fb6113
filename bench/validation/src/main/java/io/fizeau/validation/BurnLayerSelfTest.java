package io.fizeau.validation;

import io.fizeau.bench.common.pin.CpuAffinity;
import io.fizeau.bench.common.pin.CpuPlacement;
import io.fizeau.bench.common.pin.CpuSet;
import io.fizeau.bench.fork.load.ClientContext;
import io.fizeau.bench.fork.load.ClosedLoop;
import io.fizeau.bench.protocol.LoadSettings;
import io.fizeau.bench.protocol.MessageCheck;
import io.fizeau.bench.protocol.PeerMonitor;
import io.fizeau.bench.server.BenchmarkServer;
import io.fizeau.bench.server.ServerSettings;
import io.fizeau.bench.server.ServerThread;
import io.fizeau.core.registry.ConfiguredTransport;
import io.fizeau.core.registry.Transports;
import io.fizeau.core.settings.IdleMode;
import io.fizeau.core.settings.ThreadingMode;
import io.fizeau.core.transport.Node;
import io.fizeau.core.transport.NodeContext;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * A self-test that checks that a layer which spins for 500 ns in each send raises the median round-trip time by that
 * amount.
 *
 * <p>The test uses {@code inproc}, whose round-trip time is shorter than the added delay. Two connections to one
 * server, with a delay of 500 and of 1,000 ns, are interleaved in 10 ms slices in this JVM. The result is the median difference
 * over all pairs of slices. Separate forks would be too noisy: on a virtual machine, CPU placement changed the
 * round-trip time from 0.2 to 0.7 us within seconds, which exceeds the added delay. Such drift cancels out within a
 * pair.
 */
final class BurnLayerSelfTest extends SelfTest {
    private static final int SPIN_NS = 500;

    /** Without any delay, a request would also wait until the server has finished with the previous one. */
    private static final int BASELINE_SPIN_NS = 500;

    private static final int TOLERANCE_NS = 50;
    private static final String TRANSPORT = "inproc";
    private static final int MESSAGE_BYTES = 32;
    /** The cache lines of a connection's rings change its RTT by up to 60 ns, so several connections are sampled. */
    private static final int CONNECTION_PAIRS = 10;

    private static final int PAIRS = 15;
    private static final int WARM_UP_PAIRS = 5;

    private static final long SLICE_NS = TimeUnit.MILLISECONDS.toNanos(10);
    private static final long TIMEOUT_NS = TimeUnit.SECONDS.toNanos(5);
    private static final double MEDIAN = 50;
    private static final double P10 = 10;
    private static final double P90 = 90;

    BurnLayerSelfTest() {
        super("burn", "a layer that spins for " + SPIN_NS + " ns in each send, in this JVM", Duration.ofSeconds(5));
    }

    @Override
    public List<SelfTestOutcome> run(final SelfTestRunner runner) {
        final double[] increasesNs = runner.runInProcess(() -> Stream.generate(BurnLayerSelfTest::measure)
                .limit(CONNECTION_PAIRS)
                .flatMapToDouble(Arrays::stream)
                .toArray());
        return List.of(Expectation.within(SPIN_NS, TOLERANCE_NS, "ns")
                .withSensitivity(StallSensitivity.ROBUST)
                .evaluate(
                        name(),
                        "increase of the closed-loop p50 over " + TRANSPORT,
                        percentile(increasesNs, MEDIAN),
                        "over " + increasesNs.length + " pairs of slices, p10 "
                                + Expectation.format(percentile(increasesNs, P10), "") + ", p90 "
                                + Expectation.format(percentile(increasesNs, P90), "ns")));
    }

    /** Returns, for each pair of slices, the median with the longer delay minus that with the shorter one. */
    private static double[] measure() {
        final Transports transports = Transports.installed();
        final String spec = TRANSPORT + "+burn?" + BurnLayer.SPIN_NS_OPTION.name() + '=';
        final ConfiguredTransport baselineTransport = transports.resolve(spec + BASELINE_SPIN_NS);
        final ConfiguredTransport burnTransport = transports.resolve(spec + (BASELINE_SPIN_NS + SPIN_NS));
        final CpuSet allowedCpus = CpuAffinity.allowed();
        final CpuPlacement placement = CpuPlacement.choose(CpuPlacement.AUTO, CpuPlacement.AUTO, allowedCpus);
        final ServerSettings settings = ServerSettings.forMeasurement(placement.server(), allowedCpus, IdleMode.SPIN);
        final LoadSettings loadSettings =
                new LoadSettings(MESSAGE_BYTES, baselineTransport.guarantees(), settings.idleMode(), TIMEOUT_NS);
        try (BenchmarkServer server =
                        ServerThread.start(baselineTransport, baselineTransport.loopbackAddress(), settings);
                Node baselineNode = baselineTransport.open(NodeContext.named("client", error -> {}));
                Node burnNode = burnTransport.open(NodeContext.named("client-burning", error -> {}));
                ClosedLoop baselineLoop = new ClosedLoop(new ClientContext(
                        baselineNode, server.address(), ThreadingMode.CALLER, loadSettings, 1, PeerMonitor.NONE));
                ClosedLoop burnLoop = new ClosedLoop(new ClientContext(
                        burnNode, server.address(), ThreadingMode.CALLER, loadSettings, 2, PeerMonitor.NONE))) {
            placement.client().ifPresent(cpu -> CpuAffinity.set(CpuSet.of(cpu)));
            return runPairs(baselineLoop, burnLoop);
        } finally {
            CpuAffinity.set(allowedCpus);
        }
    }

    private static double[] runPairs(final ClosedLoop baselineLoop, final ClosedLoop burnLoop) {
        final double[] increasesNs = new double[PAIRS];
        baselineLoop.begin(MessageCheck.SEQUENCE);
        burnLoop.begin(MessageCheck.SEQUENCE);
        for (int pair = -WARM_UP_PAIRS; pair < PAIRS; pair++) {
            final double baselineNs = sliceMedianNs(baselineLoop);
            final double burnNs = sliceMedianNs(burnLoop);
            if (pair >= 0) {
                increasesNs[pair] = burnNs - baselineNs;
            }
        }
        baselineLoop.endPhase();
        burnLoop.endPhase();
        return increasesNs;
    }

    private static double sliceMedianNs(final ClosedLoop loop) {
        final long startNs = System.nanoTime();
        do {
            loop.recordedRoundTrip();
        } while (System.nanoTime() - startNs < SLICE_NS);
        return loop.drainServiceTimes().percentileNs(MEDIAN);
    }

    static double percentile(final double[] values, final double percent) {
        final double[] sorted = values.clone();
        Arrays.sort(sorted);
        return sorted[(int) Math.min(sorted.length - 1, sorted.length * percent / 100)];
    }
}
