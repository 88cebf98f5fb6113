package io.fizeau.results.table;

import static org.assertj.core.api.Assertions.assertThat;

import io.fizeau.results.RunFolderBuilder;
import io.fizeau.results.RunResults;
import io.fizeau.results.document.OutputFormat;
import io.fizeau.results.run.ForkFinding;
import io.fizeau.results.run.Notes;
import io.fizeau.results.run.RunReader;
import io.fizeau.results.validity.Validity;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

class SweepTableTest {
    @TempDir
    private Path directory;

    private RunFolderBuilder builder;

    @BeforeEach
    void setUp() {
        builder = new RunFolderBuilder(directory).transport("tcp-nio", "spinning", "reliable");
        builder.manifest().put("preset", "sweep");
    }

    @Test
    void shouldShowLatencyVersusLoadAndMaxRateWithBracket() {
        fork(0, "8000", 20_000, 60_000, "pass", "");
        fork(1, "16000", 40_000, 400_000, "fail", "p99 400.0 us, limit p99=100us");
        fork(2, "11310", 21_000, 80_000, "pass", "");
        fork(3, "11310", 23_000, 120_000, "fail", "p99 120.0 us, limit p99=100us");
        fork(4, "32000", 90_000, 900_000, "fail", "sent 61.0 % of the rate");
        sweep("INCONSISTENT", 8_000, 16_000.0, "p99 400.0 us, limit p99=100us");

        final String text = OutputFormat.TEXT.render(table(), true);

        assertThat(text).startsWith("Fizeau 1.0 on 2 CPUs (A), JDK 17.0.15, loopback. 2 min.\nlimit     p99=100us\n");
        assertThat(text).contains("tcp-nio, 32 B\n");
        assertThat(text.lines().filter(line -> line.matches(" *(8000|11.31k|16k|32k) .*")))
                .hasSize(4)
                .satisfiesExactly(
                        line -> assertThat(line).contains("20.0 us", "60.0 us", " 1  pass"),
                        line -> assertThat(line).contains("22.0 us", "inconsistent: p99 120.0 us"),
                        line -> assertThat(line).contains("fail: p99 400.0 us, limit p99=100us"),
                        line -> assertThat(line).contains("900 us", "fail: sent 61.0 %"));
        assertThat(text.replaceAll("\\s+", " "))
                .contains(
                        "max rate 8000/s: 8000/s was sustained by all forks, 16k/s failed in all (last fork: p99 400.0 us, limit p99=100us)")
                .contains("may be up to 100 % higher", "p99 120.0 us, limit p99=100us in 1 of 2 forks");
    }

    @Test
    void shouldReportLoadGeneratorAsBottleneck() {
        fork(0, "8000", 20_000, 60_000, "pass", "");
        sweep("FOUND", 8_000, 8_400.0, "any wording").put("generatorLimited", true);

        assertThat(table().isValid()).isTrue();
        assertThat(OutputFormat.TEXT.render(table(), true)).contains("harness is the");
    }

    @Test
    void shouldReportNoSustainedRateAndInterruptedSweep() {
        fork(0, "1000", 20_000, 60_000, "fail", "p99 60.0 us, limit p99=10us");
        sweep("NONE_SUSTAINED", 0, 1_000.0, "p99 60.0 us, limit p99=10us");
        assertThat(OutputFormat.TEXT.render(table(), true).replaceAll("\\s+", " "))
                .contains(
                        "max rate none: no rate was sustained by all forks, and all forks failed at 1000/s and above (last fork: p99 60.0 us");

        builder.failed(1, RunFolderBuilder.OPEN_LOOP, "tcp-nio", "interrupted").note(Notes.INTERRUPTED.name(), "true");
        ((ObjectNode) builder.manifest().at("/forks/1"))
                .set("params", builder.manifest().at("/forks/0/params"));
        builder.incomplete("interrupted after 1 forks");
        sweep("UNFINISHED", 0, null, "");
        assertThat(OutputFormat.TEXT.render(table(), true))
                .startsWith("*** INCOMPLETE: interrupted after 1 forks ***")
                .contains("not found yet: no rate sustained")
                .doesNotContainIgnoringCase("invalid");
    }

    @Test
    void shouldNotReportInvalidRateAsMax() throws Exception {
        fork(0, "8000", 20_000, 60_000, "pass", "");
        fork(1, "16000", 21_000, 70_000, "pass", "");
        builder.note("allowedCpus", "0").note("clientWaits", "spin").note("serverWaits", "spin");
        fork(2, "32000", 90_000, 900_000, "fail", "sent 61.0 % of the rate");
        sweep("FOUND", 16_000, 32_000.0, "sent 61.0 % of the rate");

        assertThat(table().isValid()).isTrue();
        final String text = OutputFormat.TEXT.render(table(), true);
        assertThat(text.lines().filter(line -> line.matches(" *(8000|16k|32k) .*")))
                .satisfiesExactly(
                        line -> assertThat(line).endsWith(" 1  pass"),
                        line -> assertThat(line).endsWith(" 1  INVALID, pass"),
                        line -> assertThat(line).contains(" 1  fail: sent 61.0 %"));
        assertThat(text.replaceAll("\\s+", " "))
                .contains("max rate 8000/s is the highest valid rate; 16k/s was sustained by all forks, but is"
                        + " INVALID; 32k/s failed in all")
                .contains(
                        "invalid tcp-nio, 32 B, at 16k/s: 2 spinning threads (1 client, 1 server) on 1 CPU: use more CPUs, or a wait strategy that blocks");
        assertThat(OutputFormat.CSV
                        .render(table(), true)
                        .lines()
                        .skip(2)
                        .findFirst()
                        .orElseThrow())
                .contains(",pass,,8000,32000,FOUND,1,false,false,CPUS_OVERSUBSCRIBED,");
        final JsonNode curve = new ObjectMapper()
                .readTree(OutputFormat.JSON.render(table(), true))
                .path("curves")
                .path(0);
        assertThat(curve.path("maxSustainedPerSecond").asDouble()).isEqualTo(8_000);
        assertThat(curve.path("points").path(1).path("valid").asBoolean(true)).isFalse();

        sweep("FOUND", 0, 32_000.0, "");
        assertThat(table().isValid()).isFalse();
    }

    @Test
    void shouldFindNoRateIfAllSustainedRatesAreInvalid() {
        fork(0, "8000", 20_000, 60_000, "pass", "");
        builder.note("clientWaits", "spin").note("serverWaits", "spin").note("allowedCpus", "0");
        sweep("NO_LIMIT", 8_000, null, "");

        assertThat(RunResults.read(builder.write()).exitStatus(line -> {})).isEqualTo(3);
        assertThat(OutputFormat.TEXT.render(table(), true).replaceAll("\\s+", " "))
                .contains("max rate no valid rate: 8000/s was sustained by all forks, but is INVALID")
                .contains(
                        "2 spinning threads (1 client, 1 server) on 1 CPU: use more CPUs, or a wait strategy that blocks");
    }

    @Test
    void shouldNotInvalidateFailedRateForItsOverload() {
        fork(0, "8000", 20_000, 60_000, "pass", "");
        builder.openLoop(1, "tcp-nio", "16000", 10_000, 6_000, 0, 20_000, 60_000);
        builder.note("sweep", "fail").note("sweepReason", "sent 61.0 % of the rate");
        sweep("FOUND", 8_000, 16_000.0, "sent 61.0 % of the rate");
        assertThat(table().isValid()).isTrue();
        assertThat(OutputFormat.TEXT.render(table(), true))
                .contains("8000/s: 8000/s was sustained")
                .doesNotContainIgnoringCase("invalid");
    }

    @Test
    void shouldExportASaturatedStepAsInvalidWithAValidOutcome() throws IOException {
        fork(0, "8000", 20_000, 60_000, "pass", "");
        builder.openLoop(1, "tcp-nio", "16000", 10_000, 6_000, 0, 20_000, 60_000);
        builder.note("sweep", "fail").note("sweepReason", "sent 61.0 % of the rate");
        sweep("FOUND", 8_000, 16_000.0, "sent 61.0 % of the rate");
        final SweepTable table = table();

        assertThat(table.run().rows())
                .extracting(row -> Validity.of(table.run(), row).isValid())
                .containsExactly(true, false);
        assertThat(new ObjectMapper()
                        .readTree(OutputFormat.JSON.render(table, true))
                        .at("/curves/0/points"))
                .extracting(point -> point.path("valid") + " " + point.path("outcomeValid"))
                .containsExactly("true true", "false true");
        assertThat(OutputFormat.CSV.render(table, true).lines().toList().get(2))
                .contains(",FOUND,1,false,false,SATURATED")
                .endsWith(",true");
    }

    @Test
    void shouldShowTheFindingThatExplainsAFailedRate() throws IOException {
        fork(0, "8000", 20_000, 60_000, "pass", "");
        fork(1, "16000", 40_000, 400_000, "fail", "saturated");
        sweep("FOUND", 8_000, 16_000.0, "saturated");
        Path file = builder.write().resolve("jmh/001.json");
        Files.writeString(
                file,
                Files.readString(file)
                        .replace(
                                "\"response:p50\"",
                                "\"cgroup:throttled\": {\"score\": 0.5, \"scoreUnit\": \"fraction\", \"rawData\": [[0.5]]}, \"response:p50\""));

        assertThat(OutputFormat.TEXT
                        .render(SweepTable.of(RunReader.read(directory)), true)
                        .replaceAll("\\s+", " "))
                .containsPattern("at 16k/s: .*throttled");
    }

    @Test
    void shouldReportTransportThatFailedTck() {
        builder.tck(0, "FAILED", "loses messages");
        fork(0, "1000", 20_000, 60_000, "pass", "");
        sweep("NO_LIMIT", 1_000, null, "");

        assertThat(table().isValid()).isFalse();
        assertThat(OutputFormat.TEXT.render(table(), true))
                .contains("invalid   tcp-nio, 32 B: conformance tests failed: loses messages");
        assertThat(OutputFormat.MARKDOWN.render(table(), false)).contains("| offered/s |", "- max rate: over 1000/s");
    }

    @Test
    void shouldFailIfAFailedRateCorruptedMessages() {
        fork(0, "8k", 20_000, 60_000, "pass", "");
        fork(1, "16k", 40_000, 400_000, "fail", "1 message corrupt");
        sweep("FOUND", 8_000, 16_000.0, "1 message corrupt");
        assertThat(RunResults.read(builder.write()).exitStatus(line -> {})).isZero();

        builder.finding(ForkFinding.deliveryFault("the transport corrupts messages"));
        assertThat(RunResults.read(builder.write()).exitStatus(line -> {})).isOne();
    }

    @Test
    void shouldWriteCsvAndJson() throws Exception {
        fork(0, "8k", 20_000, 60_000, "pass", "");
        fork(1, "16k", 40_000, 400_000, "fail", "sent 61.0 % of the rate");
        sweep("FOUND", 8_000, 8_300.0, "sent 61.0 % of the rate");

        assertThat(OutputFormat.CSV.render(table(), true).lines())
                .satisfiesExactly(
                        header -> assertThat(header).startsWith("label,complete,variant,transport"),
                        line -> assertThat(line)
                                .startsWith("test,true,,tcp-nio,,32,,")
                                .contains(",20000,60000,", ",1,0,0,pass,,8000,8300,FOUND"),
                        line -> assertThat(line)
                                .contains(",16000,", ",0,1,0,fail,sent 61.0 % of the rate,8000,8300,FOUND"));
        final JsonNode curve = new ObjectMapper()
                .readTree(OutputFormat.JSON.render(table(), true))
                .path("curves")
                .path(0);
        assertThat(curve.path("maxSustainedPerSecond").asDouble()).isEqualTo(8_000);
        assertThat(curve.path("points")).hasSize(2);
        assertThat(curve.path("points").path(0).path("p99Ns").path("value").asDouble())
                .isEqualTo(60_000);
        assertThat(curve.path("points").path(1).path("p99Ns").path("value").asDouble())
                .isEqualTo(400_000);
    }

    @ParameterizedTest
    @CsvSource({"800, 830, DISAGREE", "7900, 8200, agree"})
    void shouldUseAllPartsAndReportWhetherTheyAgree(final double sustained, final double failed, final String agreement)
            throws IOException {
        Files.writeString(directory.resolve("job.json"), "{\"parts\": 2}");
        writePart(0, 8_000, 8_300);
        writePart(1, sustained, failed);

        final SweepTable table = SweepTable.of(RunReader.read(directory));

        assertThat(table.curves()).singleElement().satisfies(curve -> {
            assertThat(curve.maxSustainedPerSecond()).isEqualTo(sustained);
            assertThat(curve.points()).hasSize(2);
        });
        assertThat(OutputFormat.TEXT.render(table, true))
                .containsIgnoringWhitespaces(
                        "The 2 parts " + agreement, "part 0 sustained 8000/s and failed at 8300/s");
    }

    private void writePart(final int part, final double sustained, final double failed) {
        builder = new RunFolderBuilder(directory.resolve("parts/" + part + "/run")).transport("tcp-nio", "spinning");
        fork(0, Long.toString((long) sustained), 20_000, 60_000, "pass", "");
        sweep("FOUND", sustained, failed, "");
        builder.write();
    }

    @Test
    void shouldSeparateAndNameVariantsAndImpairments() {
        final ArrayNode brackets = builder.manifest().putObject("sweep").putArray("brackets");
        for (final String variant : List.of("g1", "zgc")) {
            for (final String impair : List.of("delay=1ms", "delay=9ms")) {
                builder.useVariant(variant);
                fork(0, "1000", 20_000, 60_000, "pass", "");
                final ObjectNode params = ((ObjectNode) builder.manifest().at("/forks/" + brackets.size() + "/params"))
                        .put("impair", impair);
                brackets.addObject()
                        .put("sustainedPerSecond", 1_000)
                        .set("params", params.deepCopy().without("rate"));
            }
        }

        assertThat(table().curves())
                .allMatch(curve ->
                        curve.points().size() == 1 && curve.points().get(0).forkCount() == 1)
                .extracting(curve -> curve.name() + ", " + curve.scenario())
                .containsExactly(
                        "g1: tcp-nio, 32 B, delay=1ms",
                        "g1: tcp-nio, 32 B, delay=9ms",
                        "zgc: tcp-nio, 32 B, delay=1ms",
                        "zgc: tcp-nio, 32 B, delay=9ms");
    }

    private SweepTable table() {
        return SweepTable.of(RunReader.read(builder.write()));
    }

    private void fork(
            final int round,
            final String rate,
            final double p50Ns,
            final double p99Ns,
            final String verdict,
            final String reason) {
        builder.openLoop(round, "tcp-nio", rate, 10_000, 10_000, 0, p50Ns, p99Ns);
        final ArrayNode forks = (ArrayNode) builder.manifest().get("forks");
        ((ObjectNode) forks.get(forks.size() - 1))
                .putObject("notes")
                .put("sweep", verdict)
                .put("sweepReason", reason);
    }

    /** Adds the sweep to the manifest, and returns its only bracket. */
    private ObjectNode sweep(
            final String state, final double sustained, final @Nullable Double failed, final String reason) {
        final ObjectNode params = (ObjectNode)
                builder.manifest().get("forks").get(0).get("params").deepCopy();
        params.remove("rate");
        final ObjectNode sweep = builder.manifest().putObject("sweep");
        sweep.putArray("slo").add("p99=100us");
        sweep.put("precision", 0.05).put("repeats", 3);
        final ObjectNode bracket = sweep.putArray("brackets").addObject();
        bracket.set("params", params);
        return bracket.put("sustainedPerSecond", sustained)
                .put("failedPerSecond", failed)
                .put("state", state)
                .put("reason", reason);
    }
}
