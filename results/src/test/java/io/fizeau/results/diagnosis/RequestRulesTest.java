package io.fizeau.results.diagnosis;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RequestRulesTest {
    /** A response arrives every 100 us. With a saturating load, ten requests are in flight, so each takes 1 ms. */
    @ParameterizedTest
    @CsvSource({
        "SATURATING, 0.95, 95, 150, 0, CLIENT",
        "SATURATING, 0.8, NaN, 150, 0, CLIENT",
        "SATURATING, 0.8, 98, 150, 0, CLIENT",
        "SATURATING, 0.2, 10, 150, 0, SERVER",
        "SATURATING, 0.2, 10, 950, 0, CONNECTIONS",
        "SATURATING, 0.2, NaN, 950, 900, CONNECTIONS",
        "SATURATING, 0.2, NaN, 400, 300, UNKNOWN",
        "CLOSED_LOOP, 0.2, NaN, NaN, 0, SERVER",
        "CLOSED_LOOP, 0.7, 30, NaN, 0, CLIENT",
        "CLOSED_LOOP, 0.5, 50, NaN, 0, BOTH_SIDES",
        "SATURATING, 0.2, 10, 650, 0, UNKNOWN",
        "CLOSED_LOOP, 0.1, NaN, NaN, 80, LINK_DELAY",
        "CLOSED_LOOP, 0.1, NaN, NaN, 20, UNKNOWN"
    })
    void shouldNameTheLimit(
            Load load, double clientBusy, double serverCpuUs, double unloadedUs, double rttUs, Bottleneck expected) {
        Evidence evidence = new Evidence(
                load,
                TailLatency.NONE,
                Map.of(
                        Counter.MESSAGE_INTERVAL,
                        100e3,
                        Counter.MEDIAN_LATENCY,
                        load == Load.CLOSED_LOOP ? 100e3 : Double.NaN,
                        Counter.MAX_IN_FLIGHT,
                        10.0,
                        Counter.FLIGHT_TIME,
                        1e6,
                        Counter.CLIENT_BUSY,
                        clientBusy,
                        Counter.PROCESS_CPU,
                        1e3 * serverCpuUs,
                        Counter.UNLOADED_LATENCY,
                        1e3 * unloadedUs,
                        Counter.RTT,
                        1e3 * rttUs));

        assertThat(Diagnosis.of(evidence).bottleneck()).isEqualTo(expected);
    }

    /** One request in ten sleeps for 100 ms and the others for 2 ms, and the probe has seen none of the slow ones. */
    @Test
    void shouldNotTakeRareSlowRequestsForAQueue() {
        Evidence evidence = new Evidence(
                Load.SATURATING,
                TailLatency.NONE,
                Map.of(
                        Counter.MESSAGE_INTERVAL,
                        1.18e6,
                        Counter.MAX_IN_FLIGHT,
                        10.0,
                        Counter.CLIENT_BUSY,
                        0.02,
                        Counter.FLIGHT_TIME,
                        2e6,
                        Counter.UNLOADED_LATENCY,
                        2e6));

        assertThat(Diagnosis.of(evidence).bottleneck()).isEqualTo(Bottleneck.UNKNOWN);
    }

    @ParameterizedTest
    @CsvSource({"0.7, 0.9, SERVER", "0.8, 0.5, BOTH_SIDES", "0.8, 0.05, CLIENT", "0.95, 0.9, CLIENT"})
    void shouldNotTakeTheWakeUpsOfABlockingClientForSaturation(double clientBusy, double wakeUps, Bottleneck expected) {
        Evidence evidence = new Evidence(
                Load.SATURATING,
                TailLatency.NONE,
                Map.of(
                        Counter.MESSAGE_INTERVAL,
                        25e3,
                        Counter.MAX_IN_FLIGHT,
                        32.0,
                        Counter.CLIENT_BUSY,
                        clientBusy,
                        Counter.WAKE_UPS,
                        wakeUps,
                        Counter.FLIGHT_TIME,
                        800e3,
                        Counter.UNLOADED_LATENCY,
                        60e3));

        assertThat(Diagnosis.of(evidence).bottleneck()).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource({"0.05, 0.6, 0.01, SERVER", "0.55, 0.4, 0.01, CLIENT", "0.3, 0.1, 0.3, CLIENT", "0.03, 0.1, 0.3, SERVER"
    })
    void shouldBlameAServerOnAllCpusUnlessTheClientIsSaturatedOrCold(
            double clientBusy, double runQueue, double otherThreads, Bottleneck expected) {
        Map<Counter, Double> counters = Map.of(
                Counter.MESSAGE_INTERVAL,
                100e3,
                Counter.MAX_IN_FLIGHT,
                10.0,
                Counter.PROCESS_CPU,
                240e3,
                Counter.SERVER_CPUS,
                3.0,
                Counter.CLIENT_BUSY,
                clientBusy,
                Counter.CLIENT_RUN_QUEUE,
                runQueue,
                Counter.OTHER_THREADS,
                otherThreads);

        assertThat(Diagnosis.of(new Evidence(Load.SATURATING, TailLatency.NONE, counters))
                        .bottleneck())
                .isEqualTo(expected);
    }
}
