package io.fizeau.results.run;

import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * A host of a multi-host run.
 *
 * @param role {@code client}, {@code server}, or {@code server2} and so on.
 * @param name the SSH name. Its key is {@code host}, because {@code --redact} keeps the values of {@code name}.
 * @param address the address in the measured network.
 * @param description the NIC, the CPU and the JDK.
 * @param sharesKernel whether an earlier host of the run has the same running kernel, as two containers on one machine do.
 */
public record ManifestHost(
        String role, @JsonProperty("host") String name, String address, String description, boolean sharesKernel) {}
