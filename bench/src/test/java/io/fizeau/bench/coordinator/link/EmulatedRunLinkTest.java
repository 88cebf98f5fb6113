package io.fizeau.bench.coordinator.link;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class EmulatedRunLinkTest {
    @Test
    void shouldDeriveDistinctSeedPerRound() {
        assertThat(EmulatedRunLink.roundSeed(42, 0)).isEqualTo(EmulatedRunLink.roundSeed(42, 0));
        assertThat(List.of(
                        EmulatedRunLink.roundSeed(42, 0),
                        EmulatedRunLink.roundSeed(42, 1),
                        EmulatedRunLink.roundSeed(43, 0),
                        EmulatedRunLink.roundSeed(41, 1)))
                .doesNotHaveDuplicates();
    }
}
