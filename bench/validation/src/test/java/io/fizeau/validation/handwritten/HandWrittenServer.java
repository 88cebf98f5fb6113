package io.fizeau.validation.handwritten;

import io.fizeau.bench.common.pin.CpuPlacement;
import io.fizeau.bench.common.pin.CpuSet;
import io.fizeau.bench.common.pin.PinnedThreads;
import io.fizeau.bench.common.settings.JvmNotes;
import io.fizeau.bench.common.usage.Usage;
import io.fizeau.bench.server.BenchmarkServer;
import io.fizeau.bench.server.ServerMain;
import io.fizeau.bench.server.ServerSettings;
import io.fizeau.bench.server.ServerStatistics;
import io.fizeau.core.address.Address;
import io.fizeau.core.error.RecoveryAction;
import io.fizeau.core.error.TransportException;
import io.fizeau.core.settings.SendMode;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/** The single-threaded server of a hand-written loop. It runs in a separate process. */
public final class HandWrittenServer implements BenchmarkServer {
    private static final long STOP_TIMEOUT_MS = TimeUnit.SECONDS.toMillis(2);

    private final ServerSettings serverSettings;
    private final PinnedThreads threads;
    private final HandWrittenServerContext context = new HandWrittenServerContext();
    private final HandWrittenServerLoop serverLoop;
    private final Address address;
    private final Thread thread;

    /** Opens the server loop and runs it on a new thread in this JVM. */
    private HandWrittenServer(
            final ServerSettings serverSettings, final Function<ThreadFactory, HandWrittenServerLoop> loopFactory) {
        this.serverSettings = serverSettings;
        this.threads = new PinnedThreads("server", serverSettings.allowedCpus());
        this.serverLoop = loopFactory.apply(threads);
        this.address = serverLoop.address();
        this.thread = threads.newThread(this::serve, CpuSet.of(serverSettings.cpu(), serverSettings.allowedCpus()));
        thread.start();
    }

    /**
     * Serves one client as a child process.
     *
     * @param args the hand-written loop, whether it is one-way, the send mode, the message length, the client's address, then
     *     the arguments of {@link ServerMain#parseSettings}.
     */
    public static void main(final String[] args) {
        ServerMain.run(() -> {
            final HandWrittenSettings settings = new HandWrittenSettings(
                    HandWrittenType.valueOf(args[0]),
                    Boolean.parseBoolean(args[1]),
                    SendMode.valueOf(args[2]),
                    Integer.parseInt(args[3]));
            final Address clientAddress = Address.parse(args[4]);
            return new HandWrittenServer(
                    ServerMain.parseSettings(args[5], args[6], args[7], args[8]),
                    threads -> open(settings, clientAddress, threads));
        });
    }

    static List<String> arguments(
            final HandWrittenSettings settings, final Address clientAddress, final ServerSettings serverSettings) {
        final List<String> arguments = new ArrayList<>(List.of(
                settings.type().name(),
                Boolean.toString(settings.isOneWay()),
                settings.sendMode().name(),
                Integer.toString(settings.messageBytes()),
                clientAddress.text()));
        arguments.addAll(ServerMain.arguments(serverSettings));
        return arguments;
    }

    @Override
    public Address address() {
        return address;
    }

    @Override
    public Optional<ServerStatistics> statistics() {
        return Optional.of(new ServerStatistics(
                context.receivedCount(), 0, 0, 0, threads.cpuNs(), threads.allocatedBytes(), 0, 0, Usage.NONE));
    }

    @Override
    public Map<String, String> notes() {
        final Map<String, String> notes = JvmNotes.of("server");
        notes.put("serverCpu", CpuPlacement.text(serverSettings.cpu(), threads.pinningError()));
        return notes;
    }

    @Override
    public boolean isAlive() {
        return thread.isAlive();
    }

    @Override
    public String serverError() {
        return "";
    }

    @Override
    public void close() {
        context.stop();
        try {
            thread.join(STOP_TIMEOUT_MS);
        } catch (final InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        // Do not unmap buffers that the thread may still access.
        if (!thread.isAlive()) {
            serverLoop.close();
        }
    }

    private static HandWrittenServerLoop open(
            final HandWrittenSettings settings, final Address clientAddress, final ThreadFactory threads) {
        try {
            return switch (settings.type()) {
                case TCP_BLOCKING -> new TcpBlockingEchoServer(settings);
                case TCP_NIO ->
                    settings.isOneWay() ? TcpNioThroughputServer.listen(settings) : TcpNioEchoServer.listen(settings);
                case AERON_UDP, AERON_IPC ->
                    new AeronHandWrittenServerLoop(
                            AeronHandWrittenEndpoint.ofServer(settings, threads), clientAddress, (streams, context) -> {
                                if (settings.isOneWay()) {
                                    new AeronThroughputServer(settings, streams, context).receive();
                                } else {
                                    AeronEchoServer.echo(settings.messageBytes(), streams, context);
                                }
                            });
            };
        } catch (final IOException e) {
            throw new TransportException(
                    RecoveryAction.FAIL_BENCHMARK, "cannot open the hand-written server: " + e.getMessage(), e);
        }
    }

    private void serve() {
        try {
            serverLoop.serve(context);
        } catch (final IOException e) {
            // Terminates the thread. The JVM prints the exception, and the parent reports it.
            throw new UncheckedIOException(e);
        }
    }
}
