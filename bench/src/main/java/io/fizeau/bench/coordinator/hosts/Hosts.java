package io.fizeau.bench.coordinator.hosts;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.fizeau.bench.common.settings.LaunchSettings;
import io.fizeau.bench.coordinator.hosts.Host.Via;
import io.fizeau.bench.coordinator.hosts.HostRuntime.Jdk;
import io.fizeau.bench.coordinator.runfolder.Manifest.FarManifest;
import io.fizeau.core.address.Address;
import io.fizeau.core.error.TransportException;
import io.fizeau.core.error.TransportException.NextStep;
import io.fizeau.results.document.ControlCharacters;
import io.fizeau.results.file.ScratchDirectory;
import io.fizeau.transports.keys.KeyFolder;
import io.fizeau.transports.keys.KeyMaker;
import io.fizeau.transports.link.Blackout;
import io.fizeau.transports.link.JvmCommand;
import io.fizeau.transports.link.LaunchRequest;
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
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * The hosts of a run, and the network between them as a {@link Link}: forks ask it for addresses, and for processes on the other hosts. So a host
 * needs no way to log in to another one, only this one does. Thread-safe.
 */
final class Hosts implements ClientFiles, AutoCloseable {
    /** More than the nodes of the largest cluster, so that processes that are still exiting do not block a trial. */
    private static final int MAX_PROCESSES_PER_HOST = 16;

    private static final Pattern IP_ADDRESS =
            Pattern.compile("\\d{1,3}(\\.\\d{1,3}){3}|[0-9a-f]{1,4}(:[0-9a-f]{1,4}){7}(%[\\w.-]+)?");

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
            return "export " + KeyFolder.VARIABLE + '=' + Host.quoted(host.folder() + '/' + KEYS) + "; exec "
                    + Host.quoted(home + "/fizeau") + ' ' + Host.quoted(arguments);
        }

        String logs() {
            return host.folder() + "/logs";
        }
    }

    private static final String KEYS = "keys";

    private final HostsRequest request;
    private final Path folder;
    private final List<Host> hosts = new ArrayList<>();
    private final List<Ready> ready = Collections.synchronizedList(new ArrayList<>());
    private final List<LinkControl> controls = Collections.synchronizedList(new ArrayList<>());
    private final List<HostRuntime> runtimes;
    private final LaunchPlan plan;

    /** The target host of each started process. Guarded by this. */
    private final Map<Process, Ready> processes = new HashMap<>();

    /** Guarded by this. */
    private final Set<Ready> hostsWithLogs = new HashSet<>();

    /**
     * Connects to all hosts, installs Fizeau, the request's files and new keys, and checks that each JVM starts.
     *
     * @throws TransportException if a host cannot take part. The message is one line that names the host.
     */
    Hosts(final HostsRequest request, final LaunchSettings settings) {
        this.request = request;
        final List<String> names = request.hosts();
        final Via via = request.isBySlurm() ? Via.SRUN : Via.SSH;
        try {
            this.folder = ScratchDirectory.create("fizeau");
        } catch (final IOException e) {
            throw new UncheckedIOException(e);
        }
        try {
            final Path home = settings.home();
            final RemoteInstallation installation = new RemoteInstallation(home, folder.resolve("archive"));
            final boolean mayAsk = settings.terminal().isInteractive();
            for (final String name : names) {
                final Path directory = Files.createDirectory(folder.resolve(Integer.toString(hosts.size())));
                hosts.add(new Host(name.split("=", 2)[0], via, directory, mayAsk));
            }
            final List<Ready> others = IntStream.range(0, names.size())
                    .parallel()
                    .filter(i -> !hosts.get(i).isHere())
                    .mapToObj(i -> prepare(hosts.get(i), address(names.get(i)), installation))
                    .toList();
            IntStream.range(0, names.size())
                    .forEach(i -> ready.add(others.stream()
                            .filter(other -> other.host() == hosts.get(i))
                            .findFirst()
                            .orElseGet(() -> here(hosts.get(i), address(names.get(i)), home, others))));
            this.runtimes = ready.parallelStream().map(this::runtime).toList();
            requireSameJdks();
            this.plan = new LaunchPlan(
                    request.transports(),
                    request.jvms(),
                    ready.stream().map(Ready::address).toList());
            if (!request.transports().isEmpty()) {
                installFiles();
                openControlSockets();
            }
        } catch (final IOException e) {
            close();
            throw new UncheckedIOException(e);
        } catch (final RuntimeException e) {
            close();
            throw e;
        }
    }

    private static String address(final String named) {
        return named.indexOf('=') < 0 ? "" : named.substring(named.indexOf('=') + 1);
    }

    private static Ready prepare(final Host host, final String address, final RemoteInstallation installation) {
        final String home = installation.install(host);
        final String loginAddress = host.isSsh()
                ? ControlCharacters.escaped(
                        host.ask("set -- $SSH_CONNECTION; echo \"${3:-}\"").strip())
                : Slurm.address(host.name());
        return described(host, home, address.isEmpty() ? loginAddress : address);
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
        final String manifest = checkedManifest(
                host.name(),
                host.ask(unknown.launcher(
                        List.of("java", FarManifest.class.getName(), host.name(), address, host.resolvedName()))));
        return new Ready(host, home, FarManifest.fact(manifest, "/address"), manifest);
    }

    /** Finds the manifest in the output of a host's JVM, validates it and returns it as one line. */
    static String checkedManifest(final String name, final String output) {
        final String error = "on " + name + ": invalid host manifest; check the Java installation there";
        try {
            final JsonNode manifest = new ObjectMapper()
                    .readTree(output.lines()
                            .filter(line -> line.startsWith("{"))
                            .findFirst()
                            .orElse("{}"));
            if (!manifest.path("name").asText().equals(name)
                    || !IP_ADDRESS.matcher(manifest.path("address").asText()).matches()) {
                throw TransportException.badRequest(error);
            }
            return manifest.toString();
        } catch (final IOException e) {
            throw TransportException.badRequest(error, e);
        }
    }

    /** Only the client and the server send requests. Each has its own socket, which identifies the sender. */
    private void openControlSockets() {
        for (int i = 0; i <= LaunchPlan.SERVER; i++) {
            controls.add(
                    LinkControl.serve(new HostLink(i), error -> System.err.println(TransportException.textOf(error))));
            if (hosts.get(i).isSsh()) {
                hosts.get(i).forward(socket(i), controls.get(i).path());
            }
        }
    }

    private HostRuntime runtime(final Ready target) {
        final Host host = target.host();
        final List<String> files = new ArrayList<>();
        request.files().forEach(file -> files.add(path(host, file).toString()));
        if (host.isHere()) {
            // The class path of a fork names the jar with or without symbolic links resolved.
            files.add(RemoteInstallation.localJar(Path.of(target.home())).toString());
            files.add(LaunchSettings.placeOf(Hosts.class).toString());
        } else {
            files.addAll(Collections.nCopies(2, target.home() + '/' + RemoteInstallation.JAR));
        }
        final String defaultJava = FarManifest.fact(target.manifest(), "/jvm/executable");
        return new HostRuntime(
                request.jvms().stream()
                        .map(jvm -> Jdk.probe(host, jvm, defaultJava))
                        .toList(),
                files);
    }

    private void requireSameJdks() {
        for (int jvm = 0; jvm < request.jvms().size() && !request.transports().isEmpty(); jvm++) {
            final Jdk client = runtimes.get(LaunchPlan.CLIENT).jdks().get(jvm);
            for (int host = LaunchPlan.SERVER; host < hosts.size(); host++) {
                final Jdk server = runtimes.get(host).jdks().get(jvm);
                if (!server.feature().equals(client.feature())) {
                    throw TransportException.badRequest(hosts.get(LaunchPlan.CLIENT)
                                    .name() + " has JDK "
                            + client.version() + " and " + hosts.get(host).name() + " has JDK " + server.version()
                            + ": install one release at the same path on all hosts, and select it with --java PATH");
                }
            }
        }
    }

    /** Sends the files, and keys that exist for this run only, to the standard input of tar on each host. */
    private void installFiles() throws IOException {
        final Path keys = Files.createDirectory(folder.resolve("run-keys"));
        KeyMaker.makeIfAbsent(keys.resolve(KEYS));
        final Path files = Files.createDirectory(folder.resolve("run-files"));
        for (final Path file : request.files()) {
            Files.createSymbolicLink(files.resolve(installedName(file)), file);
        }
        hosts.parallelStream().forEach(host -> {
            extract(host, keys);
            if (!host.isHere() && !request.files().isEmpty()) {
                extract(host, files);
            }
        });
    }

    private static void extract(final Host host, final Path directory) {
        // The archive contains ".", whose mode must not replace that of the host's directory.
        final String target = Host.quoted(host.folder());
        host.send(directory, "umask 077 && tar -xof - --no-same-permissions -C " + target + " && chmod 700 " + target);
    }

    /** The index keeps files with equal names apart, such as the classes of two projects. */
    private String installedName(final Path file) {
        final int index = request.files().indexOf(file);
        if (index < 0) {
            throw new IllegalArgumentException(file + " is not a file of the request");
        }
        return index + "-" + file.getFileName();
    }

    private Path path(final Host host, final Path file) {
        final String name = installedName(file);
        return host.isHere() ? file : Path.of(host.folder(), name);
    }

    @Override
    public Path path(final Path local) {
        return path(client().host(), local.toAbsolutePath().normalize());
    }

    @Override
    public Path write(final String name, final String text) {
        try {
            final Path staging = Files.createTempDirectory(folder, "text");
            Files.writeString(staging.resolve(name), text);
            extract(client().host(), staging);
        } catch (final IOException e) {
            throw TransportException.badRequest("cannot write " + name + " in " + folder + ": " + e.getMessage(), e);
        }
        return Path.of(client().host().folder(), name);
    }

    Ready client() {
        return ready.get(0);
    }

    List<Ready> all() {
        return List.copyOf(ready);
    }

    /** Returns the path of the control socket on the client's or the server's host. */
    String socket(final int host) {
        return hosts.get(host).isHere()
                ? controls.get(host).path().toString()
                : hosts.get(host).folder() + "/link";
    }

    List<String> manifests() {
        return ready.stream().map(Ready::manifest).toList();
    }

    private synchronized Process launch(final int requester, final LaunchRequest launch) {
        final List<String> arguments =
                plan.arguments(requester, launch, host -> ready.get(host).logs());
        final Ready target = ready.get(launch.host());
        final JvmCommand jvm = runtimes.get(requester).translate(launch.jvm(), runtimes.get(launch.host()));
        processes.keySet().removeIf(process -> !process.isAlive());
        if (Collections.frequency(processes.values(), target) >= MAX_PROCESSES_PER_HOST) {
            throw TransportException.badRequest("the limit of " + MAX_PROCESSES_PER_HOST + " processes on "
                    + target.host().name() + " is reached");
        }
        if (processes.isEmpty()) {
            deleteLogs();
        }
        final List<String> words = new ArrayList<>(List.of("java", "-D" + Lifeline.PROPERTY + "=true"));
        if (launch.host() == LaunchPlan.SERVER
                && (target.host().isSsh() || target.host().isHere())) {
            words.add("-D" + LinkControl.PROPERTY + '=' + socket(LaunchPlan.SERVER));
        }
        words.addAll(jvm.arguments());
        words.addAll(arguments);
        String script = "export FIZEAU_JAVA=" + Host.quoted(jvm.javaHome()) + "; " + target.launcher(words);
        if (launch.role() == LaunchRequest.Role.CLUSTER_NODE) {
            if (!target.host().isSsh() && !target.host().isHere()) {
                throw TransportException.badRequest("cluster nodes on separate hosts require --via ssh");
            }
            hostsWithLogs.add(target);
            script = "mkdir -p " + Host.quoted(target.logs()) + " || exit; " + script;
        }
        try {
            final Process process = new ProcessBuilder(target.host().command(script))
                    .redirectErrorStream(true)
                    .start();
            processes.put(process, target);
            return process;
        } catch (final IOException e) {
            throw new TransportException(
                    NextStep.FAIL_RUN,
                    "nothing can be started on " + target.host().name() + ": " + e.getMessage(),
                    e);
        }
    }

    /** Deletes the consensus logs of finished trials, which would otherwise fill the disk during a long run. */
    private void deleteLogs() {
        for (final Ready target : List.copyOf(hostsWithLogs)) {
            hostsWithLogs.remove(target);
            target.host().ask("rm -rf " + Host.quoted(target.logs()));
        }
    }

    /** The requests of one host. */
    private final class HostLink implements Link {
        private static final int MAX_NODES = 64;

        private final int requester;

        HostLink(final int requester) {
            this.requester = requester;
        }

        @Override
        public List<String> hosts() {
            return manifests();
        }

        @Override
        public Process start(final LaunchRequest launch) {
            return launch(requester, launch);
        }

        @Override
        public String serverBind() {
            return plan.bindAddress(LaunchPlan.SERVER);
        }

        @Override
        public Address reach(final Address listening) {
            return plan.checkedAddress(listening);
        }

        @Override
        public List<List<String>> members(final int count) {
            if (count > MAX_NODES) {
                throw TransportException.badRequest(count + " nodes exceed the limit of " + MAX_NODES);
            }
            final List<String> addresses = IntStream.range(0, count)
                    .mapToObj(
                            member -> ready.get(1 + member % (ready.size() - 1)).address())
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

        @Override
        public void close() {
            // Hosts owns the connections.
        }
    }

    private static TransportException real() {
        return TransportException.badRequest("the network between the hosts is as it is: a bad link is for one host");
    }

    @Override
    public void close() {
        controls.forEach(LinkControl::close);
        hosts.forEach(Host::close);
        try {
            ScratchDirectory.delete(folder);
        } catch (final IOException e) {
            System.err.println("left behind: " + folder);
        }
    }
}
