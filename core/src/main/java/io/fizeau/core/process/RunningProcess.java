package io.fizeau.core.process;

import io.fizeau.core.address.HostPort;
import io.fizeau.core.error.RecoveryAction;
import io.fizeau.core.error.TransportException;
import java.io.BufferedReader;
import java.io.IOException;
import java.net.DatagramSocket;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import org.agrona.CloseHelper;
import org.jspecify.annotations.Nullable;

/**
 * A {@link ManagedProcess} that has been started. It ends, with all processes of its process group, when it is closed or
 * when this JVM exits, even by SIGKILL. Thread-safe.
 */
public final class RunningProcess implements AutoCloseable {
    /**
     * Runs the command {@code $1} in its own process group, and ends that group at the end of standard input, or when
     * the command exits. It then deletes the directory {@code $2}. The command's shell outlives SIGTERM to reap the program, which a container's init may not do.
     * Signals are ignored only after the start, because a child would inherit that. Systems without {@code
     * setsid} have a shell whose job control works without a terminal. It is turned off again, or {@code wait} would also return when the command is suspended.
     */
    private static final String SUPERVISOR = """
            exec 3<&0 </dev/null
            script="trap exit TERM; $1"
            if command -v setsid >/dev/null; then setsid sh -c "$script" 3<&- & else set -m; sh -c "$script" 3<&- & fi
            group=$!
            set +m
            exec 4>&1 >/dev/null 2>&1
            trap '' INT HUP TERM
            stop() {
                kill -TERM -$group && kill -CONT -$group
                attempt=0
                while kill -0 -$group && [ $((attempt += 1)) -le 100 ]; do sleep 0.02; done
                kill -KILL -$group
            }
            { read -r line <&3; stop; } 4>&- &
            watcher=$!
            wait $group
            status=$?
            kill -KILL $watcher
            wait $watcher
            stop
            rm -rf -- "$2"
            printf '\\n%s\\n' "$0" >&4
            exit $status
            """;

    /** The supervisor prints its name last, because a daemon that inherited the pipe would prevent the end of the output. */
    private static final String SUPERVISOR_NAME = "fizeau-supervisor";

    private static final int COMMAND_NOT_FOUND = 127;
    private static final long READY_POLL_NS = TimeUnit.MILLISECONDS.toNanos(5);
    private static final int CONNECT_TIMEOUT_MS = 200;
    private static final long STOP_TIMEOUT_MS = 4_000;

    private final ManagedProcess declaration;
    private final String configText;
    private final HostPort address;
    private final ProcessOutput output;
    private final Thread reader;
    private final CompletableFuture<@Nullable Process> supervisor = new CompletableFuture<>();
    private volatile boolean hasPrintedReadyLine; // written by the reader, as is exitReason
    private volatile String exitReason = "";
    private volatile boolean isServing; // written by start and close

    private RunningProcess(
            final ManagedProcess declaration,
            final HostPort address,
            final ThreadFactory threads,
            final ProcessOutput output,
            final Consumer<TransportException> exitHandler) {
        this.declaration = declaration;
        this.configText = declaration.readConfig();
        this.address = address;
        this.output = output;
        this.reader = threads.newThread(() -> {
            exitReason = runToExit();
            if (isServing) {
                exitHandler.accept(failure(exitReason));
            }
        });
    }

    /**
     * Starts a process, and blocks until it is ready.
     *
     * @param bindAddress where the process must listen; port 0 selects a free port.
     * @param threads creates the thread that starts the process and reads its output. The process inherits its CPU
     *     affinity.
     * @param outputConsumer receives the first and the last lines of standard output and standard error.
     * @param secrets the texts that are removed from these lines, and from error messages.
     * @param exitHandler receives the error if the process exits after this method has returned, and before it is closed.
     * @return the process, which the caller must close.
     * @throws TransportException if the port is in use, or the process exits or is not ready in time. The message has the
     *     end of its output, and nothing is left running.
     */
    public static RunningProcess start(
            final ManagedProcess declaration,
            final HostPort bindAddress,
            final ThreadFactory threads,
            final Consumer<String> outputConsumer,
            final Collection<String> secrets,
            final Consumer<TransportException> exitHandler) {
        final RunningProcess process = new RunningProcess(
                declaration,
                freeAddress(declaration, bindAddress),
                threads,
                new ProcessOutput(outputConsumer, secrets),
                exitHandler);
        process.reader.start();
        try {
            process.awaitReady();
            return process;
        } catch (final RuntimeException e) {
            process.close();
            throw e;
        }
    }

    /** Returns the address on which the process listens. */
    public HostPort address() {
        return address;
    }

    /** Returns the number that first follows the word "version" in the output; empty if there is none. */
    public String version() {
        return output.version();
    }

    /** Returns the command and the end of its output, as clauses of an error message. */
    public String describe() {
        return "the server is '" + declaration.command() + "'"
                + (declaration.config().isEmpty() ? "" : " with " + declaration.config()) + "; " + output.describeEnd();
    }

    /** Sends SIGTERM, and SIGKILL two seconds later. Blocks until the process has exited. Idempotent. */
    @Override
    public void close() {
        isServing = false;
        final Process process = supervisor.join();
        final List<ProcessHandle> descendants =
                process == null ? List.of() : process.descendants().toList();
        try {
            if (process != null) {
                CloseHelper.quietClose(process.getOutputStream());
                process.waitFor(STOP_TIMEOUT_MS, TimeUnit.MILLISECONDS);
            }
            descendants.forEach(ProcessHandle::destroyForcibly); // those that have left the process group
            reader.join(STOP_TIMEOUT_MS);
        } catch (final InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Binds the port briefly. Otherwise the readiness check could succeed on another program, which would be measured. */
    private static HostPort freeAddress(final ManagedProcess declaration, final HostPort bindAddress) {
        try (ServerSocket socket = new ServerSocket()) {
            socket.bind(bindAddress.resolve());
            final InetSocketAddress boundAddress =
                    new InetSocketAddress(bindAddress.resolve().getAddress(), socket.getLocalPort());
            if (bindAddress.port() != 0) {
                new DatagramSocket(boundAddress).close();
            }
            return HostPort.of(boundAddress);
        } catch (final IOException e) {
            throw new TransportException(
                    RecoveryAction.RETRY,
                    "'" + declaration.command() + "' cannot listen on " + bindAddress.text() + ": " + e.getMessage()
                            + "; choose another port, or 0",
                    e);
        }
    }

    /** Starts the process, reads its output, and returns why it ended. */
    private String runToExit() {
        final Process process;
        try {
            process = startSupervisor();
        } catch (final IOException e) {
            supervisor.complete(null);
            return "cannot be started: " + e.getMessage();
        }
        supervisor.complete(process);
        final Pattern readyPattern = Pattern.compile(declaration.readyPattern());
        try (BufferedReader lines = process.inputReader(StandardCharsets.UTF_8)) {
            for (String line = lines.readLine();
                    line != null && !line.equals(SUPERVISOR_NAME);
                    line = lines.readLine()) {
                if (!line.isEmpty()) {
                    output.add(line);
                }
                hasPrintedReadyLine =
                        hasPrintedReadyLine || readyPattern.matcher(line).find();
            }
        } catch (final IOException e) {
            output.add("(cannot be read: " + e.getMessage() + ')');
        }
        output.finish();
        try {
            final int status = process.waitFor();
            return switch (status) {
                case COMMAND_NOT_FOUND -> "was not found: install the program, or set the option command";
                case 0 ->
                    "exited with status 0, but must stay in the foreground; if it started a daemon, stop that yourself";
                default -> "exited with status " + status;
            };
        } catch (final InterruptedException e) {
            CloseHelper.quietClose(process.getOutputStream());
            Thread.currentThread().interrupt();
            return "was interrupted";
        }
    }

    private Process startSupervisor() throws IOException {
        final Path tmp = Files.createTempDirectory("fizeau-process-").toAbsolutePath();
        final Path copy = tmp.resolve(
                declaration.config().isEmpty()
                        ? Path.of("config")
                        : Path.of(declaration.config()).getFileName());
        final UnaryOperator<String> expand = text -> text.replace(ManagedProcess.HOST, address.host())
                .replace(ManagedProcess.PORT, Integer.toString(address.port()))
                .replace(ManagedProcess.TMP, tmp.toString());
        try {
            if (!declaration.config().isEmpty()) {
                Files.writeString(copy, expand.apply(configText), StandardCharsets.ISO_8859_1);
            }
            final String command = expand.apply(declaration.command()).replace(ManagedProcess.CONFIG, copy.toString());
            return DetachedShell.of(SUPERVISOR, SUPERVISOR_NAME, command, tmp.toString())
                    .directory(Path.of(declaration.directory()).toAbsolutePath().toFile())
                    .redirectErrorStream(true)
                    .start();
        } catch (final IOException e) {
            Files.deleteIfExists(copy);
            Files.delete(tmp);
            throw e;
        }
    }

    private void awaitReady() {
        final long deadlineNs = System.nanoTime() + declaration.startTimeout().toNanos();
        final boolean awaitsPort = declaration.readyPattern().isEmpty();
        while (exitReason.isEmpty() && !(awaitsPort ? acceptsConnection() : hasPrintedReadyLine)) {
            if (System.nanoTime() - deadlineNs > 0 || Thread.currentThread().isInterrupted()) {
                throw failure("was not ready within startTimeout="
                        + declaration.startTimeout().toMillis() + "ms: "
                        + (awaitsPort
                                ? "its port accepted no TCP connection"
                                : "no line matched ready=" + declaration.readyPattern()));
            }
            LockSupport.parkNanos(READY_POLL_NS);
        }
        // The reader writes exitReason and then reads isServing, so at least one of the two threads reports an exit.
        isServing = true;
        if (!exitReason.isEmpty()) {
            throw failure(exitReason);
        }
    }

    private boolean acceptsConnection() {
        try (Socket socket = new Socket()) {
            socket.connect(address.resolve(), CONNECT_TIMEOUT_MS);
            return socket.getLocalPort() != address.port(); // TCP's simultaneous open can connect a socket to itself
        } catch (final IOException e) {
            return false;
        }
    }

    private TransportException failure(final String reason) {
        return new TransportException(
                RecoveryAction.FAIL_BENCHMARK,
                "'" + declaration.command() + "' " + reason + "; " + output.describeEnd());
    }
}
