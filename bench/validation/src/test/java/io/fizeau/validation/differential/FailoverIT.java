package io.fizeau.validation.differential;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.fizeau.studies.consensus.NodeDirectories;
import io.fizeau.validation.peer.DirectLoop;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.FutureTask;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.function.Executable;

/** Compares the unavailability with the outage that a client of the test's own sees during the same fault. */
@Tag("failover")
class FailoverIT extends DifferentialCases {
    private static final List<String> PROTOCOLS = List.of("raft", "multi-paxos", "microraft");
    private static final List<String> FAULTS =
            List.of("leader-killed", "leader-paused", "leader-isolated", "majority-killed");

    /** The local address and port, and the process, in a line of {@code ss}. */
    private static final Pattern SOCKET = Pattern.compile("(\\d+\\.\\d+\\.\\d+\\.\\d+)]?:(\\d+) .*pid=(\\d+),");

    /** A node listens below this port. */
    private static final int FIRST_EPHEMERAL_PORT = 32_768;

    @Override
    Map<String, Executable> fixedCases() {
        return Map.of();
    }

    @Override
    int drawnCaseCount() {
        return PROTOCOLS.size() * FAULTS.size();
    }

    @Override
    void checkDrawn(SplittableRandom random, int number) throws Exception {
        String transport = oneOf(random, "tcp-nio", "udp");
        String protocol = PROTOCOLS.get(number % PROTOCOLS.size());
        // See the limitations in docs/consensus.md: it needs small commands, and a low rate.
        boolean hasOneDatagramInFlight = transport.equals("udp") && protocol.equals("microraft");
        int nodes = random.nextInt(3, 6);
        int timeoutMs = (int) logUniform(random, 100, 2_000);
        // The reference bypasses the link, so a round trip must be a small part of an outage.
        int delayUs = random.nextBoolean() ? 0 : (int) logUniform(random, 500, 10 * timeoutMs);
        // A quarter of the client's window covers the two round trips of a commit.
        double maxRate = Math.min(3_000, 8e6 / delayUs) / (hasOneDatagramInFlight ? 4 : 1);
        int rate = (int) logUniform(random, 20_000.0 / timeoutMs + 1, maxRate);
        try (DirectLoop client = new DirectLoop(home, "FailoverClient", "", "", 0)) {
            FutureTask<Double> outageNs = new FutureTask<>(() -> observe(client, transport, nodes, timeoutMs));
            new Thread(outageNs, "failover-client").start();
            try {
                // An iteration has at least one fault.
                CommandResult result = fizeau(
                        "run --suites failover --transports %s+%s --sizes %s --rates %s%s -- -w 2s -r 100ms"
                                + " -p fault=%s -p nodes=%s -p electionTimeout=%sms -p fsync=%s",
                        transport,
                        protocol,
                        hasOneDatagramInFlight ? 32 : 256,
                        rate,
                        delayUs == 0 ? "" : " --impair delay=" + delayUs + "us",
                        FAULTS.get(number % FAULTS.size()),
                        nodes,
                        timeoutMs,
                        oneOf(random, "off", "on", "5ms"));
                double measuredMs = result.value("failover:gap") / 1e6;
                assertThat(result.secondary("failover:faults")).isEqualTo(1);
                double expectedMs = outageNs.get() / 1e6;
                assertBetween(measuredMs, 0.85 * expectedMs, 1.15 * expectedMs);
            } finally {
                outageNs.cancel(true);
            }
        }
    }

    /** Waits for the nodes, and runs the client in their network namespace until the fork ends. */
    private static double observe(DirectLoop client, String transport, int nodeCount, int timeoutMs)
            throws IOException {
        List<ProcessHandle> nodes = await().forever()
                .pollInSameThread()
                .until(
                        () -> ProcessHandle.current()
                                .descendants()
                                .filter(process ->
                                        NodeDirectories.of(process.pid()).isPresent())
                                .toList(),
                        found -> found.size() == nodeCount);
        String enter = "nsenter -n -t " + nodes.get(0).pid();
        List<String> addresses = await().atMost(Duration.ofMinutes(1))
                .pollInSameThread()
                .until(() -> addresses(enter, transport, nodes), found -> found.size() == nodeCount);
        long forkId = nodes.get(0).parent().orElseThrow().pid();
        return client.runOnce(
                        enter,
                        transport + ' ' + 10_000L * timeoutMs + ' ' + forkId + ' ' + String.join(" ", addresses),
                        "^gap (\\S+)")[0];
    }

    private static List<String> addresses(String enter, String transport, List<ProcessHandle> nodes)
            throws IOException {
        String command = enter + " ss -Hlnp" + (transport.equals("udp") ? 'u' : 't');
        byte[] output = new ProcessBuilder(command.split(" ", -1))
                .start()
                .getInputStream()
                .readAllBytes();
        return SOCKET.matcher(new String(output, StandardCharsets.UTF_8))
                .results()
                .filter(socket -> Integer.parseInt(socket.group(2)) < FIRST_EPHEMERAL_PORT
                        && nodes.stream().anyMatch(node -> node.pid() == Long.parseLong(socket.group(3))))
                .map(socket -> socket.group(1) + ' ' + socket.group(2))
                .toList();
    }
}
