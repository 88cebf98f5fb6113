package io.fizeau.results.grid;

import static org.assertj.core.api.Assertions.assertThat;

import io.fizeau.results.RunFolderBuilder;
import io.fizeau.results.compare.RunEvaluation;
import io.fizeau.results.document.OutputFormat;
import io.fizeau.results.run.Manifest;
import io.fizeau.results.run.RowKey;
import io.fizeau.results.run.RunArgument;
import io.fizeau.results.run.RunChecks;
import io.fizeau.results.run.RunReader;
import io.fizeau.results.run.TuningStage;
import io.fizeau.results.store.CsvExport;
import io.fizeau.results.store.ExportProgress;
import io.fizeau.results.table.RunTable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.ToDoubleFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A tuning of 27 combinations, from its run folder to its text. */
class TuningTest {
    private static final List<String> SPECS = Stream.of("1408", "4096", "8192")
            .flatMap(mtu -> Stream.of("spin", "yield", "sleep")
                    .flatMap(idle -> Stream.of("1m", "4m", "16m")
                            .map(term -> "aeron-udp?mtu=" + mtu + "&idle=" + idle + "&termLength=" + term)))
            .toList();

    @TempDir
    Path directory;

    /** Screens all specs, and confirms the finalists. The true value of each fork has 5% of noise. */
    private RunEvaluation tune(long seed, ToDoubleFunction<String> truthNs) {
        return tune(seed, truthNs, truthNs);
    }

    /** A fork fails if its value is NaN. */
    private RunEvaluation tune(long seed, ToDoubleFunction<String> screenedNs, ToDoubleFunction<String> truthNs) {
        Random random = new Random(seed);
        RunFolderBuilder run = new RunFolderBuilder(directory.resolve("run" + seed))
                .rounds(4, 4)
                .transport("aeron-udp", "spin");
        run.manifest()
                .putObject("order")
                .putArray(TuningStage.PARAMETER)
                .add("confirmation")
                .add("screening");
        SPECS.forEach(spec -> run.transport(spec, "spin"));
        SPECS.forEach(spec -> addFork(run, 0, TuningStage.SCREENING, spec, screenedNs.applyAsDouble(spec), random));
        List<String> specs = new ArrayList<>(List.of("aeron-udp"));
        ParameterGrid.allOf(RunEvaluation.of(RunReader.read(run.write())))
                .get(0)
                .finalists()
                .forEach(key -> specs.add(key.transport()));
        for (int round = 0; round < 4; round++) {
            for (String spec : specs) {
                addFork(run, round, TuningStage.CONFIRMATION, spec, truthNs.applyAsDouble(spec), random);
            }
        }
        return RunEvaluation.of(RunReader.read(run.write()));
    }

    private static void addFork(
            RunFolderBuilder run, int round, TuningStage stage, String spec, double truthNs, Random random) {
        Map<String, String> params = stage.applyTo(Map.of("transport", spec, "messageBytes", "1024"));
        if (Double.isNaN(truthNs)) {
            run.failed(round, RunFolderBuilder.CLOSED, params, "out of memory");
            return;
        }
        String primary = "{\"score\": 1, \"scoreUnit\": \"ns/op\", \"rawDataHistogram\": [[[["
                + Math.round(truthNs * Math.exp(0.05 * random.nextGaussian())) + ", 2000]]]]}";
        run.fork(round, RunFolderBuilder.CLOSED, params, "sample", primary);
    }

    @Test
    void shouldLeadWithTheBestSpecItsTiesAndTheEffects() {
        RunEvaluation evaluation = tune(
                1,
                spec -> (spec.contains("sleep") ? 830_000 : spec.contains("yield") ? 20_000 : 10_000)
                        * (spec.contains("8192") ? 0.6 : 1));

        String text = OutputFormat.TEXT.render(new RunTable(evaluation), true);

        assertThat(text)
                .containsPattern(
                        "best +'aeron-udp\\?mtu=8192&idle=spin&termLength=\\w+' is 1\\.[67]x faster \\(.*\\) than aeron-udp\n")
                .containsPattern("ties +aeron-udp\\(8192,spin,\\w+\\), aeron-udp\\(8192,spin,\\w+\\)\n")
                .containsPattern(
                        "idle=yield +spin +(1.9|2.0|2.1)x slower.*\n +idle=sleep +spin +8\\dx slower.*\n +mtu=\\d+ +8192 ")
                .containsSubsequence("vs best", "effect on p50", "termLength=", "confirmation: 5 of 8")
                .doesNotContain("#1", "invalid", "screening", "assumed");
        assertThat(text.replace(directory.toString(), "runs").lines())
                .hasSizeLessThanOrEqualTo(28)
                .allMatch(line -> line.length() <= 100);
    }

    @Test
    void shouldQuoteWhatChangingOneOptionCostsFromTheBestCombination() {
        // The larger MTU helps only a spinning receiver, and harms the others.
        RunEvaluation evaluation = tune(
                4,
                spec -> (spec.contains("spin") ? 10_000 : 20_000)
                        * (!spec.contains("8192") ? 1 : spec.contains("spin") ? 0.33 : 4));

        assertThat(JmhGrid.squeezed(new RunTable(evaluation), true))
                .contains("best 'aeron-udp?mtu=8192&idle=spin")
                .containsPattern("idle=sleep spin 2\\dx slower")
                .containsPattern("mtu=1408 8192 (2.[89]|3.[0-2])x slower");
    }

    @Test
    void shouldNotQuoteTheLuckOfTheScreeningsWinner() {
        RunEvaluation evaluation = tune(5, spec -> spec.equals(SPECS.get(13)) ? 5_000 : 10_000, _ -> 10_000);

        assertThat(ParameterGrid.allOf(evaluation).getFirst().effects().all())
                .hasSize(6)
                .noneMatch(Effect::matters);
        assertThat(JmhGrid.squeezed(new RunTable(evaluation), true))
                .contains("best keep aeron-udp")
                .doesNotContain("vs best");
    }

    @Test
    void shouldConfirmARowWhoseSelectedCostIsZero() {
        RunFolderBuilder run = new RunFolderBuilder(directory.resolve("run")).transport("aeron-udp", "spin");
        run.manifest()
                .putObject("order")
                .putArray(TuningStage.PARAMETER)
                .add("confirmation")
                .add("screening");
        for (String spec : SPECS) {
            run.transport(spec, "spin")
                    .fork(
                            0,
                            RunFolderBuilder.CLOSED,
                            TuningStage.SCREENING.applyTo(Map.of("transport", spec, "messageBytes", "1024")),
                            "sample",
                            "{\"score\": 1, \"scoreUnit\": \"ns/op\", \"rawDataHistogram\": [[[[9000, 2000]]]]}",
                            "{\"server:alloc.norm\": {\"score\": %d, \"scoreUnit\": \"B/op\", \"rawData\": [[%1$d]]}}"
                                    .formatted(spec.equals(SPECS.getLast()) ? 0 : 64));
        }

        RunEvaluation evaluation = RunEvaluation.of(
                RunReader.read(run.write()), "", new RunChecks(List.of("server:alloc.norm"), 0, false, false));

        assertThat(ParameterGrid.allOf(evaluation).getFirst().finalists())
                .map(RowKey::transport)
                .startsWith(SPECS.getLast());
    }

    @Test
    void shouldCountAFailedRowAgainstItsValue() {
        RunEvaluation evaluation = tune(
                6,
                spec -> spec.contains("8192") && spec.contains("spin")
                        ? Double.NaN
                        : spec.contains("spin") ? 5_000 : 20_000);

        assertThat(JmhGrid.squeezed(new RunTable(evaluation), true))
                .containsPattern("best 'aeron-udp\\?mtu=(1408|4096)&idle=spin")
                .containsPattern("mtu=8192 (1408|4096) invalid \\(");
    }

    @Test
    void shouldNotRecommendAWinnerOfTheScreeningThatFailsLater() {
        String winner = SPECS.getFirst();

        RunEvaluation evaluation = tune(
                8, spec -> spec.equals(winner) ? 5_000 : 10_000, spec -> spec.equals(winner) ? Double.NaN : 10_000);

        assertThat(ParameterGrid.allOf(evaluation).getFirst().effects().all())
                .noneMatch(Effect::matters)
                .anyMatch(effect -> !effect.gaps().isEmpty());
    }

    @ParameterizedTest
    @CsvSource({"0.18, true", "5.6, false"})
    void shouldConfirmAgainstABaselineThatIsACombinationItself(double factor, boolean wins) {
        String baseline = "aeron-udp?mtu=1408";
        String other = "aeron-udp?mtu=8192";
        Random random = new Random(3);
        RunFolderBuilder run = new RunFolderBuilder(directory.resolve("run"))
                .rounds(4, 4)
                .transport("tcp-nio", "spin")
                .transport(baseline, "spin")
                .transport(other, "spin");
        run.manifest().put("schema", Manifest.SCHEMA);
        run.manifest().withObject("/transports/2").put("tunedFrom", baseline);
        run.manifest()
                .putObject("order")
                .putArray(TuningStage.PARAMETER)
                .add("confirmation")
                .add("screening");
        for (int round = 0; round < 4; round++) {
            addFork(run, round, TuningStage.CONFIRMATION, "tcp-nio", 50_000, random);
            for (TuningStage stage : TuningStage.values()) {
                addFork(run, round, stage, baseline, 10_000, random);
                addFork(run, round, stage, other, factor * 10_000, random);
            }
        }

        RunEvaluation evaluation = RunEvaluation.of(RunReader.read(run.write()));

        assertThat(ParameterGrid.allOf(evaluation).get(0).finalists())
                .extracting(RowKey::transport)
                .containsExactly(other);
        assertThat(TuningChoice.allOf(evaluation)).singleElement().satisfies(choice -> {
            assertThat(choice.baseline().key().transport()).isEqualTo(baseline);
            assertThat(choice.winner().isPresent()).isEqualTo(wins);
        });
    }

    @Test
    void shouldExportTheEffectsAndTheChoice() throws IOException {
        Path run = tune(2, spec -> spec.contains("8192") ? 5_000 : 10_000).run().location();
        Path out = directory.resolve("csv");

        CsvExport.write(List.of(new RunArgument("", run)), out, new ExportProgress(line -> {}, () -> 0));

        assertThat(Files.readAllLines(out.resolve("effects.csv")))
                .hasSize(7)
                .anyMatch(line -> line.matches(".*,p50,mtu,1408,8192,idle=\\w+;termLength=\\w+,[12]\\..*,WORSE,.*"));
        assertThat(Files.readAllLines(out.resolve("rows.csv")))
                .filteredOn(line -> line.endsWith(",best"))
                .singleElement()
                .asString()
                .contains("mtu=8192", "confirmation");
        assertThat(Files.readString(out.resolve("charts.csv"))).contains(",effects,");
    }

    @Test
    @Tag("gate")
    @Tag("release")
    void shouldNameAnEffectOrAWinnerInAtMostFivePercentOfTheGridsWithoutAny() {
        int count = 1_000;

        long wrongCount = IntStream.range(0, count)
                .mapToObj(seed -> tune(seed, spec -> 10_000))
                .filter(run -> TuningChoice.allOf(run).get(0).winner().isPresent()
                        || ParameterGrid.allOf(run).get(0).effects().all().stream()
                                .anyMatch(Effect::matters))
                .count();

        assertThat(wrongCount).isLessThanOrEqualTo(count / 20);
    }
}
