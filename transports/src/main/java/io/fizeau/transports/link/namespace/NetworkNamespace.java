package io.fizeau.transports.link.namespace;

import io.fizeau.core.error.RecoveryAction;
import io.fizeau.core.error.TransportException;
import io.fizeau.core.host.HostFiles;
import io.fizeau.core.host.HostPlatform;
import io.fizeau.core.transport.Availability;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;

/**
 * Starts commands in a new network namespace that has only the loopback device. An unprivileged user also gets a new
 * user namespace. Thread-safe.
 *
 * <p>Nothing outlives the parent process, even if the parent is killed: {@code setpriv --pdeathsig KILL} kills
 * {@code unshare}, {@code unshare --kill-child} kills the command, and the command is PID 1 of a PID namespace, so the
 * kernel kills its descendants. The network namespace, its devices and its private {@code /dev/shm} disappear with the
 * last process.
 */
public final class NetworkNamespace {
    /**
     * Environment variable with the ID of the host's network namespace, which a child process compares with its own.
     */
    static final String HOST_NAMESPACE_ENV = "FIZEAU_NETWORK_OUTSIDE";

    private static final Path SELF_NAMESPACE_PATH = Path.of("/proc/self/ns/net");
    private static final Path PROC_STATUS_PATH = Path.of("/proc/self/status");
    private static final int CAP_NET_ADMIN = 12;
    private static final int CAP_SYS_ADMIN = 21;
    /**
     * Mounts private directories for files that are named after PIDs, because PIDs start again at 1 in the new PID
     * namespace. Otherwise Aeron media drivers inside and outside the namespace would consider each other dead, and the
     * JVMs' hsperfdata files would collide.
     */
    private static final String SETUP_SCRIPT = "PATH=$PATH:/usr/sbin:/sbin; mount -t tmpfs -o mode=1777 fizeau /dev/shm"
            + " && { perf=/tmp/hsperfdata_$(id -un); [ -d \"$perf\" ]"
            + " && mount -t tmpfs -o mode=755 fizeau \"$perf\"; } 2>/dev/null; ip link set lo up && exec \"$@\"";

    private NetworkNamespace() {}

    /**
     * Sets {@code net.ipv4.tcp_slow_start_after_idle} in the run's own namespace, and never on the host.
     *
     * @throws TransportException if it cannot be switched off.
     */
    public static void setSlowStartAfterIdle(final boolean isOn) {
        final boolean isSet = isInside() && ProcNet.setSysctl("ipv4/tcp_slow_start_after_idle", isOn ? "1" : "0");
        if (!isSet && !isOn) {
            throw TransportException.badRequest(
                    "slowStartAfterIdle=off needs a network namespace in which /proc/sys is writable");
        }
    }

    /** Probes whether a namespace can be created. If not, the result has the reason and a remedy. */
    public static Availability availability() {
        if (!HostPlatform.isLinux()) {
            return Availability.unavailable("network namespaces need Linux, so run Fizeau in a Linux VM");
        }
        for (final String program : List.of("setpriv", "unshare", "ip")) {
            if (SystemCommand.find(program).isEmpty()) {
                return Availability.unavailable(program + " is missing: install the package "
                        + (program.equals("ip") ? "iproute2" : "util-linux"));
            }
        }
        return probe(List.of("true"), "")
                .map(error -> Availability.unavailable(
                        "cannot create a network namespace (" + error + "): " + remedy(HostFiles.ofThisHost())))
                .orElse(Availability.available());
    }

    /**
     * Runs a command in a temporary namespace.
     *
     * @param input the command's stdin content.
     * @return the error message, or empty on success.
     */
    public static Optional<String> probe(final List<String> command, final String input) {
        try {
            final SystemCommandResult result = SystemCommand.run(wrapWithUnshare(command), input);
            return result.isSuccess() ? Optional.empty() : Optional.of(result.errorMessage());
        } catch (final TransportException e) {
            return Optional.of(String.valueOf(e.getMessage()));
        }
    }

    /** Returns whether this process runs in a namespace created by {@link #start}. */
    public static boolean isInside() {
        final String hostNamespace = System.getenv(HOST_NAMESPACE_ENV);
        return hostNamespace != null && !hostNamespace.isEmpty() && !hostNamespace.equals(currentNamespaceId());
    }

    /**
     * Guards an operation that reconfigures the network.
     *
     * @param operation the operation's name, for the error message.
     * @throws TransportException if this process is not in a namespace created by {@link #start}.
     */
    public static void requireInside(final String operation) {
        if (!isInside()) {
            throw TransportException.badRequest(
                    operation + " requires a dedicated network namespace, but this process is not running in one");
        }
    }

    /**
     * Starts a command in a new namespace.
     *
     * @param builder the process builder; its command and environment are modified.
     * @return the process. Use {@link #terminate} for a graceful shutdown; killing it immediately kills everything in the
     *     namespace.
     * @throws TransportException if the process cannot be started.
     */
    public static Process start(final ProcessBuilder builder) {
        final Map<String, String> environment = builder.environment();
        environment.put(HOST_NAMESPACE_ENV, currentNamespaceId());
        builder.command(wrapWithUnshare(builder.command()));
        final CompletableFuture<Process> processFuture = new CompletableFuture<>();
        // The parent-death signal fires when the starting thread exits, so that thread must outlive the process.
        final Thread parentThread = new Thread(() -> startAndWait(builder, processFuture), "fizeau-namespace");
        parentThread.setDaemon(true);
        parentThread.start();
        try {
            return processFuture.join();
        } catch (final CompletionException e) {
            throw new TransportException(
                    RecoveryAction.FAIL_BENCHMARK, "cannot start a network namespace: " + e.getMessage(), e);
        }
    }

    /**
     * Sends SIGTERM to the command in a namespace, and kills it if it has not exited within the timeout.
     *
     * @param process a process returned by {@link #start}.
     */
    public static void terminate(final Process process, final Duration timeout) {
        // unshare blocks signals, so signal its only child, the command.
        process.children().forEach(ProcessHandle::destroy);
        try {
            if (process.waitFor(timeout.toMillis(), TimeUnit.MILLISECONDS)) {
                return;
            }
        } catch (final InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        process.destroyForcibly();
    }

    private static void startAndWait(final ProcessBuilder builder, final CompletableFuture<Process> processFuture) {
        try {
            final Process process = builder.start();
            processFuture.complete(process);
            process.waitFor();
        } catch (final IOException e) {
            processFuture.completeExceptionally(e);
        } catch (final InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private static List<String> wrapWithUnshare(final List<String> command) {
        final List<String> commandLine = new ArrayList<>(List.of("setpriv", "--pdeathsig", "KILL", "unshare"));
        if (!hasAdminCapabilities()) {
            commandLine.addAll(List.of("--user", "--map-root-user"));
        }
        commandLine.addAll(
                List.of("--net", "--pid", "--fork", "--kill-child", "--mount-proc", "sh", "-c", SETUP_SCRIPT, "sh"));
        commandLine.addAll(command);
        return commandLine;
    }

    /** Returns whether this process has CAP_SYS_ADMIN and CAP_NET_ADMIN. */
    public static boolean hasAdminCapabilities() {
        try (var lines = Files.lines(PROC_STATUS_PATH)) {
            final long capabilities = lines.filter(line -> line.startsWith("CapEff:"))
                    .mapToLong(line -> Long.parseUnsignedLong(line.substring(7).strip(), 16))
                    .findFirst()
                    .orElse(0);
            return (capabilities >>> CAP_SYS_ADMIN & capabilities >>> CAP_NET_ADMIN & 1) != 0;
        } catch (final IOException | NumberFormatException e) {
            return false;
        }
    }

    private static String currentNamespaceId() {
        try {
            return Files.readSymbolicLink(SELF_NAMESPACE_PATH).toString();
        } catch (final IOException | UnsupportedOperationException e) {
            return "";
        }
    }

    /** Returns how the user of a host can allow namespaces. */
    static String remedy(final HostFiles files) {
        if (files.isContainer()) {
            return "start the container with --privileged";
        }
        final String setting;
        if (files.readText("/proc/sys/kernel/apparmor_restrict_unprivileged_userns")
                .equals("1")) {
            setting = "kernel.apparmor_restrict_unprivileged_userns=0";
        } else if (files.readText("/proc/sys/kernel/unprivileged_userns_clone").equals("0")) {
            setting = "kernel.unprivileged_userns_clone=1";
        } else if (files.readText("/proc/sys/user/max_user_namespaces").equals("0")) {
            setting = "user.max_user_namespaces=10000";
        } else {
            return "run Fizeau as root";
        }
        return "run 'sudo sysctl -w " + setting + "'";
    }
}
