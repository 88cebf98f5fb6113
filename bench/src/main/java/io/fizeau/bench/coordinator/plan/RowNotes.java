package io.fizeau.bench.coordinator.plan;

import io.fizeau.bench.engine.PlannedRow;
import io.fizeau.bench.fork.fixture.NetworkPath;
import io.fizeau.bench.suite.Suite;
import io.fizeau.bench.suite.Suites;
import io.fizeau.bench.suite.TransportSuites;
import io.fizeau.core.registry.ConfiguredTransport;
import io.fizeau.core.registry.Transports;
import io.fizeau.core.settings.Quantity;
import io.fizeau.results.document.NumberFormats;
import io.fizeau.results.run.PlannedTimes;
import io.fizeau.results.slo.SloLimit;
import java.time.Duration;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The notes of a plan that follow from what the suites need. Immutable.
 *
 * @param path the path of the rows without an emulated link.
 * @param registry returns the transports of a row's variant.
 */
record RowNotes(
        List<PlannedRow> rows,
        NetworkPath path,
        Function<PlannedRow, ForkPlan> forks,
        Function<PlannedRow, Transports> registry,
        List<SloLimit> limits) {

    /** A part of one further period hardly changes the mean of so many. */
    private static final int MIN_AVERAGED_PERIODS = 20;

    /** Returns one sentence for each note. */
    List<String> all() {
        return Stream.of(timeNotes(), sampleNotes(), excerptNotes(), streamNotes(), orderNotes())
                .flatMap(List::stream)
                .toList();
    }

    /** States how much of a changing rate a fork measures, unless that is whole periods. */
    private List<String> excerptNotes() {
        return rows.stream()
                .flatMap(row -> {
                    final long periodMs = path.ofRow(row.params()).period().toMillis();
                    final long measuredMs =
                            forks.apply(row).timing().measurementTime().toMillis();
                    return periodMs == 0 || measuredMs % periodMs == 0 || measuredMs > MIN_AVERAGED_PERIODS * periodMs
                            ? Stream.empty()
                            : Stream.of("the rate repeats after " + NumberFormats.duration(periodMs * 1e6)
                                    + ", and an iteration measures " + NumberFormats.duration(measuredMs * 1e6)
                                    + ", so the capacity differs between rounds: -- -r "
                                    + Quantity.DURATION.format(periodMs * 1_000_000) + " measures one period.");
                })
                .distinct()
                .toList();
    }

    private List<String> streamNotes() {
        return rows.stream()
                .filter(row -> Suites.forPlanning(row.benchmark()).equals(TransportSuites.ONE_WAY))
                .map(row -> path.ofRow(row.params()).impairment())
                .filter(link -> link.toServer().rateLimit().isEmpty()
                        && link.toClient().rateLimit().isPresent())
                .map(
                        any ->
                                "throughput streams towards the server, so down.rate limits only its acknowledgements: up.rate limits the stream.")
                .limit(1)
                .toList();
    }

    /** Names the transports that a suite switches to their ordered mode. */
    private List<String> orderNotes() {
        final Map<String, Set<String>> specsBySuite = new LinkedHashMap<>();
        for (final PlannedRow row : rows) {
            final Suite suite = Suites.forPlanning(row.benchmark());
            if (suite.needsOrder()
                    && SlicePlan.transport(row, registry)
                            .flatMap(ConfiguredTransport::inOrderedMode)
                            .isPresent()) {
                specsBySuite
                        .computeIfAbsent(suite.label(), any -> new LinkedHashSet<>())
                        .add(TransportRows.transport(row));
            }
        }
        return specsBySuite.entrySet().stream()
                .map(entry -> entry.getKey() + " needs in-order delivery, so it sets ordered=true for "
                        + String.join(", ", entry.getValue()) + '.')
                .toList();
    }

    /** States what the rows require that have less. */
    private List<String> timeNotes() {
        final List<PlannedTimes> unmet = rows.stream()
                .map(row -> forks.apply(row).timing().stored())
                .filter(times -> times.isTooShort(Duration.ZERO))
                .toList();
        return unmet.stream()
                .max(Comparator.comparing(times -> times.minWarmUp().plus(times.minMeasurement())))
                .map(times -> unmet.size() + " of " + NumberFormats.pluralize(rows.size(), "row")
                        + " may be too short for a steady state: " + times.advice(false) + '.')
                .stream()
                .toList();
    }

    /** Names the latency limits for whose percentile a row measures too few messages. */
    private List<String> sampleNotes() {
        return limits.stream()
                .flatMap(limit -> rows.stream()
                        .flatMap(row -> Stream.of(TimingRules.sampleTime(limit, row, path.ofRow(row.params())))
                                .filter(time -> time.compareTo(forks.apply(row)
                                                .timing()
                                                .measuredTime()
                                                .plusMillis(1)
                                                .multipliedBy(row.rounds()))
                                        > 0))
                        .max(Comparator.naturalOrder())
                        .map(time -> limit.name() + " needs --duration " + (time.toSeconds() + 1)
                                + "s; with less, it meets its limit only if the maximum does.")
                        .stream())
                .toList();
    }
}
