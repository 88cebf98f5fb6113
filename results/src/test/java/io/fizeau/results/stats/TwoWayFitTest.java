package io.fizeau.results.stats;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import org.junit.jupiter.api.Test;

class TwoWayFitTest {
    @Test
    void shouldRecoverTheRatioDespiteHostSpeedAndStalledSlices() {
        double[][] table = new double[3][20];
        for (int cycle = 0; cycle < 20; cycle++) {
            double speed = cycle % 7 < 3 ? 1.6 : 1;
            table[0][cycle] = 100 * speed;
            table[1][cycle] = 103 * speed;
            table[2][cycle] = 5 * speed;
        }
        table[0][4] = 4_000_000;
        table[1][9] = 8_000_000;

        double[] values = TwoWayFit.rowValues(table);

        assertThat(values[1] / values[0]).isCloseTo(1.03, withinPercentage(0.01));
        assertThat(values[2] / values[0]).isCloseTo(0.05, withinPercentage(0.01));
        assertThat(values[0]).isBetween(100.0, 160.0);
    }
}
