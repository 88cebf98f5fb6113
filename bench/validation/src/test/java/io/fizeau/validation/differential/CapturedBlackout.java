package io.fizeau.validation.differential;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.PriorityQueue;
import java.util.TreeMap;
import java.util.stream.DoubleStream;

/**
 * The last blackout of a capture. It follows the position up to which the client has received the server's stream. At a
 * constant rate, that position grows along a straight line, and the backlog is gone when it is back on that line.
 * Raw UDP has no position, so its responses are matched with their requests by content.
 */
final class CapturedBlackout {
    /** The address at which the client reaches the server. */
    private static final String SERVER = "10.88.1.2";

    private static final double STEADY_MS = 1_000;
    private static final int HEADER_BYTES = 54;
    private static final int AERON_DATA = 1;
    private static final int ARQ_DATA = 16;
    private static final int ARQ_HEADER_BYTES = 40;

    /** A part of the server's stream, in bytes, and when it reaches the client. */
    private record Segment(double arrivalMs, long start, long end) {}

    /** The newest response that the client can deliver, and when its request was due. */
    private record Progress(double arrivalMs, double dueMs) {}

    private final BlackoutCase settings;
    private final double startMs;
    private final double endMs;
    private final List<Progress> progress;

    CapturedBlackout(List<CapturedPacket> packets, BlackoutCase settings, String transport) {
        this.settings = settings;
        double[] dropTimesMs = packets.stream()
                .filter(packet -> packet.comment().equals("dropped: blackout"))
                .mapToDouble(CapturedPacket::timeMs)
                .toArray();
        startMs = DoubleStream.of(dropTimesMs)
                .filter(timeMs -> timeMs > dropTimesMs[dropTimesMs.length - 1] - settings.blackoutMs())
                .findFirst()
                .orElseThrow();
        endMs = startMs + settings.blackoutMs();
        List<CapturedPacket> passed = packets.stream()
                .filter(packet -> packet.timeMs() > startMs - STEADY_MS
                        && packet.comment().isEmpty())
                .toList();
        progress = transport.equals("udp") ? echoes(passed) : followStream(segments(passed, transport));
    }

    /** Returns the time until the response to the first request that was due some time after the start of the blackout. */
    double firstDeliveryMs(double offsetMs) {
        return progress.stream()
                        .filter(step ->
                                step.dueMs >= startMs + offsetMs && step.arrivalMs > endMs + settings.rttMs() / 2)
                        .findFirst()
                        .orElseThrow()
                        .arrivalMs
                - endMs;
    }

    /** Returns the time until a response to a request from after the blackout is within a tenth of the RTT of its line. */
    double recoveryMs() {
        return progress.stream()
                        .filter(step -> step.dueMs >= endMs && step.arrivalMs - step.dueMs < 1.1 * settings.rttMs() + 1)
                        .findFirst()
                        .orElseThrow(() -> new AssertionError("the backlog outlasts the capture"))
                        .arrivalMs
                - endMs;
    }

    private List<Progress> echoes(List<CapturedPacket> packets) {
        Map<String, Double> requestTimesMs = new HashMap<>();
        List<Progress> echoes = new ArrayList<>();
        for (CapturedPacket packet : packets) {
            if (packet.payloadBytes() >= 64) {
                // The message follows a header of 16 bytes.
                String content = packet.udpPayload().substring(32, 128);
                if (!packet.source().equals(SERVER)) {
                    requestTimesMs.put(content, packet.timeMs());
                } else if (requestTimesMs.containsKey(content)) {
                    echoes.add(new Progress(packet.timeMs() + settings.rttMs() / 2, requestTimesMs.get(content)));
                }
            }
        }
        return echoes;
    }

    /** The capture has the time at which a packet entered the link, so this adds a FIFO queue and the delay. */
    private List<Segment> segments(List<CapturedPacket> packets, String transport) {
        List<CapturedPacket> responses = packets.stream()
                .filter(packet -> packet.source().equals(SERVER) && packet.isData())
                .toList();
        long termBytes = transport.equals("aeron-udp") ? termBytes(responses) : 0;
        Map<Integer, Long> arqOffsets = transport.equals("arq-selective") ? arqOffsets(responses) : Map.of();
        List<Segment> segments = new ArrayList<>();
        double departureMs = 0;
        for (CapturedPacket packet : responses) {
            departureMs = Math.max(departureMs, packet.timeMs())
                    + (settings.mbit() == 0 ? 0 : (packet.payloadBytes() + HEADER_BYTES) * 8e-3 / settings.mbit());
            double arrivalMs = departureMs + settings.rttMs() / 2;
            ByteBuffer header = header(packet);
            if (packet.udpPayload().isEmpty()) {
                long start = (int) (tcpSequence(packet) - tcpSequence(responses.get(0)));
                segments.add(new Segment(arrivalMs, start, start + packet.payloadBytes()));
            } else if (termBytes > 0 && header.getShort(6) == AERON_DATA) {
                long termStart = (header.getInt(20) - header(responses.get(0)).getInt(20)) * termBytes;
                long end = (long) header.getInt(8) + packet.payloadBytes();
                // Padding fills the rest of a term that has no room for another frame.
                segments.add(new Segment(
                        arrivalMs,
                        termStart + header.getInt(8),
                        termStart + (termBytes - end < header.getInt(0) + 32 ? termBytes : end)));
            } else if (termBytes == 0 && header.get(2) == ARQ_DATA) {
                long start = Objects.requireNonNull(arqOffsets.get(header.getInt(20)));
                segments.add(new Segment(arrivalMs, start, start + packet.payloadBytes() - ARQ_HEADER_BYTES));
            }
        }
        return segments;
    }

    private List<Progress> followStream(List<Segment> segments) {
        double unitsPerMs = settings.ratePerSecond()
                / 1e3
                * median(segments.stream()
                        .filter(segment -> segment.arrivalMs < startMs)
                        .mapToDouble(segment -> (double) (segment.end - segment.start)));
        // The first segments may be retransmissions, so the stream is followed from the highest of them.
        long position =
                segments.stream().limit(10).mapToLong(Segment::end).max().orElseThrow();
        PriorityQueue<Segment> received = new PriorityQueue<>(Comparator.comparingLong(Segment::start));
        List<Progress> steps = new ArrayList<>();
        for (Segment segment : segments) {
            received.add(segment);
            long previous = position;
            while (!received.isEmpty() && received.element().start <= position) {
                position = Math.max(position, received.remove().end);
            }
            if (position > previous) {
                steps.add(new Progress(segment.arrivalMs, (double) position / unitsPerMs));
            }
        }
        double offsetMs = median(steps.stream()
                .filter(step -> step.arrivalMs < startMs)
                .mapToDouble(step -> step.arrivalMs - settings.rttMs() - step.dueMs));
        return steps.stream()
                .map(step -> new Progress(step.arrivalMs, step.dueMs + offsetMs))
                .toList();
    }

    /** Returns the term length of Aeron, a power of two, or a larger one if the stream stays within a term. */
    private static long termBytes(List<CapturedPacket> responses) {
        List<ByteBuffer> headers = responses.stream()
                .map(CapturedBlackout::header)
                .filter(header -> header.getShort(6) == AERON_DATA)
                .toList();
        int maxOffset =
                headers.stream().mapToInt(header -> header.getInt(8)).max().orElseThrow();
        return headers.stream().map(header -> header.getInt(20)).distinct().count() > 1
                ? 2L * Integer.highestOneBit(maxOffset)
                : Integer.MAX_VALUE;
    }

    /** Returns the offset in the stream of each sequence number. A datagram of a backlog has several messages. */
    private static Map<Integer, Long> arqOffsets(List<CapturedPacket> responses) {
        Map<Integer, Integer> lengths = new TreeMap<>();
        responses.stream()
                .filter(packet -> header(packet).get(2) == ARQ_DATA)
                .forEach(packet -> lengths.put(header(packet).getInt(20), packet.payloadBytes() - ARQ_HEADER_BYTES));
        Map<Integer, Long> offsets = new HashMap<>();
        long offset = 0;
        for (Map.Entry<Integer, Integer> length : lengths.entrySet()) {
            offsets.put(length.getKey(), offset);
            offset += length.getValue();
        }
        return offsets;
    }

    private static long tcpSequence(CapturedPacket packet) {
        return Long.parseLong(packet.position().substring(packet.position().indexOf(':') + 1));
    }

    private static ByteBuffer header(CapturedPacket packet) {
        return ByteBuffer.wrap(HexFormat.of().parseHex(packet.udpPayload())).order(ByteOrder.LITTLE_ENDIAN);
    }

    private static double median(DoubleStream values) {
        double[] sorted = values.sorted().toArray();
        return sorted[sorted.length / 2];
    }
}
