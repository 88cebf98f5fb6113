package io.fizeau.bench.common.host;

import com.sun.jna.LastErrorException;
import com.sun.jna.Memory;
import com.sun.jna.NativeLong;
import io.fizeau.core.host.HostFiles;
import io.fizeau.core.host.HostPlatform;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The offload features of a network interface, as reported by {@code ethtool -k} and read with the same ioctl
 * (SIOCETHTOOL, see linux/ethtool.h).
 */
enum Offloads {
    RX_CHECKSUM("rx-checksum", 0x14, 1),
    TX_CHECKSUM("tx-checksum", 0x16, 1),
    SCATTER_GATHER("scatter-gather", 0x18, 1),
    TCP_SEGMENTATION("tso", 0x1e, 1),
    GENERIC_SEGMENTATION("gso", 0x23, 1),
    GENERIC_RECEIVE("gro", 0x2b, 1),
    /** One bit of the flags that ETHTOOL_GFLAGS returns. */
    LARGE_RECEIVE("lro", 0x25, 1 << 15);

    private static final int AF_INET = 2;
    private static final int SOCK_DGRAM = 2;
    private static final int SIOCETHTOOL = 0x8946;
    private static final int NAME_BYTES = 16;
    private static final int REQUEST_BYTES = 40;
    private static final int VALUE_BYTES = 8;

    private final String label;
    private final int command;
    private final int mask;

    Offloads(final String label, final int command, final int mask) {
        this.label = label;
        this.command = command;
        this.mask = mask;
    }

    /** Returns the state of each offload on each interface, or a {@link HostFiles#UNAVAILABLE} value. */
    static String describe(final List<String> interfaceNames) {
        if (!HostPlatform.isLinux()) {
            return HostFiles.UNAVAILABLE + "requires Linux";
        }
        try {
            final int socket = NetworkCalls.socket(AF_INET, SOCK_DGRAM, 0);
            try {
                return interfaceNames.isEmpty()
                        ? HostFiles.UNAVAILABLE + "no interfaces are listed"
                        : interfaceNames.stream()
                                .map(name -> name + ' ' + describeInterface(socket, name))
                                .collect(Collectors.joining("; "));
            } finally {
                NetworkCalls.close(socket);
            }
        } catch (final LastErrorException e) {
            return HostFiles.UNAVAILABLE + "cannot open a socket: errno " + e.getErrorCode();
        } catch (final LinkageError e) {
            return HostFiles.UNAVAILABLE + "native calls are not supported on this host";
        }
    }

    private static String describeInterface(final int socket, final String name) {
        return Stream.of(values())
                .map(offload -> offload.label + ' ' + offload.state(socket, name))
                .collect(Collectors.joining(", "));
    }

    private String state(final int socket, final String name) {
        try (Memory value = new Memory(VALUE_BYTES);
                Memory request = new Memory(REQUEST_BYTES)) {
            value.setInt(0, command);
            value.setInt(Integer.BYTES, 0);
            request.clear();
            final byte[] bytes = name.getBytes(StandardCharsets.US_ASCII);
            request.write(0, bytes, 0, Math.min(bytes.length, NAME_BYTES - 1));
            request.setPointer(NAME_BYTES, value);
            NetworkCalls.ioctl(socket, new NativeLong(SIOCETHTOOL), request);
            return (value.getInt(Integer.BYTES) & mask) == 0 ? "off" : "on";
        } catch (final LastErrorException e) {
            return "unknown (error " + e.getErrorCode() + ')';
        }
    }
}
