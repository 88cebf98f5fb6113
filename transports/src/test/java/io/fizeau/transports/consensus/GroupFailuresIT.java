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
import io.fizeau.transports.consensus.MemberFault.Kind;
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

/** Groups whose members fail while a client sends: each message arrives once, in order, and a majority keeps it. */
@Timeout(120)
class GroupFailuresIT {
    private static final int WINDOW = 8;
    private static final long TIMEOUT_NS = 50_000_000;
    private static final String MARK = "a message, number ";

    @Test
    void shouldKeepWhatAClientWasToldWhileProcessesAreKilled() throws IOException {
        final int messages = 3_000;
        try (Traffic traffic = new Traffic("tcp-nio+raft?members=process&storage=file&timeout=100ms")) {
            final List<MemberProcess> processes = traffic.server.groups().get(0).processes();
            assertThat(processes).hasSize(2);

            for (int kill = 0; kill < 6; kill++) {
                traffic.runUntilDelivered(traffic.delivered + messages / 6);
                processes.get(kill % 2).kill();
                if (kill % 3 == 1) {
                    MemberFault.begin(Kind.LEADER_CUT_OFF, Duration.ofMillis(400)); // the other one must lead
                }
            }
            traffic.runUntilDelivered(messages);
            processes.forEach(MemberProcess::kill);

            final String kept = contentOf(processes.get(0).log())
                    + contentOf(processes.get(1).log());
            for (int number = 0; number < traffic.delivered; number++) {
                assertThat(kept.contains(MARK + number + '.'))
                        .as("message %s is on a disk", number)
                        .isTrue();
            }
        }
    }

    @ParameterizedTest
    @EnumSource
    void shouldLoseNothingWhileAMemberFails(final Kind kind) {
        try (Traffic traffic = new Traffic("tcp-nio+multi-paxos?timeout=50ms")) {
            traffic.runUntilDelivered(100);

            final MemberFault fault = MemberFault.begin(kind, Duration.ofMillis(300));
            traffic.runUntil(fault.time().endsNs());
            traffic.runUntilDelivered(traffic.delivered + 100);

            final boolean mustElect = kind == Kind.LEADER_STOPS || kind == Kind.LEADER_CUT_OFF;
            // All members are on this thread. If the machine stops it for long, each of them hears nothing, and may
            // stand for election.
            if (mustElect || traffic.longestPauseNs < TIMEOUT_NS / 5) {
                assertThat(fault.electionNs().isPresent())
                        .as("whether another member led")
                        .isEqualTo(mustElect);
            }
        }
    }

    @Test
    void shouldSayWhyAMemberStaysAway() {
        try (Traffic traffic = new Traffic("tcp-nio+raft?members=process")) {
            traffic.runUntilDelivered(10);

            traffic.server.groups().get(0).processes().get(1).kill();
            while (traffic.errors.isEmpty()) {
                traffic.runUntilDelivered(traffic.delivered + 1);
            }

            assertThat(traffic.errors.remove()).hasMessageContaining("member 2").hasMessageContaining("storage=file");
        }
    }

    @Test
    void shouldGoOnWithoutAMemberWhoseDiskFails() {
        try (Traffic traffic = new Traffic("tcp-nio+raft?storage=file&timeout=100ms")) {
            traffic.runUntilDelivered(100);

            final LogStorage ofLeader = traffic.server.groups().get(0).members().storage(0);
            assertThat(ofLeader).isNotNull();
            ofLeader.close();
            traffic.runUntilDelivered(200);

            assertThat(traffic.errors.remove()).hasMessageContaining("member 0 has left its group");
        }
    }

    @Test
    void shouldExcludeANodeWhoseLogIsCorrupt() throws IOException {
        final Path log;
        try (Traffic traffic = new Traffic("tcp-nio+raft?members=process&storage=file")) {
            log = traffic.lastProcess().log();
            for (int batch = 0; batch < 3; batch++) { // until the first record is certainly fsynced
                final long sizeBytes = Files.size(log);
                while (Files.size(log) == sizeBytes) {
                    traffic.step();
                }
            }
            try (FileChannel channel = FileChannel.open(log, StandardOpenOption.WRITE)) {
                channel.write(ByteBuffer.allocate(32), LogFile.FILE_HEADER_BYTES);
            }

            assertExcludedAfterRestart(traffic, "corrupt");
        }
        assertThat(log.getParent()).doesNotExist();
    }

    @Test
    void shouldExcludeANodeWhoseLogIsMissing() throws IOException {
        try (Traffic traffic = new Traffic("tcp-nio+multi-paxos?members=process&storage=file")) {
            Files.delete(traffic.lastProcess().log());

            assertExcludedAfterRestart(traffic, "missing");
        }
    }

    @Test
    void shouldExcludeANodeWithTheLogOfAnotherClusterAndKeepThatLog() throws IOException {
        final String spec = "tcp-nio+raft?members=process&storage=file";
        final Path log;
        try (Traffic traffic = new Traffic(spec)) {
            traffic.runUntilDelivered(10);
            log = traffic.lastProcess().log();
            try (Traffic other = new Traffic(spec)) {
                Files.copy(other.lastProcess().log(), log, StandardCopyOption.REPLACE_EXISTING);
            }

            assertExcludedAfterRestart(traffic, "belongs to node 2 of cluster");
        }
        assertThat(log).exists();
        Files.delete(log);
        Files.delete(log.getParent());
    }

    private static void assertExcludedAfterRestart(final Traffic traffic, final String reason) {
        traffic.lastProcess().kill();
        while (traffic.errors.isEmpty()) {
            traffic.runUntilDelivered(traffic.delivered + 1);
        }
        traffic.runUntilDelivered(traffic.delivered + 20);

        assertThat(traffic.errors.remove()).hasMessageContainingAll("node 2", reason, "must not vote");
        assertThat(traffic.lastProcess().hasEnded()).isTrue();
    }

    @ParameterizedTest
    @ValueSource(strings = {"3", "process"})
    void shouldDeliverExactlyOnceAfterTheSessionOfAConnectionExpires(final String nodes) {
        try (Traffic traffic = new Traffic("tcp-nio+raft?timeout=100ms&members=" + nodes)) {
            traffic.runUntilDelivered(10);
            traffic.drain();
            final Connection idle = traffic.client;
            for (int i = 0; i < Sessions.MOST_CLIENTS; i++) {
                traffic.client = traffic.connect();
                while (traffic.sent == traffic.delivered) {
                    traffic.step();
                }
                traffic.drain();
                traffic.client.close();
            }
            // With processes, the rejection then comes from a remote leader.
            final MemberFault fault = MemberFault.begin(Kind.LEADER_CUT_OFF, Duration.ofMillis(400));
            while (System.nanoTime() - fault.time().endsNs() < 0) {
                traffic.poll();
            }

            traffic.client = idle;
            traffic.runUntilDelivered(traffic.delivered + 20);
            traffic.drain();

            assertThat(traffic.delivered).isEqualTo(traffic.sent);
        }
    }

    private static String contentOf(final Path log) throws IOException {
        return Files.readString(log, StandardCharsets.ISO_8859_1);
    }

    /** A client that sends numbered messages to a group, and a user of the group that checks them. */
    private static final class Traffic implements AutoCloseable {
        private final Queue<Throwable> errors = new ConcurrentLinkedQueue<>();
        private final ReplicatedNode server;
        private final Address address;
        private final UnsafeBuffer message = new UnsafeBuffer(new byte[64]);
        private Connection client;
        private int sent;
        private int delivered;
        private long longestPauseNs;
        private long lastStepNs = System.nanoTime();

        Traffic(final String spec) {
            final Transports transports = Transports.installed();
            server = (ReplicatedNode) transports.resolve(spec).open(NodeContext.named("failures", errors::add));
            final var listener = server.listen(new HostPort("127.0.0.1", 0), (connection, buffer, offset, length) -> {
                assertThat(buffer.getStringWithoutLengthAscii(offset, length)).isEqualTo(MARK + delivered + '.');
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

        MemberProcess lastProcess() {
            return server.groups().get(0).processes().get(1);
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
            longestPauseNs = Math.max(longestPauseNs, nowNs - lastStepNs);
            lastStepNs = nowNs;
            if (sent - delivered < WINDOW) {
                final int length = message.putStringWithoutLengthAscii(0, MARK + sent + '.');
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
