package io.fizeau.bench.coordinator.hosts;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class SlurmTest {
    private static String script(String folder, String... options) {
        return new SlurmJob(
                        "run", Optional.empty(), "label", 1, 2, List.of(options), 1, Path.of(folder), Path.of("/opt"))
                .script();
    }

    @Test
    void shouldQuoteDirectives() {
        assertThat(script("/my runs/5%", "--comment=a b", "-p net", "--time=5 --mem=1G")
                        .lines())
                .contains(
                        "#SBATCH --output=\"/my runs/5%%/logs/%A-%a.txt\"",
                        "#SBATCH --comment=\"a b\"", "#SBATCH -p net", "#SBATCH --time=5 --mem=1G");
    }

    @Test
    void shouldRejectLineBreaksInDirectives() {
        assertThatThrownBy(() -> script("/a\nid")).hasMessageContaining("--out");
        assertThatThrownBy(() -> script("/a", "--comment=a\nid")).hasMessageContaining("--sbatch");
    }
}
