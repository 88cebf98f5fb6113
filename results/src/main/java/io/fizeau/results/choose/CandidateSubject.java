package io.fizeau.results.choose;

import io.fizeau.results.run.ManifestTransport;
import io.fizeau.results.run.Variant;
import java.util.List;
import java.util.Optional;

/**
 * A transport and its variant, as the newest run describes them.
 *
 * @param variant empty if the transport ran with the default build and JVM.
 * @param plugins the plug-ins of a run without variants.
 * @param jvmArgs the JVM options of a run without variants.
 */
record CandidateSubject(
        ManifestTransport transport, Optional<Variant> variant, List<String> plugins, List<String> jvmArgs) {
    String variantName() {
        return variant.map(Variant::name).orElse("");
    }
}
