package io.fizeau.bench.coordinator.selftest;

import io.fizeau.bench.common.noise.ClockProbe;
import io.fizeau.bench.common.pin.CpuAffinity;
import io.fizeau.bench.common.pin.CpuPlacement;
import io.fizeau.bench.common.pin.CpuSet;
import io.fizeau.bench.coordinator.selftest.Outcome.Expectation;
import io.fizeau.bench.fork.load.ClientEnd;
import io.fizeau.bench.fork.load.ClosedLoop;
import io.fizeau.bench.protocol.LoadSettings;
import io.fizeau.bench.protocol.LoadSettings.Check;
import io.fizeau.bench.protocol.LoadSettings.PeerWatch;
import io.fizeau.bench.server.Server;
import io.fizeau.bench.server.ServerSettings;
import io.fizeau.bench.server.ServerThread;
import io.fizeau.core.address.Address;
import io.fizeau.core.layer.Decoded;
import io.fizeau.core.layer.Transform;
import io.fizeau.core.layer.TransformLayer;
import io.fizeau.core.layer.TransformSource;
import io.fizeau.core.registry.ConfiguredTransport;
import io.fizeau.core.registry.Transports;
import io.fizeau.core.settings.Driving;
import io.fizeau.core.settings.Idle;
import io.fizeau.core.settings.Option;
import io.fizeau.core.settings.Settings;
import io.fizeau.core.transport.Connection;
import io.fizeau.core.transport.ConnectionHandler;
import io.fizeau.core.transport.Guarantees;
import io.fizeau.core.transport.Listener;
import io.fizeau.core.transport.Node;
import io.fizeau.core.transport.NodeContext;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;

/**
 * Burns a known time in each send, and changes nothing: so it is known beforehand by how much a round trip gets slower. Only at the
 * end that connects, so that a round trip pays once.
 *
 * <p>It spins until the clock has moved on. That takes one reading to begin with, and on average half a reading too many at the
 * end; so one and a half readings, measured when the connection is made, are taken off what is spun for.
 */
public final class BurnLayer implements TransformLayer {
    static final Option<Integer> NS =
            Option.integer("ns", 500, 0, 1_000_000, "how long each send of the connecting end spins, in nanoseconds");

    private static final double READINGS_BESIDE = 1.5;

    /** Found by the service loader. */
    public BurnLayer() {}

    @Override
    public String name() {
        return "burn";
    }

    @Override
    public String description() {
        return "burns a known time in each send, for fizeau doctor --self-test";
    }

    @Override
    public List<Option<?>> options() {
        return List.of(NS);
    }

    @Override
    public TransformSource source(final Settings settings, final Guarantees below) {
        final int ns = settings.get(NS);
        return isConnecting -> new Burn(ns);
    }

    @Override
    public int worstGrowthBytes(final Settings settings, final int messageBytes) {
        return 0;
    }

    @Override
    public Node wrap(final Settings settings, final Guarantees promised, final Node below, final NodeContext context) {
        return new ConnectingEnd(TransformLayer.super.wrap(settings, promised, below, context), below);
    }

    /** Spins, and copies the message, as a layer that alters it has to. */
    private static final class Burn implements Transform {
        private final long spinNs;

        Burn(final int ns) {
            this.spinNs = ns - Math.round(READINGS_BESIDE * ClockProbe.run().costNs());
        }

        @Override
        public int encode(
                final DirectBuffer message, final int offset, final int length, final MutableDirectBuffer target) {
            final long startNs = System.nanoTime();
            target.putBytes(0, message, offset, length);
            long nowNs;
            do {
                nowNs = System.nanoTime();
            } while (nowNs - startNs < spinNs);
            return length;
        }

        @Override
        public Decoded decode(
                final DirectBuffer encoded, final int offset, final int length, final DirectBuffer message) {
            message.wrap(encoded, offset, length);
            return Decoded.MESSAGE;
        }
    }

    /**
     * A node whose connections burn and whose listeners do not.
     *
     * @param burning what connects.
     * @param below what listens.
     */
    private record ConnectingEnd(Node burning, Node below) implements Node {
        @Override
        public Listener listen(final Address address, final ConnectionHandler handler) {
            return below.listen(address, handler);
        }

        @Override
        public Connection connect(final Address address, final ConnectionHandler handler) {
            return burning.connect(address, handler);
        }

        @Override
        public int poll(final int limit) {
            return below.poll(limit);
        }

        @Override
        public void close() {
            burning.close();
        }
    }

    /**
     * A layer that burns 500 ns in each send: by so much must the median round trip rise.
     *
     * <p>Over {@code inproc}, whose round trip is shorter than what is looked for. Two connections to one server, one with the layer and
     * one without, take turns of 10 ms in this JVM, and the median of the pairs decides. Between forks, seconds apart, a
     * virtual machine whose processors are now on one core and now on two moved the round trip from 0.2 to 0.7 us: more than the layer
     * does. Within a pair that cancels out.
     */
    static final class BurningLayer extends SelfTest {
        private static final int BURNED_NS = 500;
        private static final int TOLERANCE_NS = 50;
        private static final String TRANSPORT = "inproc";
        private static final int MESSAGE_BYTES = 32;
        private static final int PAIRS = 150;
        /** The first ones run code that is not compiled yet. */
        private static final int WARMUP_PAIRS = 50;

        private static final long TURN_NS = TimeUnit.MILLISECONDS.toNanos(10);
        private static final long TIMEOUT_NS = TimeUnit.SECONDS.toNanos(5);
        private static final double MEDIAN = 50;
        private static final double FEW = 10;
        private static final double MANY = 90;

        BurningLayer() {
            super("burn", "a layer that burns " + BURNED_NS + " ns in each send, in this JVM", Duration.ofSeconds(5));
        }

        @Override
        public List<Outcome> run(final SelfTestRunner runner) {
            final double[] risesNs = runner.here(BurningLayer::measure);
            return List.of(Expectation.within(BURNED_NS, TOLERANCE_NS, "ns")
                    .judge(
                            name(),
                            "rise of the closed p50 over " + TRANSPORT,
                            percentile(risesNs, MEDIAN),
                            "of " + risesNs.length + " pairs of turns, nine in ten from "
                                    + Expectation.text(percentile(risesNs, FEW), "") + " on, nine in ten up to "
                                    + Expectation.text(percentile(risesNs, MANY), "ns")));
        }

        /** By how much the median of each turn with the layer is above that of the turn before it without. */
        private static double[] measure() {
            final Transports transports = Transports.installed();
            final ConfiguredTransport plain = transports.resolve(TRANSPORT);
            final ConfiguredTransport burning =
                    transports.resolve(TRANSPORT + "+burn?" + BurnLayer.NS.name() + '=' + BURNED_NS);
            final CpuSet allowed = CpuAffinity.allowed();
            final CpuPlacement placement = CpuPlacement.choose(CpuPlacement.AUTO, CpuPlacement.AUTO, allowed);
            final ServerSettings settings = ServerSettings.measuring(placement.server(), allowed, Idle.SPIN);
            final LoadSettings load = new LoadSettings(MESSAGE_BYTES, plain.guarantees(), settings.idle(), TIMEOUT_NS);
            try (Server server = ServerThread.start(plain, plain.loopbackAddress(), settings);
                    Node near = plain.open(NodeContext.named("client", error -> {}));
                    Node nearBurning = burning.open(NodeContext.named("client-burning", error -> {}));
                    ClosedLoop without = new ClosedLoop(
                            new ClientEnd(near, server.address(), Driving.CALLER, load, 1, PeerWatch.NONE));
                    ClosedLoop with = new ClosedLoop(
                            new ClientEnd(nearBurning, server.address(), Driving.CALLER, load, 2, PeerWatch.NONE))) {
                placement.client().ifPresent(cpu -> CpuAffinity.set(CpuSet.of(cpu)));
                return turns(without, with);
            } finally {
                CpuAffinity.set(allowed);
            }
        }

        private static double[] turns(final ClosedLoop without, final ClosedLoop with) {
            final double[] risesNs = new double[PAIRS];
            without.begin(Check.SEQUENCE);
            with.begin(Check.SEQUENCE);
            for (int pair = -WARMUP_PAIRS; pair < PAIRS; pair++) {
                final double plainNs = turnNs(without);
                final double burningNs = turnNs(with);
                if (pair >= 0) {
                    risesNs[pair] = burningNs - plainNs;
                }
            }
            without.end();
            with.end();
            return risesNs;
        }

        private static double turnNs(final ClosedLoop loop) {
            final long startNs = System.nanoTime();
            do {
                loop.recordedRoundTrip();
            } while (System.nanoTime() - startNs < TURN_NS);
            return loop.takeService().percentileNs(MEDIAN);
        }

        static double percentile(final double[] values, final double percent) {
            final double[] sorted = values.clone();
            Arrays.sort(sorted);
            return sorted[(int) Math.min(sorted.length - 1, sorted.length * percent / 100)];
        }
    }
}
