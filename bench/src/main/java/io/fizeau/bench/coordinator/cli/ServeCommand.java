package io.fizeau.bench.coordinator.cli;

import io.fizeau.bench.common.pin.CpuAffinity;
import io.fizeau.bench.common.pin.CpuPlacement;
import io.fizeau.bench.common.pin.CpuSet;
import io.fizeau.bench.common.settings.Keys;
import io.fizeau.bench.common.settings.LaunchSettings;
import io.fizeau.bench.coordinator.runfolder.BuildFacts;
import io.fizeau.bench.coordinator.runfolder.Manifest.FarManifest;
import io.fizeau.bench.server.ServerSettings;
import io.fizeau.bench.server.ServerThread;
import io.fizeau.bench.server.Watchdog;
import io.fizeau.core.address.Address;
import io.fizeau.core.error.TransportException;
import io.fizeau.core.registry.ConfiguredTransport;
import io.fizeau.core.registry.Transports;
import io.fizeau.core.settings.CommonOptions;
import io.fizeau.core.transport.Guarantee;
import io.fizeau.results.cli.ExitStatus;
import java.io.PrintStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.LongSupplier;
import org.agrona.ErrorHandler;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The server end, for a client elsewhere. */
@Command(
        name = "serve",
        description = "Runs the server for a client elsewhere: fizeau run --server ADDRESS --transports SPEC.",
        footer = "Listens on this host only unless --bind says otherwise: whoever reaches the address can use the"
                + " server.",
        mixinStandardHelpOptions = true)
final class ServeCommand implements Callable<Integer> {
    private static final Duration LONGEST = Duration.ofDays(30);
    /** For clients that still read; shorter than the time that a stop has. */
    private static final Duration DRAIN = Duration.ofSeconds(1);

    private static final long MOST_STOP_MS = 8_000;
    private static final long LOOK_NS = TimeUnit.SECONDS.toNanos(1);

    private final PrintStream out;
    private final Path home;

    @Option(
            names = "--transport",
            required = true,
            paramLabel = "SPEC",
            description = "the transport, the same as the client's")
    private String spec = "";

    @Option(
            names = "--bind",
            paramLabel = "ADDRESS",
            description = "such as 192.0.2.1:4000; default: a free one on this host only")
    private @Nullable String bind;

    @Option(
            names = "--for",
            paramLabel = "TIME",
            description = "such as 90s, 10m or 2h; default: until it is interrupted")
    private @Nullable String time;

    @Option(
            names = "--cpu",
            defaultValue = CpuPlacement.AUTO,
            paramLabel = "N",
            description = "the serving thread's processor: auto, none or a number; default: ${DEFAULT-VALUE}")
    private String cpu = CpuPlacement.AUTO;

    @Option(
            names = "--manifest",
            paramLabel = "FILE",
            description =
                    "write what is to be known of this host and JVM, for 'fizeau run --server-manifest' at the client")
    private @Nullable Path manifest;

    @Mixin
    private PluginOption options = new PluginOption();

    ServeCommand(final LaunchSettings settings) {
        this.out = settings.terminal().out();
        this.home = settings.home();
    }

    @Override
    public Integer call() throws InterruptedException {
        final Duration duration = time == null ? LONGEST : Quantities.parseTime("--for", time, LONGEST);
        final Transports registry = options.transports();
        final ConfiguredTransport transport = registry.resolve(spec);
        if (!transport.guarantees().has(Guarantee.CROSSES_PROCESSES)) {
            throw TransportException.badRequest(
                    "--transport " + spec + " does not leave its process: it cannot be served");
        }
        final Address address = bind == null ? transport.loopbackAddress() : Address.parse(bind);
        Keys.prepare(registry, transport, out)
                .forEach(keys -> out.println("Clients on other hosts need a copy of " + keys + " (scp -pr)."));
        if (manifest != null) {
            FarManifest.write(manifest, spec, BuildFacts.read(home));
        }
        final CpuSet allowed = CpuAffinity.allowed();
        final CpuPlacement placement = CpuPlacement.choose(CpuPlacement.NONE, cpu, allowed);
        final CountDownLatch told = new CountDownLatch(1);
        final CountDownLatch closed = new CountDownLatch(1);
        final AtomicReference<@Nullable String> failure = new AtomicReference<>();
        final Watchdog watchdog = new Watchdog(MOST_STOP_MS);
        final ErrorLines errors = new ErrorLines(System.err, System::nanoTime);
        try (ServerThread server = new ServerThread(
                transport,
                address,
                ServerSettings.measuring(
                                placement.server(),
                                allowed,
                                ServerSettings.preferredIdle(
                                        transport, transport.settings().get(CommonOptions.SENDS)))
                        .withSpareCpus(placement.serverSpare(allowed)),
                errors,
                why -> {
                    failure.compareAndSet(null, why);
                    watchdog.begin();
                    told.countDown();
                })) {
            Runtime.getRuntime()
                    .addShutdownHook(new Thread(
                            () -> {
                                watchdog.begin();
                                stop(told, closed);
                            },
                            "fizeau-stop"));
            out.println("Serving " + spec + " at " + server.address().text()
                    + (placement.server().isPresent()
                            ? " on processor " + placement.server().getAsInt()
                            : "")
                    + ", stop with Ctrl-C.");
            out.println(
                    transport.guarantees().has(Guarantee.KEEPS_BOUNDARIES)
                            ? "Client: fizeau run --transports '" + spec + "' --server '"
                                    + server.address().text() + '\''
                            : "Client: any program that connects there; whatever it sends comes back.");
            final boolean isToldToStop = await(told, duration);
            if (!isToldToStop) {
                out.println("Stopped after " + time);
            }
            if (failure.get() != null) {
                System.err.println("The server cannot go on and ends: " + failure.get());
                return ExitStatus.FAILED;
            }
            server.drain(DRAIN);
        } finally {
            errors.end();
            closed.countDown();
        }
        return ExitStatus.OK;
    }

    /** Waits, and looks each second whether the server still has memory: without it, it would not even hear that it is to stop. */
    private static boolean await(final CountDownLatch told, final Duration duration) throws InterruptedException {
        final long startNs = System.nanoTime();
        long leftNs = duration.toNanos();
        while (leftNs > 0) {
            if (told.await(Math.min(leftNs, LOOK_NS), TimeUnit.NANOSECONDS)) {
                return true;
            }
            Watchdog.requireHeap();
            leftNs = duration.toNanos() - (System.nanoTime() - startNs);
        }
        return false;
    }

    /** Holds the process until the server has freed its ports and memory. */
    private static void stop(final CountDownLatch told, final CountDownLatch closed) {
        told.countDown();
        try {
            final boolean isClosed = closed.await(5, TimeUnit.SECONDS);
            assert isClosed;
        } catch (final InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /**
     * Prints what goes wrong in a server, a line each, for the person at its terminal: who was refused, and why. A flood of them becomes a few
     * lines a second, which say how many others there were. Thread-safe.
     */
    static final class ErrorLines implements ErrorHandler {
        private static final int LINES_A_SECOND = 5;
        private static final long SECOND_NS = TimeUnit.SECONDS.toNanos(1);

        private final PrintStream out;
        private final LongSupplier clockNs;
        private long secondNs;
        private int lines;
        private long others;

        /**
         * Prints nothing yet.
         *
         * @param out where to.
         * @param clockNs the time, as {@link System#nanoTime()} gives it.
         */
        ErrorLines(final PrintStream out, final LongSupplier clockNs) {
            this.out = out;
            this.clockNs = clockNs;
            this.secondNs = clockNs.getAsLong();
        }

        @Override
        public synchronized void onError(final Throwable error) {
            final long nowNs = clockNs.getAsLong();
            if (nowNs - secondNs >= SECOND_NS) {
                tellOthers();
                secondNs = nowNs;
                lines = 0;
            }
            if (lines == LINES_A_SECOND) {
                others++;
            } else {
                lines++;
                out.println(TransportException.textOf(error));
            }
        }

        /** Tells of those that were not printed. */
        synchronized void end() {
            tellOthers();
        }

        private void tellOthers() {
            if (others > 0) {
                out.println("and " + others + " more");
                others = 0;
            }
        }
    }
}
