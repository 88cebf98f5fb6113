package io.fizeau.results.table;

import static org.assertj.core.api.Assertions.assertThat;

import io.fizeau.results.RunFolderBuilder;
import io.fizeau.results.document.OutputFormat;
import io.fizeau.results.run.RunReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.node.ObjectNode;

class RunTableTest {
    @TempDir
    private Path temp;

    @Test
    void shouldShowAWholeRunOnOneScreen() throws Exception {
        final String text = OutputFormat.TEXT.render(
                RunTable.of(RunReader.read(fourTransports(6).write())), true);
        assertThat(text.lines().count()).isLessThanOrEqualTo(30);
        assertThat(text.replace(temp.toString(), "RUN").lines()).allMatch(line -> line.length() <= 100);
        assertThat(text).containsPattern("tcp-blocking +41.0 us .* 4.9x slower");
    }

    @Test
    void shouldReportMissingDataOfInterruptedRun() throws Exception {
        final RunFolderBuilder builder = new RunFolderBuilder(temp)
                .incomplete("interrupted")
                .transport("tcp-nio", "spinning", "reliable")
                .transport("aeron-udp", "spinning", "reliable")
                .transport("aeron-ipc", "spinning", "reliable")
                .unavailable(2, "no room in /dev/shm: 12 MB free, 300 MB needed")
                .closed(0, "tcp-nio", 8000)
                .failed(0, RunFolderBuilder.CLOSED, "aeron-udp", "the server ended with status 1")
                .rounds(6, 0);
        builder.manifest().remove(List.of("build", "host", "jvm"));
        final String text = render(builder, OutputFormat.TEXT);
        assertThat(text)
                .startsWith("*** INCOMPLETE: interrupted, 0 of 6 rounds")
                .contains(
                        "invalid: forks failed",
                        "the server ended with status 1",
                        "aeron-ipc: cannot run here: no room");
    }

    @Test
    void shouldHaveNoVerdictAfterTwoRounds() {
        final String text = render(fourTransports(2), OutputFormat.TEXT);
        assertThat(text).contains("too few rounds").doesNotContain("better");
    }

    @Test
    void shouldShowASingleForkWithoutARange() {
        final String text = render(
                new RunFolderBuilder(temp).transport("tcp-nio", "spinning").closed(0, "tcp-nio", 8310),
                OutputFormat.TEXT);
        assertThat(text.lines()
                        .filter(line -> line.startsWith("tcp-nio"))
                        .findFirst()
                        .orElseThrow())
                .contains("8.31 us ")
                .doesNotContain("8.31-8.31")
                .endsWith("yes");
    }

    @Test
    void shouldShowUnbatchedAndBatchedSends() {
        final String text = render(
                new RunFolderBuilder(temp)
                        .transport("tcp-nio", "spinning")
                        .oneWay(0, "tcp-nio", "each", 203_000)
                        .oneWay(0, "tcp-nio", "batched", 88e6),
                OutputFormat.TEXT);
        assertThat(text)
                .containsPattern("sends=each\\ntcp-nio +203k/s")
                .containsPattern("sends=batched\\ntcp-nio +88.0M/s +2820 MB/s");
    }

    @Test
    void shouldSeparateRowsThatDifferInOtherParameters() {
        final RunFolderBuilder builder = new RunFolderBuilder(temp).transport("tcp-nio", "spinning");
        final String primary = "{\"score\": 1, \"scoreUnit\": \"ns/op\", \"rawDataHistogram\": [[[[9000, 2000]]]]}";
        for (final String server : List.of("process", "thread")) {
            final Map<String, String> params =
                    Map.of("transport", "tcp-nio", "messageBytes", "32", "server", server, "serverCpu", "auto");
            builder.fork(0, RunFolderBuilder.CLOSED, params, "sample", primary);
            builder.fork(0, "a.b.SecurityBenchmark.closed", params, "sample", primary);
        }
        assertThat(render(builder, OutputFormat.TEXT))
                .containsSubsequence(
                        "Round trip ",
                        "32 B, server=process\n",
                        "32 B, server=thread\n",
                        "Security, round trip ",
                        "32 B, server=thread\n");
    }

    @Test
    void shouldShowRunThatWasKilledBeforeWritingManifest() throws IOException {
        final Path folder =
                new RunFolderBuilder(temp).closed(0, "tcp-nio", 8310).write();
        Files.delete(folder.resolve("manifest.json"));
        final String text = OutputFormat.TEXT.render(RunTable.of(RunReader.read(folder)), false);
        assertThat(text).contains("INCOMPLETE: manifest.json is missing").containsPattern("tcp-nio +8.31 us");
    }

    @Test
    void shouldTolerateMalformedManifestFields() throws IOException {
        final Path folder = fourTransports(1).write();
        final ObjectMapper json = new ObjectMapper();
        final ObjectNode whole =
                (ObjectNode) json.readTree(folder.resolve("manifest.json").toFile());
        whole.propertyNames().forEach(field -> {
            if (!field.equals("schema") && !field.equals("forks")) {
                for (final String replacement : List.of("null", "\"text\"", "7", "[]", "{}", "[{}]")) {
                    try {
                        final ObjectNode part = whole.deepCopy();
                        part.set(field, json.readTree(replacement));
                        Files.writeString(folder.resolve("manifest.json"), part.toString());
                        for (final OutputFormat format : OutputFormat.values()) {
                            assertThat(format.render(RunTable.of(RunReader.read(folder)), false))
                                    .as(field + " = " + replacement)
                                    .contains("tcp-nio");
                        }
                    } catch (final IOException e) {
                        throw new IllegalStateException(e);
                    }
                }
            }
        });
    }

    @Test
    void shouldShowCensoredLatenciesAsLowerBounds() {
        final String text = render(
                new RunFolderBuilder(temp)
                        .transport("tcp-nio", "spinning", "reliable")
                        .transport("udp", "spinning")
                        .openLoop(0, "tcp-nio", "10k", 1_000, 1_000, 0, 9_000, 30_000)
                        .openLoop(0, "udp", "10k", 1_000, 980, 20, 8_000, 1e9),
                OutputFormat.TEXT);
        assertThat(text).containsPattern("tcp-nio +1000/s +9.00 us +30.0 us +60.0 us +1.00 s +1.00 us +0 .*yes");
        assertThat(text).containsPattern("udp +1000/s +8.00 us +>=1.00 s +>=2.00 s +1.00 s +1.00 us +20 .*yes \\[1\\]");
    }

    @Test
    void shouldMarkValueAsUncertainIfTheForksHaveFewSamples() {
        final String text = render(
                new RunFolderBuilder(temp)
                        .transport("tcp-nio", "spinning")
                        .closed(0, "tcp-nio", "32", "[[10000, 750], [72000, 50]]")
                        .closed(1, "tcp-nio", "32", "[[10000, 120], [90800000, 3]]"),
                OutputFormat.TEXT);
        assertThat(text).containsPattern("tcp-nio +10.0 us .* ~72.0 us ").containsIgnoringWhitespaces("~: uncertain");
    }

    @Test
    void shouldCensorOnlyPercentilesAmongMissingMessages() {
        final String text = render(
                new RunFolderBuilder(temp)
                        .transport("udp", "spinning")
                        .openLoop(0, "udp", "10k", 10_000, 9_999, 1, 8_000, 30_000)
                        .openLoop(0, "udp", "20k", 10_000, 9_900, 100, 8_000, 30_000)
                        .openLoop(0, "udp", "30k", 10_000, 9_899, 101, 8_000, 1e9),
                OutputFormat.TEXT);
        assertThat(text).containsPattern("10k msg/s\\nudp +1000/s +8.00 us +30.0 us +>=60.0 us");
        assertThat(text).containsPattern("20k msg/s\\nudp +1000/s +8.00 us +30.0 us +>=60.0 us");
        assertThat(text).containsPattern("30k msg/s\\nudp +1000/s +8.00 us +>=1.00 s +>=2.00 s");
    }

    @Test
    void shouldCallTheTailALowerBoundIfOneForkIsCensored() {
        final String text = render(
                new RunFolderBuilder(temp)
                        .transport("udp", "spinning")
                        .openLoop(0, "udp", "10k", 1_000, 1_000, 0, 8_000, 30_000)
                        .openLoop(1, "udp", "10k", 1_000, 1_000, 0, 8_000, 40_000)
                        .openLoop(2, "udp", "10k", 1_000, 980, 20, 8_000, 1e9),
                OutputFormat.TEXT);
        assertThat(text).containsPattern("udp +1000/s +8.00 us +>=1.00 s ");
    }

    @Test
    void shouldShowLowerBoundsIfRateWasNotReached() {
        final String text = render(
                new RunFolderBuilder(temp)
                        .transport("tcp-nio", "spinning", "reliable")
                        .openLoop(0, "tcp-nio", "10k", 2_000, 1_000, 0, 9_000, 30_000),
                OutputFormat.TEXT);
        assertThat(text).containsPattern("tcp-nio +1000/s +>=9.00 us +>=30.0 us .* 1000 +invalid: .*NO \\[1\\]");
        assertThat(text).contains("invalid: saturated", "are lower bounds");
    }

    @Test
    void shouldWriteMissingJsonValuesAsNull() throws IOException {
        final JsonNode json = new ObjectMapper().readTree(render(fourTransports(2), OutputFormat.JSON));
        assertThat(json.path("schema").asString()).isEqualTo("fizeau.table/2");
        final JsonNode udp = json.path("records")
                .valueStream()
                .filter(record -> record.path("variant").asString().equals("aeron-udp"))
                .findFirst()
                .orElseThrow();
        assertThat(udp.path("verdict").asString()).isEqualTo("TOO_FEW_ROUNDS");

        assertThat(udp.path("valid").asBoolean()).isTrue();
    }

    @Test
    void shouldWriteMarkdownTables() {
        final String text = render(fourTransports(6), OutputFormat.MARKDOWN);
        assertThat(text).contains("| Round trip | p50 | range |").contains("| :-- | --: | :-- |");
        assertThat(text).containsPattern("\\| tcp-nio \\| 8\\.\\d\\d us \\|");
    }

    /** Returns a run of four transports whose medians vary slightly between rounds. */
    private RunFolderBuilder fourTransports(final int rounds) {
        final RunFolderBuilder builder = new RunFolderBuilder(temp)
                .transport("tcp-nio", "spinning", "reliable", "ordered", "cross-host")
                .transport("aeron-udp", "spinning", "reliable", "ordered", "cross-host")
                .transport("aeron-ipc", "spinning", "reliable", "ordered")
                .transport("tcp-blocking", "blocking", "reliable", "ordered", "cross-host");
        for (int round = 0; round < rounds; round++) {
            builder.closed(round, "tcp-nio", 8300 + 50 * (round % 3))
                    .closed(round, "aeron-udp", 7000 + 100 * (round % 2))
                    .closed(round, "aeron-ipc", 150 + 10 * (round % 2))
                    .closed(round, "tcp-blocking", 41_000);
            if (round % 2 == 0) {
                builder.oneWay(round, "tcp-nio", "batched", 88e6).oneWay(round, "aeron-udp", "batched", 12.9e6);
            }
        }
        return builder.rounds(rounds, rounds);
    }

    private String render(final RunFolderBuilder builder, final OutputFormat format) {
        return format.render(RunTable.of(RunReader.read(builder.write())), false)
                .replace(temp.toString(), "RUN");
    }
}
