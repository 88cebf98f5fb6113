package io.fizeau.results.run;

import java.util.Map;

/**
 * The short names of a host's properties. Each is empty if it is unknown.
 *
 * @param cpu the CPU model without trademarks and frequency, such as {@code Intel Xeon}.
 * @param cpuCount a text such as {@code 2 CPUs}.
 * @param kernel a text such as {@code Linux 6.1.0}.
 */
public record HostDescription(String cpu, String cpuCount, String kernel) {
    /** Reads the {@code host} entry of a manifest. */
    public static HostDescription of(final Map<String, String> host) {
        final String count = JvmDescription.valueOrEmpty(host, "availableProcessors");
        return new HostDescription(
                JvmDescription.valueOrEmpty(host, "cpuModel").replaceAll("\\((R|TM)\\)| (CPU|Processor)\\b| @.*", ""),
                count.isEmpty() ? "" : count + (count.equals("1") ? " CPU" : " CPUs"),
                JvmDescription.valueOrEmpty(host, "kernel")
                        .replaceFirst("^Linux version (\\S+).*$", "Linux $1")
                        .lines()
                        .findFirst()
                        .orElse(""));
    }
}
