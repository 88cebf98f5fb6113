package io.fizeau.bench.suite;

import io.fizeau.bench.common.workload.SizeDistribution;
import io.fizeau.bench.common.workload.Workload;
import io.fizeau.bench.fork.fixture.ColdStartMetrics;
import io.fizeau.bench.fork.fixture.ColdStartTrial;
import io.fizeau.bench.fork.fixture.NetworkPath;
import io.fizeau.bench.fork.fixture.Priming;
import io.fizeau.bench.fork.load.LatencyCourse;
import io.fizeau.core.error.TransportException;
import io.fizeau.core.registry.ConfiguredTransport;
import io.fizeau.core.settings.Option;
import io.fizeau.core.transport.Guarantee;
import io.fizeau.core.transport.Guarantees;
import io.fizeau.results.suite.ChartMetric;
import io.fizeau.results.suite.Metric;
import io.fizeau.results.suite.SuiteChart;
import io.fizeau.results.suite.SuiteColumn;
import io.fizeau.results.suite.SuiteDescriptor;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.IntFunction;
import java.util.stream.Stream;

/** The suite {@code coldstart}. Immutable. */
final class ColdStartSuite extends Suite {
    static final String DEFAULT_PAUSE = "500ms";
    static final String DEFAULT_LIMIT = "5s";

    static final Option<Duration> PAUSE = Option.duration(
            "pause", Duration.ZERO, Duration.ZERO, Duration.ofMinutes(10), "the time without any message");
    static final Option<Duration> LIMIT = Option.duration(
            "limit",
            Duration.ofSeconds(1),
            Duration.ofMillis(100),
            Duration.ofSeconds(25),
            "the longest time for the messages of one connection");

    private static final String COLD_TABLE = "New JVM, p50 of message";
    private static final String WARM_TABLE = "Warm JVM, new connection";

    /** The later connections, and the messages on the last one, on loopback. */
    private static final Duration WARM_TIME = Duration.ofMillis(500);

    ColdStartSuite() {
        super(SuiteDescriptor.builder("coldstart", "ColdStartBenchmark", "Cold start")
                .scenario(PAUSE.name())
                .scenarioLabel(PAUSE.name(), DEFAULT_PAUSE, "")
                .primary(ColdStartMetrics.FIRST_RESPONSE)
                .table(
                        "Cold start: client and server are new JVMs. First response: open, connect and message 1; settled: the time from"
                                + " the start of open until the latency stays within twice the steady one; after pause: one message on the first connection.",
                        columns().toArray(SuiteColumn[]::new))
                .chart(course("cold-start", "latency in a new JVM", ColdStartMetrics::cold))
                .chart(course("warm-start", "latency of a new connection", ColdStartMetrics::warm))
                .build());
    }

    private static List<SuiteColumn> columns() {
        final List<SuiteColumn> columns = new ArrayList<>();
        Stream.of(ColdStartMetrics.OPEN, ColdStartMetrics.CONNECT, ColdStartMetrics.SETTLED)
                .forEach(metric -> columns.add(SuiteColumn.of(metric).inAbridgedTable()));
        ColdStartMetrics.BLOCK_ENDS.forEach(
                last -> columns.add(SuiteColumn.of(ColdStartMetrics.numbers(last), ColdStartMetrics.cold(last))
                        .inTable(COLD_TABLE)));
        columns.add(SuiteColumn.of(ColdStartMetrics.STEADY).inTable(COLD_TABLE));
        columns.add(SuiteColumn.of(ColdStartMetrics.AFTER_PAUSE).inTable(COLD_TABLE));
        columns.add(SuiteColumn.of("first response", ColdStartMetrics.WARM_FIRST_RESPONSE)
                .inTable(WARM_TABLE));
        columns.add(SuiteColumn.of("connect", ColdStartMetrics.WARM_CONNECT).inTable(WARM_TABLE));
        ColdStartMetrics.BLOCK_ENDS.forEach(
                last -> columns.add(SuiteColumn.of(ColdStartMetrics.numbers(last), ColdStartMetrics.warm(last))
                        .inTable(WARM_TABLE)));
        return columns;
    }

    private static SuiteChart course(final String name, final String quantity, final IntFunction<Metric> block) {
        return SuiteChart.lines(
                        name,
                        quantity,
                        ColdStartMetrics.BLOCK_ENDS.stream()
                                .map(last -> ChartMetric.of(ColdStartMetrics.numbers(last), block.apply(last)))
                                .toArray(ChartMetric[]::new))
                .withDescription("The median of the messages with these numbers.");
    }

    @Override
    public boolean measuresColdJvm() {
        return true;
    }

    @Override
    public boolean needsOnlyEcho() {
        return true;
    }

    /** The client of a fixed request is warm by design. */
    @Override
    public Optional<SuiteDescriptor> requestDescriptor() {
        return Optional.empty();
    }

    @Override
    public boolean countsMessageCosts() {
        return false;
    }

    @Override
    public Optional<String> unmetRequirementUnderLoss(final ConfiguredTransport transport) {
        return requireReliable(transport);
    }

    @Override
    public SuiteTimes times(
            final NetworkPath path, final Map<String, String> params, final Optional<ConfiguredTransport> transport) {
        Duration blocks = path.roundTrip().multipliedBy(LatencyCourse.NUMBERED_MESSAGES);
        while (blocks.compareTo(LIMIT.parse(params.getOrDefault(LIMIT.name(), DEFAULT_LIMIT))) > 0) {
            blocks = blocks.dividedBy(10);
        }
        return SuiteTimes.ANY
                .withIteration(Collections.max(List.of(ColdStartTrial.MIN_COLD_TIME, blocks))
                        .plus(PAUSE.parse(params.getOrDefault(PAUSE.name(), DEFAULT_PAUSE)))
                        .plus(WARM_TIME)
                        .plus(blocks))
                .withRequiredPriming(transport.map(Priming::connectionTime).orElse(Duration.ZERO));
    }

    @Override
    public void validate(final RowRequest row) {
        super.validate(row);
        PAUSE.parse(row.params().getOrDefault(PAUSE.name(), DEFAULT_PAUSE));
        LIMIT.parse(row.params().getOrDefault(LIMIT.name(), DEFAULT_LIMIT));
        final String sizes = row.params().getOrDefault(Workload.SIZES_PARAM, Workload.NO_SIZES);
        final String spec = row.params().getOrDefault(SuiteDescriptor.TRANSPORT, "");
        if (!sizes.equals(Workload.NO_SIZES)
                && !SizeDistribution.parse(sizes).bounds().isEcho()) {
            final Guarantees guarantees = row.registry().resolve(spec).guarantees();
            if (!guarantees.has(Guarantee.DUPLEX) || !guarantees.has(Guarantee.ORDERED)) {
                throw TransportException.badRequest(
                        "in the suite coldstart, a response of another size needs an ordered, duplex transport, which "
                                + spec + " is not: give --sizes one size");
            }
        }
    }
}
