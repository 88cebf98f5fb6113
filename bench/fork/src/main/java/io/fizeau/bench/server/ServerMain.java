package io.fizeau.bench.server;

import io.fizeau.bench.common.pin.CpuAffinity;
import io.fizeau.bench.common.pin.CpuPlacement;
import io.fizeau.bench.common.pin.CpuSet;
import io.fizeau.bench.common.pin.PinnedThreads;
import io.fizeau.core.address.Address;
import io.fizeau.core.error.TransportException;
import io.fizeau.core.registry.ConfiguredTransport;
import io.fizeau.core.registry.Transports;
import io.fizeau.transports.link.HeartbeatInputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * The main class of the server process that a benchmark starts. It serves until it receives a signal or EOF on standard
 * input, which occurs when the parent closes the pipe or dies.
 */
public final class ServerMain {
    private static final int EXIT_BAD_REQUEST = 2;

    /** Lazy holder, so that callers that only format arguments do not start the watchdog thread. */
    private static final class WatchdogHolder {
        private static final Watchdog WATCHDOG = new Watchdog(TimeUnit.SECONDS.toMillis(3));

        private WatchdogHolder() {}
    }

    private ServerMain() {}

    /**
     * Serves one transport.
     *
     * @param args the spec, the bind address ({@code auto} for a free local one), and {@link ServerSettings#arguments()}.
     */
    public static void main(final String[] args) {
        run(() -> {
            final ServerSettings serverSettings =
                    ServerSettings.parse(List.of(args).subList(2, args.length));
            // Transports may derive defaults from the affinity when they are loaded.
            serverSettings.sharedCpus().ifPresent(ServerMain::resetAffinity);
            final ConfiguredTransport transport = Transports.installed().resolve(args[0]);
            final Address bindAddress =
                    args[1].equals(CpuPlacement.AUTO) ? transport.loopbackAddress() : Address.parse(args[1]);
            return new ServerThread(transport, bindAddress, serverSettings, error -> {}, ServerMain::fail);
        });
    }

    /**
     * Runs a server as a child process: reports its address, responds to control commands, and exits when the parent
     * does. Never returns.
     */
    public static void run(final Supplier<BenchmarkServer> serverFactory) {
        final PrintStream controlOut = System.out;
        final Watchdog watchdog = WatchdogHolder.WATCHDOG;
        // Keep transport output out of the control channel.
        System.setOut(System.err);
        try {
            final BenchmarkServer server = serverFactory.get();
            Runtime.getRuntime()
                    .addShutdownHook(new Thread(
                            () -> {
                                watchdog.arm();
                                server.close();
                            },
                            "fizeau-stop"));
            PinnedThreads.joinHarness();
            ServerControlProtocol.serve(server, HeartbeatInputStream.standardInput(), controlOut);
        } catch (final TransportException e) {
            ServerControlProtocol.reportFailure(controlOut, String.valueOf(e.getMessage()));
            System.exit(EXIT_BAD_REQUEST);
        } catch (final IOException e) {
            // The parent has exited.
            System.err.println("the control channel to the benchmark failed: " + e.getMessage());
        }
        watchdog.arm();
        System.exit(0);
    }

    static List<String> arguments(final String spec, final String bindAddress, final ServerSettings serverSettings) {
        final List<String> arguments = new ArrayList<>(List.of(spec, bindAddress));
        arguments.addAll(serverSettings.arguments());
        return arguments;
    }

    /** The thread that started this process may have been pinned. New threads must not inherit its affinity. */
    private static void resetAffinity(final CpuSet cpus) {
        final String error = CpuAffinity.set(cpus);
        if (!error.isEmpty()) {
            System.err.println("cannot set the CPU affinity of the server's threads: " + error);
        }
    }

    /** Prints the reason to standard error, which the parent reads, and exits. */
    private static void fail(final String reason) {
        System.err.println(ServerControlProtocol.FATAL_ERROR + reason);
        WatchdogHolder.WATCHDOG.arm();
        new Thread(() -> System.exit(Watchdog.EXIT_STATUS), "fizeau-exit").start();
    }
}
