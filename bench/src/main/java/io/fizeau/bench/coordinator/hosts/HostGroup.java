package io.fizeau.bench.coordinator.hosts;

import io.fizeau.bench.common.settings.LaunchSettings;
import io.fizeau.bench.common.stall.SafepointLog;
import io.fizeau.bench.coordinator.runfolder.RemoteManifest;
import io.fizeau.bench.server.RemoteCommand;
import io.fizeau.bench.server.RoleRequest;
import io.fizeau.core.address.Address;
import io.fizeau.core.error.RecoveryAction;
import io.fizeau.core.error.TransportException;
import io.fizeau.core.host.AllowedPorts;
import io.fizeau.results.document.ControlCharacters;
import io.fizeau.results.document.Json;
import io.fizeau.results.document.ShellCommand;
import io.fizeau.results.file.ScratchDirectory;
import io.fizeau.transports.keys.KeyDirectoryGenerator;
import io.fizeau.transports.link.Blackout;
import io.fizeau.transports.link.HarnessProperty;
import io.fizeau.transports.link.HeartbeatInputStream;
import io.fizeau.transports.link.JvmCommand;
import io.fizeau.transports.link.LaunchRequest;
import io.fizeau.transports.link.Link;
import io.fizeau.transports.link.LinkControlServer;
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
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.agrona.CloseHelper;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;

/**
 * The hosts of a run. The network between them is exposed as a {@link Link}, from which forks request addresses and
 * remote processes. Only the coordinator's host therefore needs to log in to the others. Thread-safe.
 */
final class HostGroup implements ClientFiles, AutoCloseable {
    /** Exceeds the nodes and fault scripts of the largest cluster, so that exiting processes do not block a trial. */
    private static final int MAX_PROCESSES_PER_HOST = 24;

    private static final Pattern IP_ADDRESS =
            Pattern.compile("\\d{1,3}(\\.\\d{1,3}){3}|[0-9a-f]{1,4}(:[0-9a-f]{1,4}){7}(%[\\w.-]+)?");

    /** Replaces the ID of a wrapper that has started its JVM without exec by that of the JVM. */
    private static final String FIND_JVM_SCRIPT = """
            while ! ps -o comm= -p "$pid" 2>/dev/null | grep -Eq '(^|/)java$'; do
                child=$(pgrep -nP "$pid" 2>/dev/null) || break
                pid=$child
            done
            """;

    /** The launcher's command for a main class that runs on the host's default JVM, which may be older than Fizeau's own. */
    private static final String MEASURED_JAVA = "measured-java";

    private final HostsRequest request;
    private final Path scratchDirectory;
    private final List<HostShell> hosts = new ArrayList<>();
    private final List<PreparedHost> preparedHosts = Collections.synchronizedList(new ArrayList<>());
    private volatile @Nullable LinkControlServer controlServer;
    private final List<HostRuntime> runtimes;
    private final LaunchPlan plan;

    /** The target host of each started process. Guarded by this. */
    private final Map<Process, PreparedHost> processes = new HashMap<>();

    /** The processes that scripts may act on, by PID file. Guarded by this. */
    private final Map<String, Process> processesByPidFile = new HashMap<>();

    /**
     * Connects to all hosts, installs Fizeau, the request's files and new keys, and checks that each JVM starts.
     *
     * @throws TransportException if a host cannot take part. The message is one line that names the host.
     */
    HostGroup(final HostsRequest request, final LaunchSettings settings) {
        this.request = request;
        final List<String> names = request.hosts();
        final RemoteLauncher launcher = request.usesSlurm() ? RemoteLauncher.SRUN : RemoteLauncher.SSH;
        try {
            this.scratchDirectory = ScratchDirectory.create("fizeau");
        } catch (final IOException e) {
            throw new UncheckedIOException(e);
        }
        try {
            final Path home = settings.home();
            final RemoteInstallation installation = new RemoteInstallation(home, scratchDirectory.resolve("archive"));
            final boolean isInteractive = settings.terminal().isInteractive();
            for (final String name : names) {
                final Path directory = Files.createDirectory(scratchDirectory.resolve(Integer.toString(hosts.size())));
                hosts.add(new HostShell(name.split("=", 2)[0], launcher, directory, isInteractive));
            }
            final List<PreparedHost> remoteHosts = IntStream.range(0, names.size())
                    .parallel()
                    .filter(i -> !hosts.get(i).isLocal())
                    .mapToObj(i -> prepare(hosts.get(i), address(names.get(i)), installation))
                    .toList();
            IntStream.range(0, names.size())
                    .forEach(i -> preparedHosts.add(remoteHosts.stream()
                            .filter(remote -> remote.host() == hosts.get(i))
                            .findFirst()
                            .orElseGet(() -> prepareLocal(hosts.get(i), address(names.get(i)), home, remoteHosts))));
            this.runtimes = preparedHosts.parallelStream().map(this::runtime).toList();
            requireSameJdks();
            this.plan = new LaunchPlan(
                    request.transports(),
                    request.jvms(),
                    preparedHosts.stream().map(PreparedHost::address).toList());
            if (!request.transports().isEmpty()) {
                ServerCpuCheck.run(preparedHosts.get(LaunchPlan.SERVER), request.serverCpus());
                installFiles();
                openControlSocket();
            }
        } catch (final IOException e) {
            close();
            throw new UncheckedIOException(e);
        } catch (final RuntimeException e) {
            close();
            throw e;
        }
    }

    private static String address(final String hostSpec) {
        return hostSpec.indexOf('=') < 0 ? "" : hostSpec.substring(hostSpec.indexOf('=') + 1);
    }

    private static PreparedHost prepare(
            final HostShell host, final String address, final RemoteInstallation installation) {
        final String home = installation.install(host);
        final String loginAddress = host.isSsh()
                ? ControlCharacters.escape(
                        host.query("set -- $SSH_CONNECTION; echo \"${3:-}\"").strip())
                : Slurm.address(host.name());
        return withManifest(host, home, address.isEmpty() ? loginAddress : address);
    }

    /** Prepares the local host. Its default address is the source address of the route to the first remote host. */
    private PreparedHost prepareLocal(
            final HostShell host, final String address, final Path home, final List<PreparedHost> remoteHosts) {
        String localAddress = address;
        if (address.isEmpty() && !remoteHosts.isEmpty()) {
            try (DatagramSocket datagramSocket = new DatagramSocket()) {
                // Sends nothing.
                datagramSocket.connect(new InetSocketAddress(remoteHosts.get(0).address(), 1));
                localAddress = datagramSocket.getLocalAddress().getHostAddress();
            } catch (final SocketException e) {
                throw TransportException.badRequest(
                        "no route to " + remoteHosts.get(0).address() + ": " + e.getMessage(), e);
            }
        }
        return withManifest(host, home.toString(), localAddress);
    }

    private static PreparedHost withManifest(final HostShell host, final String home, final String address) {
        final PreparedHost hostWithoutManifest = new PreparedHost(host, home, address, "");
        final String manifest = checkedManifest(
                host.name(),
                host.query(hostWithoutManifest.launcherScript(List.of(
                        MEASURED_JAVA, RemoteManifest.class.getName(), host.name(), address, host.resolvedName()))));
        return new PreparedHost(host, home, RemoteManifest.valueAt(manifest, "/address"), manifest);
    }

    /** Finds the manifest in the output of a host's JVM, validates it and returns it as one line. */
    static String checkedManifest(final String name, final String output) {
        final String error = "on " + name + ": invalid host manifest; check the Java installation there";
        try {
            final JsonNode manifest = Json.MAPPER.readTree(output.lines()
                    .filter(line -> line.startsWith("{"))
                    .findFirst()
                    .orElse("{}"));
            if (!manifest.path("name").asString("").equals(name)
                    || !IP_ADDRESS
                            .matcher(manifest.path("address").asString(""))
                            .matches()) {
                throw TransportException.badRequest(error);
            }
            return manifest.toString();
        } catch (final JacksonException e) {
            throw TransportException.badRequest(error, e);
        }
    }

    /** Opens the control socket. Only the client's host sends requests. */
    private void openControlSocket() {
        final LinkControlServer server = LinkControlServer.serve(
                new HostLink(), error -> System.err.println(TransportException.messageOf(error)));
        controlServer = server;
        if (client().host().isSsh()) {
            client().host().forward(controlSocketPath(), server.path());
        }
    }

    private HostRuntime runtime(final PreparedHost target) {
        final HostShell host = target.host();
        final List<String> files = new ArrayList<>();
        request.files().forEach(file -> files.add(path(host, file).toString()));
        if (host.isLocal()) {
            // The class path of a fork names the jar with or without symbolic links resolved.
            files.add(RemoteInstallation.localJar(Path.of(target.home())).toString());
            files.add(LaunchSettings.codeLocation(HostGroup.class).toString());
        } else {
            files.addAll(Collections.nCopies(2, target.home() + '/' + RemoteInstallation.JAR));
        }
        final String defaultJava = RemoteManifest.valueAt(target.manifest(), "/jvm/executable");
        return new HostRuntime(
                request.jvms().stream()
                        .map(jvm -> RemoteJdk.inspect(host, jvm, defaultJava))
                        .toList(),
                files);
    }

    private void requireSameJdks() {
        for (int jvm = 0; jvm < request.jvms().size() && !request.transports().isEmpty(); jvm++) {
            final RemoteJdk client = runtimes.get(LaunchPlan.CLIENT).jdks().get(jvm);
            for (int host = LaunchPlan.SERVER; host < hosts.size(); host++) {
                final RemoteJdk server = runtimes.get(host).jdks().get(jvm);
                if (!server.version().equals(client.version())) {
                    throw TransportException.badRequest(hosts.get(LaunchPlan.CLIENT)
                                    .name() + " has JDK "
                            + client.version() + " and " + hosts.get(host).name() + " has JDK " + server.version()
                            + ": install one version at the same path on all hosts, and select it with --java PATH");
                }
            }
        }
    }

    /** Installs the request's files and newly generated keys for this run, by piping them to tar on each host. */
    private void installFiles() throws IOException {
        final Path keys = Files.createDirectory(scratchDirectory.resolve("run-keys"));
        KeyDirectoryGenerator.generateIfAbsent(keys.resolve(PreparedHost.KEYS_DIRECTORY));
        final Path files = Files.createDirectory(scratchDirectory.resolve("run-files"));
        for (final Path file : request.files()) {
            Files.createSymbolicLink(files.resolve(installedName(file)), file);
        }
        hosts.parallelStream().forEach(host -> {
            extract(host, keys);
            if (!host.isLocal() && !request.files().isEmpty()) {
                extract(host, files);
            }
        });
    }

    private static void extract(final HostShell host, final Path directory) {
        // The archive contains ".", whose mode must not replace that of the host's directory.
        final String target = ShellCommand.quoted(host.workDirectory());
        host.send(directory, "umask 077 && tar -xof - --no-same-permissions -C " + target + " && chmod 700 " + target);
    }

    /**
     * Returns the name of a file on the remote hosts. An index prefix distinguishes files with equal names, such as the
     * class directories of two projects.
     */
    private String installedName(final Path file) {
        final int index = request.files().indexOf(file);
        if (index < 0) {
            throw new IllegalArgumentException(file + " is not a file of the request");
        }
        return index + "-" + file.getFileName();
    }

    private Path path(final HostShell host, final Path file) {
        final String name = installedName(file);
        return host.isLocal() ? file : Path.of(host.workDirectory(), name);
    }

    @Override
    public Path path(final Path localFile) {
        return path(client().host(), localFile.toAbsolutePath().normalize());
    }

    @Override
    public Path write(final String name, final String text) {
        try {
            final Path stagingDirectory = Files.createTempDirectory(scratchDirectory, "text");
            Files.writeString(stagingDirectory.resolve(name), text);
            extract(client().host(), stagingDirectory);
        } catch (final IOException e) {
            throw TransportException.badRequest(
                    "cannot write " + name + " in " + scratchDirectory + ": " + e.getMessage(), e);
        }
        return Path.of(client().host().workDirectory(), name);
    }

    PreparedHost client() {
        return preparedHosts.get(0);
    }

    List<PreparedHost> all() {
        return List.copyOf(preparedHosts);
    }

    /** Returns the path of the control socket on the client's host. */
    String controlSocketPath() {
        return client().host().isLocal()
                ? Objects.requireNonNull(controlServer).path().toString()
                : client().host().workDirectory() + "/link";
    }

    List<String> manifests() {
        return preparedHosts.stream().map(PreparedHost::manifest).toList();
    }

    private synchronized Process launch(final LaunchRequest launch) {
        final RemoteCommand command =
                plan.command(launch, host -> preparedHosts.get(host).logDirectory());
        final PreparedHost target = preparedHosts.get(launch.hostIndex());
        processes.keySet().removeIf(process -> !process.isAlive());
        processesByPidFile.values().removeIf(process -> !process.isAlive());
        if (Collections.frequency(processes.values(), target) >= MAX_PROCESSES_PER_HOST) {
            throw TransportException.badRequest("the limit of " + MAX_PROCESSES_PER_HOST + " processes on "
                    + target.host().name() + " is reached");
        }
        if (command instanceof RemoteCommand.ProcessScript script) {
            // After a process has exited, its ID may belong to another one.
            RoleRequest.require(
                    processesByPidFile.containsKey(script.pidFile()), "a script for a process that is not running");
            return start(
                    target,
                    "pid=$(cat " + ShellCommand.quoted(script.pidFile()) + ") || exit; "
                            + (launch.jvm().java().isEmpty() ? "" : FIND_JVM_SCRIPT) + script.script());
        }
        final RemoteCommand.JavaMain main = (RemoteCommand.JavaMain) command;
        if (main.pidFile().isEmpty()) {
            return start(target, javaScript(launch, main));
        }
        // The shell replaces itself with the JVM, so both have the same process ID.
        final Process process = start(
                target,
                "mkdir -p " + ShellCommand.quoted(target.logDirectory()) + " && echo $$ > "
                        + ShellCommand.quoted(main.pidFile()) + " || exit; " + javaScript(launch, main));
        processesByPidFile.put(main.pidFile(), process);
        return process;
    }

    private String javaScript(final LaunchRequest launch, final RemoteCommand.JavaMain main) {
        final PreparedHost target = preparedHosts.get(launch.hostIndex());
        final JvmCommand jvm =
                runtimes.get(LaunchPlan.CLIENT).translate(launch.jvm(), runtimes.get(launch.hostIndex()));
        final List<String> launcherArguments =
                new ArrayList<>(List.of(MEASURED_JAVA, "-D" + HeartbeatInputStream.PROPERTY + "=true"));
        request.payloadFile()
                .ifPresent(file -> launcherArguments.add(HarnessProperty.PAYLOAD.option(path(target.host(), file))));
        launcherArguments.addAll(AllowedPorts.jvmOptions(request.ports()));
        launcherArguments.add(SafepointLog.jvmOption(Path.of(target.host().workDirectory())));
        launcherArguments.addAll(jvm.arguments());
        launcherArguments.add(main.mainClass().getName());
        launcherArguments.addAll(main.arguments());
        return (jvm.java().isEmpty() ? "" : "export FIZEAU_JAVA=" + ShellCommand.quoted(jvm.java()) + "; ")
                + target.launcherScript(launcherArguments);
    }

    private Process start(final PreparedHost target, final String script) {
        try {
            final Process process = new ProcessBuilder(target.host().command(script))
                    .redirectErrorStream(true)
                    .start();
            processes.put(process, target);
            return process;
        } catch (final IOException e) {
            throw new TransportException(
                    RecoveryAction.FAIL_BENCHMARK,
                    "cannot start a process on " + target.host().name() + ": " + e.getMessage(),
                    e);
        }
    }

    /** The link that serves the requests of the client's host. */
    private final class HostLink implements Link {
        @Override
        public List<String> hosts() {
            return manifests();
        }

        @Override
        public Process start(final LaunchRequest launch) {
            return launch(launch);
        }

        @Override
        public String serverBindAddress() {
            return plan.bindAddress(LaunchPlan.SERVER);
        }

        @Override
        public Address routeTo(final Address listenAddress) {
            return plan.checkedAddress(listenAddress);
        }

        @Override
        public List<List<String>> clusterAddresses(final int nodeCount) {
            final List<String> addresses = plan.clusterAddresses(nodeCount);
            return Collections.nCopies(addresses.size(), addresses);
        }

        @Override
        public void apply(final Impairment impairment) {
            throw emulationUnsupported();
        }

        @Override
        public void configureTcp(final TcpRoute route) {
            throw emulationUnsupported();
        }

        @Override
        public LinkReport report() {
            throw emulationUnsupported();
        }

        @Override
        public Blackout blackout(final Duration duration) {
            throw emulationUnsupported();
        }

        @Override
        public void close() {
            // HostGroup owns the connections.
        }
    }

    private static TransportException emulationUnsupported() {
        return TransportException.badRequest("network emulation is available only on a single host");
    }

    @Override
    public void close() {
        CloseHelper.close(controlServer);
        hosts.forEach(HostShell::close);
        try {
            ScratchDirectory.delete(scratchDirectory);
        } catch (final IOException e) {
            System.err.println("Cannot delete " + scratchDirectory);
        }
    }
}
