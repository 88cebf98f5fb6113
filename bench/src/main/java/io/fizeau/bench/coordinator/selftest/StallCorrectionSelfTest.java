package io.fizeau.bench.coordinator.selftest;

import io.fizeau.bench.common.pin.CpuAffinity;
import io.fizeau.bench.coordinator.plan.JmhArguments;
import io.fizeau.bench.coordinator.plan.PlannedRow;
import io.fizeau.bench.coordinator.selftest.correction.CaseResult;
import io.fizeau.bench.coordinator.selftest.correction.ContentionProfiler;
import io.fizeau.bench.coordinator.selftest.correction.FaultPlugin;
import io.fizeau.bench.coordinator.selftest.correction.FaultWorkload;
import io.fizeau.bench.coordinator.selftest.correction.ValidationCase;
import io.fizeau.bench.coordinator.selftest.correction.ValidationOutcome;
import io.fizeau.bench.coordinator.selftest.correction.ValidationTable;
import io.fizeau.bench.jmh.IterationMetrics;
import io.fizeau.core.error.RecoveryAction;
import io.fizeau.core.error.TransportException;
import io.fizeau.results.document.NumberFormats;
import io.fizeau.results.run.Slices;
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
 * Validates stall correction with a black-box plug-in. Each workload runs in one fork: first the adaptive warm-up, then
 * one iteration per case. A baseline iteration without busy processes runs before and after each case. In the sliced
 * mode, the fork is interleaved with a second fork that has no injected fault.
 */
final class StallCorrectionSelfTest extends SelfTest {
    private static final Duration ITERATION_TIME = Duration.ofMillis(1_500);
    private static final Duration START_AND_WARM_UP_TIME = Duration.ofSeconds(9);

    private final List<ValidationCase> cases;
    private final boolean isSliced;

    StallCorrectionSelfTest(final List<ValidationCase> cases, final boolean isSliced) {
        super(
                isSliced ? "stall-correction-sliced" : "stall-correction",
                "injected faults with a known p99, under CPU contention" + (isSliced ? ", in time slices" : ""),
                START_AND_WARM_UP_TIME
                        .plus(ITERATION_TIME)
                        .multipliedBy(groupByFork(cases, isSliced).size())
                        .plus(ITERATION_TIME.multipliedBy(2L * cases.size()))
                        .multipliedBy(isSliced ? 3 : 1));
        this.cases = List.copyOf(cases);
        this.isSliced = isSliced;
    }

    @Override
    public List<SelfTestOutcome> run(final SelfTestRunner runner) {
        if (CpuAffinity.allowed().size() < 2) {
            return List.of(
                    SelfTestOutcome.skipped(name(), "corrected p99", "the client and the server need one CPU each"));
        }
        final List<CaseResult> results = new ArrayList<>();
        final List<SelfTestOutcome> outcomes = new ArrayList<>();
        final List<String> unslicedCaseNames = new ArrayList<>();
        try (FaultPlugin plugin = new FaultPlugin()) {
            for (final List<ValidationCase> group : groupByFork(cases, isSliced)) {
                try {
                    results.addAll(measure(runner, plugin, group, unslicedCaseNames));
                } catch (final TransportException e) {
                    if (runner.isInterrupted()) {
                        break;
                    }
                    outcomes.add(SelfTestOutcome.failed(name(), String.valueOf(e.getMessage())));
                }
            }
            // The stalls are intentional, so a failure must not be attributed to host noise.
            runner.resetNoise();
            final ValidationTable table = new ValidationTable(results);
            runner.print(table.text());
            if (!unslicedCaseNames.isEmpty()) {
                runner.print("Repeated without time slices: " + String.join(", ", unslicedCaseNames) + ".");
            }
            runner.save(name() + ".md", table.markdown());
            runner.save(name() + ".csv", table.csv());
            outcomes.addAll(outcomes(table));
            return outcomes;
        } catch (final IOException e) {
            throw new TransportException(RecoveryAction.FAIL_BENCHMARK, "cannot write a file: " + e.getMessage(), e);
        }
    }

    /**
     * Groups the cases that run in the same fork. Busy processes can overload an open loop, whose fork is then repeated
     * without slicing. Cases without busy processes therefore get a separate fork, which stays sliced.
     */
    private static Collection<List<ValidationCase>> groupByFork(
            final List<ValidationCase> cases, final boolean isSliced) {
        return cases.stream()
                .collect(Collectors.groupingBy(
                        validationCase ->
                                List.of(validationCase.workload(), isSliced && validationCase.busyProcessCount() > 0),
                        LinkedHashMap::new,
                        Collectors.toList()))
                .values();
    }

    private List<CaseResult> measure(
            final SelfTestRunner runner,
            final FaultPlugin plugin,
            final List<ValidationCase> group,
            final List<String> unslicedCaseNames) {
        final FaultWorkload workload = group.get(0).workload();
        final PlannedRow row = workload.isOpenLoop()
                ? ForkSeries.openLoop(workload.openLoopParams())
                : ForkSeries.closedLoop(workload.transportSpec(), 1);
        final List<Integer> processCounts = Stream.concat(
                        Stream.of(0),
                        group.stream().flatMap(validationCase -> Stream.of(validationCase.busyProcessCount(), 0)))
                .toList();
        final JmhArguments jmh = JmhArguments.parse(List.of(
                "-i",
                Integer.toString(processCounts.size()),
                "-r",
                ITERATION_TIME.toMillis() + "ms",
                "-prof",
                ContentionProfiler.profilerArgument(processCounts, plugin)));
        final String label = workload.name().replace('/', '-');
        final ForkSeriesResults results = isSliced
                ? runner.runSliced(label + "-sliced", List.of(row, ForkSeries.withoutLayers(row)), jmh)
                : runner.run(label, List.of(row), 1, jmh);
        // Only the last slice of each reporting interval carries the interval's results.
        final List<IterationResult> iterations = results.firstFork(row).iterations().stream()
                .filter(iteration -> iteration.getSecondaryResults().containsKey(IterationMetrics.CLIENT_CPU))
                .toList();
        if (isSliced && !iterations.get(0).getSecondaryResults().containsKey(Slices.DURATION)) {
            group.forEach(validationCase -> unslicedCaseNames.add(validationCase.name()));
        }
        final List<IterationResult> baselines = IntStream.rangeClosed(0, group.size())
                .mapToObj(i -> iterations.get(2 * i))
                .toList();
        return IntStream.range(0, group.size())
                .mapToObj(i -> CaseResult.of(group.get(i), baselines, iterations.get(2 * i + 1)))
                .toList();
    }

    private List<SelfTestOutcome> outcomes(final ValidationTable table) {
        final long uncorrectedCount = table.count(ValidationOutcome.UNCORRECTED);
        final long undeterminedCount = table.count(ValidationOutcome.UNDETERMINED);
        final long evaluatedCount = table.results().size() - uncorrectedCount - undeterminedCount;
        final List<SelfTestOutcome> outcomes = new ArrayList<>();
        if (evaluatedCount > 0) {
            final List<String> failedCaseNames = table.results().stream()
                    .filter(result -> result.outcome() == ValidationOutcome.FAILED)
                    .map(result -> result.validationCase().name())
                    .toList();
            outcomes.add(Expectation.within(0, 0, "of " + evaluatedCount)
                    .evaluate(
                            name(),
                            "cases that miss the known p99",
                            failedCaseNames.size(),
                            String.join(", ", failedCaseNames)));
        }
        if (undeterminedCount > 0) {
            outcomes.add(SelfTestOutcome.skipped(name(), NumberFormats.pluralize(undeterminedCount, "case"), "")
                    .asUndetermined("host stalls may have inflated the raw baseline"));
        }
        if (uncorrectedCount > 0) {
            outcomes.add(SelfTestOutcome.skipped(
                    name(),
                    NumberFormats.pluralize(uncorrectedCount, "case"),
                    "the fork reported no stall-corrected latency"));
        }
        return outcomes;
    }
}
