package io.fizeau.results.migration;

import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import tools.jackson.databind.node.ObjectNode;

/** From {@code fizeau.manifest/5}, in which the baseline of a tuning is the spec without the tuned options. */
final class Manifest5 implements RunStep {
    private static final String SPEC = "spec";

    @Override
    public void upgrade(final ObjectNode manifest) {
        final Set<String> screened = JsonEdits.objects(manifest.path("forks")).stream()
                .map(fork -> fork.path("params"))
                .filter(params -> params.path("tuning").asString("").equals("screening"))
                .map(params -> params.path("transport").asString(""))
                .collect(Collectors.toSet());
        final List<ObjectNode> transports = JsonEdits.objects(manifest.path("transports"));
        final List<String> untuned = transports.stream()
                .map(transport -> transport.path(SPEC).asString(""))
                .filter(spec -> !screened.contains(spec))
                .toList();
        for (final ObjectNode transport : transports) {
            final String spec = transport.path(SPEC).asString("");
            if (screened.contains(spec)) {
                untuned.stream()
                        .filter(other -> refines(spec, other))
                        .max(Comparator.comparingInt(String::length))
                        .ifPresent(origin -> transport.put("tunedFrom", origin));
            }
        }
    }

    /** A tuning appends its options to those of the transport and of each layer. */
    private static boolean refines(final String spec, final String other) {
        final String[] parts = spec.split("[+]", -1);
        final String[] otherParts = other.split("[+]", -1);
        return parts.length == otherParts.length
                && IntStream.range(0, parts.length)
                        .allMatch(i ->
                                (parts[i].replace('?', '&') + '&').startsWith(otherParts[i].replace('?', '&') + '&'));
    }
}
