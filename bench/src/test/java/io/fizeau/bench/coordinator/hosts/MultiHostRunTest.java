package io.fizeau.bench.coordinator.hosts;

import static org.assertj.core.api.Assertions.assertThat;

import io.fizeau.results.document.ShellCommand;
import java.util.List;
import org.junit.jupiter.api.Test;

class MultiHostRunTest {
    @Test
    void shouldRemoveHostOptionsFromCommandLine() {
        List<String> commandLine = List.of("doctor", "--hosts", "a,b", "--via=ssh", "--debug");

        assertThat(MultiHostRun.withoutHostOptions(commandLine)).containsExactly("doctor", "--debug");
    }

    @Test
    void shouldQuoteShellMetacharacters() {
        assertThat(ShellCommand.quoted(List.of("a=b", "it's", "$HOME", ""))).isEqualTo("a=b 'it'\\''s' '$HOME' ''");
    }
}
