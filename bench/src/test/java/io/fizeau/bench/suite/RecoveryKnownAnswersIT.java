package io.fizeau.bench.suite;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Compares recovery times with what the RFC or the documented setting predicts. The link's delay and the protocol's timers
 * determine them, not the speed of the host. The send interval g is 1 ms, and the RTT is 20 ms unless a case sets another.
 */
@Tag("alone")
@Tag("known-answer")
class RecoveryKnownAnswersIT extends ImpairedJmhRuns {
    private static final double NS_PER_MS = 1e6;

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
            fast retransmit: RTT + 3g (RFC 5681)            |  23 | transport=tcp-nio pattern=gap
            fast retransmit after 12 duplicate ACKs         |  32 | transport=tcp-nio pattern=gap ipv4/tcp_sack=0 ipv4/tcp_reordering=12
            RTO: RTT + rto_min                              | 220 | transport=tcp-nio pattern=tail rtoMin=200ms
            RTO with another rto_min                        | 140 | transport=tcp-nio pattern=tail rtoMin=120ms
            tail loss probe: g + 2 RTT + RTT (RFC 8985)     | 151 | transport=tcp-nio pattern=tail packets=2 rtoMin=150ms impair=delay=25ms
            no tail loss probe: RTT + rto_min               | 200 | transport=tcp-nio pattern=tail packets=2 rtoMin=150ms impair=delay=25ms ipv4/tcp_early_retrans=0
            Aeron's NAK: g + RTT                            |  21 | transport=aeron-udp pattern=gap
            Aeron's NAK delay: g + delay + RTT              |  36 | transport=aeron-udp?channel=nak-delay=15ms pattern=gap
            Aeron's heartbeat: 100 ms + RTT                 | 120 | transport=aeron-udp pattern=tail
            stop-and-wait: RTO                              |  60 | transport=arq-stop-and-wait?rtoMin=60ms pattern=tail
            go-back-N: RTO                                  |  60 | transport=arq-go-back-n?rtoMin=60ms pattern=gap
            selective: 9/8 RTT (RFC 9002)                   |  22.5 | transport=arq-selective pattern=gap
            selective's PTO: RTT + granularity + ACK delay  |  50.25 | transport=arq-selective?granularity=30ms pattern=tail
            NAK delay: g + delay + RTT                      |  36 | transport=arq-nak?nakDelay=15ms pattern=gap
            NAK's heartbeat: 9/8 RTT + RTT                  |  42.5 | transport=arq-nak pattern=tail
            FEC: block delay                                |  15 | transport=arq-fec?blockDelay=15ms pattern=tail
            """)
    void shouldRecoverInThePredictedTime(String mechanism, double expectedMs, String params) throws Exception {
        measure(params);

        assertThat(rows.get("recovery:time") / NS_PER_MS).as(mechanism).isCloseTo(expectedMs, withinPercentage(10));
    }

    @Test
    void shouldLoseTheLastFragmentOfALargeMessage() throws Exception {
        measure("transport=aeron-udp pattern=tail messageBytes=4200");

        assertThat(rows.get("recovery:time") / NS_PER_MS).isCloseTo(120, withinPercentage(10));
    }

    @Test
    void shouldCountBlockedMessagesAndRetransmittedBytes() throws Exception {
        measure("transport=arq-selective pattern=burst messageBytes=32");

        assertThat(rows.get("recovery:delayed")).isCloseTo(rows.get("recovery:time") / NS_PER_MS, withinPercentage(10));
        assertThat(rows.get("recovery:extraBytes")).isCloseTo(4 * 32, withinPercentage(25));
    }

    @Test
    void shouldSendNothingAgainWithinTheReorderingWindow() throws Exception {
        measure("transport=tcp-nio pattern=reorder");

        assertThat(rows.get("recovery:extraBytes")).isLessThan(256 / 4);
        assertThat(notes.get("link.toServer.lostByDropList")).isEqualTo("0");
    }

    /** The delay is as short as the time that the harness needs to plant the loss. */
    @ParameterizedTest
    @ValueSource(strings = {"aeron-udp", "tcp-nio"})
    void shouldDelayAReorderedMessageByTwoSendIntervals(String transport) throws Exception {
        measure("transport=" + transport + " pattern=reorder");

        assertThat(rows.get("recovery:time") / NS_PER_MS).isCloseTo(2, withinPercentage(25));
    }

    private void measure(String params) throws Exception {
        String link = params.contains("impair=") ? "" : " impair=delay=10ms";
        run(
                "LossRecoveryBenchmark",
                100,
                (params + link + (params.contains("tcp-nio") ? " congestion=cubic" : "")).split(" "));
    }
}
