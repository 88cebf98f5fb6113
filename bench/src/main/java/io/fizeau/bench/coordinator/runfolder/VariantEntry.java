package io.fizeau.bench.coordinator.runfolder;

import io.fizeau.bench.coordinator.experiment.PlannedVariant;
import io.fizeau.core.registry.TransportSpec;
import java.util.List;
import java.util.Map;

/**
 * A variant in the run manifest. The first six components match the keys of a variant in the experiment file. The
 * remaining components have the same meaning as in {@link RunManifest}.
 *
 * @param against the variant's build; empty for the running build.
 * @param codeHash the content hash of its build and plug-ins.
 */
public record VariantEntry(
        String name,
        String transport,
        String against,
        List<String> plugins,
        String java,
        List<String> jvmArgs,
        String codeHash,
        BuildInfo build,
        Map<String, String> jvm,
        Map<String, String> server,
        List<MeasuredTransportEntry> transports) {
    /** Returns a copy with the metadata of the client's and the server's JVM. */
    public VariantEntry withJvms(final Map<String, String> clientJvm, final Map<String, String> serverJvm) {
        return new VariantEntry(
                name, transport, against, plugins, java, jvmArgs, codeHash, build, clientJvm, serverJvm, transports);
    }

    /** Returns the entry of a variant whose forks have not run yet. */
    public static VariantEntry of(
            final PlannedVariant variant,
            final String codeHash,
            final BuildInfo build,
            final List<MeasuredTransportEntry> transports) {
        final String spec = variant.transport().isEmpty()
                ? ""
                : TransportSpec.parse(variant.transport()).text();
        return new VariantEntry(
                variant.name(),
                spec,
                variant.build(),
                variant.plugins(),
                variant.java(),
                variant.jvmArgs(),
                codeHash,
                build,
                Map.of(),
                Map.of(),
                transports);
    }
}
