package io.fizeau.results.run;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SpecLabelsTest {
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
        assertThat(new SpecLabels(DECLARED, List.of("redis?command=a%20b", "tcp-nio", "redis?command=c")).servers())
                .containsExactly("redis #1: command a b", "redis #2: command c");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "aeron-udp?mtu=8192 | aeron-udp?mtu=8192",
                "aeron-udp?group=multicast&fc=max | aeron-udp(multicast,max)",
                "aeron-udp?windowBytes=128k&cc=cubic | aeron-udp(window=128k,cubic)",
                "netty?tls=true&noDelay=false | netty(tls,!noDelay)",
                "tcp-nio?wait=select+zstd?level=3 | tcp-nio(select)+zstd(level=3)",
                "aeron-udp?dir=/dev/shm/$another-driver+lz4 | aeron-udp(...)+lz4"
            })
    void shouldAbbreviateAndExplainOnlyALongSpec(String spec, String label) {
        SpecLabels labels = new SpecLabels(DECLARED, List.of("aeron-udp", spec));

        assertThat(labels.label(spec)).isEqualTo(label);
        assertThat(labels.legend()).isEqualTo(label.equals(spec) ? List.of() : List.of(label + ": " + spec));
    }

    @Test
    void shouldNumberSpecsWithTheSameValues() {
        List<String> specs = List.of("aeron-udp?driverIdle=backoff", "aeron-udp?idle=backoff");

        assertThat(specs)
                .map(new SpecLabels(DECLARED, specs)::label)
                .containsExactly("aeron-udp(backoff) #1", "aeron-udp(backoff) #2");
    }
}
