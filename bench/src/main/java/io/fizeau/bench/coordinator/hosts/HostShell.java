package io.fizeau.bench.coordinator.hosts;

import io.fizeau.bench.common.pin.PinnedThreads;
import io.fizeau.bench.common.settings.SecretOptions;
import io.fizeau.core.error.TransportException;
import io.fizeau.results.document.ControlCharacters;
import io.fizeau.results.document.ShellCommand;
import io.fizeau.transports.link.HeartbeatInputStream;
import io.fizeau.transports.link.LineLimitInputStream;
import java.io.BufferedReader;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A shell on one host of a run. Scripts run locally, or through ssh or srun. All ssh commands share one master
 * connection, so a password is requested at most once. Thread-safe, except for {@link #run}.
 */
final class HostShell implements AutoCloseable {
    /** The name that selects the local host. */
    static final String LOCALHOST = "localhost";

    /** The environment variable that overrides the {@code ssh} command. Its value is split at spaces. */
    private static final String SSH_VARIABLE = "FIZEAU_SSH";

    /** The exit status of ssh when the connection breaks. */
    static final int CONNECTION_LOST_STATUS = 255;

    /** Without an explicit CPU count, a Slurm job step gets one CPU. */
    private static final String NODE_CPUS_VARIABLE = "SLURM_CPUS_ON_NODE";

    private static final String NODE_NAME_VARIABLE = "SLURMD_NODENAME";

    private static final int CLOSE_TIMEOUT_S = 5;

    private static final int MAX_OUTPUT_BYTES = 1 << 20;

    /** Excludes names that ssh would parse as an option. */
    private static final Pattern NAME = Pattern.compile("[^-\\s\\p{Cc}][^\\s\\p{Cc}]*");

    /** Separates the output of the login shell from that of a script. Its first character occurs only once. */
    private static final String OUTPUT_MARKER = "@fizeau-output:";

    private static final String READY = "@ready ";
    /** Not anchored at the start, because ssh interleaves the login shell's standard error. */
    private static final Pattern READY_LINE = Pattern.compile(READY + "(/tmp/fizeau-[A-Za-z0-9]+)$");

    private static final String EXIT = "@exit ";
    /** The script of the master session. It exits when a command reports that the connection is lost. */
    private static final String SESSION_SCRIPT =
            String.format(Locale.ROOT, """
            folder=$(mktemp -d /tmp/fizeau-XXXXXX) || exit
            trap 'rm -rf "$folder"' EXIT
            trap 'exit 1' HUP TERM
            echo "%s$folder"
            while IFS= read -r script; do
                [ -n "$script" ] || continue
                sh -c "$script" 2>&1
                status=$?
                [ $status != %d ] || exit
                echo "%s$status"
            done
            """, READY, HeartbeatInputStream.PARENT_LOST_STATUS, EXIT);

    /** A parser for the standard output of a script. */
    interface OutputParser<T> {
        T parse(InputStream output) throws IOException;
    }

    private final String name;
    private final RemoteLauncher launcher;
    private final Path controlSocket;
    private final String workDirectory;
    private final @Nullable Process session;
    private final @Nullable BufferedReader sessionOutput;

    /**
     * Connects to a host.
     *
     * @param name the name that the user gave; {@value #LOCALHOST} for the local host.
     * @param directory a private local directory with a short path, which the caller deletes.
     * @param isInteractive whether ssh may prompt for a password.
     * @throws TransportException if the login fails.
     */
    HostShell(final String name, final RemoteLauncher launcher, final Path directory, final boolean isInteractive) {
        if (!NAME.matcher(name).matches()) {
            throw TransportException.badRequest("--hosts: '" + name + "' is not a host name");
        }
        this.name = name;
        this.launcher = launcher;
        this.controlSocket = directory.resolve("ssh");
        this.session = isSsh() ? connect(isInteractive) : null;
        this.sessionOutput =
                session == null ? null : LineLimitInputStream.reader(session.getInputStream(), MAX_OUTPUT_BYTES);
        this.workDirectory = isLocal() ? directory.toString() : session == null ? createDirectory() : awaitLogin();
    }

    String name() {
        return name;
    }

    /** Returns an owner-only directory on the host, which is deleted when the connection closes. */
    String workDirectory() {
        return workDirectory;
    }

    boolean isLocal() {
        return isLocal(name, launcher);
    }

    /** Returns whether a name selects this host. Inside a Slurm job, the name of this node does too. */
    static boolean isLocal(final String name, final RemoteLauncher launcher) {
        return name.equals(LOCALHOST)
                || (launcher == RemoteLauncher.SRUN && name.equals(System.getenv(NODE_NAME_VARIABLE)));
    }

    boolean isSsh() {
        return !isLocal() && launcher == RemoteLauncher.SSH;
    }

    /**
     * Starts the ssh master session. It runs one script per input line, and ignores SIGINT so that results can still be
     * fetched after Ctrl-C.
     */
    private Process connect(final boolean isInteractive) {
        final List<String> command = new ArrayList<>(List.of("sh", "-c", "trap '' INT; exec \"$@\"", "sh"));
        command.addAll(ssh("-M", "-o", "ServerAliveInterval=2", "-o", "ServerAliveCountMax=3"));
        if (!isInteractive) {
            command.addAll(List.of("-o", "BatchMode=yes"));
        }
        command.addAll(List.of(name, loginCommand(SESSION_SCRIPT)));
        try {
            final Process process =
                    new ProcessBuilder(command).redirectErrorStream(true).start();
            HeartbeatInputStream.startHeartbeats(process);
            return process;
        } catch (final IOException e) {
            throw TransportException.badRequest("cannot start ssh: " + e.getMessage(), e);
        }
    }

    /** Creates the work directory on a Slurm node, which has no ssh session that would create it. */
    private String createDirectory() {
        final Matcher matcher = READY_LINE.matcher(
                query("folder=$(mktemp -d /tmp/fizeau-XXXXXX) && printf '" + READY + "%s' \"$folder\""));
        if (!matcher.find()) {
            throw TransportException.badRequest("on " + name + ": cannot create a directory in /tmp");
        }
        return matcher.group(1);
    }

    private String awaitLogin() {
        String lastLine = "";
        for (String line = nextLine(); line != null; line = nextLine()) {
            // The path becomes part of a forwarding specification for the local ssh.
            final Matcher matcher = READY_LINE.matcher(line);
            if (matcher.find()) {
                return matcher.group(1);
            }
            lastLine = line.isBlank() ? lastLine : line;
        }
        close();
        throw TransportException.badRequest(
                "cannot log in to " + name + " by ssh: " + lastErrorLine(lastLine) + "; try: ssh " + name + " true");
    }

    private @Nullable String nextLine() {
        try {
            return Objects.requireNonNull(sessionOutput).readLine();
        } catch (final IOException e) {
            return null;
        }
    }

    /**
     * Runs a long-running script on the host and waits for it to exit.
     *
     * @param lineConsumer receives the output lines of a remote script, with control characters escaped, and without
     *     the values of its JVM's environment.
     * @return the exit status; {@value #CONNECTION_LOST_STATUS} if the connection breaks.
     */
    int run(final String script, final Consumer<String> lineConsumer) {
        if (session == null) {
            return runWithoutSession(script, lineConsumer);
        }
        sendLine(encode(script));
        for (String line = nextLine(); line != null; line = nextLine()) {
            if (line.matches(EXIT + "\\d{1,3}")) {
                return Integer.parseInt(line.substring(EXIT.length()));
            }
            lineConsumer.accept(printable(line));
        }
        return CONNECTION_LOST_STATUS;
    }

    private static String printable(final String line) {
        return ControlCharacters.escape(SecretOptions.maskEcho(line));
    }

    private int runWithoutSession(final String script, final Consumer<String> lineConsumer) {
        try {
            final ProcessBuilder builder = new ProcessBuilder(command(script));
            if (isLocal()) {
                return builder.inheritIO().start().waitFor();
            }
            final Process process = builder.redirectErrorStream(true).start();
            try (BufferedReader output = LineLimitInputStream.reader(process.getInputStream(), MAX_OUTPUT_BYTES)) {
                output.lines().map(HostShell::printable).forEach(lineConsumer);
                return process.waitFor();
            } finally {
                process.destroy();
            }
        } catch (final IOException e) {
            throw new UncheckedIOException(e);
        } catch (final InterruptedException e) {
            Thread.currentThread().interrupt();
            return CONNECTION_LOST_STATUS;
        }
    }

    /** Asks the script started by {@link #run} to stop. */
    void stop() {
        if (session != null) {
            sendLine(HeartbeatInputStream.STOP_COMMAND);
        }
    }

    private void sendLine(final String line) {
        try {
            HeartbeatInputStream.sendLine(Objects.requireNonNull(session), line);
        } catch (final IOException e) {
            // The reader of the session's output detects the lost connection.
        }
    }

    /** Returns an ssh command that uses the master connection. */
    private List<String> ssh(final String... options) {
        final String sshCommand =
                Optional.ofNullable(System.getenv(SSH_VARIABLE)).orElse("ssh");
        final List<String> command = new ArrayList<>(Arrays.asList(sshCommand.split(" +")));
        command.addAll(List.of(
                "-o", "ControlPath=" + controlSocket, "-o", "StreamLocalBindUnlink=yes", "-o", "ConnectTimeout=10"));
        // Overrides ssh_config: no agent, X11 or credential forwarding, no terminal, no other command, no lasting
        // login.
        command.addAll(List.of("-a", "-x", "-k", "-T", "-o", "RemoteCommand=none", "-o", "ControlPersist=no"));
        command.addAll(Arrays.asList(options));
        return command;
    }

    /** Returns a local command that runs a script on the host. */
    List<String> command(final String script) {
        if (isLocal()) {
            return List.of("sh", "-c", script);
        }
        if (launcher == RemoteLauncher.SRUN) {
            return List.of(
                    "srun",
                    "--quiet",
                    "--overlap",
                    "--nodes=1",
                    "--ntasks=1",
                    "--cpus-per-task="
                            + Optional.ofNullable(System.getenv(NODE_CPUS_VARIABLE))
                                    .orElse("1"),
                    "--nodelist=" + name,
                    "sh",
                    "-c",
                    script);
        }
        final List<String> command = ssh(name);
        command.add(loginCommand(script));
        return command;
    }

    /**
     * Returns a command that sh, csh and fish all parse in the same way. Its output starts on a new line, even after a
     * banner.
     */
    static String loginCommand(final String script) {
        return "exec sh -c 'echo; echo >&2; " + encode(script) + '\'';
    }

    /** Returns the script as one line for sh, with octal escapes for all characters that any shell interprets. */
    private static String encode(final String script) {
        final StringBuilder line = new StringBuilder("eval \"$(printf \" ");
        for (final byte octet : script.getBytes(StandardCharsets.UTF_8)) {
            if (octet > 0 && (Character.isLetterOrDigit(octet) || " ./=_-".indexOf(octet) >= 0)) {
                line.append((char) octet);
            } else {
                line.append(String.format(Locale.ROOT, "\\%03o", octet & 0xff));
            }
        }
        return line.append("\")\"").toString();
    }

    /** Returns the name or address that ssh_config resolves this host to, which appears in the errors of ssh. */
    String resolvedName() {
        final String key = "hostname ";
        return !isSsh()
                ? name
                : execute("ssh -G " + name, HostShell::text, new ProcessBuilder(ssh("-G", name)))
                        .lines()
                        .filter(line -> line.startsWith(key))
                        .map(line -> line.substring(key.length()))
                        .findFirst()
                        .orElse(name);
    }

    /** Forwards a Unix socket on the remote host to a local one. */
    void forward(final String remotePath, final Path localPath) {
        execute(
                "the ssh server of " + name + " refuses Unix socket forwarding (AllowStreamLocalForwarding)",
                HostShell::text,
                new ProcessBuilder(ssh("-O", "forward", "-R", remotePath + ':' + localPath, name)));
    }

    /**
     * Runs a script and returns its standard output.
     *
     * @throws TransportException if the script fails. The message ends with its last error line.
     */
    String query(final String script) {
        return read(script, HostShell::text);
    }

    /** Pipes a local directory, as a tar archive, to a script on the host. */
    void send(final Path directory, final String script) {
        execute(
                "on " + name,
                HostShell::text,
                new ProcessBuilder("tar", "-chf", "-", "-C", directory.toString(), "."),
                new ProcessBuilder(command(script)));
    }

    /**
     * Runs a script and parses its output, without anything that the login shell prints.
     *
     * @throws TransportException if the script or the parser fails.
     */
    <T> T read(final String script, final OutputParser<T> parser) {
        return execute(
                "on " + name,
                output -> parser.parse(skipBanner(output)),
                new ProcessBuilder(command("printf " + OUTPUT_MARKER + '\n' + script)));
    }

    private static InputStream skipBanner(final InputStream output) throws IOException {
        int matchedLength = 0;
        while (matchedLength < OUTPUT_MARKER.length()) {
            final int octet = output.read();
            if (octet < 0) {
                throw new EOFException("the login shell did not run the command; check its startup files");
            }
            matchedLength = octet == OUTPUT_MARKER.charAt(matchedLength)
                    ? matchedLength + 1
                    : octet == OUTPUT_MARKER.charAt(0) ? 1 : 0;
        }
        return output;
    }

    private static String text(final InputStream output) throws IOException {
        final byte[] bytes = output.readNBytes(MAX_OUTPUT_BYTES + 1);
        if (bytes.length > MAX_OUTPUT_BYTES) {
            throw new IOException("the output exceeds the limit of " + MAX_OUTPUT_BYTES + " bytes");
        }
        return new String(bytes, StandardCharsets.UTF_8);
    }

    private static <T> T execute(
            final String errorPrefix, final OutputParser<T> parser, final ProcessBuilder... pipeline) {
        final List<Process> processes = new ArrayList<>();
        try {
            processes.addAll(ProcessBuilder.startPipeline(List.of(pipeline)));
            processes.get(0).getOutputStream().close();
            final List<Future<String>> errors =
                    processes.stream().map(HostShell::readErrors).toList();
            final T result;
            try {
                result = parser.parse(processes.get(processes.size() - 1).getInputStream());
            } catch (final EOFException e) {
                awaitSuccess(errorPrefix, processes, errors); // standard error has the better explanation
                throw e;
            }
            awaitSuccess(errorPrefix, processes, errors);
            return result;
        } catch (final IOException | ExecutionException e) {
            throw TransportException.badRequest(
                    errorPrefix + ": " + ControlCharacters.escape(String.valueOf(e.getMessage())), e);
        } catch (final InterruptedException e) {
            throw TransportException.interrupted(e);
        } finally {
            processes.forEach(Process::destroy);
        }
    }

    private static Future<String> readErrors(final Process process) {
        final FutureTask<String> errors = new FutureTask<>(() -> {
            try (InputStream in = process.getErrorStream()) {
                return text(in);
            }
        });
        PinnedThreads.newDaemon("host-stderr", errors).start();
        return errors;
    }

    private static void awaitSuccess(
            final String errorPrefix, final List<Process> pipeline, final List<Future<String>> errors)
            throws InterruptedException, ExecutionException {
        // A failed consumer also fails its producer, so the last failure is the cause.
        for (int i = pipeline.size() - 1; i >= 0; i--) {
            final int status = pipeline.get(i).waitFor();
            if (status != 0) {
                throw TransportException.badRequest(
                        errorPrefix + ": " + (status == CONNECTION_LOST_STATUS ? "the connection broke: " : "")
                                + lastErrorLine(errors.get(i).get()));
            }
        }
    }

    /** Returns the last error line that is not tar's summary. */
    private static String lastErrorLine(final String stderr) {
        return stderr.lines()
                .filter(line ->
                        !line.isBlank() && !line.toLowerCase(Locale.ROOT).contains("exiting with failure"))
                .reduce((previous, next) -> next)
                .map(ControlCharacters::escape)
                .orElse("no error output")
                .replaceFirst("^fizeau: ", "")
                .strip();
    }

    @Override
    public void close() {
        if (!isLocal() && launcher == RemoteLauncher.SRUN) {
            try {
                query("rm -rf " + ShellCommand.quoted(workDirectory));
            } catch (final TransportException e) {
                System.err.println("Cannot delete " + workDirectory + ' ' + e.getMessage());
            }
        }
        if (session != null) {
            try {
                session.getOutputStream().close();
                if (!session.waitFor(CLOSE_TIMEOUT_S, TimeUnit.SECONDS)) {
                    session.destroy();
                }
            } catch (final IOException e) {
                session.destroy();
            } catch (final InterruptedException e) {
                session.destroy();
                Thread.currentThread().interrupt();
            }
        }
    }
}
