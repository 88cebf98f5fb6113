package io.fizeau.results.run;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TransportParameterTest {
    @ParameterizedTest
    @CsvSource({
        "redis?command=a%20b, redis",
        "nats?command=a&queue=1&ready=b+crc32c, nats?queue=1+crc32c",
        "http?url=http://a/&io=nio&streams=2, http?io=nio",
        "quic?streams=2, quic?streams=2"
    })
    void shouldNameTheClientWithoutItsServer(String spec, String client) {
        assertThat(TransportParameter.client(spec)).isEqualTo(client);
    }

    @Test
    void shouldNumberTheServersOfOneClient() {
        assertThat(TransportParameter.servers(List.of("redis?command=a%20b", "tcp-nio", "redis?command=c")))
                .containsExactly("redis #1: command a b", "redis #2: command c");
    }
}
