package io.fizeau.bench.server;

import io.fizeau.bench.common.pin.CpuAffinity;
import io.fizeau.bench.common.pin.CpuPlacement;
import io.fizeau.bench.common.pin.CpuSet;
import io.fizeau.core.address.Address;
import io.fizeau.core.error.TransportException;
import io.fizeau.core.registry.ConfiguredTransport;
import io.fizeau.core.registry.Transports;
import io.fizeau.core.settings.IdleMode;
import io.fizeau.transports.link.HeartbeatInputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Stream;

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
     * @param args the spec, the bind address ({@code auto} for a free local one), the serving thread's CPU or
     *     {@code none}, the allowed CPUs, the idle mode, the service time, then optionally the worker CPU count and the spare CPUs.
     */
    public static void main(final String[] args) {
        run(() -> {
            // This resets the inherited CPU affinity, from which transports may derive defaults when they are loaded.
            final ServerSettings serverSettings = parseSettings(args[2], args[3], args[4], args[5]);
            final List<Integer> spareCpus =
                    Stream.of(args).skip(7).map(Integer::valueOf).toList();
            final ConfiguredTransport transport = Transports.installed().resolve(args[0]);
            final Address bindAddress =
                    args[1].equals(CpuPlacement.AUTO) ? transport.loopbackAddress() : Address.parse(args[1]);
            return new ServerThread(
                    transport,
                    bindAddress,
                    spareCpus.isEmpty()
                            ? serverSettings
                            : serverSettings.withSpareCpus(spareCpus, Integer.parseInt(args[6])),
                    error -> {},
                    ServerMain::fail);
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
        arguments.addAll(arguments(serverSettings));
        arguments.add(Integer.toString(serverSettings.workerCpuCount()));
        serverSettings.spareCpus().forEach(cpu -> arguments.add(cpu.toString()));
        return arguments;
    }

    /** Formats the settings as the command-line arguments that {@link #parseSettings} parses. */
    public static List<String> arguments(final ServerSettings serverSettings) {
        return List.of(
                CpuPlacement.text(serverSettings.cpu()),
                serverSettings.allowedCpus().toString(),
                serverSettings.idleMode().name(),
                serverSettings.serviceTime());
    }

    /**
     * Parses settings from command-line arguments. Resets the inherited CPU affinity of the calling thread, and thus of
     * all threads that it starts.
     *
     * @param cpu the serving thread's CPU or {@code none}; on a remote host also {@code auto}.
     * @param allowedCpuList the allowed CPUs; empty if the client runs on another host and cannot know them.
     * @param idleMode the idle mode.
     * @param serviceTime the service time.
     */
    public static ServerSettings parseSettings(
            final String cpu, final String allowedCpuList, final String idleMode, final String serviceTime) {
        if (allowedCpuList.isEmpty()) {
            final CpuSet localCpus = CpuAffinity.allowed();
            final IdleMode preferredIdleMode =
                    IdleMode.valueOf(idleMode) == IdleMode.SPIN ? IdleMode.SPIN : IdleMode.YIELD;
            final CpuPlacement placement = CpuPlacement.choose(CpuPlacement.NONE, cpu, localCpus);
            return ServerSettings.forMeasurement(placement.server(), localCpus, preferredIdleMode)
                    .withServiceTime(serviceTime)
                    .withSpareCpus(placement);
        }
        final CpuSet allowedCpus = CpuSet.parse(allowedCpuList);
        // The thread that started this process may have been pinned. New threads must not inherit its affinity.
        final String error = CpuAffinity.set(allowedCpus);
        if (!error.isEmpty()) {
            System.err.println("cannot set the CPU affinity of the server's threads: " + error);
        }
        final OptionalInt pinnedCpu =
                cpu.equals(CpuPlacement.NONE) ? OptionalInt.empty() : OptionalInt.of(Integer.parseInt(cpu));
        return new ServerSettings(pinnedCpu, allowedCpus, IdleMode.valueOf(idleMode), serviceTime);
    }

    /** Prints the reason to standard error, which the parent reads, and exits. */
    private static void fail(final String reason) {
        System.err.println(ServerControlProtocol.FATAL_ERROR + reason);
        WatchdogHolder.WATCHDOG.arm();
        new Thread(() -> System.exit(Watchdog.EXIT_STATUS), "fizeau-exit").start();
    }
}
