package io.fizeau.results.migration;

import io.fizeau.results.document.Json;
import io.fizeau.results.suite.DescriptorCatalog;
import io.fizeau.results.suite.SuiteDescriptor;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.ToDoubleFunction;
import java.util.regex.Pattern;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** From {@code fizeau.manifest/2}, which stored neither its suites nor the findings of its forks. */
final class Manifest2 implements RunStep {
    static final Renames BENCHMARKS = new Renames("""
            ^io.fizeau.bench.suite.BalancingBenchmark\\b io.fizeau.studies.balancing.BalancingBenchmark
            ^io.fizeau.bench.suite.CachingBenchmark\\b io.fizeau.studies.balancing.CachingBenchmark
            ^io.fizeau.bench.suite.CodecBenchmark\\b io.fizeau.studies.payload.CodecBenchmark
            ^io.fizeau.bench.suite.CompressionBenchmark\\b io.fizeau.studies.payload.CompressionBenchmark
            ^io.fizeau.bench.suite.ConnectionBenchmark\\b io.fizeau.studies.scale.connections.ConnectionBenchmark
            ^io.fizeau.bench.suite.ConsensusBenchmark\\b io.fizeau.studies.consensus.ConsensusBenchmark
            ^io.fizeau.bench.suite.FailoverBenchmark\\b io.fizeau.studies.consensus.FailoverBenchmark
            """);

    static final Renames LABELS = new Renames("""
            ^noise:gc$ client:gc.time
            ^noise:gc.count$ client:gc.count
            ^noise:safepoint$ client:safepoint.time
            ^noise:server.gc$ server:gc.time
            ^noise:server.gc.count$ server:gc.count
            ^noise:server.safepoint$ server:safepoint.time
            """);

    /** The benchmarks that measured something else than today's suite of their class. They become plain JMH rows. */
    private static final Pattern REMOVED = Pattern.compile(
            ".*[.](LossRecoveryBenchmark[.].*|FailoverBenchmark[.]streamed|closedBatch|fannedOut|fanOut)");

    private static final Renames FIELDS = new Renames("^profile$ preset");
    private static final Set<String> FAULTS_WITHOUT_QUORUM = Set.of("majority-killed", "disks-full");

    @Override
    public Renames benchmarks() {
        return BENCHMARKS;
    }

    @Override
    public Renames labels() {
        return LABELS;
    }

    @Override
    public void upgrade(final ObjectNode manifest) {
        JsonEdits.renameFields(manifest, FIELDS);
        final List<ObjectNode> forks = JsonEdits.objects(manifest.path("forks"));
        for (final ObjectNode fork : forks) {
            final String violation =
                    fork.path("notes").path("linearizabilityViolation").asString("");
            if (!violation.isEmpty()) {
                JsonEdits.addFinding(
                        JsonEdits.findings(fork),
                        "NOT_LINEARIZABLE",
                        "VIOLATION",
                        "not linearizable",
                        "not linearizable: " + violation);
            }
        }
        addSuites(
                manifest.putArray("suites"),
                forks.stream()
                        .map(fork -> fork.path("benchmark").asString(""))
                        .distinct()
                        .filter(benchmark -> !REMOVED.matcher(benchmark).matches())
                        .toList());
    }

    /** Adds today's suites, without a diagnosis, for which these runs lack the counters. */
    private static void addSuites(final ArrayNode suites, final List<String> benchmarks) {
        for (final SuiteDescriptor suite : DescriptorCatalog.installed()) {
            for (final String benchmark : benchmarks) {
                if (suite.containsBenchmark(benchmark)) {
                    suites.add(Json.MAPPER
                            .<ObjectNode>valueToTree(suite)
                            .put("benchmark", benchmark.replaceFirst("^([a-z]\\w*[.])+", ""))
                            .put("diagnosed", false));
                }
            }
        }
    }

    @Override
    public void addFindings(
            final Map<String, String> params, final ToDoubleFunction<String> scores, final ArrayNode findings) {
        if (!(scores.applyAsDouble("failover:outlasted") > 0)) {
            return;
        }
        if (FAULTS_WITHOUT_QUORUM.contains(params.getOrDefault("fault", ""))) {
            JsonEdits.addFinding(
                    findings,
                    "OUTAGE_OUTLASTS_FAULT",
                    "WARNING",
                    "no quorum",
                    "the unavailability is the duration of the fault plus the restart");
        } else {
            JsonEdits.addFinding(
                    findings,
                    "NO_FAILOVER",
                    "DISTORTION",
                    "no failover",
                    "no failover: an outage outlasted its fault, so the unavailability depends on the fault's duration");
        }
    }
}
