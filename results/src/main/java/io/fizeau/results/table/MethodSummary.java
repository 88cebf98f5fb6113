package io.fizeau.results.table;

import io.fizeau.results.document.NumberFormats;
import io.fizeau.results.document.Phrases;
import io.fizeau.results.run.ForkResult;
import io.fizeau.results.run.Run;
import io.fizeau.results.run.Slices;
import io.fizeau.results.run.StoppingState;
import io.fizeau.results.run.StoppingStatus;
import io.fizeau.results.stats.Summary;
import io.fizeau.results.suite.SuiteDescriptor;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;

/** Describes the measurement method of a run in sentences: time slicing and sequential stopping. Stateless. */
final class MethodSummary {
    private MethodSummary() {}

    /** Returns how the forks were interleaved and why the run stopped; empty without a manifest or a result. */
    static String describeMethod(final Run run) {
        return run.hasManifest()
                        && run.rows().stream()
                                .anyMatch(row -> !row.successfulForks().isEmpty())
                ? Phrases.joinNonEmpty(
                        " ",
                        run.sendsRequests() ? "Warm clients in place of forks." : "",
                        describeSlicing(run),
                        run.manifest()
                                .stopping()
                                .map(status -> status.state() == StoppingState.RESOLVED
                                                && status.precision() == 0
                                                && run.manifest()
                                                        .comparison()
                                                        .checks()
                                                        .failOnRegression()
                                        ? "Stopped when the regression gate was decided."
                                        : describeStopping(status))
                                .orElse(""))
                : "";
    }

    private static String describeSlicing(final Run run) {
        final List<String> slicedSuites = new ArrayList<>();
        final List<String> unslicedSuites = new ArrayList<>();
        run.rows()
                .forEach(row -> row.successfulForks()
                        .forEach(fork -> (Slices.isSliced(fork) ? slicedSuites : unslicedSuites)
                                .add(row.suite()
                                        .map(SuiteDescriptor::label)
                                        .orElse(row.key().simpleName()))));
        if (slicedSuites.isEmpty()) {
            return "Not time-sliced: one fork at a time.";
        }
        final List<String> partlySlicedSuites =
                slicedSuites.stream().filter(unslicedSuites::contains).toList();
        unslicedSuites.removeAll(slicedSuites);
        slicedSuites.replaceAll(suite -> partlySlicedSuites.contains(suite) ? "part of " + suite : suite);
        return "Time-sliced: "
                + String.join(", ", slicedSuites.stream().distinct().toList()) + describeTimes(run) + '.'
                + (unslicedSuites.isEmpty()
                        ? ""
                        : " Not sliced: "
                                + String.join(
                                        ", ", unslicedSuites.stream().distinct().toList()) + '.');
    }

    private static String describeTimes(final Run run) {
        return run.manifest().isJarRun()
                ? ""
                : " (median slice " + NumberFormats.duration(medianNs(run, Slices.DURATION)) + ", boundary "
                        + NumberFormats.duration(medianNs(run, Slices.BOUNDARY)) + ')';
    }

    private static double medianNs(final Run run, final String label) {
        final Stream<ForkResult> forks = run.rows().stream().flatMap(row -> row.successfulForks().stream());
        return Summary.of(forks.flatMapToDouble(fork -> Arrays.stream(Slices.values(fork, label)))
                        .filter(ns -> ns > 0)
                        .toArray())
                .median();
    }

    static String describeStopping(final StoppingStatus describeStopping) {
        final String goal = describeStopping.precision() > 0
                ? "+-" + NumberFormats.percent(describeStopping.precision())
                : "a verdict";
        return switch (describeStopping.state()) {
            case RUNNING -> "";
            case RESOLVED -> "Stopped when each testable comparison had reached " + goal + '.';
            case NOTHING_TESTABLE -> "Stopped without reaching " + goal + ", because no comparison can be tested.";
            case TIME_LIMIT ->
                "Stopped at the time limit of " + describeStopping.timeLimitSeconds()
                        + " s, before all comparisons reached " + goal
                        + " (--full lists them): raise --time-limit, or select a --metric.";
            case MAX_ROUNDS ->
                "Stopped at the maximum number of rounds, before all comparisons reached " + goal
                        + (describeStopping.precision() > 0 ? "." : ": use --precision to run more rounds.");
        };
    }
}
