package io.fizeau.bench.protocol;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.fizeau.core.error.TransportException;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class BlockingServiceTimeTest {
    @ParameterizedTest
    @CsvSource({
        "sleep:5ms, constant:5ms",
        "sleep:constant:5ms, constant:5ms",
        "sleep:exponential:2ms, exponential:2ms",
        "sleep:bimodal:1ms/10ms, bimodal:1ms/10ms"
    })
    void shouldHaveTheTimesOfItsDistribution(String blocking, String spinning) {
        assertThat(ServiceTime.parse(blocking).isBlocking()).isTrue();
        assertThat(ServiceTime.parse(spinning).isBlocking()).isFalse();
        for (int sequence = 0; sequence < 50; sequence++) {
            assertThat(ServiceTime.parse(blocking).serviceTimeNs(sequence))
                    .isEqualTo(ServiceTime.parse(spinning).serviceTimeNs(sequence));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"sleep", "sleep:", "sleep:none", "sleep:sleep:5ms", "5ms", "sleep:5"})
    void shouldRejectOtherForms(String text) {
        assertThatThrownBy(() -> ServiceTime.parse(text)).isInstanceOf(TransportException.class);
    }
}
