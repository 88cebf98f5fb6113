package io.fizeau.plugins.quic;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.fizeau.core.address.HostPort;
import io.fizeau.plugins.OneWayStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Streams over the loopback device of a new network namespace, and asks its kernel for the fragments. */
@Tag("ci")
@Timeout(120)
class QuicMtuIT {
    private static final int MESSAGE_BYTES = 8 << 10;
    private static final int MESSAGE_COUNT = 20;
    private static final int ETHERNET_MTU = 1500;

    @Test
    void shouldFillButNeverFragmentADatagram() throws Exception {
        assumeTrue(
                new ProcessBuilder("sh", "-c", "unshare -rn ip link set lo up")
                                .start()
                                .waitFor()
                        == 0,
                "needs network namespaces and ip");
        String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
        Process process = new ProcessBuilder(
                        "unshare",
                        "-rn",
                        java,
                        "--add-opens=java.base/jdk.internal.misc=ALL-UNNAMED",
                        "-cp",
                        System.getProperty("java.class.path"),
                        QuicMtuIT.class.getName())
                .redirectErrorStream(true)
                .start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);

        assertThat(process.waitFor()).as(output).isZero();
    }

    /** Checks all cases inside the namespace. */
    public static void main(String[] args) throws Exception {
        int[] mtus = IntStream.concat(
                        IntStream.of(1280, 1460, ETHERNET_MTU, 9000),
                        new SplittableRandom(1460).ints(4, 1281, ETHERNET_MTU))
                .toArray();
        for (int mtu : mtus) {
            ip("link set lo up mtu " + mtu);
            check("quic", "127.0.0.1", mtu - 28);
            check("quic?io=nio", "127.0.0.1", mtu - 28);
            if (Files.exists(Path.of("/proc/net/snmp6"))) {
                check("quic", "::1", mtu - 48);
            }
        }
        // As after a router's report, only the route has the lower MTU.
        ip("link set lo mtu " + ETHERNET_MTU);
        for (int mtu : mtus) {
            ip("route replace local 127.0.0.1 dev lo table local mtu " + Math.min(mtu, ETHERNET_MTU));
            check("quic", "127.0.0.1", mtu - 28);
        }
    }

    private static void check(String spec, String host, int maxPayloadBytes) throws IOException {
        String description = spec + " to " + host + " with room for " + maxPayloadBytes + " B";
        OneWayStream.send(spec, new HostPort(host, 0), MESSAGE_BYTES, MESSAGE_COUNT);

        assertThat(fragmentedCount()).as(description).isZero();
        assertThat(DatagramSize.toward(new HostPort(host, 1).resolve()))
                .as(description)
                .isEqualTo(Math.min(1452, maxPayloadBytes));
    }

    private static long fragmentedCount() throws IOException {
        List<String> lines = Files.readAllLines(Path.of("/proc/net/snmp"));
        int column = List.of(lines.get(0).split(" ", -1)).indexOf("FragOKs");
        long count = Long.parseLong(lines.get(1).split(" ", -1)[column]);
        Path ipv6 = Path.of("/proc/net/snmp6");
        for (String line : Files.exists(ipv6) ? Files.readAllLines(ipv6) : List.<String>of()) {
            count += line.startsWith("Ip6FragOKs") ? Long.parseLong(line.replaceFirst("\\S+\\s+", "")) : 0;
        }
        return count;
    }

    private static void ip(String arguments) throws IOException, InterruptedException {
        assertThat(new ProcessBuilder("sh", "-c", "ip " + arguments)
                        .inheritIO()
                        .start()
                        .waitFor())
                .as(arguments)
                .isZero();
    }
}
