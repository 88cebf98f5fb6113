package io.fizeau.transports.arq.virtual;

import static org.assertj.core.api.Assertions.assertThat;

import io.fizeau.core.random.SplitMix64;
import io.fizeau.transports.arq.cumulative.GoBackNTransport.GoBackN;
import io.fizeau.transports.arq.cumulative.StopAndWaitTransport.StopAndWait;
import io.fizeau.transports.arq.nak.ForwardErrorCorrection;
import io.fizeau.transports.arq.nak.NakTransport.NakBased;
import io.fizeau.transports.arq.selective.SelectiveRepeat;
import io.fizeau.transports.datagram.session.ReliabilityProtocolFactory;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Mutation tests: the scenarios and schedules of this package must detect each injected fault. */
@Tag("release")
class MutantsTest {
    private static final int SCHEDULES = 300;

    /** Returns a sender that ignores flow control, which a correct receiver must tolerate. */
    private static Mutant greedy(final Class<? extends ReliabilityProtocolFactory> kind) {
        final String fault = "sends beyond the credit";
        if (kind == SelectiveRepeat.class) {
            return new Mutant(
                    fault,
                    kind,
                    "selective/SelectiveSender.java",
                    "nextUnsent >= Math.min(queue.end(), credit)",
                    "nextUnsent >= queue.end()");
        }
        if (kind == StopAndWait.class || kind == GoBackN.class) {
            return new Mutant(
                    fault,
                    kind,
                    "cumulative/CumulativeSender.java",
                    "Math.min(queue.first() + window, credit)",
                    "queue.first() + window");
        }
        return new Mutant(
                fault,
                kind,
                "nak/NakSender.java",
                "Math.min(queue.end(), credit)",
                "Math.min(queue.end(), queue.first() + " + ProtocolScenarios.SMALL_WINDOW + ")");
    }

    static Stream<Mutant> mutants() {
        return Stream.of(
                        cumulative(StopAndWait.class),
                        // In the other protocols, the credit never exceeds the sender's window.
                        List.of(new Mutant(
                                "sends one beyond the window",
                                StopAndWait.class,
                                "cumulative/CumulativeSender.java",
                                "Math.min(queue.first() + window, credit)",
                                "Math.min(queue.first() + window + 1, credit)")),
                        cumulative(GoBackN.class),
                        selective(),
                        nak(NakBased.class),
                        nak(ForwardErrorCorrection.class),
                        fec())
                .flatMap(List::stream);
    }

    private static List<Mutant> cumulative(final Class<? extends ReliabilityProtocolFactory> kind) {
        return List.of(
                new Mutant(
                        "samples the latest transmission instead of the echoed one",
                        kind,
                        "cumulative/CumulativeSender.java",
                        "transmissionTimesNs[transmissionId & (transmissionTimesNs.length - 1)]",
                        "transmissionTimesNs[transmissionCount - 1 & (transmissionTimesNs.length - 1)]"),
                new Mutant(
                        "acknowledges a segment before it arrives",
                        kind,
                        "cumulative/CumulativeReceiver.java",
                        "queue.nextExpected(), queue.credit(), duplicates.count()",
                        "queue.nextExpected() + 1, queue.credit() + 1, duplicates.count()"),
                new Mutant(
                        "sends one beyond the credit",
                        kind,
                        "cumulative/CumulativeSender.java",
                        "Math.min(queue.first() + window, credit)",
                        "Math.min(queue.first() + window, credit + 1)"),
                new Mutant(
                        "does not back off the RTO",
                        kind,
                        "cumulative/CumulativeSender.java",
                        "isBelowMax ? baseNs << backoffCount : options.rtoMaxNs();",
                        "baseNs;"),
                new Mutant(
                        "compares ACK numbers as signed ints",
                        kind,
                        "stream/SegmentSender.java",
                        "if (end <= queue.first()) {",
                        "if ((int) end <= (int) queue.first()) {"),
                new Mutant(
                        "does not expand the sequence number",
                        kind,
                        "cumulative/CumulativeProtocol.java",
                        "CumulativeCodec.SEQUENCE_OFFSET, receiver.nextExpected())",
                        "CumulativeCodec.SEQUENCE_OFFSET, 3L << 31)"));
    }

    private static List<Mutant> selective() {
        final Class<? extends ReliabilityProtocolFactory> kind = SelectiveRepeat.class;
        return List.of(
                new Mutant(
                        "samples the segment's latest packet",
                        kind,
                        "selective/SelectiveSender.java",
                        "rtt.onSample(nowNs - sentNs, ackDelayNs, options.maxAckDelayNs());",
                        "rtt.onSample(nowNs - (packets.segment(packet) < queue.first() ? sentNs"
                                + " : packets.sentNs(latestPacket[index(packets.segment(packet))])), ackDelayNs,"
                                + " options.maxAckDelayNs());"),
                new Mutant(
                        "acknowledges a segment beyond the receive window",
                        kind,
                        "selective/SelectiveReceiver.java",
                        "if (segment >= queue.credit()) {",
                        "if (segment >= queue.credit()) { onPacket(packet, nowNs);"),
                new Mutant(
                        "sends one beyond the credit",
                        kind,
                        "selective/SelectiveSender.java",
                        "nextUnsent >= Math.min(queue.end(), credit)",
                        "nextUnsent >= Math.min(queue.end(), credit + 1)"),
                new Mutant(
                        "does not back off the PTO",
                        kind,
                        "selective/SelectiveSender.java",
                        "timeoutNs << Math.min(ptoCount, MAX_BACKOFF_COUNT)",
                        "timeoutNs"),
                new Mutant(
                        "compares the credit as signed",
                        kind,
                        "selective/SelectiveSender.java",
                        "if (newCredit > credit && ",
                        "if ((int) newCredit > (int) credit && "),
                new Mutant(
                        "does not expand the sequence number",
                        kind,
                        "selective/SelectiveReceiver.java",
                        "SelectiveCodec.SEQUENCE_OFFSET, queue.nextExpected());",
                        "SelectiveCodec.SEQUENCE_OFFSET, 1L << 32);"));
    }

    private static List<Mutant> fec() {
        final Class<? extends ReliabilityProtocolFactory> kind = ForwardErrorCorrection.class;
        return List.of(
                new Mutant(
                        "does not clear the parity between blocks",
                        kind,
                        "nak/FecEncoder.java",
                        "            codedBytes = 0;\n",
                        ""),
                new Mutant(
                        "sends a wrong block start in a repair",
                        kind,
                        "nak/FecEncoder.java",
                        "first, count, options",
                        "first + 1, count, options"),
                new Mutant(
                        "reads cached segments from the wrong slot",
                        kind,
                        "nak/FecDecoder.java",
                        "final int from = ((int) (first + index) & mask) * slotBytes;",
                        "final int from = ((int) (first + index + 1) & mask) * slotBytes;"));
    }

    private static List<Mutant> nak(final Class<? extends ReliabilityProtocolFactory> kind) {
        return List.of(
                new Mutant(
                        "samples segments that were NAKed more than once",
                        kind,
                        "nak/NakReceiver.java",
                        "nakCounts[index(sequence)] == 1) {",
                        "nakCounts[index(sequence)] >= 1) {"),
                new Mutant(
                        "acknowledges a segment before it arrives",
                        kind,
                        "nak/NakReceiver.java",
                        "queue.nextExpected(), queue.credit(), duplicates.count());",
                        "queue.nextExpected() + 1, queue.credit() + 1, duplicates.count());"),
                new Mutant(
                        "sends one beyond the credit",
                        kind,
                        "nak/NakSender.java",
                        "Math.min(queue.end(), credit)",
                        "Math.min(queue.end(), credit + 1)"),
                new Mutant(
                        "does not back off the heartbeat interval",
                        kind,
                        "nak/NakSender.java",
                        "Math.min(maxNs, 2 * intervalNs)",
                        "intervalNs"),
                new Mutant(
                        "does not back off the NAK retry interval",
                        kind,
                        "nak/NakReceiver.java",
                        "timeoutNs << nakCounts[slot]",
                        "timeoutNs"),
                new Mutant(
                        "compares ACK numbers as signed ints",
                        kind,
                        "stream/SegmentSender.java",
                        "if (end <= queue.first()) {",
                        "if ((int) end <= (int) queue.first()) {"),
                new Mutant(
                        "does not expand the sequence number",
                        kind,
                        "nak/NakProtocol.java",
                        "NakCodec.SEQUENCE_OFFSET, receiver.nextExpected())",
                        "NakCodec.SEQUENCE_OFFSET, 3L << 31)"));
    }

    @ParameterizedTest
    @MethodSource("mutants")
    void shouldDetectMutant(final Mutant mutant) {
        final String found = find(mutant.load(), greedy(mutant.kind()).load());
        assertThat(found).as(mutant.toString()).isNotNull();
    }

    static Stream<ReliabilityProtocolFactory> kinds() {
        return Protocols.reliable().stream();
    }

    @ParameterizedTest
    @MethodSource("kinds")
    void shouldPassUnmutatedProtocol(final ReliabilityProtocolFactory kind) {
        // Compiled and loaded like a mutant: otherwise a fault of the loader would count as a detection of every
        // mutant.
        final Mutant unchanged = new Mutant(
                "none", kind.getClass(), "stream/SegmentSender.java", "queue.release(end);", "queue.release(end);");

        assertThat(find(unchanged.load(), greedy(kind.getClass()).load())).isNull();
    }

    /** Returns the first failure, or null. */
    private static @Nullable String find(
            final ReliabilityProtocolFactory kind, final ReliabilityProtocolFactory greedy) {
        try {
            ProtocolScenarios.runAll(kind);
            ProtocolScenarios.shouldNotAckBeyondReceiveWindow(kind, greedy);
        } catch (final RuntimeException | AssertionError e) {
            return "by a scenario: " + e;
        }
        for (int i = 0; i < SCHEDULES; i++) {
            try {
                new ScheduleRun(new ArqSimulation(SimulationSchedule.of(SplitMix64.mix(i), kind)), false).run();
            } catch (final RuntimeException | AssertionError e) {
                return "by schedule " + i + ": " + e;
            }
        }
        return null;
    }
}
