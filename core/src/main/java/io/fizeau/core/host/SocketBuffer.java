package io.fizeau.core.host;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.SocketOption;
import java.net.StandardSocketOptions;
import java.nio.channels.DatagramChannel;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A buffer of a socket, whose size the kernel caps without an error. Thread-safe. */
public enum SocketBuffer {
    /** SO_RCVBUF. */
    RECEIVE("net.core.rmem_max"),
    /** SO_SNDBUF. */
    SEND("net.core.wmem_max");

    /** No bundled transport requests more by itself, so one command serves all rows. */
    private static final int AMPLE_BYTES = 16 << 20;

    private final String linuxLimit;

    SocketBuffer(final String linuxLimit) {
        this.linuxLimit = linuxLimit;
    }

    /** Returns the name of Linux's sysctl that caps it. */
    public String linuxLimit() {
        return linuxLimit;
    }

    /**
     * Returns the size that the kernel grants, or its default for a request of 0. It asks with a socket, because macOS and
     * the network namespaces of older kernels have no file with the limit.
     *
     * @throws UncheckedIOException if no socket can be opened.
     */
    public int grantedBytes(final int requestedBytes) {
        final SocketOption<Integer> option =
                this == RECEIVE ? StandardSocketOptions.SO_RCVBUF : StandardSocketOptions.SO_SNDBUF;
        try (DatagramChannel channel = DatagramChannel.open()) {
            if (requestedBytes > 0) {
                channel.setOption(option, requestedBytes);
            }
            return channel.getOption(option);
        } catch (final IOException e) {
            throw new UncheckedIOException("cannot open a datagram socket: " + e.getMessage(), e);
        }
    }

    /** Returns the instruction with which the user lets this host grant buffers of a size. It lowers no limit. */
    public static String remedy(final int requestedBytes) {
        if (!HostPlatform.isLinux()) {
            // The JDK leaves a fifth of the limit to the kernel's overhead.
            return "run 'sudo sysctl -w kern.ipc.maxsockbuf=" + (requestedBytes + 3L) / 4 * 5
                    + "', or use Linux if macOS refuses that size";
        }
        final int bytes = Math.max(AMPLE_BYTES, requestedBytes);
        final String settings = Stream.of(values())
                .filter(buffer -> buffer.grantedBytes(bytes) < bytes)
                .map(buffer -> buffer.linuxLimit + '=' + bytes)
                .collect(Collectors.joining(" "));
        return "run 'sudo sysctl -w " + settings + "'"
                + (HostFiles.ofThisHost().isContainer() ? " on the container's host" : "");
    }
}
