package io.fizeau.results.run;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DeclaredServerOptionsTest {
    private static final DeclaredServerOptions DECLARED = new DeclaredServerOptions(Map.of(
            "redis", List.of("command"), "nats", List.of("command", "ready"), "http", List.of("url", "streams")));

    @ParameterizedTest
    @CsvSource({
        "redis?command=a%20b, redis",
        "nats?command=a&queue=1&ready=b+crc32c, nats?queue=1+crc32c",
        "http?url=http://a/&io=nio&streams=2, http?io=nio",
        "nats?queue=1&ready=b+sign?command=c, nats?queue=1+sign?command=c",
        "mine?command=a, mine?command=a",
        "quic?streams=2, quic?streams=2"
    })
    void shouldNameTheClientWithoutItsServer(String spec, String client) {
        assertThat(DECLARED.client(spec)).isEqualTo(client);
    }

    @Test
    void shouldNumberTheServersOfOneClient() {
        assertThat(DECLARED.servers(List.of("redis?command=a%20b", "tcp-nio", "redis?command=c")))
                .containsExactly("redis #1: command a b", "redis #2: command c");
    }
}
