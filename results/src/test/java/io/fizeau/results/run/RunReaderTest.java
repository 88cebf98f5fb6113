package io.fizeau.results.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.fizeau.results.RunFolderBuilder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RunReaderTest {
    @TempDir
    private Path temp;

    @Test
    void shouldReadARunFolder() {
        final Run run = RunReader.read(new RunFolderBuilder(temp)
                .transport("tcp-nio", "spinning", "reliable", "ordered")
                .transport("tcp-nio?wait=select", "blocking")
                .closed(0, "tcp-nio", 8000)
                .closed(0, "tcp-nio?wait=select", 40_000)
                .closed(1, "tcp-nio", 8200)
                .skipped("aeron-ipc", "no time")
                .write());
        assertThat(run.problems()).isEmpty();
        assertThat(run.rows()).hasSize(2);
        assertThat(run.rows().get(0).successfulForks()).hasSize(2);
        assertThat(run.rows().get(0).mode()).isEqualTo("sample");
        assertThat(run.manifest().transport("tcp-nio").orElseThrow().guarantees())
                .containsExactly("reliable", "ordered");
        assertThat(run.manifest().transport("tcp-nio?wait=select").orElseThrow().waitStrategy())
                .isEqualTo("blocking");
        assertThat(run.manifest().skipped()).containsExactly(new SkippedTransport("aeron-ipc", "no time"));
    }

    @Test
    void shouldMarkForkWithMissingFileAsFailed() throws IOException {
        final Path folder = new RunFolderBuilder(temp)
                .transport("tcp-nio", "spinning")
                .closed(0, "tcp-nio", 8000)
                .closed(1, "tcp-nio", 8000)
                .write();
        Files.delete(folder.resolve("jmh/001.json"));
        final Run run = RunReader.read(folder);
        assertThat(run.problems()).containsExactly("jmh/001.json: no such file");
        assertThat(run.rows().get(0).successfulForks()).hasSize(1);
        assertThat(run.rows().get(0).forks().get(1).entry().reason()).isEqualTo("jmh/001.json: no such file");
    }

    @Test
    void shouldReadTheForksOfAFolderWithoutManifestAsAnIncompleteRun() throws IOException {
        final Path folder = new RunFolderBuilder(temp)
                .closed(0, "tcp-nio", 8000)
                .closed(1, "tcp-nio", 8100)
                .write();
        Files.delete(folder.resolve("manifest.json"));
        Files.writeString(folder.resolve("jmh/001.json"), "[{\"bench");
        final Run run = RunReader.read(folder);
        assertThat(run.manifest().complete()).isFalse();
        assertThat(run.manifest().incompleteReason()).isEqualTo("manifest.json is missing");
        assertThat(run.rows()).hasSize(1);
        assertThat(run.problems()).hasSize(1);
    }

    @Test
    void shouldMakeARowOfEachEntryOfAPlainJmhFile() throws IOException {
        final Path file = Files.writeString(temp.resolve("jmh-result.json"), """
                [{"benchmark": "a.B.c", "mode": "avgt", "params": {"n": "1"},
                  "primaryMetric": {"score": 2.0, "scoreUnit": "us/op", "rawData": [[1.0], [2.0], [3.0]]}}]""");
        final Run run = RunReader.read(file);
        assertThat(run.hasManifest()).isFalse();
        assertThat(run.rows().get(0).forks()).hasSize(3);
        assertThat(run.rows().get(0).forks().get(2).primary().orElseThrow().median())
                .isEqualTo(3);
    }

    @Test
    void shouldReportInvalidInputInOneLine() throws IOException {
        assertRejected(temp.resolve("nowhere"), "no such run folder or file");
        assertRejected(
                Files.createDirectory(temp.resolve("empty")),
                "is not a run folder: it contains neither manifest.json nor jmh/*.json");
        assertRejected(file("text.json", "hello"), "is not JSON: syntax error in line 1");
        assertRejected(file("blank.json", "  \n"), "is empty");
        assertRejected(
                file("half.json", "[{\"benchmark\": \"a\",\n \"mode\""),
                "is truncated: the JSON ends unexpectedly in line 2");
        assertRejected(
                file("two.json", "[] {}"), "is not a JMH result: unexpected content in line 1, after the JSON array");
        assertRejected(file("object.json", "{}"), "is not a JMH result: a JSON array was expected");
        assertRejected(
                file("none.json", "[]"),
                "contains no result: JMH writes an empty JSON array if every benchmark failed");
        assertRejected(
                file("other.json", "[1]"), "is not a JMH result: entry 0 lacks \"benchmark\" or \"primaryMetric\"");
        assertRejected(
                file("forkless.json", "[{\"benchmark\": \"a.B.c\", \"primaryMetric\": {\"score\": 1}}]"),
                "B.c: has a score of 1.0  but no rawData, so its forks are unknown");
        Files.write(temp.resolve("binary.json"), new byte[] {(byte) 0xff, (byte) 0xfe, 0});
        assertRejected(temp.resolve("binary.json"), "is not JSON: it is not UTF-8 text");
    }

    @Test
    void shouldReportInvalidManifestInOneLine() throws IOException {
        final Path manifest = temp.resolve("manifest.json");
        assertManifestRejected(
                manifest,
                "{\"schema\": \"fizeau.manifest/99\"}",
                "has schema \"fizeau.manifest/99\", but this version reads only the released ones up to \""
                        + Manifest.SCHEMA + "\": use a newer Fizeau");
        assertManifestRejected(manifest, "{}", "names no schema; this version reads \"" + Manifest.SCHEMA + '"');
        assertManifestRejected(manifest, "{\"schema\": \"fiz", "is truncated: the JSON ends unexpectedly in line 1");
        assertManifestRejected(
                manifest,
                "{\"schema\": \"fizeau.manifest/3\", \"complete\": false, \"incompleteReason\": \"interrupted\"}",
                "lists no forks: nothing was measured (interrupted)");
        assertManifestRejected(
                manifest,
                "{\"schema\": \"fizeau.manifest/3\"}\n{}",
                "contains more than one JSON document: the second starts in line 2");
    }

    private void assertManifestRejected(final Path manifest, final String content, final String problem)
            throws IOException {
        Files.writeString(manifest, content);
        assertThatThrownBy(() -> RunReader.read(temp))
                .isInstanceOf(ResultsException.class)
                .hasMessage(manifest + ": " + problem);
    }

    private static void assertRejected(final Path location, final String problem) {
        assertThatThrownBy(() -> RunReader.read(location))
                .isInstanceOf(ResultsException.class)
                .hasMessage(location + ": " + problem);
    }

    private Path file(final String name, final String content) throws IOException {
        return Files.writeString(temp.resolve(name), content);
    }
}
