package io.fizeau.bench.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.fizeau.core.registry.Transports;
import io.fizeau.core.settings.IdleMode;
import io.fizeau.core.settings.SendMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ServerSettingsTest {
    @ParameterizedTest
    @CsvSource({
        "tcp-nio,                     BATCHED, SPIN",
        "aeron-udp?driverThreading=invoker, BATCHED, SPIN",
        "aeron-udp?driverThreading=shared,  BATCHED, YIELD",
        "aeron-udp?driverThreading=shared,  EACH,     SPIN"
    })
    void shouldYieldOnlyToTheThreadsOfAMediaDriver(String spec, SendMode sends, IdleMode expected) {
        assertThat(ServerSettings.preferredIdleMode(Transports.installed().resolve(spec), sends))
                .isEqualTo(expected);
    }
}
