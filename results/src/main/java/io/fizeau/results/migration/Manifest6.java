package io.fizeau.results.migration;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * From {@code fizeau.manifest/6}, which did not store its scenarios. The forks show only which rows shared their rounds, so a migrated
 * scenario can be a whole benchmark, and has neither planned rounds nor a method.
 */
final class Manifest6 implements RunStep {
    private static final String BENCHMARK = "benchmark";
    private static final String PARAMS = "params";

    @Override
    public void upgrade(final ObjectNode manifest) {
        final List<ObjectNode> forks = JsonEdits.objects(manifest.path("forks"));
        final boolean isSequential = manifest.path("stopping").isObject();
        // Each suite of a sequential run started with round 0, after the one before had finished.
        final int lastStart = IntStream.range(1, forks.size())
                .filter(i -> isSequential && round(forks.get(i)) < round(forks.get(i - 1)))
                .reduce(0, Math::max);
        final Map<JsonNode, List<Integer>> positionsByRow = new LinkedHashMap<>();
        for (int i = 0; i < forks.size(); i++) {
            positionsByRow
                    .computeIfAbsent(row(forks.get(i)), _ -> new ArrayList<>())
                    .add(i);
        }
        final boolean hasStages = lastStart > 0 || forks.stream().anyMatch(Manifest6::isScreened);
        final ArrayNode scenarios = manifest.putArray("scenarios");
        final Map<List<Object>, ArrayNode> rowsByScenario = new LinkedHashMap<>();
        positionsByRow.forEach((row, positions) -> {
            final Set<Integer> rounds =
                    positions.stream().map(i -> round(forks.get(i))).collect(Collectors.toSet());
            final boolean isEarlier = positions.getLast() < lastStart || isScreened(row);
            final int stage = isEarlier || !hasStages ? 0 : 1;
            final Object group = runsInEveryNthRound(manifest, rounds) ? List.of(row) : group(row, isSequential);
            rowsByScenario
                    .computeIfAbsent(
                            List.of(stage, group),
                            _ -> scenarios.addObject().put("stage", stage).putArray("rows"))
                    .add(row);
        });
    }

    private static int round(final JsonNode fork) {
        return fork.path("round").asInt(0);
    }

    private static boolean isScreened(final JsonNode row) {
        return row.path(PARAMS).path("tuning").asString("").equals("screening");
    }

    private static JsonNode row(final ObjectNode fork) {
        final ObjectNode row =
                fork.objectNode().put(BENCHMARK, fork.path(BENCHMARK).asString(""));
        row.set(PARAMS, fork.path(PARAMS) instanceof ObjectNode params ? params : fork.objectNode());
        return row;
    }

    /** A slow row had fewer rounds than the others of its benchmark. */
    private static boolean runsInEveryNthRound(final JsonNode manifest, final Set<Integer> rounds) {
        final int planned = manifest.path("rounds").path("planned").asInt(0);
        return rounds.size() > 1
                && rounds.size() < planned
                && rounds.stream().allMatch(round -> round < planned && round * rounds.size() % planned == 0);
    }

    /** The variants of a sequential run paused for each set of parameters. */
    private static Object group(final JsonNode row, final boolean isSequential) {
        final ObjectNode params = (ObjectNode) row.path(PARAMS).deepCopy();
        if (isSequential && !params.path("variant").asString("").isEmpty()) {
            params.remove(List.of("variant", "transport"));
        } else {
            params.retain("tuning");
        }
        return List.of(row.path(BENCHMARK), params);
    }
}
