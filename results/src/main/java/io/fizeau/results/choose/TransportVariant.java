package io.fizeau.results.choose;

import io.fizeau.results.run.ManifestTransport;
import io.fizeau.results.run.Variant;
import java.util.List;
import java.util.Optional;

/**
 * A transport and its variant, as the newest run describes them.
 *
 * @param variant the variant, or empty if the transport ran with the default build and JVM.
 * @param plugins the run-level plug-ins; used only if {@code variant} is empty.
 * @param jvmArgs the run-level JVM options; used only if {@code variant} is empty.
 */
record TransportVariant(
        ManifestTransport transport, Optional<Variant> variant, List<String> plugins, List<String> jvmArgs) {
    String variantName() {
        return variant.map(Variant::name).orElse("");
    }
}
