package io.fizeau.bench.coordinator.runfolder;

import io.fizeau.bench.coordinator.experiment.PlannedVariant;
import io.fizeau.core.registry.TransportSpec;
import io.fizeau.results.run.ManifestTransport;
import io.fizeau.results.run.Variant;
import java.util.List;
import java.util.Map;

/** Creates the manifest's entries for variants. Stateless. */
public final class VariantEntries {
    private VariantEntries() {}

    /**
     * Returns the entry of a variant whose forks have not run yet.
     *
     * @param codeHash the content hash of its build and plug-ins.
     */
    public static Variant of(
            final PlannedVariant variant,
            final String codeHash,
            final BuildInfo build,
            final List<ManifestTransport> transports) {
        final String spec = variant.transport().isEmpty()
                ? ""
                : TransportSpec.parse(variant.transport()).text();
        return new Variant(
                variant.name(),
                spec,
                variant.build(),
                variant.plugins(),
                variant.java(),
                variant.jvmArgs(),
                codeHash,
                build.fields(),
                Map.of(),
                Map.of(),
                transports);
    }
}
