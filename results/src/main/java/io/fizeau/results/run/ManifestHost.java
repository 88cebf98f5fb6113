package io.fizeau.results.run;

/**
 * A host of a multi-host run.
 *
 * @param role {@code client}, {@code server}, or {@code server2} and so on.
 * @param name the SSH name.
 * @param address the address in the measured network.
 * @param description the NIC, the CPU and the JDK.
 */
public record ManifestHost(String role, String name, String address, String description) {}
