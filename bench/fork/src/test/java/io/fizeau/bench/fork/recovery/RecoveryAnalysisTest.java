package io.fizeau.bench.fork.recovery;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.fizeau.bench.fork.load.MessageTimes;
import io.fizeau.transports.link.LinkPacket;
import io.fizeau.transports.link.impair.LinkDirection;
import io.fizeau.transports.link.impair.PacketDisposition;
import io.fizeau.transports.link.impair.PlantedLoss;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.IntUnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A stream of one message per millisecond over 20 ms RTT, whose message 50 is lost and repaired 23 ms late. */
class RecoveryAnalysisTest {
    private static final long MS = 1_000_000;
    private static final int LOST = 50;
    private static final MessageFootprint FOOTPRINT = new MessageFootprint(256, 184, 1, false, 56);

    @Test
    void shouldCountTheMessagesThatAnOrderedTransportHoldsBack() {
        Recovery recovery = analyse(PacketDisposition.PLANTED, i -> i < LOST ? i + 20 : Math.max(i + 20, 93))
                .orElseThrow();

        assertThat(recovery.timeNs()).isEqualTo(23 * MS);
        assertThat(recovery.roundTripNs()).isEqualTo(20 * MS);
        assertThat(recovery.delayedMessages()).isEqualTo(23);
        assertThat(recovery.extraBytes()).isEqualTo(256);
    }

    @Test
    void shouldBlameTheLossNeitherForOvertakingMessagesNorForALaterStall() {
        Recovery recovery = analyse(PacketDisposition.PLANTED, i -> i == LOST ? 93 : i == 90 ? 200 : i + 20)
                .orElseThrow();

        assertThat(recovery.timeNs()).isEqualTo(23 * MS);
        assertThat(recovery.delayedMessages()).isOne();
    }

    @Test
    void shouldIgnoreAStallOfTheMessagesThatPassedBeforeTheLoss() {
        Recovery recovery = analyse(2, PacketDisposition.HELD_BACK, i -> i == LOST ? 72 : i == LOST - 5 ? 71 : i + 20)
                .orElseThrow();

        assertThat(recovery.timeNs()).isEqualTo(2 * MS);
    }

    @Test
    void shouldCountEveryLostMessageOfABurstWithoutOrdering() {
        Recovery recovery = analyse(4, PacketDisposition.PLANTED, i -> i >= LOST && i < LOST + 4 ? 2 * i - 7 : i + 20)
                .orElseThrow();

        assertThat(recovery.delayedMessages()).isEqualTo(4);
    }

    @ParameterizedTest
    @CsvSource({"72, 2, 2", "92, 21, 21"}) // with a reorder buffer, and with go-back-N's timeout
    void shouldCountTheDelayOfThePacketsThatOvertake(int arrivalMs, int recoveryMs, int delayed) {
        Recovery recovery = analyse(
                        2,
                        PacketDisposition.HELD_BACK,
                        i -> i < LOST ? i + 20 : i == LOST ? 72 : Math.max(i + 20, arrivalMs))
                .orElseThrow();

        assertThat(recovery.timeNs()).isEqualTo(recoveryMs * MS);
        assertThat(recovery.delayedMessages()).isEqualTo(delayed);
    }

    @Test
    void shouldReportNoRecoveryTimeOfZero() {
        assertThat(analyse(PacketDisposition.PLANTED, i -> i + 20)).isEmpty();
    }

    @Test
    void shouldFailIfTheLinkDroppedNothing() {
        assertThatThrownBy(() -> analyse(PacketDisposition.QUEUED, i -> i + 20))
                .hasMessageContaining("the link did not apply the pattern");
    }

    @ParameterizedTest
    @CsvSource({
        "32, 52 88 52, 1, 56", // between acknowledgements
        "1300, 1356 1360, 1, 56", // followed by a repair packet
        "1400, 1436 92, 2, 64", // a short last fragment
        "4096, 1500 1500 1256 64, 3, 53", // a long last fragment, and an acknowledgement
        "4096, 1500 64 1500 1256, 3, 53",
        "2048, 1052 1052 124, 3, 60" // a small MTU
    })
    void shouldLearnThePacketsOfAMessageFromTheirLengths(
            int messageBytes, String lengths, int packets, int headerBytes) {
        MessageFootprint footprint = MessageFootprint.of(
                messageBytes,
                Stream.of(lengths.split(" "))
                        .map(length -> packet(0, Integer.parseInt(length), PacketDisposition.QUEUED))
                        .toList(),
                MS);

        assertThat(footprint.packets()).isEqualTo(packets);
        assertThat(footprint.headerBytes()).isEqualTo(headerBytes);
        assertThat(footprint.dataBytes()).isGreaterThan(64);
        assertThat(footprint.loss(LossPattern.TAIL, 1, 0).skippedPackets()).isEqualTo(packets - 1);
    }

    private static Optional<Recovery> analyse(PacketDisposition ofLostPacket, IntUnaryOperator arrivalMs) {
        return analyse(1, ofLostPacket, arrivalMs);
    }

    private static Optional<Recovery> analyse(
            int lostCount, PacketDisposition ofLostPacket, IntUnaryOperator arrivalMs) {
        List<MessageTimes> messages = new ArrayList<>();
        List<LinkPacket> packets = new ArrayList<>();
        boolean isReordered = ofLostPacket == PacketDisposition.HELD_BACK;
        int end = LOST + (isReordered ? 1 : lostCount);
        for (int i = 0; i < 100; i++) {
            messages.add(new MessageTimes(i * MS, arrivalMs.applyAsInt(i) * MS));
            packets.add(packet(i, 312, i >= LOST && i < end ? ofLostPacket : PacketDisposition.QUEUED));
            packets.add(packet(i, i == 73 ? 312 : 52, PacketDisposition.QUEUED));
        }
        PlantedLoss loss = FOOTPRINT.loss(isReordered ? LossPattern.REORDER : LossPattern.BURST, lostCount, LOST * MS);
        return new RecoveryAnalysis(FOOTPRINT, loss, messages, packets).recovery();
    }

    private static LinkPacket packet(int timeMs, int length, PacketDisposition disposition) {
        return new LinkPacket(timeMs * MS + 1, LinkDirection.TO_SERVER, length, disposition);
    }
}
