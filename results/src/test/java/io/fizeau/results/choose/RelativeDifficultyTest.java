package io.fizeau.results.choose;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RelativeDifficultyTest {
    /** The requirement is an RTT of 2 ms and 1% loss. */
    @ParameterizedTest
    @CsvSource({
        "loss=1%:delay=1ms, SAME",
        "loss=1%:delay=1ms:seed=7, SAME",
        "loss=1.05%:delay=1050us, SAME",
        "up.loss=1%:down.loss=1%:up.delay=2ms, SAME",
        "loss=1.2%:delay=1ms, HARDER",
        "loss=1%:delay=5ms, HARDER",
        "loss=1%:delay=1ms:jitter=500us, HARDER",
        "loss=1%:delay=1ms:rate=100mbit:queue=256k, HARDER",
        "loss=0.1%:delay=1ms, EASIER",
        "delay=1ms, EASIER",
        "none, EASIER",
        "up.loss=1%:delay=1ms, EASIER",
        "loss=5%, INCOMPARABLE",
        "up.loss=5%:delay=1ms, INCOMPARABLE",
        "delay=10ms, INCOMPARABLE",
        "loss=0.1%:delay=1ms:rate=1mbit, INCOMPARABLE",
        "loss=1%:burst=4:delay=1ms, INCOMPARABLE",
        "gilbert=0.0025/0.25:delay=1ms, INCOMPARABLE",
        "loss=much:delay=1ms, INCOMPARABLE"
    })
    void shouldCompareLinkWithRequiredLink(final String text, final RelativeDifficulty expected) {
        final Requirements requirements = RequirementsParser.parse("1k", "32", "2ms", "1%", List.of(), List.of());
        assertThat(RelativeDifficulty.ofLink(text, requirements)).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource({"none, SAME", "loss=1%:delay=1ms, HARDER", "loss=1%:burst=4, HARDER", "gilbert=0.0025/0.25, HARDER"})
    void shouldTreatUnimpairedLinkAsEasiest(final String text, final RelativeDifficulty expected) {
        final Requirements requirements = RequirementsParser.parse("1k", "32", "", "", List.of(), List.of());
        assertThat(RelativeDifficulty.ofLink(text, requirements)).isEqualTo(expected);
    }
}
