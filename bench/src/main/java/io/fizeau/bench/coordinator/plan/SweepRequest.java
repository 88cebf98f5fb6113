package io.fizeau.bench.coordinator.plan;

import static io.fizeau.bench.coordinator.experiment.ExperimentKeys.RATES;
import static io.fizeau.bench.coordinator.experiment.ExperimentKeys.SWEEP_FROM;
import static io.fizeau.bench.coordinator.experiment.ExperimentKeys.SWEEP_SUITES;

import io.fizeau.bench.coordinator.experiment.Experiment;
import io.fizeau.bench.coordinator.experiment.ExperimentException;
import io.fizeau.bench.coordinator.experiment.ExperimentKey;
import io.fizeau.bench.coordinator.experiment.ExperimentKeys;
import io.fizeau.bench.coordinator.experiment.ExperimentYaml;
import io.fizeau.bench.fork.fixture.IterationExtension;
import io.fizeau.bench.fork.load.Arrivals;
import io.fizeau.bench.suite.Suites;
import io.fizeau.bench.suite.Topology;
import io.fizeau.bench.suite.TransportSuites;
import io.fizeau.core.error.TransportException;
import io.fizeau.results.document.NumberFormats;
import io.fizeau.results.suite.LoadModel;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;

/** Translates the keys of a sweep into the settings of its first step. All methods throw {@link ExperimentException}. */
record SweepRequest(Experiment experiment) {
    private static final List<String> ITERATION_OPTIONS = List.of("-wi", "-w", "-i", "-r");
    private static final double DECISION_PRECISION = 0.1;
    private static final int DECISION_ROUNDS = 2;

    /** Returns the selected suite. It must be an open loop with a rate, which needs no emulated link of its own. */
    String suite() {
        final List<String> suites = experiment.get(SWEEP_SUITES);
        final List<String> labels = Suites.labels(suite -> suite.descriptor().loop() == LoadModel.OPEN
                && !suite.linkUse().isRequired()
                && suite.topology() != Topology.SERVER_POOL);
        SWEEP_SUITES.rejectIf(
                suites.size() > 1 || !labels.containsAll(suites),
                String.join(",", suites) + " cannot be swept: select one of " + String.join(", ", labels));
        return suites.isEmpty() ? TransportSuites.OPEN_LOOP.label() : suites.get(0);
    }

    /** Adds the settings that the user has left open. A decision needs only the first two digits of a headroom. */
    Experiment withSearchSettings(final Experiment decided) {
        Experiment result = decided.with(SWEEP_FROM, initialRate());
        if (!experiment.get(RATES).isEmpty() && !experiment.has(ExperimentKeys.SWEEP_PRECISION)) {
            result = result.with(ExperimentKeys.SWEEP_PRECISION, DECISION_PRECISION);
        }
        if (!experiment.get(RATES).isEmpty() && !experiment.has(ExperimentKeys.SWEEP_ROUNDS)) {
            result = result.with(ExperimentKeys.SWEEP_ROUNDS, DECISION_ROUNDS);
        }
        return result;
    }

    String initialRate() {
        final List<String> rates = experiment.get(RATES);
        for (final String rate : rates) {
            RATES.rejectIf(
                    ExperimentException.attributeTo(RATES.name(), () -> Arrivals.parseOffered(rate))
                            .hasSteps(),
                    rate + " has steps, and a sweep needs a constant rate: use 'fizeau run'");
            checkRange(RATES, rate);
        }
        if (!experiment.has(SWEEP_FROM)) {
            return rates.stream()
                    .min(Comparator.comparingDouble(Arrivals::parseRate))
                    .orElse(ExperimentKeys.DEFAULT_INITIAL_RATE);
        }
        checkRange(SWEEP_FROM, experiment.get(SWEEP_FROM));
        return experiment.get(SWEEP_FROM);
    }

    private static void checkRange(final ExperimentKey<?> key, final String text) {
        final double ratePerSecond;
        try {
            ratePerSecond = Arrivals.parseRate(text);
        } catch (final TransportException e) {
            throw new ExperimentException(key.name(), key.option() + ": " + e.getMessage());
        }
        final double maxPerSecond = SuitePlanner.maxRatePerSecond(Duration.ofSeconds(1));
        key.rejectIf(
                !(ratePerSecond > 0) || ratePerSecond > maxPerSecond,
                text + " is out of range: it must be more than 0 and at most " + NumberFormats.plain(maxPerSecond)
                        + " messages per second");
    }

    void checkJmh() {
        for (final String argument : experiment.jmh()) {
            if (ITERATION_OPTIONS.contains(argument) || argument.startsWith(IterationExtension.PARAM + '=')) {
                throw new ExperimentException(
                        ExperimentYaml.JMH,
                        "JMH's " + argument
                                + " is not supported in a sweep: it chooses the warm-up itself, and has --time");
            }
        }
    }
}
