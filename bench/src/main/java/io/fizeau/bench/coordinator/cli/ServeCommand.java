package io.fizeau.bench.coordinator.cli;

import io.fizeau.bench.common.pin.CpuPlacement;
import io.fizeau.bench.common.settings.KeyProvisioner;
import io.fizeau.bench.common.settings.LaunchSettings;
import io.fizeau.bench.coordinator.experiment.OptionValues;
import io.fizeau.bench.coordinator.runfolder.BuildInfo;
import io.fizeau.bench.coordinator.runfolder.RemoteManifest;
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
import java.util.OptionalInt;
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

/** The {@code serve} command, which runs a standalone server for a remote client. */
@Command(
        name = "serve",
        description = "Runs a server for a remote client: fizeau run --server ADDRESS --transports SPEC.",
        footer =
                "Listens on loopback unless --bind is given. Anyone who can reach the address can use the" + " server.",
        mixinStandardHelpOptions = true)
final class ServeCommand implements Callable<Integer> {
    private static final Duration MAX_DURATION = Duration.ofDays(30);
    /** The drain time for clients that are still reading; shorter than the shutdown timeout. */
    private static final Duration DRAIN_TIMEOUT = Duration.ofSeconds(1);

    private static final long STOP_TIMEOUT_MS = 8_000;
    private static final long HEAP_CHECK_INTERVAL_NS = TimeUnit.SECONDS.toNanos(1);

    private final PrintStream out;
    private final Path home;

    @Option(
            names = "--transport",
            required = true,
            paramLabel = "SPEC",
            description = "the transport; must match the client's")
    private String spec = "";

    @Option(
            names = "--bind",
            paramLabel = "ADDRESS",
            description = "the listen address, such as 192.0.2.1:4000; default: a free loopback address")
    private @Nullable String bindAddress;

    @Option(
            names = "--for",
            paramLabel = "TIME",
            description = "how long to serve, such as 90s, 10m or 2h; default: until interrupted")
    private @Nullable String durationText;

    @Option(
            names = "--cpu",
            defaultValue = CpuPlacement.AUTO,
            paramLabel = "CPUS",
            description = "the CPUs of the server: auto, none, or a list such as 4-7; default: ${DEFAULT-VALUE}")
    private String cpu = CpuPlacement.AUTO;

    @Option(
            names = "--manifest",
            paramLabel = "FILE",
            description = "write the metadata of this host and JVM, for 'fizeau run --server-manifest' on the client")
    private @Nullable Path manifestFile;

    @Mixin
    private PluginOption pluginOption = new PluginOption();

    ServeCommand(final LaunchSettings settings) {
        this.out = settings.terminal().out();
        this.home = settings.home();
    }

    @Override
    public Integer call() throws InterruptedException {
        final Duration duration =
                durationText == null ? MAX_DURATION : OptionValues.parseDuration("--for", durationText, MAX_DURATION);
        final Transports registry = pluginOption.transportsFor(home, spec);
        final ConfiguredTransport transport = registry.resolve(spec);
        if (!transport.guarantees().has(Guarantee.CROSSES_PROCESSES)) {
            throw TransportException.badRequest(
                    "--transport " + spec + " is an in-process transport and cannot be served");
        }
        final Address address = bindAddress == null ? transport.loopbackAddress() : Address.parse(bindAddress);
        KeyProvisioner.prepare(transport, out)
                .ifPresent(keyDirectory ->
                        out.println("Clients on other hosts need a copy of " + keyDirectory + " (scp -pr)."));
        if (manifestFile != null) {
            RemoteManifest.write(manifestFile, spec, BuildInfo.read(home));
        }
        CpuPlacement.check(CpuPlacement.NONE, cpu);
        final ServerSettings settings = ServerSettings.onOwnHost(
                cpu,
                ServerSettings.preferredIdleMode(transport, transport.settings().get(CommonOptions.SENDS)),
                ServerSettings.NO_SERVICE_TIME);
        final OptionalInt servingCpu = settings.cpus(transport).cpu();
        final CountDownLatch stopRequested = new CountDownLatch(1);
        final CountDownLatch closed = new CountDownLatch(1);
        final AtomicReference<@Nullable String> failure = new AtomicReference<>();
        final Watchdog watchdog = new Watchdog(STOP_TIMEOUT_MS);
        final RateLimitedErrorPrinter errors = new RateLimitedErrorPrinter(System.err, System::nanoTime);
        try (ServerThread server = new ServerThread(transport, address, settings, errors, reason -> {
            failure.compareAndSet(null, reason);
            watchdog.arm();
            stopRequested.countDown();
        })) {
            Runtime.getRuntime()
                    .addShutdownHook(new Thread(
                            () -> {
                                watchdog.arm();
                                stop(stopRequested, closed);
                            },
                            "fizeau-stop"));
            out.println("Serving " + spec + " at " + server.address().text()
                    + (servingCpu.isPresent() ? " on CPU " + servingCpu.getAsInt() : "")
                    + ", stop with Ctrl-C.");
            out.println(
                    transport.guarantees().has(Guarantee.KEEPS_BOUNDARIES)
                            ? "Client: fizeau run --transports '" + spec + "' --server '"
                                    + server.address().text() + '\''
                            : "Client: any program that connects to this address; everything it sends is echoed.");
            final boolean isStopRequested = await(stopRequested, duration);
            if (!isStopRequested) {
                out.println("Stopped after " + durationText);
            }
            if (failure.get() != null) {
                System.err.println("The server failed: " + failure.get());
                return ExitStatus.FAILED;
            }
            server.drain(DRAIN_TIMEOUT);
        } finally {
            errors.flush();
            closed.countDown();
        }
        return ExitStatus.OK;
    }

    /**
     * Waits for a stop request or the timeout. Checks the heap every second, because a server that has run out of
     * memory could not handle a stop request.
     */
    private static boolean await(final CountDownLatch stopRequested, final Duration duration)
            throws InterruptedException {
        final long startNs = System.nanoTime();
        long remainingNs = duration.toNanos();
        while (remainingNs > 0) {
            if (stopRequested.await(Math.min(remainingNs, HEAP_CHECK_INTERVAL_NS), TimeUnit.NANOSECONDS)) {
                return true;
            }
            Watchdog.requireHeap();
            remainingNs = duration.toNanos() - (System.nanoTime() - startNs);
        }
        return false;
    }

    /** Requests a stop, and delays JVM exit until the server has released its ports and memory. */
    private static void stop(final CountDownLatch stopRequested, final CountDownLatch closed) {
        stopRequested.countDown();
        try {
            final boolean isClosed = closed.await(5, TimeUnit.SECONDS);
            assert isClosed;
        } catch (final InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /**
     * Prints server errors, such as rejected peers, one per line. Rate-limited to a few lines per second, followed by
     * the number of suppressed errors. Thread-safe.
     */
    static final class RateLimitedErrorPrinter implements ErrorHandler {
        private static final int MAX_LINES_PER_SECOND = 5;
        private static final long SECOND_NS = TimeUnit.SECONDS.toNanos(1);

        private final PrintStream out;
        private final LongSupplier clockNs;
        private long windowStartNs;
        private int lineCount;
        private long suppressedCount;

        /**
         * Creates a printer.
         *
         * @param clockNs a clock like {@link System#nanoTime()}.
         */
        RateLimitedErrorPrinter(final PrintStream out, final LongSupplier clockNs) {
            this.out = out;
            this.clockNs = clockNs;
            this.windowStartNs = clockNs.getAsLong();
        }

        @Override
        public synchronized void onError(final Throwable error) {
            final long nowNs = clockNs.getAsLong();
            if (nowNs - windowStartNs >= SECOND_NS) {
                printSuppressedCount();
                windowStartNs = nowNs;
                lineCount = 0;
            }
            if (lineCount == MAX_LINES_PER_SECOND) {
                suppressedCount++;
            } else {
                lineCount++;
                out.println(TransportException.messageOf(error));
            }
        }

        /** Prints the number of suppressed errors, if any. */
        synchronized void flush() {
            printSuppressedCount();
        }

        private void printSuppressedCount() {
            if (suppressedCount > 0) {
                out.println("and " + suppressedCount + " more");
                suppressedCount = 0;
            }
        }
    }
}
