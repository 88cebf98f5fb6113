package io.fizeau.bench.engine;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import org.junit.jupiter.api.Test;

class JobSignalsTest {
    @Test
    void shouldKnowDarwinsNumbersOnBothArchitectures() {
        assertThat(JobSignals.of("Mac OS X", "aarch64")).contains(new JobSignals(17, 19));
        assertThat(JobSignals.of("Mac OS X", "x86_64")).contains(new JobSignals(17, 19));
    }

    @Test
    void shouldNotGuess() {
        assertThat(JobSignals.of("Linux", "mips64el")).isEmpty();
        assertThat(JobSignals.of("AIX", "ppc64")).isEmpty();
    }

    @Test
    void shouldAgreeWithTheShellOfThisHost() throws IOException {
        JobSignals signals = JobSignals.of(System.getProperty("os.name"), System.getProperty("os.arch"))
                .orElseThrow();
        Process shell =
                new ProcessBuilder("sh", "-c", "kill -l " + signals.stop() + "; kill -l " + signals.resume()).start();

        assertThat(shell.getInputStream()).hasContent("STOP\nCONT");
    }
}
