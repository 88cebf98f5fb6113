package io.fizeau.bench.common.workload;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.File;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs {@code docs/examples/traces/pcap-to-trace} on a generated capture. */
@Tag("release")
class TsharkRecipeIT {
    private static final int SYN = 0x02;
    private static final int ACK = 0x10;
    private static final int FIN = 0x01;
    private static final int HEADER_BYTES = 40;
    private static final int LINK_TYPE_RAW_IP = 101;

    private final ByteBuffer capture = ByteBuffer.allocate(1 << 20);

    @TempDir
    Path directory;

    @Test
    void shouldCountEachByteOfEachRequestOnce() throws Exception {
        assumeTrue(
                Stream.of(System.getenv("PATH").split(File.pathSeparator))
                        .anyMatch(path -> Files.exists(Path.of(path, "tshark"))),
                "needs tshark");
        capture.putInt(0xa1b2c3d4)
                .putShort((short) 2)
                .putShort((short) 4)
                .putLong(0)
                .putInt(65_535)
                .putInt(LINK_TYPE_RAW_IP);

        // The sequence numbers wrap around, and the server greets first.
        Flow plain = new Flow(40_001, -150).open(0);
        plain.server(10, 0, 30);
        plain.client(100, 0, 200).server(101, 30, 1_000).server(102, 1_030, 500);
        // Keep-alives with one byte and with none, in both directions.
        plain.client(1_000, 199, 1)
                .server(1_001, 1_530, 0)
                .client(1_100, 199, 0)
                .server(1_200, 1_529, 1);
        // A retransmitted request, whose response has a duplicate and arrives out of order.
        plain.client(2_000, 200, 300).client(2_200, 200, 300);
        plain.server(2_201, 2_030, 500).server(2_202, 1_530, 500).server(2_202, 1_530, 500);
        // A spurious retransmission after the response, then a request that overlaps the previous one.
        plain.client(2_300, 200, 300).client(3_000, 400, 150).server(3_001, 2_530, 70);
        plain.segment(3_100, true, 550, 0, FIN | ACK);

        // The capture starts while this connection is idle, and misses a segment of the response.
        Flow old = new Flow(40_002, 77_000);
        old.client(3_500, -1, 1)
                .server(3_501, 0, 0)
                .client(4_000, 0, 64)
                .server(4_001, 0, 100)
                .server(4_002, 200, 100);
        // The capture ends before the response.
        old.client(5_000, 64, 40);

        assertThat(convert()).containsExactly("0.1,200,1500", "2.0,300,1000", "3.0,50,70", "4.0,64,300", "5.0,40,0");
    }

    private List<String> convert() throws IOException, InterruptedException {
        Files.write(directory.resolve("capture.pcap"), Arrays.copyOf(capture.array(), capture.position()));
        String script = Path.of("../docs/examples/traces/pcap-to-trace")
                .toAbsolutePath()
                .toString();
        Process shell = new ProcessBuilder(script, "capture.pcap", "9000")
                .redirectOutput(directory.resolve("trace.csv").toFile())
                .directory(directory.toFile())
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
        assertThat(shell.waitFor()).isZero();
        return Files.readAllLines(directory.resolve("trace.csv")).stream()
                .map(line -> line.replaceFirst("(\\.\\d)0+,", "$1,"))
                .toList();
    }

    /** A connection to port 9000. Offsets count from the first byte of each direction. */
    private final class Flow {
        private final int clientPort;
        private final int firstSequence;
        private final int[] endOffsets = new int[2];

        Flow(int clientPort, int firstSequence) {
            this.clientPort = clientPort;
            this.firstSequence = firstSequence;
        }

        Flow open(int timeMs) {
            return segment(timeMs, true, -1, 0, SYN)
                    .segment(timeMs, false, -1, 0, SYN | ACK)
                    .client(timeMs, 0, 0);
        }

        Flow client(int timeMs, int offset, int length) {
            return segment(timeMs, true, offset, length, ACK);
        }

        Flow server(int timeMs, int offset, int length) {
            return segment(timeMs, false, offset, length, ACK);
        }

        Flow segment(int timeMs, boolean isFromClient, int offset, int length, int flags) {
            int side = isFromClient ? 0 : 1;
            int packetBytes = HEADER_BYTES + length;
            capture.putInt(timeMs / 1_000)
                    .putInt(timeMs % 1_000 * 1_000)
                    .putInt(packetBytes)
                    .putInt(packetBytes);
            capture.putInt(0x4500_0000 | packetBytes).putInt(0).putInt(0x4006_0000);
            capture.putInt(0xc000_0201 + side).putInt(0xc000_0202 - side);
            capture.putShort((short) (isFromClient ? clientPort : 9_000))
                    .putShort((short) (isFromClient ? 9_000 : clientPort));
            capture.putInt(firstSequence + offset)
                    .putInt((flags & ACK) == 0 ? 0 : firstSequence + endOffsets[1 - side]);
            capture.putInt(0x5000_ffff | flags << 16).putInt(0).put(new byte[length]);
            endOffsets[side] = Math.max(endOffsets[side], offset + length);
            return this;
        }
    }
}
