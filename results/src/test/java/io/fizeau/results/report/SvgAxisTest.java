package io.fizeau.results.report;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.util.stream.DoubleStream;
import org.junit.jupiter.api.Test;

class SvgAxisTest {
    @Test
    void shouldHaveATickBesidesOneForEveryRangeOfRatios() {
        for (double below = 0.001; below < 1e6; below *= 1.3) {
            for (double above = 0.001; above < 1e6; above *= 1.3) {
                assertThat(new SvgAxis(AxisScale.LOG, DoubleStream.of(1 / (1 + below), 1 + above), 0, 250).ticks())
                        .as("1/%s to %s", 1 + below, 1 + above)
                        .contains(new double[] {1}, within(1e-9))
                        .hasSizeBetween(2, 8);
            }
        }
    }
}
