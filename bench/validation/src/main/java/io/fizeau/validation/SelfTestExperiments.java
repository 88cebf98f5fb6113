package io.fizeau.validation;

import static io.fizeau.bench.coordinator.experiment.ExperimentKeys.NO_SLICES;
import static io.fizeau.bench.coordinator.experiment.ExperimentKeys.RATES;
import static io.fizeau.bench.coordinator.experiment.ExperimentKeys.ROUNDS;
import static io.fizeau.bench.coordinator.experiment.ExperimentKeys.SEED;
import static io.fizeau.bench.coordinator.experiment.ExperimentKeys.SIZES;
import static io.fizeau.bench.coordinator.experiment.ExperimentKeys.SKIP_TCK;
import static io.fizeau.bench.coordinator.experiment.ExperimentKeys.SUITES;
import static io.fizeau.bench.coordinator.experiment.ExperimentKeys.TRANSPORTS;

import io.fizeau.bench.coordinator.experiment.Experiment;
import io.fizeau.results.document.NumberFormats;
import java.util.List;
import java.util.stream.Stream;

/** The experiments from which self-tests start: one unsliced round, with 32 B messages over TCP. Stateless. */
public final class SelfTestExperiments {
    private SelfTestExperiments() {}

    /**
     * Returns an experiment of a benchmark that has no transport.
     *
     * @param benchmark a value of {@code --suites}.
     */
    static Experiment of(final String benchmark) {
        // A self-test checks only the harness, so it needs no TCK.
        return Experiment.ofSuites()
                .with(SUITES, List.of(benchmark))
                .with(ROUNDS, 1)
                .with(SEED, 1L)
                .with(NO_SLICES, true)
                .with(SKIP_TCK, true);
    }

    /**
     * Returns an experiment of a benchmark that has a transport.
     *
     * @param benchmark a value of {@code --suites}.
     * @param params JMH's parameters, each as {@code name=values}.
     */
    public static Experiment overTcp(final String benchmark, final String... params) {
        return of(benchmark)
                .with(TRANSPORTS, List.of(SelfTestFixtures.TRANSPORT))
                .with(SIZES, List.of("32"))
                .withJmh(Stream.of(params)
                        .flatMap(param -> Stream.of("-p", param))
                        .toList());
    }

    static Experiment closedLoop(final String transport, final String... params) {
        return overTcp("RoundTripBenchmark.closed", params).with(TRANSPORTS, List.of(transport));
    }

    static Experiment openLoop(final double ratePerSecond, final String... params) {
        return overTcp("OpenLoopBenchmark.offered", params).with(RATES, List.of(NumberFormats.plain(ratePerSecond)));
    }
}
