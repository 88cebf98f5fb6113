package io.fizeau.bench.coordinator.hosts;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** The text that comes from other hosts and from Slurm. */
class RemoteTextTest {
    @Test
    void shouldFindTheJobIdAmongWarnings() {
        assertThat(Slurm.jobId("sbatch: warning: 2 nodes; no time limit\n4711;cluster\n"))
                .isEqualTo("4711");
        assertThatThrownBy(() -> Slurm.jobId("sbatch: warning\n")).hasMessageContaining("no job ID");
    }

    @Test
    void shouldQuoteTheLocalDirectoryOnlyInACommand() {
        Pattern remote = Pattern.compile("/remote");
        Path local = Path.of("my runs");

        assertThat(MultiHostRun.withLocalPath("details   ./fizeau show /remote/1 --full", remote, local))
                .isEqualTo("details   ./fizeau show 'my runs'/1 --full");
        assertThat(MultiHostRun.withLocalPath("run       /remote/1", remote, local))
                .isEqualTo("run       my runs/1");
    }
}
