package io.fizeau.transports.link.namespace;

import io.fizeau.core.host.HostFiles;
import io.fizeau.transports.link.impair.Impairment;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * The limits of TCP's buffer autotuning in this network namespace. Linux's 4 MiB would cap the rate on a long, fast link, at a
 * value that depends on how the sender waits for space. Not thread-safe.
 */
final class TcpBufferLimits {
    /** A buffer holds two windows while a loss is repaired, and the kernel's own overhead. */
    private static final int WINDOWS_PER_BUFFER = 3;

    private static final int MAX_BYTES = 1 << 28;
    private static final double NS_PER_SECOND = 1e9;

    private final Map<String, String[]> hostValues = new HashMap<>(); // minimum, initial size and maximum

    TcpBufferLimits() {
        for (final String sysctl : List.of("ipv4/tcp_wmem", "ipv4/tcp_rmem")) {
            final String text = HostFiles.ofThisHost().readText("/proc/sys/net/" + sysctl);
            if (HostFiles.isAvailable(text)) {
                hostValues.put(sysctl, text.split("\\s+", -1));
            }
        }
    }

    /** Sets the host's limits, or higher ones if the link needs them. */
    void fit(final Impairment impairment) {
        final double rttSeconds =
                (impairment.toServer().delayNs() + impairment.toClient().delayNs()) / NS_PER_SECOND;
        final double windowBytes = Stream.of(impairment.toServer(), impairment.toClient())
                .mapToDouble(path -> rttSeconds * path.peakBitsPerSecond() / Byte.SIZE + path.queueBytes())
                .max()
                .orElseThrow();
        final long neededBytes = (long) Math.min(MAX_BYTES, WINDOWS_PER_BUFFER * windowBytes);
        hostValues.forEach((sysctl, values) -> ProcNet.setSysctl(
                sysctl, values[0] + ' ' + values[1] + ' ' + Math.max(Long.parseLong(values[2]), neededBytes)));
    }
}
