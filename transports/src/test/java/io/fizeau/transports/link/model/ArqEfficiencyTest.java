package io.fizeau.transports.link.model;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;

import io.fizeau.core.error.TransportException;
import org.junit.jupiter.api.Test;

class ArqEfficiencyTest {
    @Test
    void shouldGiveTheTextbookExampleOfSelectiveRepeat() {
        assertThat(ArqEfficiency.selectiveRepeat(10, 0.1, 22)).isCloseTo(0.900, within(1e-12));
        assertThat(ArqEfficiency.selectiveRepeat(10, 0.1, 7))
                .as("a third of the pipe")
                .isCloseTo(0.3, within(1e-12));
    }

    @Test
    void shouldNameParameterThatIsOutOfRange() {
        assertThatThrownBy(() -> ArqEfficiency.selectiveRepeat(1, 1.5, 3))
                .isInstanceOf(TransportException.class)
                .hasMessage("p=1.5 must be from 0.0 to 1.0");
        assertThatThrownBy(() -> ArqEfficiency.selectiveRepeat(Double.NaN, 0, 1))
                .isInstanceOf(TransportException.class)
                .hasMessage("a=NaN must be at least 0.0");
    }
}
