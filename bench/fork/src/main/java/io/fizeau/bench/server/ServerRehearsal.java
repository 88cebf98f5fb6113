package io.fizeau.bench.server;

import io.fizeau.bench.common.workload.Workload;
import io.fizeau.bench.protocol.ControlFrame;
import io.fizeau.bench.protocol.EchoHandler;
import io.fizeau.bench.protocol.HarnessClasses;
import io.fizeau.bench.protocol.MessageCheck;
import io.fizeau.bench.protocol.ServerRole;
import io.fizeau.bench.protocol.SizeTag;
import io.fizeau.core.error.RecoveryAction;
import io.fizeau.core.error.TransportException;
import io.fizeau.core.message.BenchmarkFrame;
import io.fizeau.core.registry.ConfiguredTransport;
import io.fizeau.core.registry.Transports;
import io.fizeau.core.settings.IdleMode;
import io.fizeau.core.transport.Connection;
import io.fizeau.core.transport.ConnectionHandler;
import io.fizeau.core.transport.Connections;
import io.fizeau.core.transport.Delivery;
import io.fizeau.core.transport.Node;
import io.fizeau.core.transport.NodeContext;
import java.nio.ByteBuffer;
import java.time.Duration;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.IdleStrategy;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Runs the server's side of a connection's first messages over {@code inproc}, so that a cold start is not charged for it. Loading
 * a class does not link its lambdas and variable handles; only running them does.
 */
final class ServerRehearsal implements ConnectionHandler {
    private static final Duration TIMEOUT = Duration.ofSeconds(10);
    private static final int RUN_ID = 1;
    private static final int RESPONSE_BYTES = 64 << 10;

    /** Enough for the JIT to compile the generation of a response. */
    private static final int CONNECTIONS = 30;

    private static boolean isDone; // guarded by the class

    private final UnsafeBuffer buffer = new UnsafeBuffer(ByteBuffer.allocateDirect(ControlFrame.FRAME_BYTES));
    private boolean hasResponse; // written by the rehearsing thread, which polls

    private ServerRehearsal() {}

    /** Loads the {@link HarnessClasses} and rehearses, once in a JVM. Thread-safe. */
    static synchronized void run() {
        if (isDone) {
            return;
        }
        isDone = true;
        HarnessClasses.load();
        final ConfiguredTransport inproc = Transports.installed().resolve("inproc");
        try (ServerThread server = ServerThread.start(inproc, inproc.loopbackAddress(), ServerSettings.unpinned());
                Node node = inproc.open(NodeContext.named("rehearsal", error -> {}))) {
            final ServerRehearsal rehearsal = new ServerRehearsal();
            for (int i = 0; i < CONNECTIONS; i++) {
                try (Connection connection = node.connect(server.address(), rehearsal)) {
                    Connections.awaitOpen(node, connection, TIMEOUT);
                    rehearsal.sendFirstMessages(node, connection);
                }
            }
        }
    }

    /** Sends an echo request, the start of a phase, and a request for a response of another length. */
    private void sendFirstMessages(final Node node, final Connection connection) {
        final int requestBytes = BenchmarkFrame.HEADER_BYTES;
        BenchmarkFrame.writeHeader(buffer, 0, RUN_ID, 0, 0, 0, requestBytes);
        roundTrip(node, connection, requestBytes);

        final int role = EchoHandler.roleBits(ServerRole.ECHO, MessageCheck.SEQUENCE);
        ControlFrame.writeBegin(buffer, 0, RUN_ID, 1, role, RESPONSE_BYTES, 0);
        ControlFrame.addWorkload(
                buffer, Workload.ofParams(requestBytes + "/" + RESPONSE_BYTES, Workload.RANDOM_PAYLOAD));
        roundTrip(node, connection, ControlFrame.FRAME_BYTES);

        BenchmarkFrame.writeHeader(buffer, 0, RUN_ID, 1, 0, 0, requestBytes);
        BenchmarkFrame.writeLengthAndTag(buffer, 0, requestBytes, SizeTag.of(requestBytes, RESPONSE_BYTES));
        roundTrip(node, connection, requestBytes);
    }

    private void roundTrip(final Node node, final Connection connection, final int length) {
        final IdleStrategy idleStrategy = IdleMode.SLEEP.newStrategy();
        final long startNs = System.nanoTime();
        hasResponse = false;
        connection.send(buffer, 0, length);
        while (!hasResponse) {
            if (System.nanoTime() - startNs > TIMEOUT.toNanos()) {
                throw new TransportException(
                        RecoveryAction.FAIL_BENCHMARK, "the server's rehearsal of a cold start got no response");
            }
            idleStrategy.idle(node.poll(1));
        }
    }

    @Override
    public Delivery onMessage(
            final Connection connection, final DirectBuffer response, final int offset, final int length) {
        hasResponse = true;
        return Delivery.CONSUMED;
    }
}
