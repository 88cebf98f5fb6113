package io.fizeau.bench.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.fizeau.core.registry.Transports;
import io.fizeau.core.settings.Idle;
import io.fizeau.core.settings.Sends;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ServerSettingsTest {
    @ParameterizedTest
    @CsvSource({
        "tcp-nio,                     GATHERED, SPIN",
        "aeron-udp?threading=invoker, GATHERED, SPIN",
        "aeron-udp?threading=shared,  GATHERED, YIELD",
        "aeron-udp?threading=shared,  EACH,     SPIN"
    })
    void shouldYieldOnlyToTheThreadsOfAMediaDriver(String spec, Sends sends, Idle expected) {
        assertThat(ServerSettings.preferredIdle(Transports.installed().resolve(spec), sends))
                .isEqualTo(expected);
    }
}
