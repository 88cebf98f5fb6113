package io.fizeau.bench.coordinator.hosts;

import static org.assertj.core.api.Assertions.assertThat;

import io.fizeau.results.document.ShellCommand;
import java.util.List;
import org.junit.jupiter.api.Test;

class MultiHostRunTest {

    @Test
    void shouldQuoteShellMetacharacters() {
        assertThat(ShellCommand.quoted(List.of("a=b", "it's", "$HOME", ""))).isEqualTo("a=b 'it'\\''s' '$HOME' ''");
    }
}
