package io.fizeau.bench.coordinator.hosts;

import io.fizeau.bench.common.settings.LaunchSettings;
import io.fizeau.bench.coordinator.runfolder.RemoteManifest;
import io.fizeau.bench.coordinator.runfolder.RunFolder;
import io.fizeau.bench.coordinator.runfolder.RunReports;
import io.fizeau.core.error.TransportException;
import io.fizeau.results.RunResults;
import io.fizeau.results.cli.ExitStatus;
import io.fizeau.results.document.ControlCharacters;
import io.fizeau.results.document.OutputFile;
import io.fizeau.results.run.ResultsException;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Runs a Fizeau command on the client's host, with the servers on other hosts, and fetches the run folders. Stateless.
 */
public final class MultiHostRun {
    private static final Duration SHUTDOWN_TIMEOUT = Duration.ofSeconds(60);
    private static final List<String> HOST_OPTIONS = List.of("--hosts", "--via");
    private static final String LIFELINE_OPTION = "--lifeline";

    private MultiHostRun() {}

    /**
     * Prepares the hosts, runs a command on the client's host, and waits for it to exit.
     *
     * @param experiment the resolved experiment that the run folder stores, in YAML.
     * @param command returns the launcher's arguments, such as {@code run FILE}, once the hosts are prepared. This method
     *     inserts {@code --out}, {@code --origin}, {@code --network} and, for a remote client, {@code --lifeline} after the first one.
     * @return the command's exit status.
     * @throws TransportException if a host cannot take part. No process is left running.
     */
    public static int run(
            final HostsRequest request,
            final LaunchSettings settings,
            final String experiment,
            final Function<ClientFiles, List<String>> command) {
        final List<String> names = request.hosts();
        if (request.usesSlurm() && !names.get(0).split("=", 2)[0].equals(HostShell.LOCALHOST)) {
            throw TransportException.badRequest(
                    "--via srun runs the client on this node: start --hosts with localhost");
        }
        if (request.transports().isEmpty()) {
            throw TransportException.badRequest("--hosts requires a network transport, such as --transports tcp-nio");
        }
        RunFolder.check(request.out());
        final PrintStream console = settings.terminal().out();
        final AtomicReference<@Nullable HostGroup> running = new AtomicReference<>();
        final CountDownLatch finished = new CountDownLatch(1);
        final Thread shutdownHook = new Thread(() -> stopAndAwait(running.get(), finished), "fizeau-hosts-end");
        Runtime.getRuntime().addShutdownHook(shutdownHook);
        console.println("Connecting to " + String.join(" and ", names));
        try (HostGroup hosts = new HostGroup(request, settings)) {
            running.set(hosts);
            printHosts(hosts, console);
            // The hook is alive if shutdown began while connecting.
            return shutdownHook.isAlive()
                    ? ExitStatus.INTERRUPTED
                    : measure(hosts, command.apply(hosts), experiment, request.out(), console);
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
                new HostsRequest(names, usesSlurm, List.of(), List.of(), List.of(), settings.runsDirectory()),
                settings)) {
            for (final PreparedHost prepared : hosts.all()) {
                console.println("\n" + describe(prepared.manifest()));
                status = Math.max(
                        status,
                        prepared.host()
                                .run(prepared.launcher(withoutHostOptions(settings.commandLine())), console::println));
            }
        }
        return status;
    }

    private static void printHosts(final HostGroup hosts, final PrintStream console) {
        final List<String> manifests = hosts.manifests();
        for (int i = 0; i < manifests.size(); i++) {
            console.println(role(i) + "  " + describe(manifests.get(i)));
        }
    }

    /** Returns the role of the host at an index of {@code --hosts}. */
    public static String role(final int index) {
        return switch (index) {
            case 0 -> "client";
            case 1 -> "server";
            default -> "server" + index;
        };
    }

    /** Returns a one-line description of a host: name, address, NIC, CPU and JDK. */
    public static String describe(final String manifest) {
        return ControlCharacters.escape(
                RemoteManifest.valueAt(manifest, "/name") + ' ' + RemoteManifest.valueAt(manifest, "/address") + ", "
                        + RemoteManifest.valueAt(manifest, "/network").split(";", 2)[0] + ", "
                        + RemoteManifest.valueAt(manifest, "/host/cpuModel") + ", JDK "
                        + RemoteManifest.valueAt(manifest, "/jvm/javaVersion"));
    }

    private static int measure(
            final HostGroup hosts,
            final List<String> command,
            final String experiment,
            final Path out,
            final PrintStream console) {
        final PreparedHost client = hosts.client();
        final List<String> arguments = new ArrayList<>(command);
        arguments.addAll(1, List.of("--network", hosts.socket(LaunchPlan.CLIENT)));
        arguments.addAll(
                1,
                List.of(
                        "--origin",
                        hosts.write(RunFolder.EXPERIMENT, experiment).toString()));
        if (client.host().isLocal()) {
            arguments.addAll(1, List.of("--out", out.toString()));
            return client.host().run(client.launcher(arguments), line -> {});
        }
        final String remoteOut = client.home() + "/runs/" + UUID.randomUUID();
        arguments.addAll(1, List.of(LIFELINE_OPTION, "--out", remoteOut));
        final int status = client.host()
                .run(client.launcher(arguments), line -> console.println(line.replace(remoteOut, out.toString())));
        return fetchResults(client, remoteOut, experiment, out, status, console);
    }

    /** Returns the exit status of the run. Deletes the remote results only after they are stored locally. */
    private static int fetchResults(
            final PreparedHost client,
            final String remote,
            final String experiment,
            final Path out,
            final int status,
            final PrintStream console) {
        final HostShell host = client.host();
        final List<Path> runs;
        try {
            // Through a file, because JVM logging can write to standard output.
            final String zip = host.workDirectory() + "/runs.zip";
            final String pack = client.launcher(List.of("java", RunTransfer.class.getName(), remote, zip));
            runs = RunTransfer.fetch(host, '(' + pack + ") >&2 && cat " + HostShell.quoted(zip), out);
            for (final Path run : runs) {
                // An experiment can start programs, so the host's copy is not trusted.
                OutputFile.writeNoFollow(run.resolve(RunFolder.EXPERIMENT), experiment);
            }
        } catch (final IOException | TransportException e) {
            console.println("Cannot copy the results to " + out + ": "
                    + (e instanceof IOException ? e.toString() : e.getMessage()));
            // The user pastes this command, and the host chose part of the path.
            console.println("The results remain on the host: scp -r "
                    + HostShell.quoted(List.of(host.name() + ':' + remote + "/*", out.toString())));
            console.println("scp does not validate the files: use it only if you trust the host.");
            return ExitStatus.UNWRITABLE;
        }
        if (runs.isEmpty()) {
            if (status == 0) {
                console.println(host.name() + " returned no results: check " + remote + " there");
                return ExitStatus.UNWRITABLE;
            }
            return status;
        }
        runs.forEach(run -> console.println("Copied from " + host.name() + ": " + run));
        try {
            host.query("rm -rf " + HostShell.quoted(remote) + "; rmdir " + HostShell.quoted(client.home() + "/runs")
                    + " || true");
        } catch (final TransportException e) {
            console.println("Cannot delete the remote copy " + remote + ": " + e.getMessage());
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
        final List<String> rest = new ArrayList<>();
        for (final Iterator<String> arguments = commandLine.iterator(); arguments.hasNext(); ) {
            final String argument = arguments.next();
            if (HOST_OPTIONS.contains(argument)) {
                arguments.next();
            } else if (!HOST_OPTIONS.contains(argument.split("=", 2)[0])) {
                rest.add(argument);
            }
        }
        return rest;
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
