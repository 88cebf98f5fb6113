package io.fizeau.bench.coordinator.experiment;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.fizeau.core.error.TransportException;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class JmhArgumentsTest {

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
