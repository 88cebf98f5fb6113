package io.fizeau.bench.coordinator.selftest;

import io.fizeau.bench.common.pin.CpuAffinity;
import io.fizeau.bench.common.pin.CpuSet;
import io.fizeau.bench.coordinator.plan.Row;
import io.fizeau.bench.coordinator.selftest.BurnLayer.BurningLayer;
import io.fizeau.bench.coordinator.selftest.ForkSeries.ForkResults;
import io.fizeau.bench.coordinator.selftest.ForkSeries.Measuring;
import io.fizeau.bench.coordinator.selftest.Outcome.Expectation;
import io.fizeau.bench.coordinator.selftest.PoissonQueue.LittlesLaw;
import io.fizeau.bench.coordinator.selftest.TableAnswers.ResultsTable;
import io.fizeau.bench.coordinator.selftest.correction.ValidationCase;
import io.fizeau.core.error.TransportException;
import io.fizeau.results.validity.FindingKind;
import io.fizeau.transports.link.impair.Direction;
import io.fizeau.transports.link.impair.Impairment;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** All experiments. Stateless. */
public final class SelfTests {
    private static final List<SelfTest> DEFAULT_SET = Stream.concat(
                    Stream.of(
                            new ClockCost(),
                            new BurningLayer(),
                            new StallingServer(),
                            PoissonQueue.constant(),
                            PoissonQueue.exponential(),
                            new LittlesLaw(),
                            new SimulatedQueues(),
                            new UnreachableRate(),
                            new SlowGenerator(),
                            new TooManySpinners(),
                            new SockperfCrossCheck("sockperf", Sockperf.Protocol.TCP, "tcp-nio"),
                            new SockperfCrossCheck("sockperf", Sockperf.Protocol.UDP, "udp"),
                            new StallCorrectionExperiment(ValidationCase.select(List.of()), false),
                            new StallCorrectionExperiment(ValidationCase.select(List.of()), true),
                            new SlicedOverloadExperiment(),
                            new Gilbert()),
                    BadLink.all().stream())
            .toList();

    private SelfTests() {}

    /**
     * Returns the validation of stall correction for the cases whose name contains a match of any pattern.
     *
     * @throws TransportException if a pattern matches no case.
     */
    public static List<SelfTest> stallCorrection(final List<Pattern> cases) {
        final List<ValidationCase> selected = ValidationCase.select(cases);
        return List.of(new StallCorrectionExperiment(selected, false), new StallCorrectionExperiment(selected, true));
    }

    /**
     * Returns the selected experiments in the order in which they run.
     *
     * @param names experiments such as {@code warm-up/http2}, or groups such as {@code warm-up}; empty for the default set.
     * @throws TransportException if a name is unknown; the message lists the known ones.
     */
    public static List<SelfTest> named(final List<String> names) {
        if (names.isEmpty()) {
            return DEFAULT_SET;
        }
        final List<SelfTest> all = all();
        for (final String name : names) {
            if (all.stream().noneMatch(experiment -> matches(experiment, name))) {
                throw TransportException.badRequest(
                        "--only " + name + " is not known: the known ones are " + String.join(", ", groups()));
            }
        }
        return all.stream()
                .filter(experiment -> names.stream().anyMatch(name -> matches(experiment, name)))
                .toList();
    }

    /** Returns the names of all experiments, without the transport that follows a slash. */
    public static List<String> groups() {
        return all().stream().map(SelfTests::group).distinct().toList();
    }

    /** Adds the long experiments, which run only on request. */
    private static List<SelfTest> all() {
        final List<SelfTest> all = new ArrayList<>(DEFAULT_SET);
        Stream.of("tcp-nio", "aeron-udp", "aeron-ipc")
                .map(IdleStallsExperiment::new)
                .forEach(all::add);
        all.addAll(WarmUpExperiment.forAllTransports());
        return all;
    }

    private static boolean matches(final SelfTest experiment, final String name) {
        return experiment.name().equals(name) || group(experiment).equals(name);
    }

    private static String group(final SelfTest experiment) {
        return experiment.name().split("/", 2)[0];
    }

    /** Real requests to ten servers that use no processor, against their queues with the same arrivals, choices and service times. */
    private static final class SimulatedQueues extends SelfTest {
        private static final Duration WARMUP = Duration.ofSeconds(3);
        private static final Duration TIME = Duration.ofSeconds(10);
        private static final double PERCENT = 5;
        private static final double NS_PER_MS = 1e6;

        SimulatedQueues() {
            super("balancing", "ten simulated servers, two choices for each request, load 0.9", Duration.ofSeconds(16));
        }

        @Override
        public List<Outcome> run(final SelfTestRunner runner) {
            final Row row = ForkSeries.balanced("policy=two-choices", "load=0.9");
            final var fork =
                    runner.run(ForkSeries.once(name(), row, WARMUP, TIME)).first(row);
            return List.of(Expectation.withinPercent(fork.figure("balancing:expected") / NS_PER_MS, PERCENT, "ms")
                    .judge(
                            name(),
                            "mean, by the servers' queues",
                            fork.figure("balancing:mean") / NS_PER_MS,
                            "the queues got the same arrivals, choices and service times"));
        }
    }

    /**
     * What a reading of the clock costs: as the benchmark says it, in a tight loop of our own, and in one in C. All three are the least
     * of many short batches, which fit between the interruptions of a busy machine.
     */
    private static final class ClockCost extends SelfTest {
        /**
         * JMH's loop has a method call and a black hole of its own, nanoTime a call into the JVM: one to three nanoseconds of twenty to
         * forty. And the three are measured one after the other, on a processor whose pace is not ours to set.
         */
        private static final double TOLERANCE_PERCENT = 20;

        private static final String NS = "ns";

        ClockCost() {
            super("clock", "the clock's cost by the benchmark, by a tight loop and by one in C", Duration.ofSeconds(5));
        }

        @Override
        public List<Outcome> run(final SelfTestRunner runner) {
            final Row row = ForkSeries.clock();
            final double benchmarkNs = runner.run(
                            new ForkSeries(name(), List.of(row), 1, Duration.ofMillis(500), 300, Duration.ofMillis(2)))
                    .first(row)
                    .leastScore();
            final double loopNs = runner.here(ClockLoops::inJava);
            return List.of(
                    Expectation.withinPercent(loopNs, TOLERANCE_PERCENT, NS)
                            .judge(name(), "clockCost, against a loop in Java", benchmarkNs, ""),
                    againstC(loopNs, runner.here(ClockLoops::inC)));
        }

        private Outcome againstC(final double loopNs, final ClockLoops.Compiled compiled) {
            final String what = "loop in Java, against a loop in C";
            return compiled.trouble().isEmpty()
                    ? Expectation.withinPercent(compiled.costNs(), TOLERANCE_PERCENT, NS)
                            .judge(name(), what, loopNs, "")
                    : Outcome.skipped(name(), what, compiled.trouble());
        }
    }

    /**
     * The schedule of a bad link by itself: which packets independent loss takes, and how often and how long bursts are. Gilbert's model
     * loses p / (p + r) of the packets in bursts of 1 / r in the mean (E. N. Gilbert, Bell System Technical Journal 39, 1960).
     */
    private static final class Gilbert extends SelfTest {
        private static final int MILLION = 1_000_000;
        private static final int DATAGRAMS = 20_000;
        private static final double LOSS = 0.0025 / (0.0025 + 0.25);
        private static final double LOSS_TOLERANCE_PERCENT = 8;
        private static final double BURST = 4;
        private static final double BURST_TOLERANCE = 0.25;

        Gilbert() {
            super("link-schedule", "the seeded schedule of a bad link, before any packet", Duration.ofSeconds(1));
        }

        @Override
        public List<Outcome> run(final SelfTestRunner runner) {
            final int independent =
                    Impairment.parse("loss=1%:seed=42").lostOfFirst(Direction.TO_SERVER, DATAGRAMS).length;
            final int[] lost =
                    Impairment.parse("gilbert=0.0025/0.25:seed=42").lostOfFirst(Direction.TO_SERVER, MILLION);
            int bursts = 0;
            for (int i = 0; i < lost.length; i++) {
                if (i == 0 || lost[i] != lost[i - 1] + 1) {
                    bursts++;
                }
            }
            return List.of(
                    Expectation.within(BadLink.KNOWN_DROPS, 0, "of 20000")
                            .judge(name(), "lost at 1 %, seed 42", independent, ""),
                    Expectation.withinPercent(LOSS, LOSS_TOLERANCE_PERCENT, "")
                            .judge(
                                    name(),
                                    "Gilbert .0025/.25: share lost of a million",
                                    (double) lost.length / MILLION,
                                    ""),
                    Expectation.within(BURST, BURST_TOLERANCE, "packets")
                            .judge(name(), "Gilbert .0025/.25: mean burst", (double) lost.length / bursts, ""));
        }
    }

    /**
     * Messages fall due twice as often as the server can answer them. The table must call the row invalid, say why, and claim no latency:
     * there is none, the queue grows for as long as one looks. Messages are long, so that the kernel's buffers do not hide it.
     */
    private static final class UnreachableRate extends SelfTest {
        UnreachableRate() {
            super("unreachable", "2 000/s offered to a server that can do 1 000/s", Duration.ofSeconds(10));
        }

        @Override
        public List<Outcome> run(final SelfTestRunner runner) {
            final Row row =
                    ForkSeries.open("messageBytes=16384", "rate=2000", "service=constant:1ms", "deadline=200ms");
            final ForkResults results =
                    runner.run(ForkSeries.once(name(), row, Duration.ofSeconds(1), Duration.ofSeconds(4)));
            final ResultsTable table = ResultsTable.of(results.folder());
            final String counts = results.first(row).ledger("accepted") + " of "
                    + results.first(row).ledger("due") + " accepted";
            return List.of(
                    TableAnswers.invalid(name(), "the table's verdict", table, FindingKind.RATE_NOT_REACHED, counts),
                    Outcome.answer(
                            name(),
                            "latency claimed",
                            "none",
                            table.claimsLatency() ? "some" : "none",
                            !table.claimsLatency(),
                            counts));
        }
    }

    /**
     * More threads spin than there are processors for them: each waits for another to lose its turn, and a round trip takes time slices
     * instead of microseconds. Once both ends spin on one processor of several, and once both transports' own threads spin where a single
     * processor is allowed. The table must say so instead of telling the transport's latency.
     */
    private static final class TooManySpinners extends SelfTest {
        /** Spins however few processors there are, because somebody asks for it. */
        private static final String SPINNING = Measuring.TRANSPORT + "?driving=own&idle=spin";

        TooManySpinners() {
            super(
                    "spinners",
                    "two spinning threads on one processor, and more than are allowed",
                    Duration.ofSeconds(18));
        }

        @Override
        public List<Outcome> run(final SelfTestRunner runner) {
            return List.of(inOnePlace(runner), withTooFewCpus(runner));
        }

        private Outcome inOnePlace(final SelfTestRunner runner) {
            if (CpuAffinity.allowed().size() < 2) {
                return Outcome.skipped(
                        name(), "two on one of several", "on a single processor no end spins by default");
            }
            final String cpu = Integer.toString(CpuAffinity.allowed().get(0));
            return verdict(
                    runner,
                    "two on one of several",
                    ForkSeries.closed(Measuring.TRANSPORT, 1, "clientCpu=" + cpu, "serverCpu=" + cpu),
                    FindingKind.CPU_SHARED);
        }

        private Outcome withTooFewCpus(final SelfTestRunner runner) {
            final CpuSet all = CpuAffinity.allowed();
            // Processes inherit it from the thread that starts them.
            final String trouble = CpuAffinity.set(CpuSet.of(all.get(0)));
            if (!trouble.isEmpty()) {
                return Outcome.skipped(name(), "two where one is allowed", trouble);
            }
            try {
                return verdict(
                        runner,
                        "two where one is allowed",
                        ForkSeries.closed(SPINNING, 1),
                        FindingKind.CPUS_OVERSUBSCRIBED);
            } finally {
                CpuAffinity.set(all);
            }
        }

        private Outcome verdict(
                final SelfTestRunner runner, final String what, final Row row, final FindingKind expected) {
            final ForkResults results =
                    runner.run(ForkSeries.once(name(), row, Duration.ofMillis(500), Duration.ofSeconds(2)));
            return TableAnswers.invalid(name(), what, ResultsTable.of(results.folder()), expected, "");
        }
    }
}
