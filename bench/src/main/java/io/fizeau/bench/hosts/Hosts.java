package io.fizeau.bench.hosts;

import io.fizeau.bench.hosts.Host.Via;
import io.fizeau.bench.runfolder.BuildFacts;
import io.fizeau.bench.runfolder.Manifest.FarManifest;
import io.fizeau.bench.settings.LaunchSettings;
import io.fizeau.core.address.Address;
import io.fizeau.core.address.HostPort;
import io.fizeau.core.error.TransportException;
import io.fizeau.core.error.TransportException.NextStep;
import io.fizeau.core.registry.PluginLoader;
import io.fizeau.results.file.ScratchDirectory;
import io.fizeau.transports.link.Blackout;
import io.fizeau.transports.link.Lifeline;
import io.fizeau.transports.link.Link;
import io.fizeau.transports.link.LinkControl;
import io.fizeau.transports.link.LinkReport;
import io.fizeau.transports.link.TcpRoute;
import io.fizeau.transports.link.impair.Impairment;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.DatagramSocket;
import java.net.InetSocketAddress;
import java.net.SocketException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The hosts of a run, and the network between them as a {@link Link}: forks ask it for addresses, and for processes on the other hosts. So a host
 * needs no way to log in to another one, only this one does. Thread-safe.
 */
final class Hosts implements Link {
    /** Says where Fizeau is to be, whether it is there, and by which address ssh has come. */
    private static final String PREPARE = """
            set -e
            all=${XDG_CACHE_HOME:-$HOME/.cache}/fizeau/hosts
            mkdir -p "$all"
            find "$all" -mindepth 1 -maxdepth 1 -mtime +30 -exec rm -rf {} +
            here=$all/$1
            [ ! -d "$here" ] || touch "$here"
            echo "$here"
            [ -d "$here" ] && echo there || echo missing
            set -- $SSH_CONNECTION
            echo "${3:-}"
            """;

    private static final String INSTALL = """
            mkdir -p "$1.$$" && tar -xf - -C "$1.$$" && mv -T "$1.$$" "$1" 2>/dev/null || [ -d "$1" ] || why=1
            rm -rf "$1.$$"
            exit ${why:-0}
            """;

    /**
     * A host that is ready.
     *
     * @param host how to get there.
     * @param home the folder of Fizeau there.
     * @param address by which the others reach it.
     * @param manifest what is to be known of it, as one line of JSON.
     */
    record Ready(Host host, String home, String address, String manifest) {
        /** A script that runs the launcher there. */
        String launcher(final List<String> arguments) {
            return "exec " + Host.quoted(home + "/fizeau") + ' ' + Host.quoted(arguments);
        }

        String socket() {
            return host.folder() + "/link";
        }
    }

    private static final String PLUGINS = "plugins";

    private final String plugins;
    private final Path folder;
    private final List<Host> hosts = new ArrayList<>();
    private final List<Ready> ready = Collections.synchronizedList(new ArrayList<>());
    private final LinkControl control;

    /**
     * Connects to all, copies Fizeau where it is missing, and asks each what it is.
     *
     * @param names the client's host, then the server's, then more; each may be followed by {@code =} and the address to measure.
     * @param plugins the class paths of plug-ins, as {@link PluginLoader#text} writes them.
     * @param settings where Fizeau is here, and whether somebody sits at a terminal.
     * @throws TransportException if one cannot take part: one line that says which, and why.
     */
    Hosts(final List<String> names, final Via via, final String plugins, final LaunchSettings settings) {
        this.plugins = plugins;
        try {
            this.folder = ScratchDirectory.create("fizeau");
        } catch (final IOException e) {
            throw new UncheckedIOException(e);
        }
        try {
            final Path home = settings.home();
            final BuildFacts build = BuildFacts.read(home);
            final boolean mayAsk = settings.terminal().isInteractive();
            names.forEach(name -> hosts.add(new Host(name.split("=", 2)[0], via, folder, mayAsk)));
            final List<Ready> others = IntStream.range(0, names.size())
                    .parallel()
                    .filter(i -> !hosts.get(i).isHere())
                    .mapToObj(i -> prepare(hosts.get(i), address(names.get(i)), home, build))
                    .toList();
            IntStream.range(0, names.size())
                    .forEach(i -> ready.add(others.stream()
                            .filter(other -> other.host() == hosts.get(i))
                            .findFirst()
                            .orElseGet(() -> here(hosts.get(i), address(names.get(i)), home, others))));
            copyPlugins();
            this.control = LinkControl.serve(this, error -> System.err.println(TransportException.textOf(error)));
        } catch (final RuntimeException e) {
            disconnect();
            throw e;
        }
        try {
            ready.stream()
                    .filter(each -> each.host().isSsh())
                    .forEach(each -> each.host().forward(each.socket(), control.path()));
        } catch (final RuntimeException e) {
            close();
            throw e;
        }
    }

    private static String address(final String named) {
        return named.indexOf('=') < 0 ? "" : named.substring(named.indexOf('=') + 1);
    }

    private Ready prepare(final Host host, final String address, final Path home, final BuildFacts build) {
        final List<String> said;
        try {
            final int launcher = Arrays.hashCode(Files.readAllBytes(home.resolve("fizeau")));
            final String id = build.jarSha256().substring(0, 16) + Integer.toHexString(launcher);
            said = host.ask("set -- " + id + '\n' + PREPARE).lines().toList();
            if (said.get(1).equals("missing")) {
                host.send(archive(home), "set -- " + Host.quoted(said.get(0)) + '\n' + INSTALL);
            }
        } catch (final IOException e) {
            throw new UncheckedIOException(e);
        }
        final String found = host.isSsh() ? said.get(2) : Slurm.address(host.name());
        return described(host, said.get(0), address.isEmpty() ? found : address);
    }

    /** This host, which the others reach by the address that leads to them. */
    private Ready here(final Host host, final String address, final Path home, final List<Ready> others) {
        String own = address;
        if (address.isEmpty() && !others.isEmpty()) {
            try (DatagramSocket socket = new DatagramSocket()) {
                // Sends nothing.
                socket.connect(new InetSocketAddress(others.get(0).address(), 1));
                own = socket.getLocalAddress().getHostAddress();
            } catch (final SocketException e) {
                throw TransportException.badRequest(
                        "no way from here to " + others.get(0).address() + ": " + e.getMessage(), e);
            }
        }
        return described(host, home.toString(), own);
    }

    private static Ready described(final Host host, final String home, final String address) {
        final Ready unknown = new Ready(host, home, address, "");
        final String manifest =
                host.ask(unknown.launcher(List.of("java", FarManifest.class.getName(), host.name(), address)));
        return new Ready(host, home, FarManifest.fact(manifest, "/address"), manifest.strip());
    }

    /** What a release has, without the texts. */
    private synchronized Path archive(final Path home) throws IOException {
        final Path archive = folder.resolve("archive");
        if (!Files.exists(archive)) {
            Files.createDirectories(archive.resolve("lib"));
            Files.createSymbolicLink(archive.resolve("fizeau"), home.resolve("fizeau"));
            for (final String module : List.of("bench/target/benchmarks.jar", "results/target/results.jar")) {
                final Path name = Path.of(module).getFileName();
                final Path released = home.resolve("lib").resolve(name);
                Files.createSymbolicLink(
                        archive.resolve("lib").resolve(name), Files.exists(released) ? released : home.resolve(module));
            }
        }
        return archive;
    }

    /** Copies plug-ins to where ssh leads; nodes of a cluster share a disk. */
    private void copyPlugins() {
        final List<List<Path>> all = PluginLoader.classPaths(plugins);
        if (all.isEmpty()) {
            return;
        }
        final Path copy = folder.resolve(PLUGINS);
        try {
            for (int i = 0; i < all.size(); i++) {
                final Path one = Files.createDirectories(copy.resolve(Integer.toString(i)));
                for (final Path entry : all.get(i)) {
                    Files.createSymbolicLink(one.resolve(copied(all.get(i), entry)), entry);
                }
            }
        } catch (final IOException e) {
            throw new UncheckedIOException(e);
        }
        ready.stream().map(Ready::host).filter(Host::isSsh).forEach(host -> {
            final String there = Host.quoted(host.folder() + '/' + PLUGINS);
            host.send(copy, "mkdir " + there + " && tar -xf - -C " + there);
        });
    }

    /** Its place is part of the name: two projects may have a folder of the same name. */
    private static String copied(final List<Path> classPath, final Path entry) {
        return classPath.indexOf(entry) + "-" + entry.getFileName();
    }

    /** {@return the class paths of the plug-ins on a host, as {@link PluginLoader#text} writes them} */
    String plugins(final Ready on) {
        if (!on.host().isSsh()) {
            return plugins;
        }
        final List<List<Path>> all = PluginLoader.classPaths(plugins);
        return PluginLoader.text(IntStream.range(0, all.size())
                .mapToObj(i -> all.get(i).stream()
                        .map(entry ->
                                Path.of(on.host().folder(), PLUGINS, Integer.toString(i), copied(all.get(i), entry)))
                        .toList())
                .toList());
    }

    Ready client() {
        return ready.get(0);
    }

    List<Ready> all() {
        return List.copyOf(ready);
    }

    /** Where the processes of the client find this. */
    String socket() {
        return client().host().isHere() ? control.path().toString() : client().socket();
    }

    @Override
    public List<String> hosts() {
        return ready.stream().map(Ready::manifest).toList();
    }

    @Override
    public Process start(final int host, final List<String> arguments) {
        final Ready to = ready.get(host);
        final List<String> words = new ArrayList<>(List.of("java", "-D" + Lifeline.PROPERTY + "=true"));
        if (to.host().isSsh()) {
            words.add("-D" + LinkControl.PROPERTY + '=' + to.socket());
        }
        words.addAll(PluginLoader.jvmArguments(plugins(to)));
        arguments.stream()
                .filter(argument -> Stream.of(LinkControl.PROPERTY, PluginLoader.PROPERTY)
                        .noneMatch(own -> argument.startsWith("-D" + own + '=')))
                .forEach(words::add);
        try {
            return new ProcessBuilder(to.host().command(to.launcher(words)))
                    .redirectErrorStream(true)
                    .start();
        } catch (final IOException e) {
            throw new TransportException(
                    NextStep.FAIL_RUN, "nothing can be started on " + to.host().name() + ": " + e.getMessage(), e);
        }
    }

    @Override
    public String serverBind() {
        return new HostPort(ready.get(1).address(), 0).text();
    }

    @Override
    public Address reach(final Address listening) {
        return listening;
    }

    @Override
    public List<List<String>> members(final int count) {
        final List<String> addresses = IntStream.range(0, count)
                .mapToObj(member -> ready.get(1 + member % (ready.size() - 1)).address())
                .toList();
        return Collections.nCopies(count, addresses);
    }

    @Override
    public void apply(final Impairment impairment) {
        throw real();
    }

    @Override
    public void tcp(final TcpRoute route) {
        throw real();
    }

    @Override
    public LinkReport report() {
        throw real();
    }

    @Override
    public Blackout blackout(final Duration duration) {
        throw real();
    }

    private static TransportException real() {
        return TransportException.badRequest("the network between the hosts is as it is: a bad link is for one host");
    }

    @Override
    public void close() {
        control.close();
        disconnect();
    }

    private void disconnect() {
        hosts.forEach(Host::close);
        try {
            ScratchDirectory.delete(folder);
        } catch (final IOException e) {
            System.err.println("left behind: " + folder);
        }
    }
}
