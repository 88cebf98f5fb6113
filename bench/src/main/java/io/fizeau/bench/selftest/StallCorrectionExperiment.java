package io.fizeau.bench.selftest;

import io.fizeau.bench.pin.CpuAffinity;
import io.fizeau.bench.plan.JmhArguments;
import io.fizeau.bench.plan.Row;
import io.fizeau.bench.selftest.correction.CaseResult;
import io.fizeau.bench.selftest.correction.ContentionProfiler;
import io.fizeau.bench.selftest.correction.FaultPlugin;
import io.fizeau.bench.selftest.correction.ValidationCase;
import io.fizeau.bench.selftest.correction.ValidationTable;
import io.fizeau.bench.selftest.correction.Workload;
import io.fizeau.core.error.TransportException;
import io.fizeau.core.error.TransportException.NextStep;
import io.fizeau.results.document.Figures;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.openjdk.jmh.results.IterationResult;

/**
 * Validates stall correction with a black-box plug-in. Each workload has one fork: the adaptive warm-up, then one
 * iteration per case, with a baseline iteration without busy processes before and after each.
 */
final class StallCorrectionExperiment extends Experiment {
    private static final String NAME = "stall-correction";

    private static final Duration ITERATION = Duration.ofMillis(1_500);
    private static final Duration START_AND_WARM_UP = Duration.ofSeconds(9);

    private final List<ValidationCase> cases;

    StallCorrectionExperiment(final List<ValidationCase> cases) {
        super(
                NAME,
                "injected faults with a known p99, next to busy processes",
                START_AND_WARM_UP
                        .plus(ITERATION)
                        .multipliedBy(byWorkload(cases).size())
                        .plus(ITERATION.multipliedBy(2L * cases.size())));
        this.cases = List.copyOf(cases);
    }

    @Override
    public List<Outcome> run(final ExperimentRunner runner) {
        if (CpuAffinity.allowed().size() < 2) {
            return List.of(Outcome.skipped(NAME, "corrected p99", "the client and the server need one CPU each"));
        }
        final List<CaseResult> results = new ArrayList<>();
        final List<Outcome> outcomes = new ArrayList<>();
        try (FaultPlugin plugin = new FaultPlugin()) {
            for (final List<ValidationCase> group : byWorkload(cases)) {
                try {
                    results.addAll(measure(runner, plugin, group));
                } catch (final TransportException e) {
                    if (runner.isInterrupted()) {
                        break;
                    }
                    outcomes.add(Outcome.failed(NAME, String.valueOf(e.getMessage())));
                }
            }
            // The stalls are intended, so they must not excuse a failure.
            runner.forgetNoise();
            final ValidationTable table = new ValidationTable(results);
            runner.print(table.text());
            runner.save(NAME + ".md", table.markdown());
            runner.save(NAME + ".csv", table.csv());
            outcomes.addAll(outcomes(table));
            return outcomes;
        } catch (final IOException e) {
            throw new TransportException(NextStep.FAIL_RUN, "cannot write a file: " + e.getMessage(), e);
        }
    }

    private static Collection<List<ValidationCase>> byWorkload(final List<ValidationCase> cases) {
        return cases.stream()
                .collect(Collectors.groupingBy(ValidationCase::workload, LinkedHashMap::new, Collectors.toList()))
                .values();
    }

    private static List<CaseResult> measure(
            final ExperimentRunner runner, final FaultPlugin plugin, final List<ValidationCase> group) {
        final Workload workload = group.get(0).workload();
        final Row row = workload.isOpenLoop()
                ? ForkSeries.open(workload.openLoopParams())
                : ForkSeries.closed(workload.transport(), 1);
        final List<Integer> processCounts = Stream.concat(
                        Stream.of(0), group.stream().flatMap(each -> Stream.of(each.busyProcesses(), 0)))
                .toList();
        final JmhArguments jmh = JmhArguments.parse(List.of(
                "-i",
                Integer.toString(processCounts.size()),
                "-r",
                ITERATION.toMillis() + "ms",
                "-prof",
                ContentionProfiler.argument(processCounts, plugin)));
        final List<IterationResult> iterations = runner.run(workload.name().replace('/', '-'), List.of(row), 1, jmh)
                .first(row)
                .iterations();
        final List<IterationResult> baselines = IntStream.rangeClosed(0, group.size())
                .mapToObj(i -> iterations.get(2 * i))
                .toList();
        return IntStream.range(0, group.size())
                .mapToObj(i -> CaseResult.of(group.get(i), baselines, iterations.get(2 * i + 1)))
                .toList();
    }

    private static List<Outcome> outcomes(final ValidationTable table) {
        final long uncorrected = table.count(CaseResult.Agreement.UNCORRECTED);
        final long undetermined = table.count(CaseResult.Agreement.UNDETERMINED);
        final long judged = table.results().size() - uncorrected - undetermined;
        final List<Outcome> outcomes = new ArrayList<>();
        if (judged > 0) {
            final List<String> failed = table.results().stream()
                    .filter(result -> result.agreement() == CaseResult.Agreement.FAILED)
                    .map(result -> result.validationCase().name())
                    .toList();
            outcomes.add(Outcome.Expectation.within(0, 0, "of " + judged)
                    .judge(NAME, "cases that miss the known p99", failed.size(), String.join(", ", failed)));
        }
        if (undetermined > 0) {
            outcomes.add(Outcome.skipped(NAME, Figures.counted(undetermined, "case"), "")
                    .undetermined("host stalls may have inflated the raw baseline"));
        }
        if (uncorrected > 0) {
            outcomes.add(Outcome.skipped(NAME, Figures.counted(uncorrected, "case"), "no correction was offered"));
        }
        return outcomes;
    }
}
