package io.fizeau.bench.coordinator.hosts;

import io.fizeau.bench.common.settings.LaunchSettings;
import io.fizeau.bench.coordinator.runfolder.RemoteManifest;
import io.fizeau.bench.coordinator.runfolder.RunFolder;
import io.fizeau.bench.coordinator.runfolder.RunReports;
import io.fizeau.core.address.PortRange;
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
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Runs a Fizeau command on the client's host, with the servers on other hosts, and fetches the run folders. Stateless.
 */
public final class MultiHostRun {
    private static final Duration SHUTDOWN_TIMEOUT = Duration.ofSeconds(60);
    private static final List<String> HOST_OPTIONS = List.of("--hosts", "--via");
    private static final String HEARTBEAT_OPTION = "--heartbeat";

    private MultiHostRun() {}

    /**
     * Prepares the hosts, runs a command on the client's host, and waits for it to exit.
     *
     * @param experiment the resolved experiment that the run folder stores, in YAML.
     * @param command returns the launcher's arguments, such as {@code run FILE}, once the hosts are prepared. After the
     *     first argument, this method inserts {@code --out}, {@code --resolved-experiment}, {@code --control-socket} and, for a remote
     *     client, {@code --heartbeat}.
     * @return the command's exit status.
     * @throws TransportException if a host cannot take part. No process is left running.
     */
    public static int run(
            final HostsRequest request,
            final LaunchSettings settings,
            final String experiment,
            final Function<ClientFiles, List<String>> command) {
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
            // The hook is alive if shutdown began while connecting.
            return shutdownHook.isAlive()
                    ? ExitStatus.INTERRUPTED
                    : measure(hosts, command.apply(hosts), experiment, request.outputDirectory(), console);
        } finally {
            finished.countDown();
            removeShutdownHook(shutdownHook);
        }
    }

    /**
     * Runs the current command line on each host sequentially, and prints its output.
     *
     * @return the highest exit status.
     * @throws TransportException if a host is unreachable or has no Java.
     */
    public static int runOnEach(final List<String> names, final boolean usesSlurm, final LaunchSettings settings) {
        final PrintStream console = settings.terminal().out();
        int status = 0;
        try (HostGroup hosts = new HostGroup(
                new HostsRequest(
                        names,
                        usesSlurm,
                        PortRange.ANY,
                        List.of(),
                        Optional.empty(),
                        List.of(),
                        List.of(),
                        List.of(),
                        settings.runsDirectory()),
                settings)) {
            for (final PreparedHost preparedHost : hosts.all()) {
                console.println("\n" + describe(preparedHost.manifest()));
                status = Math.max(
                        status,
                        preparedHost
                                .host()
                                .run(
                                        preparedHost.launcherScript(withoutHostOptions(settings.commandLine())),
                                        console::println));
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
        final String localPath = Matcher.quoteReplacement(outputDirectory.toString());
        arguments.addAll(1, List.of(HEARTBEAT_OPTION, "--out", remoteDirectory));
        final int status = client.host()
                .run(
                        client.launcherScript(arguments),
                        line -> console.println(remotePath.matcher(line).replaceAll(localPath)));
        return fetchResults(client, remoteDirectory, experiment, outputDirectory, status, console);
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

    /** Returns a command line without the options that select hosts. */
    static List<String> withoutHostOptions(final List<String> commandLine) {
        final List<String> remainingArguments = new ArrayList<>();
        for (final Iterator<String> arguments = commandLine.iterator(); arguments.hasNext(); ) {
            final String argument = arguments.next();
            if (HOST_OPTIONS.contains(argument)) {
                arguments.next();
            } else if (!HOST_OPTIONS.contains(argument.split("=", 2)[0])) {
                remainingArguments.add(argument);
            }
        }
        return remainingArguments;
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
