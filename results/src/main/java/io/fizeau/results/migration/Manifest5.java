package io.fizeau.results.migration;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fizeau.results.run.SpecOptions;
import io.fizeau.results.run.TuningStage;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** From {@code fizeau.manifest/5}, in which the baseline of a tuning is the spec without the tuned options. */
final class Manifest5 implements RunStep {
    private static final String SPEC = "spec";

    @Override
    public void upgrade(final ObjectNode manifest) {
        final Set<String> screened = JsonEdits.objects(manifest.path("forks")).stream()
                .map(fork -> fork.path("params"))
                .filter(params -> params.path(TuningStage.PARAMETER).asText().equals(TuningStage.SCREENING.label()))
                .map(params -> params.path("transport").asText())
                .collect(Collectors.toSet());
        final List<ObjectNode> transports = JsonEdits.objects(manifest.path("transports"));
        final List<String> untuned = transports.stream()
                .map(transport -> transport.path(SPEC).asText())
                .filter(spec -> !screened.contains(spec))
                .toList();
        for (final ObjectNode transport : transports) {
            final String spec = transport.path(SPEC).asText();
            if (screened.contains(spec)) {
                untuned.stream()
                        .filter(other -> refines(SpecOptions.parse(spec), SpecOptions.parse(other)))
                        .max(Comparator.comparingInt(String::length))
                        .ifPresent(origin -> transport.put("tunedFrom", origin));
            }
        }
    }

    private static boolean refines(final SpecOptions spec, final SpecOptions other) {
        return spec.stack().equals(other.stack())
                && spec.values().entrySet().containsAll(other.values().entrySet());
    }
}
