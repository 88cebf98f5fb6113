package io.fizeau.bench.coordinator.hosts;

import io.fizeau.bench.common.settings.LaunchSettings;
import io.fizeau.bench.coordinator.plan.ProbeTraffic;
import io.fizeau.bench.coordinator.probe.LockMode;
import io.fizeau.bench.coordinator.runfolder.RemoteManifest;
import io.fizeau.bench.coordinator.runfolder.RunFolder;
import io.fizeau.bench.coordinator.runfolder.RunReports;
import io.fizeau.bench.coordinator.source.RunContext;
import io.fizeau.bench.fork.fixture.NetworkPath;
import io.fizeau.core.error.TransportException;
import io.fizeau.results.RunResults;
import io.fizeau.results.cli.ExitStatus;
import io.fizeau.results.document.ControlCharacters;
import io.fizeau.results.document.OutputFile;
import io.fizeau.results.document.ShellCommand;
import io.fizeau.results.run.ResultsException;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.ToIntBiFunction;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Runs a Fizeau command on the client's host, with the servers on other hosts, and fetches the run folders. Stateless.
 */
public final class MultiHostRun {
    private static final Duration SHUTDOWN_TIMEOUT = Duration.ofSeconds(60);
    private static final String HEARTBEAT_OPTION = "--heartbeat";

    private MultiHostRun() {}

    /**
     * Prepares the hosts, runs a command on the client's host, and waits for it to exit.
     *
     * @param experiment the resolved experiment that the run folder stores, in YAML.
     * @param command returns the launcher's arguments, such as {@code run FILE}, once the hosts are prepared and
     *     their path is probed. After the
     *     first argument, this method inserts {@code --out}, {@code --resolved-experiment}, {@code --control-socket} and, for a remote
     *     client, {@code --heartbeat}.
     * @return the command's exit status.
     * @throws TransportException if a host cannot take part, or a firewall blocks the path. No process is left running.
     */
    public static int run(
            final HostsRequest request,
            final RunContext context,
            final String experiment,
            final BiFunction<ClientFiles, Optional<NetworkPath>, List<String>> command) {
        final LaunchSettings settings = context.settings();
        final List<String> names = request.hosts();
        if (request.usesSlurm() && !HostShell.isLocal(names.get(0).split("=", 2)[0], RemoteLauncher.SRUN)) {
            throw TransportException.badRequest(
                    "--via srun runs the client on this node: start --hosts with localhost or $SLURMD_NODENAME");
        }
        if (request.transports().isEmpty()) {
            throw TransportException.badRequest("--hosts requires a network transport, such as --transports tcp-nio");
        }
        RunFolder.checkWritable(request.outputDirectory());
        final PrintStream console = settings.terminal().out();
        final AtomicReference<@Nullable HostGroup> runningHosts = new AtomicReference<>();
        final CountDownLatch finished = new CountDownLatch(1);
        final Thread shutdownHook = new Thread(() -> stopAndAwait(runningHosts.get(), finished), "fizeau-hosts-end");
        Runtime.getRuntime().addShutdownHook(shutdownHook);
        console.println("Connecting to " + String.join(" and ", names));
        try (HostGroup hosts = new HostGroup(request, settings)) {
            runningHosts.set(hosts);
            printHosts(hosts, console);
            // The hook is alive if shutdown has begun.
            final Optional<NetworkPath> path =
                    shutdownHook.isAlive() ? Optional.empty() : probe(hosts, request, context);
            return shutdownHook.isAlive()
                    ? ExitStatus.INTERRUPTED
                    : measure(hosts, command.apply(hosts, path), experiment, request.outputDirectory(), console);
        } finally {
            finished.countDown();
            removeShutdownHook(shutdownHook);
        }
    }

    private static Optional<NetworkPath> probe(
            final HostGroup hosts, final HostsRequest request, final RunContext context) {
        if (request.probeTraffic().isEmpty()) {
            return Optional.empty();
        }
        context.out()
                .println("Probing the path with " + ProbeTraffic.protocols(request.probeTraffic())
                        + " for a few seconds; --path skips this");
        try (HostPaths paths = new HostPaths(
                hosts.all(), request, context.shouldWait() ? LockMode.WAIT : LockMode.TRY, context::showWaiting)) {
            final List<String> blocked = paths.blocked();
            if (!blocked.isEmpty()) {
                throw TransportException.badRequest(String.join(". ", blocked));
            }
            return paths.measure();
        }
    }

    /**
     * Runs a command on each host sequentially and prints its output, and then probes the paths between the hosts.
     *
     * @param command returns the launcher's arguments, given the host's address.
     * @param pathReport takes the sentences about blocked traffic, and the path to the second host unless all is blocked.
     *     It returns an exit status, and is not called for a single host.
     * @return the highest exit status.
     * @throws TransportException if a host is unreachable or has no Java.
     */
    public static int runOnEach(
            final HostsRequest request,
            final LaunchSettings settings,
            final Function<String, List<String>> command,
            final ToIntBiFunction<List<String>, Optional<NetworkPath>> pathReport) {
        final PrintStream console = settings.terminal().out();
        int status = 0;
        try (HostGroup hosts = new HostGroup(request, settings)) {
            for (final PreparedHost host : hosts.all()) {
                console.println("\n" + describe(host.manifest()));
                status = Math.max(
                        status, host.host().run(host.launcherScript(command.apply(host.address())), console::println));
            }
            if (hosts.all().size() > 1) {
                console.println(
                        "\nProbing the path from " + hosts.client().host().name() + " with "
                                + ProbeTraffic.protocols(request.probeTraffic()) + " for a few seconds ...");
                try (HostPaths paths = new HostPaths(hosts.all(), request, LockMode.NONE, seconds -> {})) {
                    status = Math.max(status, pathReport.applyAsInt(paths.blocked(), paths.measure()));
                }
            }
        }
        return status;
    }

    private static void printHosts(final HostGroup hosts, final PrintStream console) {
        final List<String> manifests = hosts.manifests();
        for (int i = 0; i < manifests.size(); i++) {
            console.println(RemoteManifest.role(i) + "  " + describe(manifests.get(i)));
        }
    }

    /** Returns a one-line description of a host: name, address, NIC, CPU and JDK. */
    static String describe(final String manifest) {
        return ControlCharacters.escape(RemoteManifest.valueAt(manifest, "/name") + ' '
                + RemoteManifest.valueAt(manifest, "/address") + ", " + RemoteManifest.description(manifest));
    }

    private static int measure(
            final HostGroup hosts,
            final List<String> command,
            final String experiment,
            final Path outputDirectory,
            final PrintStream console) {
        final PreparedHost client = hosts.client();
        final List<String> arguments = new ArrayList<>(command);
        arguments.addAll(1, List.of("--control-socket", hosts.controlSocketPath()));
        arguments.addAll(
                1,
                List.of(
                        "--resolved-experiment",
                        hosts.write(RunFolder.EXPERIMENT_FILE, experiment).toString()));
        if (client.host().isLocal()) {
            arguments.addAll(1, List.of("--out", outputDirectory.toString()));
            return client.host().run(client.launcherScript(arguments), line -> {});
        }
        final String subdirectory = "runs/" + UUID.randomUUID();
        final String remoteDirectory = client.home() + '/' + subdirectory;
        // The coordinator prints this directory as an absolute path, or relative to its working directory.
        final Pattern remotePath = Pattern.compile(Pattern.quote(remoteDirectory) + "|\\S*" + subdirectory);
        arguments.addAll(1, List.of(HEARTBEAT_OPTION, "--out", remoteDirectory));
        final int status = client.host()
                .run(
                        client.launcherScript(arguments),
                        line -> console.println(withLocalPath(line, remotePath, outputDirectory)));
        return fetchResults(client, remoteDirectory, experiment, outputDirectory, status, console);
    }

    /** Replaces the remote directory in a line. In a command, the shell must take the local one as one word. */
    static String withLocalPath(final String line, final Pattern remotePath, final Path directory) {
        final int commandIndex = line.indexOf(ShellCommand.launcher() + ' ');
        return remotePath
                .matcher(line)
                .replaceAll(match -> Matcher.quoteReplacement(
                        commandIndex >= 0 && commandIndex < match.start()
                                ? ShellCommand.quoted(directory.toString())
                                : directory.toString()));
    }

    /** Returns the exit status of the run. Deletes the remote results only after they are stored locally. */
    private static int fetchResults(
            final PreparedHost client,
            final String remoteDirectory,
            final String experiment,
            final Path outputDirectory,
            final int status,
            final PrintStream console) {
        final HostShell host = client.host();
        final List<Path> runs;
        try {
            // Write the ZIP to a file first, because JVM logging can write to standard output.
            final String zip = host.workDirectory() + "/runs.zip";
            final String packScript =
                    client.launcherScript(List.of("java", RunTransfer.class.getName(), remoteDirectory, zip));
            runs = RunTransfer.fetch(
                    host, '(' + packScript + ") >&2 && cat " + ShellCommand.quoted(zip), outputDirectory);
            for (final Path run : runs) {
                // An experiment can start programs, so the host's copy is not trusted.
                OutputFile.writeNoFollow(run.resolve(RunFolder.EXPERIMENT_FILE), experiment);
            }
        } catch (final IOException | TransportException e) {
            console.println("Cannot copy the results to " + outputDirectory + ": "
                    + (e instanceof IOException ? e.toString() : e.getMessage()));
            // Quote the path, because the user pastes this command into a shell and the untrusted host chose part of
            // the path.
            console.println("The results remain on the host: scp -r "
                    + ShellCommand.quoted(
                            List.of(host.name() + ':' + remoteDirectory + "/*", outputDirectory.toString())));
            console.println("scp does not validate the files: use it only if you trust the host.");
            return ExitStatus.IO_ERROR;
        }
        if (runs.isEmpty()) {
            if (status == 0) {
                console.println(host.name() + " returned no results: check " + remoteDirectory + " there");
                return ExitStatus.IO_ERROR;
            }
            return status;
        }
        runs.forEach(run -> console.println("Copied from " + host.name() + ": " + run));
        try {
            host.query("rm -rf " + ShellCommand.quoted(remoteDirectory) + "; rmdir "
                    + ShellCommand.quoted(client.home() + "/runs") + " || true");
        } catch (final TransportException e) {
            console.println("Cannot delete the remote copy " + remoteDirectory + ": " + e.getMessage());
        }
        if (status != ExitStatus.INTERRUPTED) {
            // RunTransfer accepts no HTML from a host.
            for (final Path run : runs) {
                try {
                    RunReports.write(RunResults.read(run), console);
                } catch (final ResultsException e) {
                    console.println(ControlCharacters.escape(String.valueOf(e.getMessage())));
                }
            }
        }
        return status;
    }

    /** Stops the remote run and waits for its results to be fetched. Runs in the shutdown hook. */
    private static void stopAndAwait(final @Nullable HostGroup hosts, final CountDownLatch finished) {
        if (hosts != null) {
            hosts.client().host().stop();
        }
        try {
            if (!finished.await(SHUTDOWN_TIMEOUT.toSeconds(), TimeUnit.SECONDS)) {
                System.err.println("Timed out waiting for a host to stop its part of the run.");
            }
        } catch (final InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private static void removeShutdownHook(final Thread shutdownHook) {
        try {
            Runtime.getRuntime().removeShutdownHook(shutdownHook);
        } catch (final IllegalStateException e) {
            // Shutdown is in progress, and the hook is about to return.
            assert shutdownHook.isAlive();
        }
    }
}
