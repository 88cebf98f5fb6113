package io.fizeau.transports.link.namespace;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Test;

class SystemCommandTest {
    @Test
    void shouldFindAProgramByItsNameAndByAPath() {
        final Path shell = SystemCommand.find("sh").orElseThrow();
        final Path fromHere = Path.of("").toAbsolutePath().relativize(shell.toAbsolutePath());

        assertThat(SystemCommand.find(shell.toString())).contains(shell);
        assertThat(SystemCommand.find(fromHere.toString())).contains(fromHere);
        assertThat(SystemCommand.find(fromHere + "-missing")).isEmpty();
    }
}
