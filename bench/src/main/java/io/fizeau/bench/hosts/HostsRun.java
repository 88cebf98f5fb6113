package io.fizeau.bench.hosts;

import io.fizeau.bench.hosts.Host.Via;
import io.fizeau.bench.hosts.Hosts.Ready;
import io.fizeau.bench.runfolder.Manifest.FarManifest;
import io.fizeau.bench.runfolder.RunFolder;
import io.fizeau.bench.settings.LaunchSettings;
import io.fizeau.core.error.TransportException;
import io.fizeau.core.registry.TransportSpec;
import io.fizeau.results.cli.ResultsCommand;
import io.fizeau.results.document.ControlCharacters;
import java.io.IOException;
import java.io.PrintStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Runs a command of this program on the client's host, with its servers on others, and brings its run folders back. Stateless.
 */
public final class HostsRun {
    private static final Duration PATIENCE = Duration.ofSeconds(60);
    private static final int INTERRUPTED = 130;
    private static final String PLUGINS = "--plugin-paths";
    private static final List<String> OURS = List.of("--hosts", "--via", "--out", "--network", "--plugin", PLUGINS);
    private static final String HELD = "--lifeline";
    private static final int UNWRITABLE = 4;

    private HostsRun() {}

    /**
     * Runs it, and waits for its end.
     *
     * @param names the client's host, then the server's, then more; {@code localhost} is this one.
     * @param isBySlurm whether commands get there by srun rather than ssh.
     * @param plugins the class paths of plug-ins, as {@link io.fizeau.core.registry.PluginLoader#text} writes them.
     * @param transports the only transports that servers are started for.
     * @param out where run folders go.
     * @return the exit status.
     * @throws TransportException if a host cannot take part; nothing is left running there.
     */
    public static int run(
            final List<String> names,
            final boolean isBySlurm,
            final LaunchSettings settings,
            final String plugins,
            final List<TransportSpec> transports,
            final Path out) {
        if (names.size() < 2) {
            throw TransportException.badRequest("--hosts " + String.join(",", names)
                    + " names one host: it takes the client's and the server's, such as --hosts localhost,box2");
        }
        if (isBySlurm && !names.get(0).split("=", 2)[0].equals(Host.HERE)) {
            throw TransportException.badRequest(
                    "--via srun runs the client on this node: start --hosts with localhost");
        }
        if (transports.isEmpty()) {
            throw TransportException.badRequest("--hosts requires a network transport, such as --transports tcp-nio");
        }
        RunFolder.check(out);
        final PrintStream text = settings.terminal().out();
        final AtomicReference<@Nullable Hosts> running = new AtomicReference<>();
        final CountDownLatch finished = new CountDownLatch(1);
        final Thread ending = new Thread(() -> end(running.get(), finished), "fizeau-hosts-end");
        Runtime.getRuntime().addShutdownHook(ending);
        text.println("Connecting to " + String.join(" and ", names));
        try (Hosts hosts = new Hosts(names, isBySlurm ? Via.SRUN : Via.SSH, plugins, transports, settings)) {
            running.set(hosts);
            introduce(hosts, text);
            // Told to end while it was connecting?
            return ending.isAlive() ? INTERRUPTED : measure(hosts, settings, out);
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
        try (Hosts hosts = new Hosts(names, isBySlurm ? Via.SRUN : Via.SSH, "", List.of(), settings)) {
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
        final long versions = manifests.stream()
                .map(manifest -> FarManifest.fact(manifest, "/jvm/javaVersion"))
                .distinct()
                .count();
        if (versions > 1) {
            text.println("Note: the hosts have different versions of Java, which may matter more than the transport");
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

    private static int measure(final Hosts hosts, final LaunchSettings settings, final Path out) {
        final PrintStream text = settings.terminal().out();
        final Ready client = hosts.client();
        final List<String> arguments = withoutOurs(settings.commandLine());
        arguments.addAll(1, List.of("--network", hosts.socket(LaunchPlan.CLIENT)));
        if (!hosts.plugins(client).isEmpty()) {
            arguments.addAll(1, List.of(PLUGINS, hosts.plugins(client)));
        }
        if (client.host().isHere()) {
            arguments.addAll(1, List.of("--out", out.toString()));
            return client.host().run(client.launcher(arguments), line -> {});
        }
        final String there = client.home() + "/runs/" + UUID.randomUUID();
        arguments.addAll(1, List.of(HELD, "--out", there));
        final int status = client.host()
                .run(client.launcher(arguments), line -> text.println(line.replace(there, out.toString())));
        return fetchResults(client, there, out, status, text);
    }

    /** Returns the exit status of the run. Deletes the remote results only after they are stored locally. */
    private static int fetchResults(
            final Ready client, final String remote, final Path out, final int status, final PrintStream text) {
        final Host host = client.host();
        final List<Path> runs;
        try {
            // Through a file, because JVM logging can write to standard output.
            final String zip = host.folder() + "/runs.zip";
            final String pack = client.launcher(List.of("java", RunTransfer.class.getName(), remote, zip));
            runs = RunTransfer.fetch(host, '(' + pack + ") >&2 && cat " + Host.quoted(zip), out);
        } catch (final IOException | TransportException e) {
            text.println("Cannot copy the results to " + out + ": "
                    + (e instanceof IOException ? e.toString() : e.getMessage()));
            // The user pastes this command, and the host chose part of the path.
            text.println("The results remain on the host: scp -r "
                    + Host.quoted(List.of(host.name() + ':' + remote + "/*", out.toString())));
            text.println("scp does not validate the files: use it only if you trust the host.");
            return UNWRITABLE;
        }
        if (runs.isEmpty()) {
            if (status == 0) {
                text.println(host.name() + " returned no results: check " + remote + " there");
                return UNWRITABLE;
            }
            return status;
        }
        runs.forEach(run -> text.println("Copied from " + host.name() + ": " + run));
        try {
            host.ask("rm -rf " + Host.quoted(remote) + "; rmdir " + Host.quoted(client.home() + "/runs") + " || true");
        } catch (final TransportException e) {
            text.println("Cannot delete the remote copy " + remote + ": " + e.getMessage());
        }
        if (status != INTERRUPTED) {
            runs.forEach(run -> writeReport(List.of(run), text));
            if (runs.size() == 2) {
                writeReport(runs, text); // base and candidate
            }
        }
        return status;
    }

    /** Generates the HTML that {@link RunTransfer} does not accept from a host. */
    private static void writeReport(final List<Path> runs, final PrintStream text) {
        final String[] arguments = Stream.concat(
                        Stream.of("report", "--quiet"), runs.stream().map(Path::toString))
                .toArray(String[]::new);
        final StringWriter output = new StringWriter();
        if (ResultsCommand.run(new PrintWriter(output), arguments) != 0) {
            text.print(ControlCharacters.joined(output.toString().lines().toList()));
        }
    }

    /** {@return a command line without what says where it runs} */
    public static List<String> withoutOurs(final List<String> commandLine) {
        final List<String> rest = new ArrayList<>();
        boolean isOfJmh = false;
        for (final Iterator<String> words = commandLine.iterator(); words.hasNext(); ) {
            final String word = words.next();
            isOfJmh |= word.equals("--");
            if (!isOfJmh && OURS.contains(word)) {
                words.next();
            } else if (isOfJmh || !isOurs(word)) {
                rest.add(word);
            }
        }
        return rest;
    }

    private static boolean isOurs(final String word) {
        return word.equals(HELD) || OURS.stream().anyMatch(ours -> word.startsWith(ours + '='));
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
