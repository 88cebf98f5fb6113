package io.fizeau.bench.coordinator.runfolder;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.fizeau.bench.common.settings.SecretOptions;
import io.fizeau.bench.common.settings.UserIdentity;
import io.fizeau.results.run.ManifestHost;
import io.fizeau.transports.link.EnvironmentOptions;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.ObjectMapper;

class RedactionTest {
    private static final UserIdentity ALICE = new UserIdentity("alice", "/home/alice");
    private static final Redaction REDACTION =
            Redaction.of(List.of("lab", "lab.example.org", "", "localhost", "tcp"), ALICE);

    @TempDir
    Path runs;

    @Test
    void shouldRedactNamesOnlyAsWholeWords() {
        assertThat(REDACTION.redactText(
                        "alice@lab.example.org:/home/alice/fizeau ran on lab, not in the runner of malice"))
                .isEqualTo("<user>@<host>:~/fizeau ran on <host>, not in the runner of malice");
        assertThat(REDACTION.redactText("localhost /home/alicent")).isEqualTo("localhost /home/alicent");
        assertThat(Redaction.of(List.of(), new UserIdentity("root", "/root")).redactText("root=/dev/vda /root/x"))
                .isEqualTo("root=/dev/vda ~/x");
    }

    @Test
    void shouldRedactWorkingDirectory() {
        final Path here = Path.of("").toAbsolutePath();
        assertThat(REDACTION.redactText("-Dplugins=" + here + "/wire:/opt" + here))
                .isEqualTo("-Dplugins=./wire:/opt" + here);
    }

    @Test
    void shouldPreserveKeysNumbersAndIdentifiers() {
        final String json = REDACTION.redactJson(
                "{\"lab\": \"lab\", \"transport\": \"tcp-nio?dir=/home/alice/x\", \"score\": 0.12345678901234567890, \"n\": [\"x lab\"]}");
        assertThat(json.replaceAll("\\s", ""))
                .isEqualTo(
                        "{\"lab\":\"<host>\",\"transport\":\"tcp-nio?dir=~/x\",\"score\":0.12345678901234567890,\"n\":[\"x<host>\"]}");
    }

    @Test
    void shouldNotRewriteADocumentWithoutSecrets() {
        assumeTrue(
                EnvironmentOptions.read().options().stream()
                        .allMatch(option -> SecretOptions.withoutValue(option).equals(option)),
                "needs an environment without JVM properties and agents");

        assertThat(Redaction.ofSecrets(List.of()).redactJson("{ }")).isEqualTo("{ }");
    }

    @Test
    void shouldRedactTheOptionsOfASpec() {
        assertThat(REDACTION.redactJson("{\"spec\": \"tcp?command=ssh%20lab%20x&address=10.1.2.3:6379\"}"))
                .contains("tcp?command=ssh%20<host>%20x&address=<host>:6379");
    }

    @Test
    void shouldRedactContainerIdAndInitArguments() {
        final String id = "0123456789abcdef".repeat(4);
        final String json = REDACTION.redactJson("{\"cgroup\": \"3:cpuset:/; 0::/docker/" + id + "\", \"jarSha256\": \""
                + id + "\", \"kernelCommandLine\": \"quiet rdinit=/boot/agent init=/x psi=1 -- --token 7\"}");
        assertThat(json)
                .contains("\"3:cpuset:/; 0::/<id>\"", "\"jarSha256\" : \"" + id, "\"quiet psi=1\"")
                .doesNotContain("docker", "agent", "token");
    }

    @Test
    void shouldRedactNamesSplitAcrossWrites() {
        final ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (PrintStream out = new PrintStream(REDACTION.filter(bytes), true, StandardCharsets.UTF_8)) {
            out.print("on la");
            out.println("b");
            out.print("by alice");
        }
        assertThat(bytes.toString(StandardCharsets.UTF_8).lines()).containsExactly("on <host>", "by <user>");
    }

    @Test
    void shouldRedactHostInEveryFile() throws IOException {
        final RunFolder folder = RunFolder.create(runs, Instant.EPOCH, "x", REDACTION);
        folder.writeManifest(RunFolderTest.manifest(
                true, List.of("run", "--server", "lab:4000"), Map.of("hostName", "lab", "kernel", "built by a@lab")));
        folder.addForkFiles(
                0, List.of(Files.writeString(runs.resolve("0-response.hlog"), "#server=lab:4000\n1,2,3,H+lab/\n")));

        try (Stream<Path> files = Files.walk(folder.path())) {
            assertThat(files.filter(Files::isRegularFile))
                    .hasSize(2)
                    .allSatisfy(file -> assertThat(file)
                            .content()
                            .contains("<host>")
                            .doesNotContain("lab:")
                            .doesNotContain("\"lab\""));
        }
        assertThat(folder.histogramDirectory().resolve("000-response.hlog"))
                .content()
                .contains("1,2,3,H+lab/");
    }

    @Test
    void shouldRedactTheHostsOfAManifest() throws IOException {
        final String json =
                new ObjectMapper().writeValueAsString(List.of(new ManifestHost("server", "lab", "", "", false)));

        assertThat(REDACTION.redactJson(json)).contains("<host>").doesNotContain("lab");
    }

    @Test
    void shouldRedactTheNameOfAHostButNotOfATransport() {
        assertThat(REDACTION.redactJson("{\"name\": \"lab\", \"transports\": [{\"name\": \"tcp\"}]}"))
                .contains("tcp")
                .doesNotContain("lab");
    }
}
