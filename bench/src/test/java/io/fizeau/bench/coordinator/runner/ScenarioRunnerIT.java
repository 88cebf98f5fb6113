package io.fizeau.bench.coordinator.runner;

import static io.fizeau.bench.HostRequirements.assumeLinux;
import static org.assertj.core.api.Assertions.assertThat;

import io.fizeau.bench.coordinator.plan.JmhArguments;
import io.fizeau.bench.coordinator.plan.PlannedRow;
import io.fizeau.bench.coordinator.plan.RunPlan;
import io.fizeau.bench.coordinator.plan.SlicePlan;
import io.fizeau.bench.coordinator.plan.Slicing;
import io.fizeau.bench.coordinator.progress.PlainProgress;
import io.fizeau.bench.coordinator.runfolder.RunFolder;
import io.fizeau.bench.coordinator.selftest.ForkSeries;
import io.fizeau.results.run.Slices;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Tag("alone") // other tests can delay a resume enough to look like timer-driven work
@Timeout(240)
@Tag("full")
class ScenarioRunnerIT {
    @TempDir
    Path directory;

    private final ByteArrayOutputStream out = new ByteArrayOutputStream();

    @BeforeEach
    void requireJobControl() {
        assumeLinux();
    }

    @Test
    void shouldShrinkTheGroupWhenMemoryIsShort() {
        List<PlannedRow> rows = Stream.of("tcp-nio", "udp", "uds")
                .map(transport -> ForkSeries.closedLoop(transport, 1))
                .toList();

        List<ForkOutcome> outcomes = runSliced(rows, () -> liveForks() < 2 ? 1L << 40 : 0);

        assertThat(outcomes).allMatch(ForkOutcome::isOk);
        assertThat(outcomes)
                .as(out.toString(StandardCharsets.UTF_8))
                .extracting(outcome -> outcome.notes().get(Slices.GROUP_NOTE))
                .containsExactly("0", "0", null);
        assertThat(outcomes.get(2).notes().get(Slices.UNSLICED_NOTE)).contains("memory");
        assertThat(out.toString(StandardCharsets.UTF_8)).contains("only 2 of 3 forks run together");
    }

    @Test
    void shouldRepeatABenchmarkThatIgnoresTheSlices() {
        List<PlannedRow> rows = Stream.of("a", "b")
                .map(name ->
                        new PlannedRow(TinyBenchmark.class.getName() + ".sampled", Map.of("transport", name), name, 1))
                .toList();

        assertThat(runSliced(rows, () -> 1L << 40)).hasSize(2).allSatisfy(outcome -> {
            assertThat(outcome.isOk()).isTrue();
            assertThat(outcome.notes().get(Slices.UNSLICED_NOTE)).contains("never waited");
        });
    }

    private static long liveForks() {
        return ProcessHandle.current()
                .children()
                .filter(child -> child.info().command().orElse("").endsWith("/java"))
                .count();
    }

    private List<ForkOutcome> runSliced(List<PlannedRow> rows, LongSupplier availableBytes) {
        JmhArguments jmh = JmhArguments.parse(List.of("-wi", "1", "-w", "50ms", "-r", "40ms"));
        Map<PlannedRow, Slicing> sliced =
                rows.stream().collect(Collectors.toMap(row -> row, row -> Slicing.of(row, jmh)));
        RunPlan plan = new RunPlan(rows, 1, 1, List.of(), Duration.ZERO, jmh)
                .withSlices(new SlicePlan(sliced, Map.of(), ""), Duration.ZERO);
        List<ForkOutcome> outcomes = new ArrayList<>();
        RunFolder folder = RunFolder.create(directory, Instant.now(), "short");
        try (ForkRunner runner =
                new ForkRunner(plan::jmh, folder, UnimpairedRunLink.LOOPBACK, ForkLaunch.ofThisProcess(jmh.jvm()))) {
            new ScenarioRunner(
                            plan,
                            folder,
                            Map.of("", runner),
                            availableBytes,
                            new PlainProgress(new PrintStream(out, true, StandardCharsets.UTF_8), plan, () -> 0),
                            () -> false)
                    .run(rows, 0, 0, (row, outcome) -> outcomes.add(outcome));
        }
        return outcomes;
    }
}
