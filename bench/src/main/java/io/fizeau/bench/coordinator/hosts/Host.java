package io.fizeau.bench.coordinator.hosts;

import io.fizeau.bench.common.pin.PinnedThreads;
import io.fizeau.core.error.TransportException;
import io.fizeau.results.document.ControlCharacters;
import io.fizeau.transports.link.BoundedLines;
import io.fizeau.transports.link.Lifeline;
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
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * A host that takes part in a run. Scripts for its shell get there by ssh or srun, or stay here. One connection of ssh carries all of them, so a
 * password is asked for at most once. Thread-safe but for {@link #run}.
 */
final class Host implements AutoCloseable {
    /** This host, as users name it. */
    static final String HERE = "localhost";

    /** Another command than {@code ssh}, with options; split at spaces. */
    private static final String SSH = "FIZEAU_SSH";

    /** The exit status of ssh when the connection breaks. */
    static final int LOST = 255;

    /** A step of a job would else have one processor. */
    private static final String NODE_CPUS = "SLURM_CPUS_ON_NODE";

    private static final int END_S = 5;

    private static final int MAX_OUTPUT_BYTES = 1 << 20;

    /** Excludes names that ssh would parse as an option. */
    private static final Pattern NAME = Pattern.compile("[^-\\s\\p{Cc}][^\\s\\p{Cc}]*");

    /** Separates the output of the login shell from that of a script. Its first character occurs only once. */
    private static final String OUTPUT_MARKER = "@fizeau-output:";

    private static final String READY = "@ready ";
    /** Not anchored at the start, because ssh interleaves the login shell's standard error. */
    private static final Pattern READY_LINE = Pattern.compile(READY + "(/tmp/fizeau-[A-Za-z0-9]+)$");

    private static final String EXIT = "@exit ";
    /** Ends by itself if the script has noticed that the connection is broken. */
    private static final String SESSION = String.format(Locale.ROOT, """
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
            """, READY, Lifeline.GONE, EXIT);

    /** How commands get to a host that is not this one. */
    enum Via {
        /** The user can log in there. */
        SSH,
        /** It belongs to the same job of Slurm as this one. */
        SRUN
    }

    /** A parser for the standard output of a script. */
    interface OutputParser<T> {
        T parse(InputStream output) throws IOException;
    }

    private final String name;
    private final Via via;
    private final Path control;
    private final String folder;
    private final @Nullable Process session;
    private final @Nullable BufferedReader fromSession;

    /**
     * Connects.
     *
     * @param name as the user gave it; {@value #HERE} for this host.
     * @param directory a private local directory with a short path, which the caller deletes.
     * @param mayAsk whether ssh may ask for a password.
     * @throws TransportException if nobody can log in there.
     */
    Host(final String name, final Via via, final Path directory, final boolean mayAsk) {
        if (!NAME.matcher(name).matches()) {
            throw TransportException.badRequest("--hosts: '" + name + "' is not a host name");
        }
        this.name = name;
        this.via = via;
        this.control = directory.resolve("ssh");
        this.session = isSsh() ? connect(mayAsk) : null;
        this.fromSession = session == null ? null : BoundedLines.reader(session.getInputStream(), MAX_OUTPUT_BYTES);
        this.folder = isHere() ? directory.toString() : session == null ? createFolder() : awaitLogin();
    }

    String name() {
        return name;
    }

    /** Returns an owner-only directory on the host, which is deleted when the connection closes. */
    String folder() {
        return folder;
    }

    boolean isHere() {
        return name.equals(HERE);
    }

    boolean isSsh() {
        return !isHere() && via == Via.SSH;
    }

    /** The first session of ssh carries all others. It runs a script for each line, and outlives Ctrl-C, so that results can be fetched. */
    private Process connect(final boolean mayAsk) {
        final List<String> command = new ArrayList<>(List.of("sh", "-c", "trap '' INT; exec \"$@\"", "sh"));
        command.addAll(ssh("-M", "-o", "ServerAliveInterval=2", "-o", "ServerAliveCountMax=3"));
        if (!mayAsk) {
            command.addAll(List.of("-o", "BatchMode=yes"));
        }
        command.addAll(List.of(name, loginCommand(SESSION)));
        try {
            final Process started =
                    new ProcessBuilder(command).redirectErrorStream(true).start();
            Lifeline.feed(started);
            return started;
        } catch (final IOException e) {
            throw TransportException.badRequest("ssh cannot be started here: " + e.getMessage(), e);
        }
    }

    /** Creates the directory on a Slurm node, where no ssh session does. */
    private String createFolder() {
        final Matcher ready = READY_LINE.matcher(
                ask("folder=$(mktemp -d /tmp/fizeau-XXXXXX) && printf '" + READY + "%s' \"$folder\""));
        if (!ready.find()) {
            throw TransportException.badRequest("on " + name + ": cannot create a directory in /tmp");
        }
        return ready.group(1);
    }

    private String awaitLogin() {
        String lastLine = "";
        for (String line = nextLine(); line != null; line = nextLine()) {
            // The path becomes part of a forwarding specification for the local ssh.
            final Matcher ready = READY_LINE.matcher(line);
            if (ready.find()) {
                return ready.group(1);
            }
            lastLine = line.isBlank() ? lastLine : line;
        }
        close();
        throw TransportException.badRequest(
                "cannot log in to " + name + " by ssh: " + last(lastLine) + "; try: ssh " + name + " true");
    }

    private @Nullable String nextLine() {
        try {
            return Objects.requireNonNull(fromSession).readLine();
        } catch (final IOException e) {
            return null;
        }
    }

    /**
     * Runs a script there that takes its time.
     *
     * @param to takes the lines of a remote script, with control characters escaped.
     * @return its exit status; {@value #LOST} if the connection breaks.
     */
    int run(final String script, final Consumer<String> to) {
        if (session == null) {
            return runWithoutSession(script, to);
        }
        say(encoded(script));
        for (String line = nextLine(); line != null; line = nextLine()) {
            if (line.matches(EXIT + "\\d{1,3}")) {
                return Integer.parseInt(line.substring(EXIT.length()));
            }
            to.accept(ControlCharacters.escaped(line));
        }
        return LOST;
    }

    private int runWithoutSession(final String script, final Consumer<String> to) {
        try {
            final ProcessBuilder builder = new ProcessBuilder(command(script));
            if (isHere()) {
                return builder.inheritIO().start().waitFor();
            }
            final Process process = builder.redirectErrorStream(true).start();
            try (BufferedReader output = BoundedLines.reader(process.getInputStream(), MAX_OUTPUT_BYTES)) {
                output.lines().map(ControlCharacters::escaped).forEach(to);
                return process.waitFor();
            } finally {
                process.destroy();
            }
        } catch (final IOException e) {
            throw new UncheckedIOException(e);
        } catch (final InterruptedException e) {
            Thread.currentThread().interrupt();
            return LOST;
        }
    }

    /** Tells what {@link #run} has started that it should end. */
    void stop() {
        if (session != null) {
            say(Lifeline.STOP);
        }
    }

    private void say(final String line) {
        try {
            Lifeline.say(Objects.requireNonNull(session), line);
        } catch (final IOException e) {
            // Whoever reads its answers learns that it is gone.
        }
    }

    /** {@return ssh with options, over the connection that is there} */
    private List<String> ssh(final String... options) {
        final String given = Optional.ofNullable(System.getenv(SSH)).orElse("ssh");
        final List<String> command = new ArrayList<>(Arrays.asList(given.split(" +")));
        command.addAll(
                List.of("-o", "ControlPath=" + control, "-o", "StreamLocalBindUnlink=yes", "-o", "ConnectTimeout=10"));
        // Overrides ssh_config: no agent, X11 or credential forwarding, no terminal, no other command.
        command.addAll(List.of("-a", "-x", "-k", "-T", "-o", "RemoteCommand=none"));
        command.addAll(Arrays.asList(options));
        return command;
    }

    /** {@return a command for this host that runs a script there} */
    List<String> command(final String script) {
        if (isHere()) {
            return List.of("sh", "-c", script);
        }
        if (via == Via.SRUN) {
            return List.of(
                    "srun",
                    "--quiet",
                    "--overlap",
                    "--nodes=1",
                    "--ntasks=1",
                    "--cpus-per-task="
                            + Optional.ofNullable(System.getenv(NODE_CPUS)).orElse("1"),
                    "--nodelist=" + name,
                    "sh",
                    "-c",
                    script);
        }
        final List<String> command = ssh(name);
        command.add(loginCommand(script));
        return command;
    }

    /** Returns a command that sh, csh and fish parse alike. Its output starts on a new line, even after a banner. */
    static String loginCommand(final String script) {
        return "exec sh -c 'echo; echo >&2; " + encoded(script) + '\'';
    }

    /** Returns the script as one line for sh, with octal escapes for all characters that any shell interprets. */
    private static String encoded(final String script) {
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
                : execute("ssh -G " + name, Host::text, new ProcessBuilder(ssh("-G", name)))
                        .lines()
                        .filter(line -> line.startsWith(key))
                        .map(line -> line.substring(key.length()))
                        .findFirst()
                        .orElse(name);
    }

    /** Has a socket there lead to one here. */
    void forward(final String there, final Path here) {
        execute(
                "the ssh server of " + name + " lets no socket through (AllowStreamLocalForwarding)",
                Host::text,
                new ProcessBuilder(ssh("-O", "forward", "-R", there + ':' + here, name)));
    }

    /**
     * {@return what a script prints}
     *
     * @throws TransportException if it fails; the message ends with its last complaint.
     */
    String ask(final String script) {
        return read(script, Host::text);
    }

    /** Gives a folder to a script there, as an archive of tar. */
    void send(final Path folder, final String script) {
        execute(
                "on " + name,
                Host::text,
                new ProcessBuilder("tar", "-chf", "-", "-C", folder.toString(), "."),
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
        int matched = 0;
        while (matched < OUTPUT_MARKER.length()) {
            final int octet = output.read();
            if (octet < 0) {
                throw new EOFException("the login shell did not run the command; check its startup files");
            }
            matched = octet == OUTPUT_MARKER.charAt(matched) ? matched + 1 : octet == OUTPUT_MARKER.charAt(0) ? 1 : 0;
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

    private static <T> T execute(final String context, final OutputParser<T> parser, final ProcessBuilder... pipeline) {
        final List<Process> processes = new ArrayList<>();
        try {
            processes.addAll(ProcessBuilder.startPipeline(List.of(pipeline)));
            processes.get(0).getOutputStream().close();
            final List<Future<String>> errors =
                    processes.stream().map(Host::readErrors).toList();
            final T result;
            try {
                result = parser.parse(processes.get(processes.size() - 1).getInputStream());
            } catch (final EOFException e) {
                awaitSuccess(context, processes, errors); // standard error has the better explanation
                throw e;
            }
            awaitSuccess(context, processes, errors);
            return result;
        } catch (final IOException | ExecutionException e) {
            throw TransportException.badRequest(
                    context + ": " + ControlCharacters.escaped(String.valueOf(e.getMessage())), e);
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
        PinnedThreads.daemon("host-stderr", errors).start();
        return errors;
    }

    private static void awaitSuccess(
            final String context, final List<Process> pipeline, final List<Future<String>> errors)
            throws InterruptedException, ExecutionException {
        // A failed consumer also fails its producer, so the last failure is the cause.
        for (int i = pipeline.size() - 1; i >= 0; i--) {
            final int status = pipeline.get(i).waitFor();
            if (status != 0) {
                throw TransportException.badRequest(context + ": " + (status == LOST ? "the connection broke: " : "")
                        + last(errors.get(i).get()));
            }
        }
    }

    /** The reason is on the last line, or on the last one that is not tar's summary. */
    private static String last(final String complaints) {
        return complaints
                .lines()
                .filter(line ->
                        !line.isBlank() && !line.toLowerCase(Locale.ROOT).contains("exiting with failure"))
                .reduce((one, other) -> other)
                .map(ControlCharacters::escaped)
                .orElse("it does not say why")
                .replaceFirst("^fizeau: ", "")
                .strip();
    }

    /** {@return words as the shell takes them} */
    static String quoted(final List<String> words) {
        return words.stream().map(Host::quoted).collect(Collectors.joining(" "));
    }

    static String quoted(final String word) {
        return word.matches("[A-Za-z0-9_./:=,@%+-]+") ? word : '\'' + word.replace("'", "'\\''") + '\'';
    }

    @Override
    public void close() {
        if (!isHere() && via == Via.SRUN) {
            try {
                ask("rm -rf " + quoted(folder));
            } catch (final TransportException e) {
                System.err.println("Cannot delete " + folder + ' ' + e.getMessage());
            }
        }
        if (session != null) {
            try {
                session.getOutputStream().close();
                if (!session.waitFor(END_S, TimeUnit.SECONDS)) {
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
