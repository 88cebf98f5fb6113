package io.fizeau.bench.coordinator.probe;

import static org.assertj.core.api.Assertions.assertThat;

import io.fizeau.bench.coordinator.plan.ProbeTraffic;
import io.fizeau.bench.fork.fixture.NetworkPath;
import io.fizeau.bench.fork.fixture.PathSyntax;
import io.fizeau.core.registry.Transports;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PathProbeTest {
    @ParameterizedTest
    @CsvSource({
        "99700000, true, 100400000, true, delay=10100us:rate=100mbit",
        "20040000, true, 100400000, true, delay=10100us:up.rate=20mbit:down.rate=100mbit",
        "99700000, true, 100400000, false, delay=10100us:up.rate=99700kbit:down.rate=100mbit+",
        "0, false, 0, false, delay=10100us"
    })
    void shouldRoundAndMergeTheRates(long up, boolean isUpCertain, long down, boolean isDownCertain, String expected) {
        NetworkPath path = PathProbe.pathOf(
                20_234_567, new FlowResult(up, isUpCertain, 0, 0), new FlowResult(down, isDownCertain, 0, 0));

        assertThat(PathSyntax.format(path)).isEqualTo(expected);
    }

    @Test
    void shouldMakeAValidPathOfWhateverAHostReports() {
        for (long value : List.of(Long.MIN_VALUE, -1L, 1L, Long.MAX_VALUE)) {
            FlowResult flow = FlowResult.decode(new long[] {value, 1, value, value});
            NetworkPath path = PathProbe.pathOf(1_000, flow, flow);

            assertThat(PathSyntax.parse(PathSyntax.format(path))).isEqualTo(path);
        }
    }

    @ParameterizedTest
    @CsvSource({"tcp-nio, TCP", "tls-blocking, TCP", "arq-nak, UDP", "aeron-udp, UDP UDP_TO_CLIENT"})
    void shouldSendOnlyWhatTheTransportSends(String spec, String expected) {
        assertThat(ProbeTraffic.of(List.of(Transports.installed().resolve(spec))))
                .map(ProbeTraffic::name)
                .containsExactly(expected.split(" "));
    }
}
