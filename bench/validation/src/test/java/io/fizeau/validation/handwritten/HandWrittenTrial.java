package io.fizeau.validation.handwritten;

import io.fizeau.bench.common.pin.CpuAffinity;
import io.fizeau.bench.common.pin.CpuPlacement;
import io.fizeau.bench.common.pin.CpuSet;
import io.fizeau.bench.common.pin.CpuTopology;
import io.fizeau.bench.protocol.ForkReport;
import io.fizeau.bench.server.BenchmarkServer;
import io.fizeau.bench.server.ServerProcess;
import io.fizeau.bench.server.ServerSettings;
import io.fizeau.core.address.Address;
import io.fizeau.core.address.HostPort;
import io.fizeau.core.error.RecoveryAction;
import io.fizeau.core.error.TransportException;
import io.fizeau.core.settings.IdleMode;
import io.fizeau.core.settings.SendMode;
import java.io.IOException;
import java.net.Socket;
import java.util.concurrent.TimeUnit;
import org.agrona.CloseHelper;
import org.jspecify.annotations.Nullable;

/**
 * The client and server of a hand-written loop. The server runs in a separate process, and the client on the calling
 * thread, which is pinned. Confined to the measuring thread.
 */
public final class HandWrittenTrial implements AutoCloseable {
    private static final long CONNECT_TIMEOUT_NS = TimeUnit.SECONDS.toNanos(10);

    private final HandWrittenSettings settings;
    private final CpuSet allowedCpus = CpuAffinity.allowed();
    private final @Nullable AeronHandWrittenEndpoint udpEndpoint;
    private final BenchmarkServer server;
    private @Nullable AutoCloseable clientLoop;

    private HandWrittenTrial(final HandWrittenSettings settings, final String clientCpu, final String serverCpu) {
        this.settings = settings;
        final CpuPlacement placement = CpuPlacement.choose(clientCpu, serverCpu, allowedCpus);
        this.udpEndpoint =
                settings.type() == HandWrittenType.AERON_UDP ? AeronHandWrittenEndpoint.ofUdpClient(settings) : null;
        try {
            final ServerSettings serverSettings = new ServerSettings(placement.server(), allowedCpus, IdleMode.SPIN);
            final Address clientAddress = udpEndpoint == null ? HostPort.loopback() : udpEndpoint.address();
            this.server = ServerProcess.start(
                    HandWrittenServer.class, HandWrittenServer.arguments(settings, clientAddress, serverSettings));
        } catch (final RuntimeException | Error e) {
            CloseHelper.close(udpEndpoint);
            throw e;
        }
        writeNotes(placement.pinClient());
    }

    /**
     * Starts the server of a round-trip loop and pins the calling thread.
     *
     * @param messageBytes the length of each message, header included.
     * @param clientCpu the CPU of the measuring thread: auto, none or a number.
     * @param serverCpu the CPU of the serving thread: auto, none or a number.
     * @return the trial, which the caller closes.
     * @throws TransportException if a setting is invalid or the server fails to start.
     */
    public static HandWrittenTrial ofRoundTrips(
            final HandWrittenType type, final int messageBytes, final String clientCpu, final String serverCpu) {
        return new HandWrittenTrial(
                new HandWrittenSettings(type, false, SendMode.EACH, messageBytes), clientCpu, serverCpu);
    }

    /**
     * Starts the server of a throughput loop and pins the calling thread.
     *
     * @param messageBytes the length of each message, header included.
     * @param clientCpu the CPU of the measuring thread: auto, none or a number.
     * @param serverCpu the CPU of the serving thread: auto, none or a number.
     * @return the trial, which the caller closes.
     * @throws TransportException if a setting is invalid or the server fails to start.
     */
    public static HandWrittenTrial ofOneWay(
            final HandWrittenType type,
            final SendMode sendMode,
            final int messageBytes,
            final String clientCpu,
            final String serverCpu) {
        return new HandWrittenTrial(new HandWrittenSettings(type, true, sendMode, messageBytes), clientCpu, serverCpu);
    }

    /**
     * Connects the client and verifies the full payload of the first round trips. The client is closed with this trial.
     */
    public RoundTripClient connectRoundTrips() {
        final SpinTimeout timeout = new SpinTimeout(server);
        try {
            final RoundTripClient client = switch (settings.type()) {
                case TCP_BLOCKING ->
                    new TcpBlockingRoundTripClient(
                            settings,
                            new Socket(tcpAddress().host(), tcpAddress().port()),
                            timeout);
                case TCP_NIO ->
                    new TcpNioRoundTripClient(settings, HandWrittenTcpChannels.connect(tcpAddress()), timeout);
                case AERON_UDP, AERON_IPC -> {
                    final AeronHandWrittenEndpoint endpoint = aeronEndpoint();
                    yield new AeronRoundTripClient(settings, endpoint, connect(endpoint), timeout);
                }
            };
            clientLoop = client;
            for (int i = 0; i < HandWrittenFrames.VERIFIED_MESSAGES; i++) {
                client.roundTrip();
            }
            return client;
        } catch (final IOException e) {
            throw timeout.failure("cannot connect to the server: " + e.getMessage(), e);
        }
    }

    /**
     * Connects the client and waits for the first messages, whose full payload the server verifies. The client is
     * closed with this trial.
     */
    public ThroughputClient connectOneWay() {
        final SpinTimeout timeout = new SpinTimeout(server);
        try {
            final ThroughputClient client;
            if (settings.type().isAeron()) {
                final AeronHandWrittenEndpoint endpoint = aeronEndpoint();
                client = new AeronThroughputClient(settings, endpoint, connect(endpoint), timeout);
            } else {
                client = new TcpNioThroughputClient(settings, HandWrittenTcpChannels.connect(tcpAddress()), timeout);
            }
            clientLoop = client;
            client.advance(HandWrittenFrames.VERIFIED_MESSAGES);
            client.drain();
            return client;
        } catch (final IOException e) {
            throw timeout.failure("cannot connect to the server: " + e.getMessage(), e);
        }
    }

    @Override
    public void close() {
        CloseHelper.closeAll(clientLoop, server, udpEndpoint);
        // JMH may reuse this thread for another trial.
        CpuAffinity.set(allowedCpus);
    }

    private HostPort tcpAddress() {
        return (HostPort) server.address();
    }

    private AeronHandWrittenEndpoint aeronEndpoint() {
        return udpEndpoint != null ? udpEndpoint : AeronHandWrittenEndpoint.ofIpcClient(settings, server.address());
    }

    private AeronHandWrittenStreams connect(final AeronHandWrittenEndpoint endpoint) {
        final long startNs = System.nanoTime();
        final AeronHandWrittenStreams streams = endpoint.connect(
                server.address(), () -> server.isAlive() && System.nanoTime() - startNs < CONNECT_TIMEOUT_NS);
        if (streams == null) {
            endpoint.close();
            throw new TransportException(
                    RecoveryAction.FAIL_BENCHMARK,
                    server.appendServerError("the server did not respond within "
                            + TimeUnit.NANOSECONDS.toMillis(CONNECT_TIMEOUT_NS) + " ms"));
        }
        return streams;
    }

    private void writeNotes(final String clientCpu) {
        final ForkReport report = new ForkReport();
        report.put("clientCpu", clientCpu);
        report.put("clientWaits", settings.type() == HandWrittenType.TCP_BLOCKING ? "blocks" : "spin");
        report.put("serverWaits", settings.type() == HandWrittenType.TCP_BLOCKING ? "blocks" : "spin");
        report.put("server", "process");
        report.putAll(server.notes());
        report.putAll(CpuTopology.ofThisHost().notes(allowedCpus));
        report.write();
    }
}
