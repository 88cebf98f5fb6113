package io.fizeau.bench.coordinator.selftest;

import io.fizeau.bench.coordinator.plan.Row;
import io.fizeau.bench.fork.fixture.BenchmarkFixture;
import io.fizeau.bench.fork.fixture.TrialSettings;
import io.fizeau.bench.jmh.LatencyFigures;
import io.fizeau.bench.jmh.LatencyResult;
import io.fizeau.core.error.TransportException;
import io.fizeau.core.error.TransportException.NextStep;
import io.fizeau.core.latency.LatencyDistribution;
import io.fizeau.core.settings.Sends;
import io.fizeau.results.metric.StallMetrics;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.openjdk.jmh.results.IterationResult;
import org.openjdk.jmh.results.Result;
import org.openjdk.jmh.results.RunResult;

/**
 * Forks to be run for one experiment: each row once in each round, in random order within it. Immutable.
 *
 * @param label becomes part of the run folder's name.
 * @param rows the rows.
 * @param rounds how many rounds.
 * @param warmup how long each fork warms up.
 * @param iterations how many iterations are measured.
 * @param iteration how long each of them is.
 */
public record ForkSeries(
        String label, List<Row> rows, int rounds, Duration warmup, int iterations, Duration iteration) {
    private static final String SUITE = "io.fizeau.bench.suite.";
    private static final String SHORTEST = "32";

    /** Copies the list. */
    public ForkSeries {
        rows = List.copyOf(rows);
    }

    /**
     * One fork of one iteration.
     *
     * @param label becomes part of the run folder's name.
     * @param warmup how long it warms up.
     * @param measured how long it is measured.
     */
    public static ForkSeries once(final String label, final Row row, final Duration warmup, final Duration measured) {
        return new ForkSeries(label, List.of(row), 1, warmup, 1, measured);
    }

    /**
     * A row of the closed round trip.
     *
     * @param transport a spec string.
     * @param rounds how many rounds it takes part in.
     * @param params each as {@code name=value}.
     */
    public static Row closed(final String transport, final int rounds, final String... params) {
        return row("RoundTripBenchmark.closed", "closed", transport, rounds, params);
    }

    /**
     * A row of the open loop.
     *
     * @param params each as {@code name=value}.
     */
    public static Row open(final String... params) {
        return row("OpenLoopBenchmark.offered", "open", Measuring.TRANSPORT, 1, params);
    }

    /** A row of requests to simulated servers. */
    public static Row balanced(final String... params) {
        return row("BalancingBenchmark.balanced", "balanced", Measuring.TRANSPORT, 1, params);
    }

    /** The row of the clock's cost. */
    public static Row clock() {
        return new Row(SUITE + "BaselineBenchmark.clockCost", Map.of(), "clock", 1);
    }

    /** Returns the same row over the bare transport. */
    static Row withoutLayers(final Row row) {
        final Map<String, String> params = new LinkedHashMap<>(row.params());
        params.put("transport", row.transport().split("\\+", 2)[0]);
        return new Row(row.benchmark(), params, row.measure(), row.rounds());
    }

    private static Row row(
            final String benchmark,
            final String measure,
            final String transport,
            final int rounds,
            final String... params) {
        final Map<String, String> all = new LinkedHashMap<>();
        all.put("transport", transport);
        all.put("messageBytes", SHORTEST);
        for (final String param : params) {
            final int equals = param.indexOf('=');
            all.put(param.substring(0, equals), param.substring(equals + 1));
        }
        return new Row(SUITE + benchmark, all, measure, rounds);
    }

    /** What experiments share. Stateless. */
    static final class Measuring {
        /** The transport under most experiments: it crosses processes, and runs on any machine. */
        static final String TRANSPORT = "tcp-nio";

        private static final int MESSAGE_BYTES = 32;
        private static final String AUTO = "auto";

        private Measuring() {}

        /** Both ends of a trial, this JVM being the near one. */
        static BenchmarkFixture ends(final String service) {
            return new BenchmarkFixture(
                    new TrialSettings(TRANSPORT, Sends.EACH, MESSAGE_BYTES, TrialSettings.PROCESS, AUTO, AUTO)
                            .working(service));
        }
    }

    /**
     * What a series of forks has given: each row has as many as the series has rounds. Immutable.
     *
     * @param folder the run folder.
     * @param forks row to its forks, in the order of the rounds.
     */
    public record ForkResults(Path folder, Map<Row, List<ForkFigures>> forks) {
        /** Copies the map. */
        public ForkResults {
            forks = Map.copyOf(forks);
        }

        /**
         * The forks of a row.
         *
         * @param row one of the series'.
         * @return one for each round.
         */
        public List<ForkFigures> of(final Row row) {
            return forks.getOrDefault(row, List.of());
        }

        /**
         * The first fork of a row.
         *
         * @param row one of the series'.
         */
        public ForkFigures first(final Row row) {
            return of(row).get(0);
        }

        /**
         * What one fork has given.
         *
         * @param result as JMH has it.
         */
        public record ForkFigures(RunResult result) {
            /**
             * A recorded latency, of all messages of the fork.
             *
             * @param label such as {@link io.fizeau.bench.jmh.LatencyFigures#RESPONSE}.
             * @throws TransportException if the fork recorded none of this name.
             */
            public LatencyDistribution latency(final String label) {
                if (secondary().get(label) instanceof LatencyResult latency) {
                    return latency.distribution();
                }
                throw missing(label);
            }

            /** Returns the measurement iterations in order. */
            public List<IterationResult> iterations() {
                return List.copyOf(result.getAggregatedResult().getIterationResults());
            }

            /** Returns the fraction of the time in which client or server was stalled, or 0 if it was not measured. */
            public double stalledFraction() {
                return secondary().containsKey(StallMetrics.FRACTION) ? figure(StallMetrics.FRACTION) : 0;
            }

            /** Returns the response times less all stall-induced delay, or the raw ones where stalls are not detected. */
            public LatencyDistribution responseLowerBound() {
                return latency(
                        secondary().containsKey(StallMetrics.CORRECTED_LOW)
                                ? StallMetrics.CORRECTED_LOW
                                : LatencyFigures.RESPONSE);
            }

            /**
             * What became of the messages.
             *
             * @param kind such as {@code due} or {@code accepted}.
             * @return a count.
             * @throws TransportException if the fork has no ledger.
             */
            public long ledger(final String kind) {
                return Math.round(figure("ledger:" + kind));
            }

            /**
             * A secondary result.
             *
             * @param label such as {@code balancing:mean}.
             * @return in its own unit.
             * @throws TransportException if the fork has none of this name.
             */
            public double figure(final String label) {
                final Result<?> found = secondary().get(label);
                if (found == null) {
                    throw missing(label);
                }
                return found.getScore();
            }

            /**
             * The least score among the iterations: of a time that only interruptions add to, the best guess.
             *
             * @return in the benchmark's unit.
             */
            public double leastScore() {
                return result.getPrimaryResult().getStatistics().getMin();
            }

            @SuppressWarnings("rawtypes") // as JMH has it
            private Map<String, Result> secondary() {
                return result.getSecondaryResults();
            }

            private static TransportException missing(final String label) {
                return new TransportException(
                        NextStep.FAIL_RUN, "the fork gave no " + label + ": is this the jar of this build?");
            }
        }
    }
}
