package io.fizeau.bench.coordinator.runfolder;

/**
 * A host of {@code --hosts} in the run manifest.
 *
 * @param role {@code client}, {@code server}, or {@code server2} and so on.
 * @param host the SSH name.
 * @param address the address in the measured network.
 * @param description the NIC, the CPU and the JDK.
 */
public record HostEntry(String role, String host, String address, String description) {}
