package io.fizeau.transports.link.relay;

import static org.assertj.core.api.Assertions.assertThat;

import io.fizeau.transports.link.TransferCounts;
import io.fizeau.transports.link.impair.ImpairedPath;
import io.fizeau.transports.link.impair.Impairment;
import java.util.List;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Relays one burst in virtual time, and compares the meter with the time at which its last packet really leaves. */
class TransferMeterTest {
    private static final int PACKET_BYTES = 1500;

    private long nowNs;

    @ParameterizedTest
    @CsvSource({
        // link, packets, ns per read, ns per write, ns per wake-up, late
        "delay=5ms:rate=10gbit:queue=16m, 725, 1000, 4000, 0, true",
        "delay=5ms:rate=10gbit:queue=16m, 725, 4000, 100, 0, true",
        "delay=5ms, 725, 1000, 4000, 0, true",
        "delay=5ms:rate=10gbit:queue=16m, 45, 1000, 4000, 0, false",
        "delay=5ms:rate=1gbit:queue=16m, 725, 1000, 4000, 0, false",
        "delay=50ms:rate=10gbit:queue=16m, 725, 1000, 4000, 0, false",
        "delay=5ms:jitter=4ms:rate=1mbit, 12, 1000, 4000, 0, false",
        "delay=1ms, 1, 1000, 4000, 50000, false",
        "delay=1ms, 1, 1000, 4000, 150000, true",
        "delay=1ms:rate=10mbit, 1, 1000, 4000, 500000, true"
    })
    void shouldCountABurstAsLateIfTheRelayAddsOverATenth(
            String link, int packets, long readNs, long writeNs, long wakeUpNs, boolean isLate) {
        Impairment impairment = Impairment.parse(link);
        ImpairedPath path = LinkPaths.of(impairment, 0, 0).toServer();
        TransferMeter meter = new TransferMeter(impairment, List.of(path));
        UnsafeBuffer packet = new UnsafeBuffer(new byte[PACKET_BYTES]);

        meter.onDutyCycle(nowNs, packets);
        for (int i = 0; i < packets; i++) {
            nowNs += readNs;
            path.offer(nowNs, packet, 0, PACKET_BYTES);
        }
        meter.onDutyCycle(nowNs, 0);
        while (path.nextReleaseNs() != Long.MAX_VALUE) {
            long startNs = nowNs;
            int count = path.poll(startNs, (buffer, offset, length) -> true);
            meter.onDutyCycle(startNs, count);
            nowNs = count > 0 ? startNs + count * writeNs : path.nextReleaseNs() + wakeUpNs;
        }
        meter.onDutyCycle(nowNs, 0);

        long bitsPerSecond = impairment.toServer().meanBitsPerSecond();
        double modelledNs = impairment.toServer().delayNs()
                + (bitsPerSecond == 0 ? 0 : 8e9 * packets * PACKET_BYTES / bitsPerSecond);
        assertThat(nowNs > 1.1 * modelledNs).isEqualTo(isLate);
        assertThat(meter.counters().values().stream()
                        .mapToDouble(text -> TransferCounts.parse(text)
                                .latenessSince(new TransferCounts(), 1)
                                .fraction())
                        .max())
                .hasValue(isLate ? 1 : 0);
    }
}
