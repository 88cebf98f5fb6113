package io.fizeau.validation.differential;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * A packet of a run's capture, as {@code tshark} reads it.
 *
 * @param position identifies the data within its stream; empty for a control packet of TCP or Aeron.
 * @param payloadBytes the TCP or UDP payload.
 * @param ackRttMs the time since the TCP segment that this packet acknowledges; NaN if it acknowledges none.
 * @param flow identifies the TCP connection, or the pair of UDP ports.
 * @param udpPayload the captured bytes of a UDP payload in hexadecimal; empty for TCP.
 */
record CapturedPacket(
        double timeMs,
        String comment,
        String source,
        String destination,
        String position,
        int payloadBytes,
        boolean isNak,
        double ackRttMs,
        String flow,
        String udpPayload) {
    private static final List<String> FIELDS = List.of(
            "frame.time_relative",
            "frame.comment",
            "ip.src",
            "ip.dst",
            "tcp.stream",
            "tcp.seq_raw",
            "tcp.len",
            "udp.length",
            "udp.payload",
            "aeron.nak.term_offset",
            "tcp.analysis.ack_rtt",
            "udp.stream");

    static List<CapturedPacket> read(Path folder) throws Exception {
        try (Stream<Path> captures = Files.list(folder.resolve("pcap"))) {
            List<String> command = new ArrayList<>(List.of(
                    "tshark",
                    "-r",
                    captures.findFirst().orElseThrow().toString(),
                    "--enable-heuristic=aeron_udp",
                    "-oudp.try_heuristic_first:TRUE",
                    "-Y(tcp || udp) && !icmp",
                    "-Tfields"));
            FIELDS.forEach(field -> command.addAll(List.of("-e", field)));
            Process tshark = new ProcessBuilder(command)
                    .redirectError(ProcessBuilder.Redirect.DISCARD)
                    .start();
            List<String> lines =
                    tshark.inputReader(StandardCharsets.UTF_8).lines().toList();
            assertThat(tshark.waitFor()).as("the exit status of tshark").isZero();
            return lines.stream().map(line -> parse(line.split("\t", -1))).toList();
        }
    }

    private static CapturedPacket parse(String[] fields) {
        boolean isTcp = !fields[4].isEmpty();
        int bytes = isTcp ? Integer.parseInt(fields[6]) : Integer.parseInt(fields[7]) - 8;
        String position = "";
        if (isTcp && bytes > 0) {
            position = fields[4] + ':' + fields[5];
        } else if (bytes >= 64) {
            // Bytes 8 to 23 of Aeron's data header are the term offset and the IDs of session, stream and term.
            position = fields[3] + ':' + fields[8].substring(16, 48);
        }
        return new CapturedPacket(
                1e3 * Double.parseDouble(fields[0]),
                fields[1],
                fields[2],
                fields[3],
                position,
                bytes,
                !fields[9].isEmpty(),
                fields[10].isEmpty() ? Double.NaN : 1e3 * Double.parseDouble(fields[10]),
                isTcp ? fields[4] : fields[11],
                fields[8]);
    }

    boolean isData() {
        return !position.isEmpty();
    }

    boolean isPlantedLoss() {
        return comment.equals("dropped: planted");
    }

    /** Returns the time from each planted loss to its retransmission. */
    static List<Double> retransmissionTimesMs(List<CapturedPacket> packets) {
        Map<String, Double> lossTimesMs = new HashMap<>();
        List<Double> timesMs = new ArrayList<>();
        for (CapturedPacket packet : packets) {
            if (packet.isData() && packet.isPlantedLoss()) {
                lossTimesMs.put(packet.position(), packet.timeMs());
            } else if (lossTimesMs.containsKey(packet.position())) {
                timesMs.add(packet.timeMs() - lossTimesMs.remove(packet.position()));
            }
        }
        return timesMs;
    }
}
