package io.fizeau.bench.coordinator.experiment;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.fizeau.core.error.TransportException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ServerLocationTest {
    @ParameterizedTest
    @CsvSource({
        "process, true",
        "thread, true",
        "127.0.0.1:4000, true",
        "[::1]:4000, true",
        "192.0.2.1:4000, false",
        "/tmp/socket, true",
        "aeron:ipc#1, true",
        "aeron:udp?endpoint=127.0.0.1:4000|mtu=1408#1, true",
        "aeron:udp?endpoint=192.0.2.1:4000#1, false"
    })
    void shouldDetectWhetherServerIsOnThisHost(String text, boolean isOnThisHost) {
        assertThat(new ServerLocation(text).isOnThisHost()).isEqualTo(isOnThisHost);
    }

    @Test
    void shouldRejectInvalidAddress() {
        assertThatThrownBy(() -> new ServerLocation("nowhere"))
                .isInstanceOf(TransportException.class)
                .hasMessageContaining("--server nowhere");
    }
}
