package io.fizeau.validation;

import static io.fizeau.bench.coordinator.experiment.ExperimentKeys.SIZES;

import io.fizeau.bench.common.pin.CpuAffinity;
import io.fizeau.bench.common.pin.CpuSet;
import io.fizeau.bench.coordinator.experiment.Experiment;
import io.fizeau.core.error.TransportException;
import io.fizeau.results.validity.FindingKind;
import io.fizeau.transports.link.impair.Impairment;
import io.fizeau.transports.link.impair.LinkDirection;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.ServiceLoader;
import java.util.stream.Stream;

/** The registry of self-tests. Stateless. */
public final class SelfTests {
    private static final List<SelfTest> DEFAULT_SET = Stream.concat(
                    Stream.of(
                            new ClockCostSelfTest(),
                            new BurnLayerSelfTest(),
                            new StallingServerSelfTest(),
                            new PoissonQueueSelfTest("constant"),
                            new PoissonQueueSelfTest("exponential"),
                            new LittlesLawSelfTest(),
                            new UnreachableRateSelfTest(),
                            new SlowGeneratorSelfTest(),
                            new OversubscriptionSelfTest(),
                            new SockperfCrossCheck("sockperf", SockperfProtocol.TCP, "tcp-nio"),
                            new SockperfCrossCheck("sockperf", SockperfProtocol.UDP, "udp"),
                            new SlicedOverloadSelfTest(),
                            new LossModelSelfTest()),
                    Stream.concat(
                            ImpairedLinkSelfTest.all().stream(),
                            ServiceLoader.load(SelfTest.class).stream().map(ServiceLoader.Provider::get)))
            .toList();

    private SelfTests() {}

    /**
     * Returns the selected self-tests in execution order.
     *
     * @param names self-tests such as {@code warm-up/http2}, or groups such as {@code warm-up}; empty for the default
     *     set.
     * @throws TransportException if a name is unknown. The message lists the known ones.
     */
    public static List<SelfTest> named(final List<String> names) {
        if (names.isEmpty()) {
            return DEFAULT_SET;
        }
        final List<SelfTest> all = all();
        for (final String name : names) {
            if (all.stream().noneMatch(selfTest -> matches(selfTest, name))) {
                throw TransportException.badRequest(
                        "--only " + name + " is not known: the known ones are " + String.join(", ", groups()));
            }
        }
        return all.stream()
                .filter(selfTest -> names.stream().anyMatch(name -> matches(selfTest, name)))
                .toList();
    }

    /**
     * Returns the names of the self-test groups. A group name is a self-test's name without its {@code /transport}
     * suffix.
     */
    public static List<String> groups() {
        return all().stream().map(SelfTests::group).distinct().toList();
    }

    /** Returns the default set, and the long self-tests that run only on request. */
    private static List<SelfTest> all() {
        final List<SelfTest> all = new ArrayList<>(DEFAULT_SET);
        Stream.of("tcp-nio", "aeron-udp", "aeron-ipc")
                .map(IdleStallsSelfTest::new)
                .forEach(all::add);
        all.addAll(WarmUpSelfTest.forAllTransports());
        return all;
    }

    private static boolean matches(final SelfTest selfTest, final String name) {
        return selfTest.name().equals(name) || group(selfTest).equals(name);
    }

    private static String group(final SelfTest selfTest) {
        return selfTest.name().split("/", 2)[0];
    }

    /**
     * A check of the loss schedule alone: the drops under independent loss, and the loss rate and burst length of the
     * Gilbert model. That model loses p / (p + r) of the packets, in bursts of mean length 1 / r (E. N. Gilbert, Bell
     * System Technical Journal 39, 1960).
     */
    private static final class LossModelSelfTest extends SelfTest {
        private static final int MILLION = 1_000_000;
        private static final int DATAGRAMS = 20_000;
        private static final double LOSS_RATE = 0.0025 / (0.0025 + 0.25);
        private static final double LOSS_TOLERANCE_PERCENT = 8;
        private static final double MEAN_BURST_LENGTH = 4;
        private static final double BURST_TOLERANCE = 0.25;

        LossModelSelfTest() {
            super(
                    "link-schedule",
                    "the seeded loss schedule of an impaired link, without traffic",
                    Duration.ofSeconds(1));
        }

        @Override
        public List<SelfTestOutcome> run(final SelfTestRunner runner) {
            final int independentLossCount =
                    Impairment.parse("loss=1%:seed=42").lostIndices(LinkDirection.TO_SERVER, DATAGRAMS).length;
            final int[] lostIndices =
                    Impairment.parse("gilbert=0.0025/0.25:seed=42").lostIndices(LinkDirection.TO_SERVER, MILLION);
            int burstCount = 0;
            for (int i = 0; i < lostIndices.length; i++) {
                if (i == 0 || lostIndices[i] != lostIndices[i - 1] + 1) {
                    burstCount++;
                }
            }
            return List.of(
                    Expectation.within(ImpairedLinkSelfTest.EXPECTED_DROPS, 0, "of 20000")
                            .evaluate(name(), "lost at 1 %, seed 42", independentLossCount, ""),
                    Expectation.withinPercent(LOSS_RATE, LOSS_TOLERANCE_PERCENT, "")
                            .evaluate(
                                    name(),
                                    "Gilbert .0025/.25: loss rate of a million",
                                    (double) lostIndices.length / MILLION,
                                    ""),
                    Expectation.within(MEAN_BURST_LENGTH, BURST_TOLERANCE, "packets")
                            .evaluate(
                                    name(),
                                    "Gilbert .0025/.25: mean burst",
                                    (double) lostIndices.length / burstCount,
                                    ""));
        }
    }

    /**
     * A check of overload detection. The offered rate is twice the server's capacity, so the queue grows without bound.
     * The results must mark the row as invalid, give the reason, and report no latency. Messages are large, so that
     * the backlog in the kernel's buffers drains quickly.
     */
    private static final class UnreachableRateSelfTest extends SelfTest {
        UnreachableRateSelfTest() {
            super("unreachable", "2 000/s offered to a server with a capacity of 1 000/s", Duration.ofSeconds(10));
        }

        @Override
        public List<SelfTestOutcome> run(final SelfTestRunner runner) {
            final Experiment experiment = SelfTestExperiments.openLoop(2_000, "service=constant:1ms", "deadline=200ms")
                    .with(SIZES, List.of("16384"));
            final SelfTestRun results = runner.run(name(), experiment, Duration.ofSeconds(1), Duration.ofSeconds(4));
            final SelfTestResults evaluatedResults = SelfTestResults.of(results.folder());
            final String counts = results.fork().messageCount("accepted") + " of "
                    + results.fork().messageCount("scheduled") + " accepted";
            return List.of(
                    FindingChecks.expectInvalid(
                            name(), "validity of the row", evaluatedResults, FindingKind.SATURATED, counts),
                    SelfTestOutcome.categorical(
                            name(),
                            "latency reported",
                            "lower bounds",
                            evaluatedResults.reportsExactLatency() ? "exact values" : "lower bounds",
                            !evaluatedResults.reportsExactLatency(),
                            counts));
        }
    }

    /**
     * A check that CPU oversubscription is detected. With more spinning threads than CPUs, a round trip takes scheduler
     * time slices instead of microseconds. In one case client and server are pinned to the same CPU; in the other,
     * their internal threads spin while only one CPU is allowed. The results must report this instead of a latency.
     */
    private static final class OversubscriptionSelfTest extends SelfTest {
        /** Spins regardless of the CPU count, because the spec requests it explicitly. */
        private static final String SPINNING_TRANSPORT = SelfTestFixtures.TRANSPORT + "?threading=internal&idle=spin";

        OversubscriptionSelfTest() {
            super("spinners", "two spinning threads on one CPU, by pinning and by CPU set", Duration.ofSeconds(18));
        }

        @Override
        public List<SelfTestOutcome> run(final SelfTestRunner runner) {
            return List.of(withSharedCpu(runner), withTooFewCpus(runner));
        }

        private SelfTestOutcome withSharedCpu(final SelfTestRunner runner) {
            if (CpuAffinity.allowed().size() < 2) {
                return SelfTestOutcome.skipped(
                        name(),
                        "pinned to the same CPU",
                        "on a single CPU, neither client nor server spins by default");
            }
            final String cpu = Integer.toString(CpuAffinity.allowed().get(0));
            return expectInvalid(
                    runner,
                    "pinned to the same CPU",
                    SelfTestExperiments.closedLoop(SelfTestFixtures.TRANSPORT, "clientCpu=" + cpu, "serverCpu=" + cpu),
                    FindingKind.CPUS_OVERSUBSCRIBED);
        }

        private SelfTestOutcome withTooFewCpus(final SelfTestRunner runner) {
            final CpuSet allowedCpus = CpuAffinity.allowed();
            // Child processes inherit the CPU affinity of the thread that starts them.
            final String error = CpuAffinity.set(CpuSet.of(allowedCpus.get(0)));
            if (!error.isEmpty()) {
                return SelfTestOutcome.skipped(name(), "only one CPU allowed", error);
            }
            try {
                return expectInvalid(
                        runner,
                        "only one CPU allowed",
                        SelfTestExperiments.closedLoop(SPINNING_TRANSPORT),
                        FindingKind.CPUS_OVERSUBSCRIBED);
            } finally {
                CpuAffinity.set(allowedCpus);
            }
        }

        private SelfTestOutcome expectInvalid(
                final SelfTestRunner runner,
                final String metric,
                final Experiment experiment,
                final FindingKind expected) {
            final SelfTestRun results = runner.run(name(), experiment, Duration.ofMillis(500), Duration.ofSeconds(2));
            return FindingChecks.expectInvalid(name(), metric, SelfTestResults.of(results.folder()), expected, "");
        }
    }
}
