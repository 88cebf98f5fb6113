package io.fizeau.bench.coordinator.hosts;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.fizeau.transports.link.BoundedLines;
import io.fizeau.transports.link.namespace.Command;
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
class HostTest {
    @TempDir
    Path directory;

    @ParameterizedTest
    @ValueSource(strings = {"sh", "bash", "zsh", "tcsh", "fish"})
    void shouldPassAScriptUnchangedThroughAnyLoginShell(String shell) throws IOException {
        assumeTrue(Command.find(shell).isPresent(), "needs " + shell);
        String text = "it's \"a\"\n!1 \\\\ \\' $HOME `id` %s é7 {a,b} *";
        ProcessBuilder builder = new ProcessBuilder(shell, "-c", Host.loginCommand("printf %s " + Host.quoted(text)));
        builder.environment().put("HOME", directory.toString());

        assertThat(builder.start().getInputStream())
                .asString(StandardCharsets.UTF_8)
                .endsWith('\n' + text);
    }

    @Test
    void shouldBoundOutputAndEscapeErrors() {
        try (Host host = new Host(Host.HERE, Host.Via.SSH, directory, false)) {
            assertThatThrownBy(() -> host.ask("exec yes")).hasMessageContaining("exceeds the limit");
            assertThatThrownBy(() -> host.ask("exec yes >&2")).hasMessageContaining("exceeds the limit");
            assertThatThrownBy(() -> host.ask("printf '\\377\\033[2J' >&2; exit 1"))
                    .hasMessageEndingWith("\\x1b[2J");
        }
    }

    @Test
    void shouldBoundEachLine() throws IOException {
        byte[] lines = "1234\n5678\n".getBytes(StandardCharsets.UTF_8);

        assertThat(BoundedLines.reader(new ByteArrayInputStream(lines), 4).readLine())
                .isEqualTo("1234");
        assertThatThrownBy(BoundedLines.reader(new ByteArrayInputStream(lines), 3)::readLine)
                .isInstanceOf(IOException.class);
    }

    @Test
    void shouldRejectANameThatIsAnSshOption() {
        assertThatThrownBy(() -> new Host("-Fconfig", Host.Via.SSH, directory, false))
                .hasMessageContaining("not a host name");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "{", "{'name':'other','address':'192.0.2.1'}", "{'name':'box','address':'/etc/x'}"})
    void shouldRejectAnInvalidManifest(String json) {
        assertThatThrownBy(() -> Hosts.checkedManifest("box", json.replace('\'', '"')))
                .hasMessageContaining("invalid host manifest");
    }

    @Test
    void shouldEscapeTheDescriptionOfAHost() {
        assertThat(HostsRun.described("{\"network\":\"\\u001b[2J\"}")).contains("\\x1b[2J");
    }
}
