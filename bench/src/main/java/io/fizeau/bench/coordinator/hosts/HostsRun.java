package io.fizeau.bench.coordinator.hosts;

import io.fizeau.bench.common.settings.BenchmarkJvm;
import io.fizeau.bench.common.settings.LaunchSettings;
import io.fizeau.bench.coordinator.hosts.Hosts.Ready;
import io.fizeau.bench.coordinator.runfolder.Manifest.FarManifest;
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
 * Runs a command of this program on the client's host, with its servers on others, and brings its run folders back. Stateless.
 */
public final class HostsRun {
    private static final Duration PATIENCE = Duration.ofSeconds(60);
    private static final List<String> OURS = List.of("--hosts", "--via");
    private static final String HELD = "--lifeline";

    private HostsRun() {}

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
        if (request.isBySlurm() && !names.get(0).split("=", 2)[0].equals(Host.HERE)) {
            throw TransportException.badRequest(
                    "--via srun runs the client on this node: start --hosts with localhost");
        }
        if (request.transports().isEmpty()) {
            throw TransportException.badRequest("--hosts requires a network transport, such as --transports tcp-nio");
        }
        for (final Path file : request.files()) {
            if (BenchmarkJvm.predatesSharedJvmOptions(file)) {
                throw TransportException.badRequest(
                        file + " is too old to run on several hosts: compare it without --hosts");
            }
        }
        RunFolder.check(request.out());
        final PrintStream text = settings.terminal().out();
        final AtomicReference<@Nullable Hosts> running = new AtomicReference<>();
        final CountDownLatch finished = new CountDownLatch(1);
        final Thread ending = new Thread(() -> end(running.get(), finished), "fizeau-hosts-end");
        Runtime.getRuntime().addShutdownHook(ending);
        text.println("Connecting to " + String.join(" and ", names));
        try (Hosts hosts = new Hosts(request, settings)) {
            running.set(hosts);
            introduce(hosts, text);
            // Told to end while it was connecting?
            return ending.isAlive()
                    ? ExitStatus.INTERRUPTED
                    : measure(hosts, command.apply(hosts), experiment, request.out(), text);
        } finally {
            finished.countDown();
            forget(ending);
        }
    }

    /**
     * Runs a command on each of the hosts, one after the other, and prints what it says.
     *
     * @return the highest exit status.
     * @throws TransportException if a host is out of reach, or has no Java.
     */
    public static int onEach(final List<String> names, final boolean isBySlurm, final LaunchSettings settings) {
        final PrintStream text = settings.terminal().out();
        int status = 0;
        try (Hosts hosts = new Hosts(
                new HostsRequest(names, isBySlurm, List.of(), List.of(), List.of(), settings.runs()), settings)) {
            for (final Ready each : hosts.all()) {
                text.println("\n" + described(each.manifest()));
                status = Math.max(
                        status, each.host().run(each.launcher(withoutOurs(settings.commandLine())), text::println));
            }
        }
        return status;
    }

    private static void introduce(final Hosts hosts, final PrintStream text) {
        final List<String> manifests = hosts.manifests();
        for (int i = 0; i < manifests.size(); i++) {
            text.println(role(i) + "  " + described(manifests.get(i)));
        }
    }

    /** {@return what a host does in a run, by its place} */
    public static String role(final int place) {
        return switch (place) {
            case 0 -> "client";
            case 1 -> "server";
            default -> "server" + place;
        };
    }

    /** {@return a host in one line} Its name, address, network card, processor and Java. */
    public static String described(final String manifest) {
        return ControlCharacters.escaped(
                FarManifest.fact(manifest, "/name") + ' ' + FarManifest.fact(manifest, "/address") + ", "
                        + FarManifest.fact(manifest, "/network").split(";", 2)[0] + ", "
                        + FarManifest.fact(manifest, "/host/cpuModel") + ", JDK "
                        + FarManifest.fact(manifest, "/jvm/javaVersion"));
    }

    private static int measure(
            final Hosts hosts,
            final List<String> command,
            final String experiment,
            final Path out,
            final PrintStream text) {
        final Ready client = hosts.client();
        final List<String> arguments = new ArrayList<>(command);
        arguments.addAll(1, List.of("--network", hosts.socket(LaunchPlan.CLIENT)));
        arguments.addAll(
                1,
                List.of(
                        "--origin",
                        hosts.write(RunFolder.EXPERIMENT, experiment).toString()));
        if (client.host().isHere()) {
            arguments.addAll(1, List.of("--out", out.toString()));
            return client.host().run(client.launcher(arguments), line -> {});
        }
        final String there = client.home() + "/runs/" + UUID.randomUUID();
        arguments.addAll(1, List.of(HELD, "--out", there));
        final int status = client.host()
                .run(client.launcher(arguments), line -> text.println(line.replace(there, out.toString())));
        return fetchResults(client, there, experiment, out, status, text);
    }

    /** Returns the exit status of the run. Deletes the remote results only after they are stored locally. */
    private static int fetchResults(
            final Ready client,
            final String remote,
            final String experiment,
            final Path out,
            final int status,
            final PrintStream text) {
        final Host host = client.host();
        final List<Path> runs;
        try {
            // Through a file, because JVM logging can write to standard output.
            final String zip = host.folder() + "/runs.zip";
            final String pack = client.launcher(List.of("java", RunTransfer.class.getName(), remote, zip));
            runs = RunTransfer.fetch(host, '(' + pack + ") >&2 && cat " + Host.quoted(zip), out);
            for (final Path run : runs) {
                // An experiment can start programs, so the host's copy is not trusted.
                OutputFile.writeNoFollow(run.resolve(RunFolder.EXPERIMENT), experiment);
            }
        } catch (final IOException | TransportException e) {
            text.println("Cannot copy the results to " + out + ": "
                    + (e instanceof IOException ? e.toString() : e.getMessage()));
            // The user pastes this command, and the host chose part of the path.
            text.println("The results remain on the host: scp -r "
                    + Host.quoted(List.of(host.name() + ':' + remote + "/*", out.toString())));
            text.println("scp does not validate the files: use it only if you trust the host.");
            return ExitStatus.UNWRITABLE;
        }
        if (runs.isEmpty()) {
            if (status == 0) {
                text.println(host.name() + " returned no results: check " + remote + " there");
                return ExitStatus.UNWRITABLE;
            }
            return status;
        }
        runs.forEach(run -> text.println("Copied from " + host.name() + ": " + run));
        try {
            host.ask("rm -rf " + Host.quoted(remote) + "; rmdir " + Host.quoted(client.home() + "/runs") + " || true");
        } catch (final TransportException e) {
            text.println("Cannot delete the remote copy " + remote + ": " + e.getMessage());
        }
        if (status != ExitStatus.INTERRUPTED) {
            // RunTransfer accepts no HTML from a host.
            for (final Path run : runs) {
                try {
                    RunReports.write(RunResults.read(run), text);
                } catch (final ResultsException e) {
                    text.println(ControlCharacters.escaped(String.valueOf(e.getMessage())));
                }
            }
        }
        return status;
    }

    /** Returns a command line without the options that select hosts. */
    static List<String> withoutOurs(final List<String> commandLine) {
        final List<String> rest = new ArrayList<>();
        for (final Iterator<String> words = commandLine.iterator(); words.hasNext(); ) {
            final String word = words.next();
            if (OURS.contains(word)) {
                words.next();
            } else if (!OURS.contains(word.split("=", 2)[0])) {
                rest.add(word);
            }
        }
        return rest;
    }

    /** The run ends well, and what it has measured comes here, before this process ends. */
    private static void end(final @Nullable Hosts hosts, final CountDownLatch finished) {
        if (hosts != null) {
            hosts.client().host().stop();
        }
        try {
            if (!finished.await(PATIENCE.toSeconds(), TimeUnit.SECONDS)) {
                System.err.println("a host does not end its part of the run");
            }
        } catch (final InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private static void forget(final Thread ending) {
        try {
            Runtime.getRuntime().removeShutdownHook(ending);
        } catch (final IllegalStateException e) {
            // It runs, and ends now.
            assert ending.isAlive();
        }
    }
}
