package io.fizeau.bench.fork.recovery;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.fizeau.bench.fork.fixture.TrialImpairment;
import io.fizeau.core.registry.Transports;
import java.util.List;
import java.util.OptionalDouble;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RecoveryModelTest {
    private static final double MS = 1e6;
    private static final Transports TRANSPORTS = Transports.installed();
    private static final TrialImpairment LINK = TrialImpairment.parse("delay=10ms", "host", "host");

    @ParameterizedTest
    @CsvSource({
        "tcp-nio,        20, 1,    23,   220",
        "tcp-nio,        20, 4,    25,   220",
        "tcp-blocking,   20, 10,   30,   220",
        "aeron-udp,      20, 1,    21,   120",
        "arq-selective,  20, 1,    22.5, 21.25",
        "arq-selective,  80, 1,    83,   81.25",
        "arq-nak,        20, 1,    21,   42.5",
        "arq-nak,       200, 2,    202,  300",
        "arq-go-back-n,  20, 1,    21,   21",
        "arq-go-back-n,   4, 1,    10,   10",
        "arq-fec,        20, 1,    1,    1"
    })
    void shouldPredictFromTheRttAndTheSendInterval(
            String spec, double rttMs, double intervalMs, double gapMs, double tailMs) {
        RecoveryModel model = model(spec, LINK, 256, intervalMs);

        assertThat(model.timeNs(LossPattern.GAP, 1, rttMs * MS)).hasValueCloseTo(gapMs * MS, within(1.0));
        assertThat(model.timeNs(LossPattern.TAIL, 1, rttMs * MS)).hasValueCloseTo(tailMs * MS, within(1.0));
    }

    @Test
    void shouldUseTheMinRtoOfTheRow() {
        RecoveryModel model = model("tcp-nio", TrialImpairment.parse("delay=10ms", "cubic", "5ms"), 256, 1);

        assertThat(model.timeNs(LossPattern.TAIL, 1, 20 * MS)).hasValue(25 * MS);
    }

    @ParameterizedTest
    @CsvSource({
        "arq-nak?nakDelay=15ms, delay=10ms,            256,  1,   GAP,     1",
        "tcp-nio+crc32c,        delay=10ms,            256,  1,   GAP,     1",
        "arq-stop-and-wait,     delay=10ms,            256,  1,   TAIL,    1",
        "tcp-nio,               delay=10ms:jitter=2ms, 256,  1,   TAIL,    1",
        "tcp-nio,               delay=10ms,            4096, 1,   TAIL,    1",
        "tcp-nio,               delay=10ms,            256,  1,   TAIL,    2",
        "tcp-nio,               delay=10ms,            256,  1,   BURST,   4",
        "tcp-nio,               delay=10ms,            256,  1,   REORDER, 1",
        "arq-selective,         delay=10ms,            256,  50,  GAP,     1",
        "arq-fec,               delay=10ms,            256,  0.1, GAP,     1"
    })
    void shouldPredictNothingOutsideItsAssumptions(
            String spec, String impair, int messageBytes, double intervalMs, LossPattern pattern, int packets) {
        RecoveryModel model = model(spec, TrialImpairment.parse(impair, "host", "host"), messageBytes, intervalMs);

        assertThat(model.timeNs(pattern, packets, 20 * MS)).isEmpty();
    }

    @Test
    void shouldPredictNothingForAeronIfAPropertyConfiguresIt() {
        assertThat(withAeronProperty("aeron-udp")).isEmpty();
        assertThat(withAeronProperty("tcp-nio")).isPresent();
    }

    private static OptionalDouble withAeronProperty(String spec) {
        return new RecoveryModel(TRANSPORTS.resolve(spec), List.of("-Daeron.nak.unicast.delay=15ms"), LINK, 256, MS)
                .timeNs(LossPattern.GAP, 1, 20 * MS);
    }

    private static RecoveryModel model(String spec, TrialImpairment link, int messageBytes, double intervalMs) {
        return new RecoveryModel(TRANSPORTS.resolve(spec), List.of(), link, messageBytes, intervalMs * MS);
    }
}
