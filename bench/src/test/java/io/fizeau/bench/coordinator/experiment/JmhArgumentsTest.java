package io.fizeau.bench.coordinator.experiment;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.fizeau.bench.suite.TransportSuites;
import io.fizeau.core.error.TransportException;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class JmhArgumentsTest {
    private static final Duration WARMUP = Duration.ofSeconds(3);

    @Test
    void shouldAdaptTheWarmUpUnlessTheUserFixesIt() {
        assertThat(JmhArguments.parse(List.of("-r", "2s"), WARMUP).warmUpLimit())
                .hasSeconds(30);
        assertThat(JmhArguments.parse(List.of("-wi", "3"), WARMUP).warmUpLimit())
                .isZero();
        assertThat(JmhArguments.parse(List.of("-w", "1s"), WARMUP).warmUpLimit())
                .isZero();
    }

    @Test
    void shouldAddUpTheTimesOfAFork() {
        assertThat(JmhArguments.parse(List.of("-r", "5s"), WARMUP).forkTime(TransportSuites.ROUND_TRIP))
                .isEqualTo(Duration.ofSeconds(8).plus(JmhArguments.JIT_WARM_UP_ESTIMATE));
        assertThat(JmhArguments.parse(List.of("-wi", "2", "-w", "500ms", "-i", "3", "-r", "5s"), WARMUP)
                        .forkTime(TransportSuites.ROUND_TRIP))
                .isEqualTo(Duration.ofSeconds(16).plus(JmhArguments.JIT_WARM_UP_ESTIMATE));
        assertThat(JmhArguments.parse(List.of("-w", "2s", "-r", "1s"), WARMUP).forkTime(TransportSuites.ROUND_TRIP))
                .hasSeconds(3);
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
