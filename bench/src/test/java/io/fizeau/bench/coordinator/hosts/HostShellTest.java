package io.fizeau.bench.coordinator.hosts;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.fizeau.results.document.ShellCommand;
import io.fizeau.transports.link.LineLimitInputStream;
import io.fizeau.transports.link.namespace.SystemCommand;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Timeout(60)
class HostShellTest {
    @TempDir
    Path directory;

    @ParameterizedTest
    @ValueSource(strings = {"sh", "bash", "zsh", "tcsh", "fish"})
    void shouldPassAScriptUnchangedThroughAnyLoginShell(String shell) throws IOException {
        assumeTrue(SystemCommand.find(shell).isPresent(), "needs " + shell);
        String text = "it's \"a\"\n!1 \\\\ \\' $HOME `id` %s é7 {a,b} *";
        ProcessBuilder builder =
                new ProcessBuilder(shell, "-c", HostShell.loginCommand("printf %s " + ShellCommand.quoted(text)));
        builder.environment().put("HOME", directory.toString());

        assertThat(builder.start().getInputStream())
                .asString(StandardCharsets.UTF_8)
                .endsWith('\n' + text);
    }

    @Test
    void shouldBoundOutputAndEscapeErrors() {
        try (HostShell host = new HostShell(HostShell.LOCALHOST, RemoteLauncher.SSH, directory, false)) {
            assertThatThrownBy(() -> host.query("exec yes")).hasMessageContaining("exceeds the limit");
            assertThatThrownBy(() -> host.query("exec yes >&2")).hasMessageContaining("exceeds the limit");
            assertThatThrownBy(() -> host.query("printf '\\377\\033[2J' >&2; exit 1"))
                    .hasMessageEndingWith("\\x1b[2J");
        }
    }

    @Test
    void shouldBoundEachLine() throws IOException {
        byte[] lines = "1234\n5678\n".getBytes(StandardCharsets.UTF_8);

        assertThat(LineLimitInputStream.reader(new ByteArrayInputStream(lines), 4)
                        .readLine())
                .isEqualTo("1234");
        assertThatThrownBy(LineLimitInputStream.reader(new ByteArrayInputStream(lines), 3)::readLine)
                .isInstanceOf(IOException.class);
    }

    @Test
    void shouldRejectANameThatIsAnSshOption() {
        assertThatThrownBy(() -> new HostShell("-Fconfig", RemoteLauncher.SSH, directory, false))
                .hasMessageContaining("not a host name");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "{", "{'name':'other','address':'192.0.2.1'}", "{'name':'box','address':'/etc/x'}"})
    void shouldRejectAnInvalidManifest(String json) {
        assertThatThrownBy(() -> HostGroup.checkedManifest("box", json.replace('\'', '"')))
                .hasMessageContaining("invalid host manifest");
    }

    @Test
    void shouldEscapeTheDescriptionOfAHost() {
        assertThat(MultiHostRun.describe("{\"network\":\"\\u001b[2J\"}")).contains("\\x1b[2J");
    }
}
