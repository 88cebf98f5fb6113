package io.fizeau.results.grid;

import static org.assertj.core.api.Assertions.assertThat;

import io.fizeau.results.RunFolderBuilder;
import io.fizeau.results.compare.RunEvaluation;
import io.fizeau.results.document.OutputFormat;
import io.fizeau.results.run.Manifest;
import io.fizeau.results.run.RowKey;
import io.fizeau.results.run.RunArgument;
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
import java.util.StringJoiner;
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
        SPECS.forEach(spec -> addFork(run, 0, TuningStage.SCREENING, spec, truthNs.applyAsDouble(spec), random));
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
        String primary = "{\"score\": 1, \"scoreUnit\": \"ns/op\", \"rawDataHistogram\": [[[["
                + Math.round(truthNs * Math.exp(0.05 * random.nextGaussian())) + ", 2000]]]]}";
        run.fork(
                round,
                RunFolderBuilder.CLOSED,
                stage.applyTo(Map.of("transport", spec, "messageBytes", "1024")),
                "sample",
                primary);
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
                .containsPattern("idle +spin +sleep is 8\\dx slower.*\n +mtu +8192 .*\n +termLength +unknown ")
                .containsSubsequence("effect on p50", "confirmation", "screening: 4 of 27")
                .doesNotContain("#1", "invalid");
        assertThat(text.replace(directory.toString(), "runs").lines())
                .hasSizeLessThanOrEqualTo(28)
                .allMatch(line -> line.length() <= 100);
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
                .anyMatch(line -> line.matches(".*,p50,mtu,1408,8192,,[12]\\..*,WORSE,.*"));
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
                                .anyMatch(effect ->
                                        effect.matters() || effect.interaction().isPresent()))
                .count();

        assertThat(wrongCount).isLessThanOrEqualTo(count / 20);
    }

    @Test
    void shouldShowTheEffectsOfTheParametersOfAJmhFile() throws IOException {
        Random random = new Random(1);
        StringJoiner results = new StringJoiner(",", "[", "]");
        for (String map : List.of("hash", "tree")) {
            for (int size : List.of(10, 1000)) {
                double score = (map.equals("tree") ? 3 : 1) * size;
                results.add("{\"benchmark\": \"a.Maps.get\", \"mode\": \"avgt\", \"params\": {\"map\": \"" + map
                        + "\", \"size\": \"" + size + "\"}, \"primaryMetric\": {\"score\": " + score
                        + ", \"scoreUnit\": \"ns/op\", \"rawData\": "
                        + random.doubles(3, 0.99 * score, 1.01 * score)
                                .mapToObj(List::of)
                                .toList() + "}}");
            }
        }
        Path file = Files.writeString(directory.resolve("jmh.json"), results.toString());

        assertThat(OutputFormat.TEXT.render(RunTable.of(RunReader.read(file)), true))
                .containsPattern("size +10 +1000 is (99|10[01])x slower.*\n +map +hash +tree is 3\\.0x slower");
    }
}
