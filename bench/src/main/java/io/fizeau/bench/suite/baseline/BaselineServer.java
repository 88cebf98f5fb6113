package io.fizeau.bench.suite.baseline;

import io.fizeau.bench.common.pin.CpuPlacement;
import io.fizeau.bench.common.pin.CpuSet;
import io.fizeau.bench.common.pin.PinnedThreads;
import io.fizeau.bench.common.settings.JvmNotes;
import io.fizeau.bench.server.Server;
import io.fizeau.bench.server.ServerMain;
import io.fizeau.bench.server.ServerSettings;
import io.fizeau.bench.server.ServerStatistics;
import io.fizeau.bench.suite.baseline.AeronEnd.AeronServing;
import io.fizeau.bench.suite.baseline.Loop.LoopSettings;
import io.fizeau.core.address.Address;
import io.fizeau.core.error.TransportException;
import io.fizeau.core.error.TransportException.NextStep;
import io.fizeau.core.settings.Sends;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;

/** The far end of a hand-written loop, in a process of its own unless it is made for one JVM, with one serving thread. */
public final class BaselineServer implements Server {
    private static final long STOP_MS = TimeUnit.SECONDS.toMillis(2);

    private final ServerSettings where;
    private final PinnedThreads threads;
    private final ServingRun run = new ServingRun();
    private final Serving end;
    private final Address address;
    private final Thread thread;

    /** Opens the far end and serves, in this JVM. */
    BaselineServer(final ServerSettings where, final Function<ThreadFactory, Serving> opening) {
        this.where = where;
        this.threads = new PinnedThreads("server", where.allowed());
        this.end = opening.apply(threads);
        this.address = end.address();
        this.thread = threads.newThread(this::serve, CpuSet.of(where.cpu(), where.allowed()));
        thread.start();
    }

    /**
     * Serves one client of one loop, as a child process.
     *
     * @param args the loop, whether one way, the sends, the message length, the client's address, then how to run as
     *     {@link ServerMain#settings} has it.
     */
    public static void main(final String[] args) {
        ServerMain.run(() -> {
            final LoopSettings settings = new LoopSettings(
                    Loop.valueOf(args[0]),
                    Boolean.parseBoolean(args[1]),
                    Sends.valueOf(args[2]),
                    Integer.parseInt(args[3]));
            final Address client = Address.parse(args[4]);
            return new BaselineServer(
                    ServerMain.settings(args[5], args[6], args[7], args[8]),
                    threads -> open(settings, client, threads));
        });
    }

    static List<String> arguments(final LoopSettings settings, final Address client, final ServerSettings where) {
        final List<String> arguments = new ArrayList<>(List.of(
                settings.loop().name(),
                Boolean.toString(settings.isOneWay()),
                settings.sends().name(),
                Integer.toString(settings.messageBytes()),
                client.text()));
        arguments.addAll(ServerMain.arguments(where));
        return arguments;
    }

    @Override
    public Address address() {
        return address;
    }

    @Override
    public Optional<ServerStatistics> statistics() {
        return Optional.of(
                new ServerStatistics(run.messages.get(), 0, 0, 0, threads.cpuNs(), threads.allocatedBytes(), 0, 0));
    }

    @Override
    public Map<String, String> notes() {
        final Map<String, String> notes = JvmNotes.of("server");
        notes.put("serverCpu", CpuPlacement.text(where.cpu(), threads.pinTrouble()));
        return notes;
    }

    @Override
    public boolean isAlive() {
        return thread.isAlive();
    }

    @Override
    public String diagnosis() {
        return "";
    }

    @Override
    public void close() {
        run.isOn = false;
        try {
            thread.join(STOP_MS);
        } catch (final InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        // What the thread still uses must not be unmapped under it.
        if (!thread.isAlive()) {
            end.close();
        }
    }

    private static Serving open(final LoopSettings settings, final Address client, final ThreadFactory threads) {
        try {
            return switch (settings.loop()) {
                case TCP_BLOCKING -> new TcpBlockingPingPong.Server(settings);
                case TCP_NIO -> settings.isOneWay() ? TcpNioOneWay.server(settings) : TcpNioPingPong.server(settings);
                case AERON_UDP, AERON_IPC ->
                    new AeronServing(AeronEnd.ofServer(settings, threads), client, (streams, run) -> {
                        if (settings.isOneWay()) {
                            new AeronOneWay.Sink(settings, streams, run).receive();
                        } else {
                            AeronPingPong.echo(settings.messageBytes(), streams, run);
                        }
                    });
                case INPROC ->
                    throw TransportException.badRequest(
                            "loop=" + settings.loop().label() + " does not cross processes");
            };
        } catch (final IOException e) {
            throw new TransportException(NextStep.FAIL_RUN, "the server's end does not open: " + e.getMessage(), e);
        }
    }

    private void serve() {
        try {
            end.serve(run);
        } catch (final IOException e) {
            // Ends the thread; the JVM prints it, and the parent shows it.
            throw new UncheckedIOException(e);
        }
    }

    /** The far end of a loop. Made and closed by whoever starts it; in between the serving thread has it for itself. */
    interface Serving extends AutoCloseable {
        /** Where the client connects to. */
        Address address();

        /** Serves one client until it has gone or the run is stopped. */
        void serve(ServingRun run) throws IOException;

        @Override
        void close();
    }

    /** What the serving thread and its starter tell each other. Thread-safe. */
    static final class ServingRun {
        private final AtomicLong messages = new AtomicLong(); // that have arrived, as the serving thread last said
        private volatile boolean isOn = true;

        boolean isOn() {
            return isOn;
        }

        /** The serving thread; needs no fence, because nobody waits for it. */
        void arrived(final long count) {
            messages.lazySet(count);
        }
    }
}
