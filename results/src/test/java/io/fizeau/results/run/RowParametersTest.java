package io.fizeau.results.run;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RowParametersTest {
    @ParameterizedTest
    @CsvSource({
        "none,                              0,   0,   NaN, ''",
        "loss=0.5%:delay=10ms:rate=1.5gbit, 1e7, 0.5, 15e8, delay=10ms:rate=1.5gbit",
        "up.loss=2%:down.delay=5ms,         0,   2,   NaN, down.delay=5ms",
        "down.loss=2%:up.rate=500kbit,      0,   0,   5e5, down.loss=2%:up.rate=500kbit",
        "gilbert=0.01/0.25:delay=250us,     25e4, NaN, NaN, gilbert=0.01/0.25:delay=250us",
        "delay=soon,                        NaN, 0,   NaN, delay=soon"
    })
    void shouldReadTheLinkToTheServer(String impair, double delayNs, double lossPercent, double rate, String rest) {
        final LinkParameter link = new RowKey("", Map.of(LinkParameter.NAME, impair)).link();

        assertThat(List.of(link.delayNs(), link.lossPercent(), link.bitsPerSecond()))
                .containsExactly(delayNs, lossPercent, rate);
        assertThat(link.without(LinkParameter.LOSS)).isEqualTo(rest);
    }

    @Test
    void shouldSeparateTheOptionsOfATransportFromItsLayers() {
        assertThat(TransportParameter.parse("uds?path=a%2bb&wait=select+zstd?level=3+raft?nodes=5"))
                .isEqualTo(new TransportParameter("uds", Map.of("path", "a+b", "wait", "select"), "raft"));
        assertThat(TransportParameter.parse("")).isEqualTo(new TransportParameter("", Map.of(), ""));
    }
}
