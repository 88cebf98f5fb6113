package io.fizeau.validation.differential;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;

import io.fizeau.results.compare.GateOutcome;
import io.fizeau.results.compare.MetricComparison;
import io.fizeau.results.compare.RegressionGate;
import io.fizeau.results.compare.RunEvaluation;
import io.fizeau.results.metric.ForkMetrics;
import io.fizeau.results.metric.RowMetrics;
import io.fizeau.results.run.ForkResult;
import io.fizeau.results.run.Row;
import io.fizeau.results.run.Run;
import io.fizeau.results.run.RunReader;
import io.fizeau.results.stats.RatioEstimate;
import io.fizeau.results.stats.Summary;
import io.fizeau.results.suite.Metric;
import io.fizeau.results.suite.Metrics;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.function.Executable;
import tools.jackson.databind.JsonNode;

/** Compares the scores and verdicts of JMH jars with what plain JMH reports on the same host. */
@Tag("jmh-scores")
class JmhScoreIT extends DifferentialCases {
    private static final String JMH = "1.37";
    private static final String ITERATIONS = " -wi 2 -w 300ms -i 2 -r 300ms";
    private static final String DOUBLES = "ch.randelshofer:fastdoubleparser:0.9.0";
    private static final int FORKS = 12;

    /** Each run of Fizeau starts with the control of its slices, which can take longer than several rounds. */
    private static final int ROUNDS_PER_RUN = 4;

    /** These samples fail on purpose, or wait for JMH's timeout. */
    private static final String BROKEN_SAMPLES = "_0[56]_.*Wrong,_30_";

    private final Map<String, JmhProject> projects = new HashMap<>();

    @Override
    int drawnCaseCount() {
        return 4;
    }

    @Override
    Map<String, Executable> fixedCases() {
        Map<String, Executable> cases = new HashMap<>();
        for (String name : List.of("Pair", "Sampled", "RareFlush", "Throttled", "Batch")) {
            cases.put(name, () -> checkGate(name, GateOutcome.REGRESSED));
        }
        for (String name : List.of("Expiry", "Port")) {
            cases.put(name, () -> checkGate(name, GateOutcome.PASSED));
        }
        cases.put(
                "Churn",
                () -> checkScore(
                        cases(false, JMH),
                        "Churn -w 1500ms -r 3s -jvmArgsPrepend -Xms512m -jvmArgs -Xmx512m -jvmArgsAppend -XX:+AlwaysPreTouch"));
        cases.put(
                "Consume",
                () -> checkNoDifference(cases(false, JMH), cases(false, "1.33").classPath(), "Consume"));
        cases.put("old-jmh", () -> checkNoDifference(cases(false, "1.21"), "self", "Consume"));
        cases.put(
                "Doubles",
                () -> checkNoDifference(JmhProject.compile(home, "Doubles", false, JMH, DOUBLES), DOUBLES, "Doubles"));
        return cases;
    }

    @Override
    void checkDrawn(SplittableRandom random, int number) throws Exception {
        JmhProject samples = projects.computeIfAbsent(
                "samples", any -> JmhProject.ofArtifacts(home, "org.openjdk.jmh:jmh-samples:" + JMH));
        // Each benchmark is followed by one line for each of its parameters.
        List<String> benchmarks = Stream.of(
                        samples.jmh("-lp -e " + BROKEN_SAMPLES).split("\\R(?=org)", -1))
                .skip(1)
                .toList();
        String benchmark = benchmarks.get(random.nextInt(benchmarks.size()));
        StringBuilder arguments =
                new StringBuilder(benchmark.lines().findFirst().orElseThrow() + '$' + ITERATIONS);
        Pattern.compile("param \"(\\w+)\" = \\{(.*)}")
                .matcher(benchmark)
                .results()
                .forEach(param -> {
                    String[] values = param.group(2).split(", ", -1);
                    arguments
                            .append(" -p ")
                            .append(param.group(1))
                            .append('=')
                            .append(values[random.nextInt(values.length)]);
                });
        checkScore(samples, arguments.toString());
    }

    /** Alternates the tools, and checks the 99% interval of the ratio of their scores. */
    private void checkScore(JmhProject project, String arguments) throws Exception {
        System.out.println("  " + arguments);
        double[] plain = new double[FORKS];
        double[] own = new double[FORKS];
        for (int fork = 0; fork < FORKS; fork++) {
            JsonNode reference = project.measure(arguments);
            plain[fork] = score(reference);
            // Half of the reference's forks precede their run.
            if (fork % ROUNDS_PER_RUN + 1 == ROUNDS_PER_RUN / 2) {
                Run run = project.compareWith(
                        "self",
                        "--rounds %s -- %s -bm %s"
                                .formatted(
                                        ROUNDS_PER_RUN,
                                        arguments,
                                        reference.path("mode").asString()));
                double[] scores = row(run, "candidate").forks().stream()
                        .mapToDouble(ForkMetrics::score)
                        .toArray();
                assertThat(scores).hasSize(ROUNDS_PER_RUN);
                assertThat(score(run, "candidate"))
                        .isBetween(Summary.of(scores).min(), Summary.of(scores).max());
                System.arraycopy(scores, 0, own, fork - fork % ROUNDS_PER_RUN, ROUNDS_PER_RUN);
            }
        }
        assertNearOne(RatioEstimate.paired(plain, own).withConfidence(0.99));
    }

    private void checkGate(String name, GateOutcome expected) throws Exception {
        // Reference forks that all follow the run can share one slow phase of the host, which their spread would not
        // show.
        Map<String, Double> scoresBefore =
                Map.of("base", plainScore("base", name), "candidate", plainScore("candidate", name));
        Run run = cases(true, JMH).compareWith(cases(false, JMH).classPath(), "--fail-on-regression -- " + name);

        RegressionGate gate = RunEvaluation.of(run).gate();
        assertThat(gate.outcome()).as("%s", gate.lines()).isEqualTo(expected);
        scoresBefore.forEach((variant, before) -> assertNearOrWithinSpread(
                score(run, variant), fork -> fork == 0 ? before : plainScore(variant, name), score -> score / 10));
    }

    private double plainScore(String variant, String name) {
        return score(
                assertDoesNotThrow(() -> cases(variant.equals("candidate"), JMH).measure(name)));
    }

    private void checkNoDifference(JmhProject candidate, String baseline, String name) throws Exception {
        MetricComparison comparison = RunEvaluation.of(
                        candidate.compareWith(baseline, "--rounds " + FORKS + " -- " + name))
                .comparisons()
                .get(0);

        System.out.println("  " + comparison.valuesText() + ": " + comparison.outcomeText());
        assertThat(comparison.verdict().isTested()).isTrue();
        assertNearOne(comparison.ratio());
    }

    private static Row row(Run run, String variant) {
        return run.rows().stream()
                .filter(each -> each.key().variant().equals(variant))
                .findFirst()
                .orElseThrow();
    }

    private static double score(JsonNode result) {
        return result.at("/primaryMetric/score").asDouble();
    }

    /** Returns the table's value in JMH's unit, after checking that the forks in jmh.json give the same. */
    private static double score(Run run, String variant) {
        Row row = row(run, variant);
        Row merged = RunReader.read(run.location().resolve("jmh.json")).rows().stream()
                .filter(each -> each.key().param("fizeau.variant").equals(variant))
                .findFirst()
                .orElseThrow();
        Metric metric = RowMetrics.primaryMetrics(row).get(0);
        double value = RowMetrics.value(row, metric).value();
        assertThat(RowMetrics.value(merged, metric).value()).isCloseTo(value, withinPercentage(0.01));
        ForkResult fork = row.forks().get(0);
        return metric.equals(Metrics.THROUGHPUT)
                ? value * ForkMetrics.score(fork) / ForkMetrics.throughputPerSecond(fork)
                : value / ForkMetrics.nsPerUnit(fork);
    }

    private JmhProject cases(boolean isNew, String jmhVersion) {
        return projects.computeIfAbsent(
                jmhVersion + isNew,
                any -> assertDoesNotThrow(() -> JmhProject.compile(home, "Cases", isNew, jmhVersion)));
    }
}
