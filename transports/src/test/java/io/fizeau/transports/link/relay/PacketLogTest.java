package io.fizeau.transports.link.relay;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.fizeau.transports.link.LinkPacket;
import io.fizeau.transports.link.impair.LinkDirection;
import io.fizeau.transports.link.impair.PacketDisposition;
import java.util.ArrayList;
import java.util.List;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;

class PacketLogTest {
    @Test
    void shouldKeepTheLatestPacketsAndNeverReturnAnIncompleteInterval() {
        final PacketLog log = new PacketLog();
        final UnsafeBuffer packet = new UnsafeBuffer(new byte[1500]);
        final long count = PacketLog.CAPACITY + 10L;
        for (long i = 0; i < count; i++) {
            final LinkDirection direction = i % 2 == 0 ? LinkDirection.TO_SERVER : LinkDirection.TO_CLIENT;
            log.record(i, direction, PacketDisposition.QUEUED, packet, 1500);
        }
        final List<Integer> snapshotLengths = new ArrayList<>();
        log.forEach((logged, bytes) -> snapshotLengths.add(bytes.length));

        assertThat(snapshotLengths).hasSize(PacketLog.CAPACITY).containsOnly(PacketLog.SNAP_BYTES);
        assertThat(log.since(LinkDirection.TO_SERVER, count - 4))
                .extracting(LinkPacket::timeNs)
                .containsExactly(count - 4, count - 2);
        assertThatThrownBy(() -> log.since(LinkDirection.TO_SERVER, 5)).hasMessageContaining("reduce the rate");
    }
}
