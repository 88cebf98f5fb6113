package io.fizeau.results.stats;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class SummaryTest {
    @Test
    void shouldSkipNonFiniteValues() {
        assertThat(Summary.of(3, Double.NaN, 1, Double.POSITIVE_INFINITY, 2)).isEqualTo(new Summary(3, 2, 1, 3));
    }

    @Test
    void shouldTakeTheMeanOfTheMiddleTwo() {
        assertThat(Summary.of(4, 1, 2, 10).median()).isEqualTo(3);
    }

    @Test
    void shouldReportWhetherMedianIsUncertain() {
        final double[] values = {9, 1, 2};
        assertThat(Summary.of(values, new boolean[] {true, false, false})).isEqualTo(new Summary(3, 2, 1, 9, 1, false));
        assertThat(Summary.of(values, new boolean[] {false, false, true})).isEqualTo(new Summary(3, 2, 1, 9, 1, true));
        assertThat(Summary.of(new double[] {9, 1}, new boolean[] {true, false}).isMedianUncertain())
                .as("the mean of a certain and an uncertain value")
                .isTrue();
    }

    @Test
    void shouldBeAbsentWithoutValues() {
        assertThat(Summary.of(Double.NaN).isPresent()).isFalse();
        assertThat(Summary.of().median()).isNaN();
    }
}
