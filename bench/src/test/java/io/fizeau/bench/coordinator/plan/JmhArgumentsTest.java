package io.fizeau.bench.coordinator.plan;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.fizeau.core.error.TransportException;
import io.fizeau.results.suite.Suites;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class JmhArgumentsTest {
    @Test
    void shouldAllowAnAdaptiveWarmUpInEverySuite() {
        assertThat(Suites.builtIn())
                .allSatisfy(suite -> assertThat(JmhArguments.parse(List.of()).warmUpLimit(Profile.QUICK, suite))
                        .isPositive());
    }

    @Test
    void shouldAdaptTheWarmUpUnlessTheUserFixesIt() {
        assertThat(JmhArguments.parse(List.of("-r", "2s")).warmUpLimit(Profile.QUICK, Suites.ROUND_TRIP))
                .hasSeconds(10);
        assertThat(JmhArguments.parse(List.of("-wi", "3")).warmUpLimit(Profile.QUICK, Suites.ROUND_TRIP))
                .isZero();
        assertThat(JmhArguments.parse(List.of("-w", "1s")).warmUpLimit(Profile.QUICK, Suites.ROUND_TRIP))
                .isZero();
    }

    @Test
    void shouldTakeTimesFromTheProfileUnlessTheyAreGiven() {
        assertThat(JmhArguments.parse(List.of()).forkTime(Profile.STANDARD))
                .isEqualTo(Duration.ofSeconds(8).plus(JmhArguments.JIT_WARM_UP_ESTIMATE));
        assertThat(JmhArguments.parse(List.of("-wi", "2", "-w", "500ms", "-i", "3"))
                        .forkTime(Profile.STANDARD))
                .isEqualTo(Duration.ofSeconds(16).plus(JmhArguments.JIT_WARM_UP_ESTIMATE));
    }

    @ParameterizedTest
    @CsvSource({
        "-f 2, --rounds",
        "-nonsense 1, nonsense",
        "-i abc, abc",
        "-o file, jmh.log",
        "-l, to list the benchmarks",
        ".*closed.*, --suites",
        "-p transport=tcp-nio, --transports",
        "-p messageBytes=1, --sizes"
    })
    void shouldRejectUnsupportedOptionInOneLine(String arguments, String expectedFragment) {
        assertThatThrownBy(() -> JmhArguments.parse(List.of(arguments.split(" "))))
                .isInstanceOf(TransportException.class)
                .message()
                .contains(expectedFragment)
                .hasLineCount(1);
    }
}
