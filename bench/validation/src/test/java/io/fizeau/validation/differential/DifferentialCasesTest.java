package io.fizeau.validation.differential;

import static org.assertj.core.api.Assertions.assertThat;

import io.fizeau.results.stats.RatioEstimate;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.opentest4j.TestAbortedException;

class DifferentialCasesTest {
    @ParameterizedTest
    @CsvSource({
        "0.8, 1.2, right",
        "0.74, 1.1, undecided",
        "0.9, 1.26, undecided",
        "0.75, 1.5, undecided",
        "1.11, 1.2, wrong",
        "0.1, 0.89, wrong"
    })
    void shouldAcceptOnlyANarrowInterval(double low, double high, String outcome) throws Throwable {
        RatioEstimate ratio = new RatioEstimate(5, 5, 5, Math.sqrt(low * high), low, high, 0.5, 0.1, 4);

        assertThat(outcomeOf(cases -> cases.assertNearOne(ratio))).isEqualTo(outcome);
    }

    /** The references are 100, and then alternately above and below. Their prediction interval is five deviations wide on each side. */
    @ParameterizedTest
    @CsvSource({
        "104, 10, right",
        "108, 2, right",
        "108, 4, undecided",
        "140, 10, undecided",
        "112, 2, wrong",
        "160, 10, wrong"
    })
    void shouldAcceptOnlyANarrowSpread(double measured, double deviation, String outcome) throws Throwable {
        double[] signs = {0, 1, -1, 1, -1};

        assertThat(outcomeOf(cases ->
                        cases.assertNearOrWithinSpread(measured, run -> 100 + signs[run] * deviation, any -> 5)))
                .isEqualTo(outcome);
    }

    @Test
    void shouldFindAnUndecidedCaseWrongByALaterAssertion() throws Throwable {
        assertThat(outcomeOf(cases -> {
                    cases.assertNearOne(RatioEstimate.paired(new double[] {1, 2}, new double[] {2, 1}));
                    DifferentialCases.assertBetween(3, 1, 2);
                }))
                .isEqualTo("wrong");
    }

    private static String outcomeOf(Consumer<DifferentialCases> body) throws Throwable {
        DifferentialCases cases = new DifferentialCases() {
            @Override
            Map<String, Executable> fixedCases() {
                return Map.of();
            }

            @Override
            void checkDrawn(SplittableRandom random, int number) {
                body.accept(this);
            }
        };
        try {
            cases.checkCase("1");
            return "right";
        } catch (TestAbortedException e) {
            return e.getMessage().split(":", -1)[0];
        } catch (AssertionError e) {
            return "wrong";
        }
    }
}
