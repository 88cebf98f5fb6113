package io.fizeau.transports.consensus;

import static org.assertj.core.api.Assertions.assertThat;

import io.fizeau.core.address.Address;
import io.fizeau.core.address.HostPort;
import io.fizeau.core.registry.Transports;
import io.fizeau.core.transport.Connection;
import io.fizeau.core.transport.ConnectionHandler;
import io.fizeau.core.transport.Delivery;
import io.fizeau.core.transport.NodeContext;
import io.fizeau.core.transport.SendStatus;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Fails nodes while a client sends. Each message must be delivered exactly once, in order, and be stored by a majority.
 */
@Timeout(120)
class ClusterFailuresIT {
    private static final int WINDOW = 8;
    private static final long TIMEOUT_NS = 50_000_000;
    private static final String MESSAGE_PREFIX = "a message, number ";

    @Test
    void shouldPersistDeliveredMessagesWhileProcessesAreKilled() throws IOException {
        final int messages = 3_000;
        try (ClusterFixture fixture =
                new ClusterFixture("tcp-nio+raft?nodes=process&storage=file&electionTimeout=100ms")) {
            final List<ClusterNodeProcess> processes =
                    fixture.server.clusters().get(0).processes();
            assertThat(processes).hasSize(2);

            for (int kill = 0; kill < 6; kill++) {
                fixture.runUntilDelivered(fixture.delivered + messages / 6);
                processes.get(kill % 2).kill();
                if (kill % 3 == 1) {
                    NodeFault.begin(
                            NodeFaultKind.LEADER_PARTITIONED,
                            Duration.ofMillis(400)); // forces a child process to become leader
                }
            }
            fixture.runUntilDelivered(messages);
            processes.forEach(ClusterNodeProcess::kill);

            final String logContents = contentOf(processes.get(0).logFile())
                    + contentOf(processes.get(1).logFile());
            for (int number = 0; number < fixture.delivered; number++) {
                assertThat(logContents.contains(MESSAGE_PREFIX + number + '.'))
                        .as("message %s is on a disk", number)
                        .isTrue();
            }
        }
    }

    @ParameterizedTest
    @EnumSource
    void shouldLoseNothingWhileNodeFails(final NodeFaultKind kind) {
        try (ClusterFixture fixture = new ClusterFixture("tcp-nio+multi-paxos?electionTimeout=50ms")) {
            fixture.runUntilDelivered(100);

            final NodeFault fault = NodeFault.begin(kind, Duration.ofMillis(300));
            fixture.runUntil(fault.interval().endNs());
            fixture.runUntilDelivered(fixture.delivered + 100);

            final boolean mustElect = kind == NodeFaultKind.LEADER_STOPS || kind == NodeFaultKind.LEADER_PARTITIONED;
            // All nodes share this thread. A long host stall can expire their election timers and cause an election.
            if (mustElect || fixture.maxPauseNs < TIMEOUT_NS / 5) {
                assertThat(fault.electionNs().isPresent())
                        .as("whether another node became leader")
                        .isEqualTo(mustElect);
            }
        }
    }

    @Test
    void shouldReportWhyNodeCannotRejoin() {
        try (ClusterFixture fixture = new ClusterFixture("tcp-nio+raft?nodes=process")) {
            fixture.runUntilDelivered(10);

            fixture.server.clusters().get(0).processes().get(1).kill();
            while (fixture.errors.isEmpty()) {
                fixture.runUntilDelivered(fixture.delivered + 1);
            }

            assertThat(fixture.errors.remove()).hasMessageContaining("node 2").hasMessageContaining("storage=file");
        }
    }

    @Test
    void shouldContinueWithoutNodeWhoseDiskFails() {
        try (ClusterFixture fixture = new ClusterFixture("tcp-nio+raft?storage=file&electionTimeout=100ms")) {
            fixture.runUntilDelivered(100);

            final LogStorage leaderStorage =
                    fixture.server.clusters().get(0).localNodes().storage(0);
            assertThat(leaderStorage).isNotNull();
            leaderStorage.close();
            fixture.runUntilDelivered(200);

            assertThat(fixture.errors.remove()).hasMessageContaining("node 0 has left its cluster");
        }
    }

    @Test
    void shouldExcludeANodeWhoseLogIsCorrupt() throws IOException {
        final Path log;
        try (ClusterFixture fixture = new ClusterFixture("tcp-nio+raft?nodes=process&storage=file")) {
            log = fixture.lastProcess().logFile();
            for (int batch = 0; batch < 3; batch++) { // until the first record is certainly fsynced
                final long sizeBytes = Files.size(log);
                while (Files.size(log) == sizeBytes) {
                    fixture.step();
                }
            }
            try (FileChannel channel = FileChannel.open(log, StandardOpenOption.WRITE)) {
                channel.write(ByteBuffer.allocate(32), LogFile.FILE_HEADER_BYTES);
            }

            assertExcludedAfterRestart(fixture, "corrupt");
        }
        assertThat(log.getParent()).doesNotExist();
    }

    @Test
    void shouldExcludeANodeWhoseLogIsMissing() throws IOException {
        try (ClusterFixture fixture = new ClusterFixture("tcp-nio+multi-paxos?nodes=process&storage=file")) {
            Files.delete(fixture.lastProcess().logFile());

            assertExcludedAfterRestart(fixture, "missing");
        }
    }

    @Test
    void shouldExcludeANodeWithTheLogOfAnotherClusterAndKeepThatLog() throws IOException {
        final String spec = "tcp-nio+raft?nodes=process&storage=file";
        final Path log;
        try (ClusterFixture fixture = new ClusterFixture(spec)) {
            fixture.runUntilDelivered(10);
            log = fixture.lastProcess().logFile();
            try (ClusterFixture other = new ClusterFixture(spec)) {
                Files.copy(other.lastProcess().logFile(), log, StandardCopyOption.REPLACE_EXISTING);
            }

            assertExcludedAfterRestart(fixture, "belongs to node 2 of cluster");
        }
        assertThat(log).exists();
        Files.delete(log);
        Files.delete(log.getParent());
    }

    private static void assertExcludedAfterRestart(final ClusterFixture fixture, final String reason) {
        fixture.lastProcess().kill();
        while (fixture.errors.isEmpty()) {
            fixture.runUntilDelivered(fixture.delivered + 1);
        }
        fixture.runUntilDelivered(fixture.delivered + 20);

        assertThat(fixture.errors.remove()).hasMessageContainingAll("node 2", reason, "must not vote");
        assertThat(fixture.lastProcess().hasExited()).isTrue();
    }

    @ParameterizedTest
    @ValueSource(strings = {"3", "process"})
    void shouldDeliverExactlyOnceAfterTheSessionOfAConnectionExpires(final String nodes) {
        try (ClusterFixture fixture = new ClusterFixture("tcp-nio+raft?electionTimeout=100ms&nodes=" + nodes)) {
            fixture.runUntilDelivered(10);
            fixture.drain();
            final Connection idle = fixture.client;
            for (int i = 0; i < ClientSessions.MAX_CLIENTS; i++) {
                fixture.client = fixture.connect();
                while (fixture.sent == fixture.delivered) {
                    fixture.step();
                }
                fixture.drain();
                fixture.client.close();
            }
            // With processes, the rejection then comes from a remote leader.
            final NodeFault fault = NodeFault.begin(NodeFaultKind.LEADER_PARTITIONED, Duration.ofMillis(400));
            while (System.nanoTime() - fault.interval().endNs() < 0) {
                fixture.poll();
            }

            fixture.client = idle;
            fixture.runUntilDelivered(fixture.delivered + 20);
            fixture.drain();

            assertThat(fixture.delivered).isEqualTo(fixture.sent);
        }
    }

    private static String contentOf(final Path log) throws IOException {
        return Files.readString(log, StandardCharsets.ISO_8859_1);
    }

    /** A client that sends numbered messages to a cluster, and a server handler that verifies them. */
    private static final class ClusterFixture implements AutoCloseable {
        private final Queue<Throwable> errors = new ConcurrentLinkedQueue<>();
        private final ReplicatedNode server;
        private final Address address;
        private final UnsafeBuffer message = new UnsafeBuffer(new byte[64]);
        private Connection client;
        private int sent;
        private int delivered;
        private long maxPauseNs;
        private long lastStepNs = System.nanoTime();

        ClusterFixture(final String spec) {
            final Transports transports = Transports.installed();
            server = (ReplicatedNode) transports.resolve(spec).open(NodeContext.named("failures", errors::add));
            final var listener = server.listen(new HostPort("127.0.0.1", 0), (connection, buffer, offset, length) -> {
                assertThat(buffer.getStringWithoutLengthAscii(offset, length))
                        .isEqualTo(MESSAGE_PREFIX + delivered + '.');
                delivered++;
                return Delivery.CONSUMED;
            });
            address = listener.address();
            client = connect();
        }

        Connection connect() {
            final ConnectionHandler none = (connection, buffer, offset, length) -> Delivery.CONSUMED;
            return server.connect(address, none);
        }

        ClusterNodeProcess lastProcess() {
            return server.clusters().get(0).processes().get(1);
        }

        void drain() {
            while (delivered < sent) {
                poll();
            }
        }

        void runUntilDelivered(final int count) {
            while (delivered < count) {
                step();
            }
        }

        void runUntil(final long timeNs) {
            while (System.nanoTime() - timeNs < 0) {
                step();
            }
        }

        private void step() {
            final long nowNs = System.nanoTime();
            maxPauseNs = Math.max(maxPauseNs, nowNs - lastStepNs);
            lastStepNs = nowNs;
            if (sent - delivered < WINDOW) {
                final int length = message.putStringWithoutLengthAscii(0, MESSAGE_PREFIX + sent + '.');
                if (client.send(message, 0, length) == SendStatus.ACCEPTED) {
                    sent++;
                }
            }
            poll();
        }

        private void poll() {
            if (Thread.interrupted()) {
                throw new AssertionError("timed out after " + delivered + " of " + sent + " messages");
            }
            server.poll(WINDOW);
        }

        @Override
        public void close() {
            server.close();
            assertThat(errors).isEmpty();
        }
    }
}
