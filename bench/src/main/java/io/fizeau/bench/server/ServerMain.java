package io.fizeau.bench.server;

import io.fizeau.bench.common.pin.CpuAffinity;
import io.fizeau.bench.common.pin.CpuPlacement;
import io.fizeau.bench.common.pin.CpuSet;
import io.fizeau.core.address.Address;
import io.fizeau.core.error.TransportException;
import io.fizeau.core.registry.ConfiguredTransport;
import io.fizeau.core.registry.Transports;
import io.fizeau.core.settings.Idle;
import io.fizeau.transports.link.Lifeline;
import java.io.IOException;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * The main class of the server process that a benchmark starts. It serves until its standard input ends, which is when the parent
 * closes it or dies in whatever way, or until it is told to end by a signal.
 */
public final class ServerMain {
    private static final int BAD_REQUEST = 2;

    /** Made when a server runs: whoever only needs the arguments has no such thread. */
    private static final class OfProcess {
        private static final Watchdog WATCHDOG = new Watchdog(TimeUnit.SECONDS.toMillis(3));

        private OfProcess() {}
    }

    private ServerMain() {}

    /**
     * Serves one transport.
     *
     * @param args the spec string, the address to bind ({@code auto} for a free one on this host), the serving thread's
     *     processor or {@code none}, the allowed processors, the waiting, the service time, then any CPUs for driver threads.
     */
    public static void main(final String[] args) {
        run(() -> {
            // This resets the inherited CPU affinity, from which transports may derive defaults when they are loaded.
            final ServerSettings settings = settings(args[2], args[3], args[4], args[5]);
            final List<Integer> spare =
                    Stream.of(args).skip(6).map(Integer::valueOf).toList();
            final ConfiguredTransport transport = Transports.installed().resolve(args[0]);
            final Address bind =
                    args[1].equals(CpuPlacement.AUTO) ? transport.loopbackAddress() : Address.parse(args[1]);
            return new ServerThread(
                    transport,
                    bind,
                    spare.isEmpty() ? settings : settings.withSpareCpus(spare),
                    error -> {},
                    ServerMain::fail);
        });
    }

    /**
     * Runs a server as a child does: tells the parent where it listens, answers it, and ends the process when the parent is gone.
     * Does not return.
     */
    public static void run(final Supplier<Server> start) {
        final PrintStream line = System.out;
        final Watchdog watchdog = OfProcess.WATCHDOG;
        // Whatever a transport prints must not be taken for an answer.
        System.setOut(System.err);
        try {
            final Server server = start.get();
            Runtime.getRuntime()
                    .addShutdownHook(new Thread(
                            () -> {
                                watchdog.begin();
                                server.close();
                            },
                            "fizeau-stop"));
            ControlLine.serve(server, Lifeline.ofThisProcess(), line);
        } catch (final TransportException e) {
            ControlLine.fail(line, String.valueOf(e.getMessage()));
            System.exit(BAD_REQUEST);
        } catch (final IOException e) {
            // The line is broken, so the parent is gone.
            System.err.println("the line to the benchmark broke: " + e.getMessage());
        }
        watchdog.begin();
        System.exit(0);
    }

    static List<String> arguments(final String spec, final String bind, final ServerSettings settings) {
        final List<String> arguments = new ArrayList<>(List.of(spec, bind));
        arguments.addAll(arguments(settings));
        settings.spareCpus().forEach(cpu -> arguments.add(cpu.toString()));
        return arguments;
    }

    /**
     * How to run, for a command line.
     *
     * @return the arguments of {@link #settings}.
     */
    public static List<String> arguments(final ServerSettings settings) {
        return List.of(
                CpuPlacement.text(settings.cpu()),
                settings.allowed().toString(),
                settings.idle().name(),
                settings.service());
    }

    /**
     * How to run, from a command line. Undoes for the calling thread, and so for all that it starts, the pinning that this process
     * inherited.
     *
     * @param cpu the serving thread's CPU or {@code none}; on a remote host also {@code auto}.
     * @param allowedText the allowed processors; empty if the client, which is on another host, cannot know them.
     * @param idle the waiting.
     * @param service the service time.
     */
    public static ServerSettings settings(
            final String cpu, final String allowedText, final String idle, final String service) {
        if (allowedText.isEmpty()) {
            final CpuSet here = CpuAffinity.allowed();
            final Idle preferred = Idle.valueOf(idle) == Idle.SPIN ? Idle.SPIN : Idle.YIELD;
            final CpuPlacement own = CpuPlacement.choose(CpuPlacement.NONE, cpu, here);
            return ServerSettings.measuring(own.server(), here, preferred)
                    .working(service)
                    .withSpareCpus(own.serverSpare(here));
        }
        final CpuSet allowed = CpuSet.parse(allowedText);
        // The process was started by a thread that may have been pinned: what starts from here on is not.
        final String trouble = CpuAffinity.set(allowed);
        if (!trouble.isEmpty()) {
            System.err.println("the server's threads run where they may: " + trouble);
        }
        final OptionalInt pinned =
                cpu.equals(CpuPlacement.NONE) ? OptionalInt.empty() : OptionalInt.of(Integer.parseInt(cpu));
        return new ServerSettings(pinned, allowed, Idle.valueOf(idle), service);
    }

    /** The parent reads the reason. */
    private static void fail(final String why) {
        System.err.println("the server cannot go on: " + why);
        OfProcess.WATCHDOG.begin();
        new Thread(() -> System.exit(Watchdog.STATUS), "fizeau-exit").start();
    }
}
