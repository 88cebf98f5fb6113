package io.fizeau.validation.differential;

import static org.assertj.core.api.Assertions.assertThat;

import io.fizeau.results.diagnosis.Bottleneck;
import io.fizeau.transports.datagram.session.DatagramHeaderCodec;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import org.agrona.BitUtil;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.function.Executable;

/** Checks that the reliable transports over UDP fill a link without loss. */
@Tag("udp-goodput")
class UdpGoodputIT extends DifferentialCases {
    private static final List<String> SPECS = List.of("quic", "aeron-udp", "arq-selective");
    private static final DrawnLink LONG_LINK = new DrawnLink(50_000, 100_000, 1250 << 10, 0);

    /** The headers of Ethernet, IPv4 and UDP. */
    private static final int PACKET_HEADER_BYTES = 42;

    private static final int AERON_MTU_BYTES = 1408;
    private static final int AERON_HEADER_BYTES = 32;

    @Override
    Map<String, Executable> fixedCases() {
        return Map.of(
                "aeron-window",
                () -> check("aeron-udp", 8192, LONG_LINK, " -- -w 2s -r 3s"),
                "arq-window",
                () -> check("arq-selective", 8192, LONG_LINK, " -- -w 2s -r 3s"),
                "plain-aeron",
                UdpGoodputIT::checkPlainAeron,
                "equal-settings",
                () -> assertThat(fizeau("run --suites throughput --sizes 32 --transports aeron-udp,aeron-udp?mtu=8192")
                                .text())
                        .contains("A/A")
                        .containsPattern("aeron-udp:[^;]*\\smtu=8"));
    }

    @Override
    void checkDrawn(SplittableRandom random, int number) throws Exception {
        String transport = SPECS.get(number % SPECS.size());
        DrawnLink link;
        int messageBytes;
        do {
            link = DrawnLink.draw(random, 200, 200, 1);
            messageBytes = (int) logUniform(random, 32, 65_536);
        } while (!isWithinReach(transport, messageBytes, link));
        check(transport, messageBytes, link, "");
    }

    private void check(String transport, int messageBytes, DrawnLink link, String times) throws Exception {
        CommandResult result = fizeau(
                "run --suites throughput --transports %s --sizes %s --impair %s%s",
                transport, messageBytes, link, times);

        double mbit = link.mbit() * messageBytes / wireBytes(transport, messageBytes);
        if (transport.equals("aeron-udp") && result.value("goodput") < 0.85 * mbit && !hasRoomForAeronsWindow(link)) {
            assertThat(result.diagnosis().bottleneck()).isEqualTo(Bottleneck.WINDOW);
            CommandResult.refuse(result.diagnosis().text());
        }
        assertBetween(result.value("goodput"), 0.85 * mbit, 1.01 * mbit);
        result.assertEstimate();
    }

    /** Without the harness, no window fills a link whose queue holds half a BDP. A longer queue is the control. */
    private static void checkPlainAeron() {
        double mbit = 10 * PlainAeron.MESSAGE_BYTES / aeronWireBytes(PlainAeron.MESSAGE_BYTES);
        for (int windowBytes : List.of(30_000, 62_500, 87_500)) {
            assertBetween(PlainAeron.goodput(new DrawnLink(25_000, 10_000, 31_250, 0), windowBytes), 0, 0.85 * mbit);
        }
        assertBetween(PlainAeron.goodput(new DrawnLink(25_000, 10_000, 125_000, 0), 100_000), 0.85 * mbit, 1.01 * mbit);
    }

    /** The window must cover the RTT and a millisecond in this host, and fit into both the socket buffer and the link's queue. */
    private static boolean hasRoomForAeronsWindow(DrawnLink link) throws IOException {
        long maxBufferBytes = Long.parseLong(
                Files.readAllLines(Path.of("/proc/sys/net/core/rmem_max")).get(0));
        return link.bdpBytes() + link.kbit() / 8.0 <= Math.min(maxBufferBytes, link.queueBytes());
    }

    /** Returns the bytes on the link for each message, if the packets are as full as the format allows. */
    private static double wireBytes(String transport, int messageBytes) {
        return switch (transport) {
            case "aeron-udp" -> aeronWireBytes(messageBytes);
            // Flags, connection ID, packet number, STREAM frame header and tag (RFC 9000, sections 17.3 and 19.8).
            case "quic" -> streamWireBytes(messageBytes, 1452, 1 + 20 + 1 + 8 + 16);
            default -> streamWireBytes(messageBytes, 1472, DatagramHeaderCodec.HEADER_BYTES + 24);
        };
    }

    private static double streamWireBytes(int messageBytes, int datagramBytes, int headerBytes) {
        return (messageBytes + 4.0) * (datagramBytes + PACKET_HEADER_BYTES) / (datagramBytes - headerBytes);
    }

    /** A datagram holds whole frames, each of which is aligned to the length of its header. */
    private static double aeronWireBytes(int messageBytes) {
        int fragments = (messageBytes - 1) / (AERON_MTU_BYTES - AERON_HEADER_BYTES) + 1;
        int framedBytes = BitUtil.align(messageBytes, AERON_HEADER_BYTES) + fragments * AERON_HEADER_BYTES;
        int messagesPerDatagram = Math.max(1, AERON_MTU_BYTES / framedBytes);
        return framedBytes + (double) PACKET_HEADER_BYTES * fragments / messagesPerDatagram;
    }
}
