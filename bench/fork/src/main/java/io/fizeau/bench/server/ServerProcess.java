package io.fizeau.bench.server;

import io.fizeau.bench.common.counters.HostTraffic;
import io.fizeau.bench.common.host.JvmPauses;
import io.fizeau.bench.common.host.ProcessMemory;
import io.fizeau.bench.common.pin.PinnedThreads;
import io.fizeau.bench.common.profile.ProcessProfile;
import io.fizeau.bench.common.settings.JvmExit;
import io.fizeau.bench.common.stall.Safepoints;
import io.fizeau.bench.common.stall.StallLog;
import io.fizeau.bench.protocol.JsonLine;
import io.fizeau.core.address.Address;
import io.fizeau.core.error.RecoveryAction;
import io.fizeau.core.error.TransportException;
import io.fizeau.results.run.Note;
import io.fizeau.transports.link.JvmCommand;
import io.fizeau.transports.link.LaunchRequest;
import io.fizeau.transports.link.LinkClient;
import io.fizeau.transports.link.NamedJava;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A server in its own JVM, on this host or on another host of the run. It has the JDK, class path, plug-ins and options
 * of this JVM (see {@link JvmCommand}). It exits when its standard input closes, so it cannot outlive this process.
 */
public final class ServerProcess implements BenchmarkServer {
    private static final long START_TIMEOUT_MS = TimeUnit.SECONDS.toMillis(75); // includes a managed process
    private static final long RESPONSE_TIMEOUT_MS = TimeUnit.SECONDS.toMillis(5);
    private static final long PROFILE_TIMEOUT_MS = TimeUnit.SECONDS.toMillis(30);
    private static final long STOP_TIMEOUT_MS = TimeUnit.SECONDS.toMillis(5);
    private static final long POLL_INTERVAL_MS = 500;
    /**
     * The maximum wait for the exit status of a killed process. On a busy host, the status arrives well after the
     * sockets have closed.
     */
    private static final long EXIT_DETECTION_TIMEOUT_MS = 2_000;

    private static final long READER_TIMEOUT_MS = 500;

    private final Process process;
    private final List<Thread> readers;
    private final Writer commandWriter;
    private final LinkedBlockingQueue<String> responses = new LinkedBlockingQueue<>();
    private final Map<Note, String> notes = new ConcurrentSkipListMap<>();
    private volatile String error = ""; // written by the readers, as is fatalError
    private volatile String fatalError = "";
    private @Nullable Address address; // guarded by this
    private final Optional<LinkClient> linkClient;

    private ServerProcess(final Process process, final Optional<LinkClient> linkClient) {
        this.process = process;
        this.linkClient = linkClient;
        this.commandWriter = process.outputWriter(StandardCharsets.UTF_8);
        this.readers = List.of(
                startReader("server-out", process.getInputStream(), this::onLine),
                startReader("server-err", process.getErrorStream(), this::onErrorLine));
    }

    /**
     * Starts a server on this host.
     *
     * @param bindAddress the bind address, or {@code auto} for a free local one.
     * @return the server, which the caller closes.
     * @throws TransportException if it fails to start; carries the server's error message, if any.
     */
    public static ServerProcess start(final String spec, final String bindAddress, final ServerSettings settings) {
        return launch(spec, bindAddress, settings).awaitStart();
    }

    /**
     * Requests a server on the server's host from the coordinator.
     *
     * @return the server, which the caller closes.
     * @throws TransportException if it does not start.
     */
    public static ServerProcess startRemote(
            final LinkClient linkClient, final String spec, final ServerSettings settings) {
        return new ServerProcess(
                        linkClient.start(new LaunchRequest(ServerLaunchRole.NAME, 1, spec, settings.arguments())),
                        Optional.of(linkClient))
                .awaitStart();
    }

    /**
     * Starts a local process whose main class calls {@link ServerMain#run}.
     *
     * @return the server, which the caller closes.
     * @throws TransportException if it fails to start.
     */
    public static ServerProcess start(final Class<?> mainClass, final List<String> args) {
        return launch(mainClass, args).awaitStart();
    }

    /** Starts a server on this host without waiting for it. The caller must call {@link #address()} before any request. */
    public static ServerProcess launch(final String spec, final String bindAddress, final ServerSettings settings) {
        return launch(ServerMain.class, ServerMain.arguments(spec, bindAddress, settings));
    }

    private static ServerProcess launch(final Class<?> mainClass, final List<String> args) {
        try {
            return new ServerProcess(
                    JvmCommand.current().processBuilder(mainClass, args).start(), Optional.empty());
        } catch (final IOException e) {
            throw new TransportException(
                    RecoveryAction.FAIL_BENCHMARK, "the server process cannot be started: " + e.getMessage(), e);
        }
    }

    private ServerProcess awaitStart() {
        try {
            address();
            return this;
        } catch (final RuntimeException e) {
            close();
            throw e;
        }
    }

    /** Blocks until the server listens. Throws a {@link TransportException} with its error message if it fails to start. */
    @Override
    public synchronized Address address() {
        if (address == null) {
            final Address reportedAddress = awaitAddress();
            address = linkClient.map(link -> link.routeTo(reportedAddress)).orElse(reportedAddress);
        }
        return address;
    }

    /** Returns the process handle, for tests that kill the server. */
    public ProcessHandle handle() {
        return process.toHandle();
    }

    @Override
    public OptionalLong pid() {
        return linkClient.isEmpty() ? OptionalLong.of(NamedJava.jvmOf(process).pid()) : OptionalLong.empty();
    }

    @Override
    public Set<Long> ownPids() {
        return linkClient.isPresent()
                ? Set.of()
                : Stream.iterate(
                                NamedJava.jvmOf(process),
                                handle -> !handle.equals(ProcessHandle.current()),
                                handle -> handle.parent().orElseGet(ProcessHandle::current))
                        .map(ProcessHandle::pid)
                        .collect(Collectors.toSet());
    }

    @Override
    public Optional<ServerHost> remoteHost() {
        return linkClient.map(any -> new RemoteHost());
    }

    @Override
    public synchronized Optional<ServerStatistics> statistics() {
        return request(ServerControlProtocol.STATS).map(ServerStatistics::parse);
    }

    @Override
    public synchronized double remoteChildCpuNs() {
        return linkClient.isEmpty()
                ? 0
                : request(ServerControlProtocol.CHILD_CPU)
                        .map(Double::parseDouble)
                        .orElse(Double.NaN);
    }

    @Override
    public synchronized Optional<JvmPauses> pauses() {
        return request(ServerControlProtocol.PAUSES).map(JvmPauses::parse);
    }

    @Override
    public synchronized Map<String, String> manifest() {
        return request(ServerControlProtocol.MANIFEST)
                .map(JsonLine::parse)
                .orElse(Map.of("server", "unavailable: the server process did not respond"));
    }

    @Override
    public synchronized void setPollMode(final PollMode mode) {
        request(ServerControlProtocol.POLL_MODE + mode);
    }

    @Override
    public synchronized void observeHeap() {
        request(ServerControlProtocol.OBSERVE_HEAP);
    }

    @Override
    public synchronized boolean warmUpHeap() {
        return request(ServerControlProtocol.WARM_UP_HEAP)
                .map(Boolean::parseBoolean)
                .orElse(false);
    }

    @Override
    public synchronized Optional<StallLog> drainStalls() {
        return request(ServerControlProtocol.STALLS)
                .filter(line -> !line.isEmpty())
                .map(StallLog::decode);
    }

    @Override
    public synchronized Safepoints drainSafepoints() {
        return request(ServerControlProtocol.SAFEPOINTS).map(Safepoints::decode).orElse(Safepoints.NONE);
    }

    @Override
    public synchronized Map<String, Long> datagramCounters() {
        return request(ServerControlProtocol.COUNTERS).map(CounterLine::parse).orElse(Map.of());
    }

    @Override
    public synchronized Optional<ProcessMemory> memory() {
        return request(ServerControlProtocol.MEMORY).flatMap(ServerControlProtocol::parseMemory);
    }

    @Override
    public synchronized void setProfiling(final boolean isProfiling) {
        request(isProfiling ? ServerControlProtocol.PROFILE_RESUME : ServerControlProtocol.PROFILE_PAUSE);
    }

    @Override
    public synchronized Optional<ProcessProfile> finishProfile() {
        return Optional.of(ProcessProfile.parse(
                request(ServerControlProtocol.PROFILE, PROFILE_TIMEOUT_MS).orElse("it did not respond")));
    }

    /** Sends a command and returns the payload of its response, or empty if there is no response. */
    private Optional<String> request(final String command) {
        return request(command, RESPONSE_TIMEOUT_MS);
    }

    private Optional<String> request(final String command, final long timeoutMs) {
        responses.clear();
        if (!send(command)) {
            return Optional.empty();
        }
        String response;
        do { // skips the late response to a command that timed out
            response = pollResponse(timeoutMs);
        } while (response != null && !response.startsWith(command + ' '));
        return Optional.ofNullable(response).map(line -> line.substring(command.length() + 1));
    }

    /** Sends a command without awaiting its response. Returns false if the process has exited. */
    private boolean send(final String command) {
        try {
            commandWriter.write(command + '\n');
            commandWriter.flush();
            return true;
        } catch (final IOException e) {
            // Callers detect this through isAlive().
            return false;
        }
    }

    @Override
    public synchronized Map<Note, String> currentNotes() {
        return request(ServerControlProtocol.NOTES)
                .map(JsonLine::parse)
                .map(Note::decode)
                .orElseGet(this::notes);
    }

    @Override
    public Map<Note, String> notes() {
        return Collections.unmodifiableMap(notes);
    }

    @Override
    public boolean isAlive() {
        return process.isAlive();
    }

    @Override
    public String serverError() {
        try {
            if (!process.waitFor(EXIT_DETECTION_TIMEOUT_MS, TimeUnit.MILLISECONDS)) {
                final String reason = fatalError.isEmpty() ? error : fatalError;
                return reason.isEmpty() ? "" : "the server process reported: " + reason;
            }
            // The last lines can still be in the pipes.
            for (final Thread reader : readers) {
                reader.join(READER_TIMEOUT_MS);
            }
        } catch (final InterruptedException e) {
            Thread.currentThread().interrupt();
            return "";
        }
        return "the server process ended with "
                + (fatalError.isEmpty()
                        ? JvmExit.describe(process.exitValue(), List.of(error))
                        : JvmExit.status(process.exitValue()) + ": " + fatalError);
    }

    @Override
    public void close() {
        try {
            commandWriter.close();
        } catch (final IOException e) {
            // The pipe is broken, so EOF cannot stop the process.
            process.destroy();
        }
        try {
            if (!process.waitFor(STOP_TIMEOUT_MS, TimeUnit.MILLISECONDS)) {
                process.destroyForcibly().waitFor();
            }
        } catch (final InterruptedException e) {
            process.destroyForcibly();
            Thread.currentThread().interrupt();
        }
    }

    private Address awaitAddress() {
        Address listenAddress = null;
        final long startNs = System.nanoTime();
        while (true) {
            final long remainingMs = START_TIMEOUT_MS - TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startNs);
            final String response = pollResponse(Math.min(remainingMs, POLL_INTERVAL_MS));
            if (response == null) {
                if (remainingMs <= 0 || (!process.isAlive() && responses.isEmpty())) {
                    throw new TransportException(
                            RecoveryAction.FAIL_BENCHMARK,
                            "the server process did not start"
                                    + (remainingMs <= 0 ? " within " + START_TIMEOUT_MS + " ms" : "") + ": "
                                    + serverError());
                }
            } else if (response.startsWith(ServerControlProtocol.FAILED)) {
                throw new TransportException(
                        RecoveryAction.FAIL_BENCHMARK, response.substring(ServerControlProtocol.FAILED.length()));
            } else if (response.startsWith(ServerControlProtocol.LISTENING)) {
                listenAddress = Address.parse(response.substring(ServerControlProtocol.LISTENING.length()));
            } else if (response.startsWith(ServerControlProtocol.NOTE)) {
                final String note = response.substring(ServerControlProtocol.NOTE.length());
                final int equalsIndex = note.indexOf('=');
                notes.put(new Note(note.substring(0, equalsIndex)), note.substring(equalsIndex + 1));
            } else if (response.equals(ServerControlProtocol.READY) && listenAddress != null) {
                return listenAddress;
            }
        }
    }

    private @Nullable String pollResponse(final long timeoutMs) {
        try {
            return responses.poll(Math.max(0, timeoutMs), TimeUnit.MILLISECONDS);
        } catch (final InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new TransportException(
                    RecoveryAction.FAIL_BENCHMARK, "interrupted while waiting for the server process", e);
        }
    }

    private void onLine(final String line) {
        if (line.startsWith(ServerControlProtocol.PREFIX)) {
            responses.add(line.substring(ServerControlProtocol.PREFIX.length()));
        } else {
            // Only a JVM that fails to start writes unprefixed lines to standard output.
            onErrorLine(line);
        }
    }

    /** Keeps the first fatal error, and the last line that may explain an exit. Both readers call it. */
    private void onErrorLine(final String line) {
        if (line.startsWith(ServerControlProtocol.PROCESS_OUTPUT)) {
            ServerControlProtocol.log(line);
            return;
        }
        if (fatalError.isEmpty()) {
            (line.startsWith(ServerControlProtocol.FATAL_ERROR)
                            ? Optional.of(line.strip())
                            : JvmExit.fatalError(List.of(line)))
                    .ifPresent(cause -> fatalError = cause);
        }
        if (JvmExit.mayBeCause(line)) {
            error = line.strip();
        }
    }

    private static Thread startReader(
            final String name, final InputStream stream, final Consumer<String> lineConsumer) {
        final Thread reader = PinnedThreads.newDaemon(name, () -> {
            try (BufferedReader lines = new BufferedReader(new InputStreamReader(stream, StandardCharsets.UTF_8))) {
                lines.lines().forEach(lineConsumer);
            } catch (final IOException | UncheckedIOException e) {
                // The process exited mid-line.
                lineConsumer.accept("");
            }
        });
        reader.start();
        return reader;
    }

    private final class RemoteHost implements ServerHost {
        @Override
        public void clearSlices() {
            tell(ServerControlProtocol.TRAFFIC_CLEAR);
        }

        @Override
        public void setRunning(final boolean shouldRun) {
            if (shouldRun) {
                // The host's work, and that for its response, must not delay the first messages.
                ask(ServerControlProtocol.TRAFFIC_RESUME);
            } else {
                tell(ServerControlProtocol.TRAFFIC_PAUSE);
            }
        }

        @Override
        public HostTraffic traffic(final boolean shouldListSockets) {
            return ask(shouldListSockets ? ServerControlProtocol.TRAFFIC_AND_SOCKETS : ServerControlProtocol.TRAFFIC)
                    .map(HostTrafficLine::parse)
                    .orElseGet(() -> HostTraffic.unavailable("the server process did not respond"));
        }

        @Override
        public OptionalLong nanoTime() {
            final Optional<String> response = ask(ServerControlProtocol.CLOCK);
            return response.isPresent() ? OptionalLong.of(Long.parseLong(response.get())) : OptionalLong.empty();
        }

        @Override
        public boolean hasChildProcesses() {
            return ask(ServerControlProtocol.HAS_CHILDREN)
                    .map(Boolean::parseBoolean)
                    .orElse(true);
        }

        private void tell(final String command) {
            synchronized (ServerProcess.this) {
                send(command);
            }
        }

        private Optional<String> ask(final String command) {
            synchronized (ServerProcess.this) {
                return request(command);
            }
        }
    }
}
