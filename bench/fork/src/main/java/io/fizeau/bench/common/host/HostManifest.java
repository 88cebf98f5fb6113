package io.fizeau.bench.common.host;

import io.fizeau.bench.common.pin.Sysctl;
import io.fizeau.core.host.Cgroups;
import io.fizeau.core.host.HostFiles;
import io.fizeau.core.host.SocketBuffer;
import io.fizeau.results.run.HostFields;
import java.io.IOException;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.net.StandardSocketOptions;
import java.net.UnknownHostException;
import java.nio.channels.DatagramChannel;
import java.nio.channels.NetworkChannel;
import java.nio.channels.SocketChannel;
import java.nio.file.FileStore;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;

/**
 * The host metadata needed to assess or reproduce a measurement: CPU, clock, memory, network settings and limits. A
 * value that cannot be read is included with the prefix {@link HostFiles#UNAVAILABLE} and the cause. Uses only files
 * and system calls, and starts no process.
 */
public final class HostManifest {
    private static final int REQUESTED_BUFFER_BYTES = 16 << 20;

    private HostManifest() {}

    /**
     * Reads the metadata of this host, which takes a few milliseconds.
     *
     * @return an unmodifiable map in display order.
     */
    public static Map<String, String> read() {
        final HostFiles files = HostFiles.ofThisHost();
        final Map<String, String> metadata = new LinkedHashMap<>(read(files));
        NetworkMetadata.addFromSystemCalls(metadata, files);
        Sysctl.text("machdep.cpu.brand_string").ifPresent(model -> metadata.put("cpuModel", model));
        Sysctl.text("kern.version").ifPresent(version -> metadata.put("kernel", version));
        metadata.put("hostName", hostName());
        metadata.put(HostFields.CLOCK_RESOLUTION, Long.toString(ClockProbe.resolution(System::nanoTime)));
        metadata.put("os", System.getProperty("os.name") + ' ' + System.getProperty("os.arch"));
        metadata.put(
                "availableProcessors", Integer.toString(Runtime.getRuntime().availableProcessors()));
        metadata.put("devShmFreeBytes", freeBytes(Path.of("/dev/shm")));
        metadata.put("tmpFreeBytes", freeBytes(Path.of(System.getProperty("java.io.tmpdir"))));
        addSocketBuffers(metadata, "tcp", SocketChannel::open);
        addSocketBuffers(metadata, "udp", DatagramChannel::open);
        return Collections.unmodifiableMap(metadata);
    }

    /** Returns the name, MTU, speed and offloads of the network interface that has the given local address. */
    public static String describeInterface(final InetAddress address) {
        return NetworkMetadata.describeInterface(HostFiles.ofThisHost(), address);
    }

    /** Reads the metadata that is available from files, in display order. */
    static Map<String, String> read(final HostFiles files) {
        final Map<String, String> metadata = new LinkedHashMap<>();
        metadata.put("kernel", files.readText("/proc/version"));
        metadata.put("kernelCommandLine", files.readText("/proc/cmdline"));
        CpuMetadata.addTo(metadata, files);
        addMemory(metadata, files);
        addVirtualization(metadata, files);
        NetworkMetadata.addTo(metadata, files);
        metadata.put("loadAverage", files.readText("/proc/loadavg"));
        metadata.put("pressureCpu", firstLine(files.readText("/proc/pressure/cpu")));
        metadata.put("pressureMemory", firstLine(files.readText("/proc/pressure/memory")));
        return metadata;
    }

    private static void addMemory(final Map<String, String> metadata, final HostFiles files) {
        metadata.put("memoryTotal", files.readField("/proc/meminfo", "MemTotal"));
        metadata.put("swapTotal", files.readField("/proc/meminfo", "SwapTotal"));
        metadata.put("transparentHugePages", files.readSelectedValue("/sys/kernel/mm/transparent_hugepage/enabled"));
        metadata.put(
                "transparentHugePagesDefrag", files.readSelectedValue("/sys/kernel/mm/transparent_hugepage/defrag"));
        metadata.put("hugePages", files.readField("/proc/meminfo", "HugePages_Total"));
        metadata.put("numaBalancing", files.readText("/proc/sys/kernel/numa_balancing"));
        metadata.put("limitLockedMemory", limit(files, "Max locked memory"));
        metadata.put("limitOpenFiles", limit(files, "Max open files"));
    }

    private static void addVirtualization(final Map<String, String> metadata, final HostFiles files) {
        final String flags = files.readField("/proc/cpuinfo", "flags");
        final String virtualMachineValue =
                !HostFiles.isAvailable(flags) ? flags : Boolean.toString((' ' + flags + ' ').contains(" hypervisor "));
        metadata.put("virtualMachine", virtualMachineValue);
        metadata.put("machineVendor", files.readText("/sys/class/dmi/id/sys_vendor"));
        metadata.put("machineProduct", files.readText("/sys/class/dmi/id/product_name"));
        metadata.put("container", Boolean.toString(files.isContainer()));
        metadata.put("cgroup", files.readText("/proc/self/cgroup").replace("\n", "; "));
        metadata.put("cgroupCpuMax", new Cgroups(files).cpuMax());
        metadata.put("cgroupMemoryMax", new Cgroups(files).memoryMax());
        metadata.put("cgroupCpus", files.readText("/sys/fs/cgroup/cpuset.cpus.effective"));
    }

    /**
     * Returns the soft limit from a row of /proc/self/limits, whose columns are name, soft limit, hard limit and unit.
     */
    private static String limit(final HostFiles files, final String name) {
        final String text = files.readText("/proc/self/limits");
        if (!HostFiles.isAvailable(text)) {
            return text;
        }
        return text.lines()
                .filter(line -> line.startsWith(name))
                .map(line -> line.substring(name.length()).strip().split("\\s+", 2)[0])
                .findFirst()
                .orElse(HostFiles.UNAVAILABLE + "/proc/self/limits has no '" + name + "'");
    }

    private static String firstLine(final String text) {
        return text.lines().findFirst().orElse(text);
    }

    private static String hostName() {
        try {
            return InetAddress.getLocalHost().getHostName();
        } catch (final UnknownHostException e) {
            return HostFiles.UNAVAILABLE + e.getMessage();
        }
    }

    private static String freeBytes(final Path directory) {
        try {
            final FileStore store = Files.getFileStore(directory);
            return Long.toString(store.getUsableSpace());
        } catch (final IOException e) {
            return HostFiles.UNAVAILABLE + directory + ": " + e.getMessage();
        }
    }

    /** Adds the default socket buffer sizes, and the sizes that the kernel grants for a large request. */
    private static void addSocketBuffers(
            final Map<String, String> metadata, final String protocol, final Callable<NetworkChannel> opener) {
        String defaultSizes;
        String maxSizes;
        try (NetworkChannel channel = opener.call()) {
            defaultSizes = bufferSizes(channel);
            channel.setOption(StandardSocketOptions.SO_RCVBUF, REQUESTED_BUFFER_BYTES);
            channel.setOption(StandardSocketOptions.SO_SNDBUF, REQUESTED_BUFFER_BYTES);
            maxSizes = bufferSizes(channel);
        } catch (final Exception e) {
            defaultSizes = HostFiles.UNAVAILABLE + e;
            maxSizes = defaultSizes;
        }
        metadata.put(protocol + "SocketBuffers", defaultSizes);
        metadata.put(protocol + "SocketBuffersAsked" + (REQUESTED_BUFFER_BYTES >> 20) + "MiB", maxSizes);
    }

    private static String bufferSizes(final NetworkChannel channel) throws IOException {
        return "receive " + channel.getOption(StandardSocketOptions.SO_RCVBUF) + " send "
                + channel.getOption(StandardSocketOptions.SO_SNDBUF) + " bytes";
    }

    /** Collects the network settings. */
    private static final class NetworkMetadata {
        private static final String NET = "/sys/class/net";

        private NetworkMetadata() {}

        static void addTo(final Map<String, String> metadata, final HostFiles files) {
            metadata.put("interfaces", interfaces(files));
            metadata.put("congestionControl", files.readText("/proc/sys/net/ipv4/tcp_congestion_control"));
            metadata.put("congestionControls", files.readText("/proc/sys/net/ipv4/tcp_available_congestion_control"));
            metadata.put("defaultQdisc", files.readText("/proc/sys/net/core/default_qdisc"));
            metadata.put("tcpReceiveBuffer", files.readText("/proc/sys/net/ipv4/tcp_rmem"));
            metadata.put("tcpSendBuffer", files.readText("/proc/sys/net/ipv4/tcp_wmem"));

            metadata.put("busyPollUs", files.readText("/proc/sys/net/core/busy_poll"));
        }

        /** Adds the settings that are available only through system calls. */
        static void addFromSystemCalls(final Map<String, String> metadata, final HostFiles files) {
            final List<String> names = files.listNames(NET);
            final Map<Integer, String> namesByIndex = new HashMap<>();
            for (final String name : names) {
                final String index = files.readText(NET + '/' + name + "/ifindex");
                if (index.matches("\\d{1,9}")) {
                    namesByIndex.put(Integer.valueOf(index), name);
                }
            }
            metadata.put("maxReceiveBuffer", Integer.toString(SocketBuffer.RECEIVE.grantedBytes(1 << 30)));
            metadata.put("maxSendBuffer", Integer.toString(SocketBuffer.SEND.grantedBytes(1 << 30)));
            metadata.put("offloads", Offloads.describe(names));
            metadata.put("qdisc", QueueDisciplines.read(namesByIndex));
        }

        private static String interfaces(final HostFiles files) {
            final List<String> descriptions = files.listNames(NET).stream()
                    .map(name -> describe(files, name))
                    .toList();
            return descriptions.isEmpty()
                    ? HostFiles.UNAVAILABLE + NET + " lists none"
                    : String.join("; ", descriptions);
        }

        private static String describe(final HostFiles files, final String name) {
            final String directory = NET + '/' + name;
            return name + " mtu " + files.readText(directory + "/mtu") + ' ' + files.readText(directory + "/operstate")
                    + speed(files, name);
        }

        private static String speed(final HostFiles files, final String name) {
            final String speed = files.readText(NET + '/' + name + "/speed");
            return HostFiles.isAvailable(speed) && !speed.startsWith("-") ? ' ' + speed + " Mbit/s" : "";
        }

        static String describeInterface(final HostFiles files, final InetAddress address) {
            try {
                final NetworkInterface networkInterface = NetworkInterface.getByInetAddress(address);
                if (networkInterface == null) {
                    return HostFiles.UNAVAILABLE + address.getHostAddress() + " is not an address of this host";
                }
                return networkInterface.getName() + " mtu " + networkInterface.getMTU()
                        + speed(files, networkInterface.getName()) + "; "
                        + Offloads.describe(List.of(networkInterface.getName()));
            } catch (final SocketException e) {
                return HostFiles.UNAVAILABLE + e.getMessage();
            }
        }
    }
}
