package io.fizeau.studies.consensus;

import static org.assertj.core.api.Assertions.assertThat;

import io.fizeau.core.settings.IdleMode;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

class ClusterIdleTest {
    @Test
    void shouldYieldUnlessThatWouldExhaustAQuota() {
        SplittableRandom random = new SplittableRandom(1);
        for (int i = 0; i < 100; i++) {
            int nodeCount = random.nextInt(1, 10);
            int cpuCount = random.nextInt(2, 129);

            assertThat(ClusterIdle.choose(nodeCount, cpuCount, cpuCount)).isEqualTo(IdleMode.YIELD);
            assertThat(ClusterIdle.choose(nodeCount, cpuCount, Math.min(nodeCount, cpuCount - 1)))
                    .isEqualTo(IdleMode.SLEEP);
        }
        assertThat(ClusterIdle.choose(3, 64, 16)).isEqualTo(IdleMode.YIELD);
    }

    @Test
    void shouldPassItsChoiceToTheNodes() {
        ClusterSetup setup = ClusterSetup.parse(List.of("udp+raft", "3", "1s", "off", "0", ClusterIdle.AUTO));

        assertThat(setup.arguments()).endsWith(setup.idleName()).doesNotContain(ClusterIdle.AUTO);
    }
}
