package io.fizeau.core.address;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.fizeau.core.error.TransportException;
import java.io.IOException;
import java.net.BindException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PortRangeTest {

    @ParameterizedTest
    @ValueSource(strings = {"9000-9099", "1-65535", "7-7", "any"})
    void shouldParseWhatItFormats(String text) {
        assertThat(PortRange.parse(text)).hasToString(text);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "9000", "9099-9000", "0-0", "0-9", "1-65536", "1-2-3", "9000:9099"})
    void shouldRejectAMalformedRange(String text) {
        assertThatThrownBy(() -> PortRange.parse(text))
                .isInstanceOf(TransportException.class)
                .hasMessageContaining("FIRST-LAST");
    }

    @Test
    void shouldSkipTakenPortsUntilTheRangeIsExhausted() throws IOException {
        PortRange.Binder<Integer> binder = port -> {
            if (port < 9002) {
                throw new BindException("taken");
            }
            return port;
        };

        assertThat(new PortRange(9000, 9002).bind(binder)).isEqualTo(9002);
        assertThatThrownBy(() -> new PortRange(9000, 9001).bind(binder))
                .hasMessageContaining("no port of the range 9000-9001 is free");
    }
}
