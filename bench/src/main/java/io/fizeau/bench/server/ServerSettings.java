package io.fizeau.bench.server;

import io.fizeau.bench.common.pin.CpuSet;
import io.fizeau.core.address.Address;
import io.fizeau.core.registry.ConfiguredTransport;
import io.fizeau.core.settings.Idle;
import io.fizeau.core.settings.Sends;
import io.fizeau.results.file.ScratchDirectory;
import io.fizeau.transports.datagram.trace.Trace;
import io.fizeau.transports.datagram.trace.TraceFile;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Consumer;

/**
 * How a server runs.
 *
 * @param cpu the processor of the serving thread; empty if it may run anywhere.
 * @param allowed where all other threads may run, which undoes the pinning inherited from whoever starts the server.
 * @param idle how the thread that polls the node waits, while somebody is connected and for a second after that.
 * @param service how long it works on each message, as {@link io.fizeau.bench.protocol.ServiceTime} reads it.
 * @param spareCpus the CPUs for the transport's driver threads, best first.
 */
public record ServerSettings(OptionalInt cpu, CpuSet allowed, Idle idle, String service, List<Integer> spareCpus) {
    private static final String NO_SERVICE = "none";

    /** The client's and the server's: with fewer processors they must take turns. */
    private static final int SPINNING_THREADS = 2;

    /** Creates settings that leave driver threads unpinned. */
    public ServerSettings(final OptionalInt cpu, final CpuSet allowed, final Idle idle, final String service) {
        this(cpu, allowed, idle, service, List.of());
    }

    /** A server that answers at once. */
    public ServerSettings(final OptionalInt cpu, final CpuSet allowed, final Idle idle) {
        this(cpu, allowed, idle, NO_SERVICE);
    }

    /**
     * Returns the settings of a measured server, on this host or another.
     *
     * @param idle the idle strategy if client and server have a CPU each; otherwise the server yields.
     */
    public static ServerSettings measuring(final OptionalInt cpu, final CpuSet allowed, final Idle idle) {
        return new ServerSettings(cpu, allowed, allowed.size() >= SPINNING_THREADS ? idle : Idle.YIELD);
    }

    /**
     * Returns the idle strategy of client and server if each has a CPU. Batched runs yield to the threads of a media driver.
     * All others spin: on a busy host, each yield gives another process a whole scheduler time slice, which limits throughput
     * to one flow-control window per slice.
     */
    public static Idle preferredIdle(final ConfiguredTransport transport, final Sends sends) {
        return sends == Sends.GATHERED && transport.effectiveSettings().hasDriverThreads() ? Idle.YIELD : Idle.SPIN;
    }

    /**
     * The same with a service time.
     *
     * @param newService as {@link io.fizeau.bench.protocol.ServiceTime} reads it.
     */
    public ServerSettings working(final String newService) {
        return new ServerSettings(cpu, allowed, idle, newService, spareCpus);
    }

    /** Returns these settings with CPUs for the transport's driver threads, best first. */
    public ServerSettings withSpareCpus(final List<Integer> cpus) {
        return new ServerSettings(cpu, allowed, idle, service, List.copyOf(cpus));
    }

    /** Traces on their way from a server process to the one that measures: in a directory that is there for a moment. Stateless. */
    static final class TraceFolder {
        private static final String PREFIX = "fizeau-traces";

        private TraceFolder() {}

        /** Leaves traces in a directory; returns its path, or nothing if there are none. */
        static String leave(final List<Trace> traces) {
            if (traces.isEmpty()) {
                return "";
            }
            try {
                final Path directory = ScratchDirectory.create(PREFIX);
                try {
                    for (final Trace trace : traces) {
                        TraceFile.write(directory, trace);
                    }
                } catch (final IOException e) {
                    ScratchDirectory.delete(directory);
                    throw e;
                }
                return directory.toString();
            } catch (final IOException e) {
                System.err.println("traces cannot be handed on: " + e);
                return "";
            }
        }

        /** Takes them from there, and removes the directory. What cannot be read counts as not traced. */
        static void take(final Path directory, final Consumer<Trace> taker) {
            // The server chooses the path, and it may run on another host.
            if (!String.valueOf(directory.getFileName()).startsWith(PREFIX) || !ScratchDirectory.exists(directory)) {
                System.err.println("traces skipped: the server did not name a trace directory on this host");
                return;
            }
            try (DirectoryStream<Path> files = Files.newDirectoryStream(directory, '*' + TraceFile.SUFFIX)) {
                for (final Path file : files) {
                    taker.accept(TraceFile.read(file));
                }
                ScratchDirectory.delete(directory);
            } catch (final IOException e) {
                System.err.println("traces cannot be taken over: " + e);
            }
        }
    }

    /**
     * A server that somebody else started, here or on another host, with {@code fizeau serve}. There is no line to it but the
     * transport under test, so its own figures are not to be had.
     *
     * @param address where it listens.
     */
    public record RemoteServer(Address address) implements Server {
        private static final String UNAVAILABLE = "unavailable: the server was started elsewhere";

        @Override
        public Optional<ServerStatistics> statistics() {
            return Optional.empty();
        }

        @Override
        public Map<String, String> notes() {
            return Map.of("serverCpu", UNAVAILABLE, "serverFigures", UNAVAILABLE);
        }

        @Override
        public String endNoise() {
            return UNAVAILABLE;
        }

        @Override
        public Map<String, String> manifest() {
            return Map.of("server", UNAVAILABLE);
        }

        @Override
        public boolean isAlive() {
            return true;
        }

        @Override
        public String diagnosis() {
            return "the server at " + address.text() + " was started elsewhere: see what it says there";
        }

        @Override
        public void close() {
            // Not ours to stop.
        }
    }
}
