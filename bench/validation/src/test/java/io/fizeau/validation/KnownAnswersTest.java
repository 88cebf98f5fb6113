package io.fizeau.validation;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Iterator;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class KnownAnswersTest {
    @ParameterizedTest
    @CsvSource({
        "NONE, 200, 1, FAILED",
        "LONG_LATENCY, 105, 1, OK",
        "LONG_LATENCY, 200, 0.0005, FAILED",
        "LONG_LATENCY, 200, 0.2, HOST_TOO_NOISY",
        "LONG_LATENCY, 50, 1, FAILED",
        "LONG_LATENCY, NaN, 1, FAILED",
        "LONG_LATENCY, 130, 0.05, HOST_TOO_NOISY",
        "LONG_LATENCY, 220, 0.05, FAILED",
        "LONG_LATENCY, 50, 1, FAILED",
        "ROBUST, 200, 0.1, FAILED",
        "ROBUST, 50, 0.3, HOST_TOO_NOISY",
        "PROPORTIONAL, 85, 0.1, HOST_TOO_NOISY",
        "PROPORTIONAL, 50, 0.1, FAILED"
    })
    void shouldBlameTheHostOnlyForAMissThatItsStallsExplain(
            StallSensitivity sensitivity, double measured, double stalledFraction, KnownAnswerVerdict verdict)
            throws Exception {
        assertThat(KnownAnswers.decide(() -> List.of(outcome(sensitivity, measured)), () -> stalledFraction))
                .extracting(KnownAnswerOutcome::verdict)
                .containsExactly(verdict);
    }

    @Test
    void shouldRepeatAnExperimentWhoseNoiseMayHaveEnded() throws Exception {
        KnownAnswerOutcome outcome = decideOnAQuietHost(200, 100);

        assertThat(outcome.verdict()).isEqualTo(KnownAnswerVerdict.OK);
        assertThat(outcome.text()).startsWith("p99: 100 ms");
    }

    @Test
    void shouldNotRepeatAMissThatNoiseCannotExplain() throws Exception {
        assertThat(decideOnAQuietHost(50, 100).verdict()).isEqualTo(KnownAnswerVerdict.FAILED);
    }

    private static KnownAnswerOutcome decideOnAQuietHost(Integer... attempts) throws Exception {
        Iterator<Integer> measured = Stream.of(attempts).iterator();
        return KnownAnswers.decide(() -> List.of(outcome(StallSensitivity.LONG_LATENCY, measured.next())), () -> 0)
                .get(0);
    }

    private static KnownAnswerOutcome outcome(StallSensitivity sensitivity, double measured) {
        return Expectation.within(100, 10, "ms").withSensitivity(sensitivity).evaluate("p99", measured, "");
    }
}
