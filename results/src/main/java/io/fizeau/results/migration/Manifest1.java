package io.fizeau.results.migration;

import java.util.Map;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** From {@code fizeau.manifest/1}, whose terms were not those of the field, and whose statuses were only sentences. */
final class Manifest1 implements RunStep {
    static final Renames LABELS = new Renames("""
            ^refused$ backPressured
            ^lateness\\b scheduleLag
            ^ledger:due$ messages:scheduled
            ^ledger:refused$ messages:backPressured
            ^ledger: messages:
            ^theory: model:
            ^hit.known\\b affected.traced
            ^hit.estimated\\b affected.estimated
            :share$ :fraction
            :memory.outside$ :memory.offHeap
            :resent$ :retransmitted
            :restored$ :recovered
            :requestsSent$ :naksSent
            :acknowledgementsSent$ :acksSent
            :beyondWindow$ :outOfWindow
            :refusedBySocket$ :socketBackPressured
            ^balancing:late$ balancing:scheduleLag
            ^blackout:lasted$ blackout:duration
            ^blackout:earlierRate$ blackout:priorRate
            ^codec:carry$ codec:transport
            ^codec:whole$ codec:roundTrip
            ^compression:computed$ compression:predictedBreakEven
            ^compression:single$ compression:latencyBreakEven
            ^failover:longest$ failover:maxGap
            """);

    static final Renames PARAMETERS = new Renames("^underWay$ inFlight");

    /** The changes of values, by the name of their parameter. */
    static final Map<String, Renames> VALUES = Map.of(
            "sends", new Renames("^gathered$ batched"),
            "codec", new Renames("^by-hand$ hand-written"),
            "fault", new Renames("^leader-cut-off$ leader-partitioned"));

    static final Renames BRACKET_STATES = new Renames("""
            ^NONE_HELD$ NONE_SUSTAINED
            ^DISPUTED$ INCONSISTENT
            """);

    private static final Renames FIELDS = new Renames("""
            ^leftOut$ skipped
            ^kit$ tck
            ^regime$ waitStrategy
            ^bare$ baseSpec
            ^edges$ brackets
            ^heldPerSecond$ sustainedPerSecond
            ^why$ reason
            """);

    private static final Renames NOTES = new Renames("""
            Driving$ Threading
            ^sweepWhy$ sweepReason
            ^sweepRateKept$ sweepRateAchieved
            [.]betweenMembers[.] .betweenNodes.
            [.]cutShort$ .reorderTimeouts
            [.]lostByList$ .lostByDropList
            [.]lateNs$ .delayErrorNs
            [.]maxLateNs$ .maxDelayErrorNs
            """);

    private static final Renames THREADING = new Renames("^own$ internal");

    private static final Renames SWEEP_OUTCOMES = new Renames("""
            ^holds$ pass
            ^fails$ fail
            ^unclear$ inconclusive
            ^lengthened$ extended
            """);

    @Override
    public Renames labels() {
        return LABELS;
    }

    @Override
    public void upgrade(final ObjectNode manifest) {
        JsonEdits.renameFields(manifest, FIELDS);
        manifest.path("transports").forEach(transport -> JsonEdits.renameFields(transport, FIELDS));
        manifest.path("skipped").forEach(transport -> JsonEdits.renameFields(transport, FIELDS));
        moveFloorToEnd(manifest.path("transports"));
        JsonEdits.renameFields(manifest.path("sweep"), FIELDS);
        for (final ObjectNode bracket : JsonEdits.objects(manifest.path("sweep").path("brackets"))) {
            JsonEdits.renameFields(bracket, FIELDS);
            JsonEdits.renameValue(bracket, "state", BRACKET_STATES);
            bracket.put("generatorLimited", bracket.path("reason").asString("").startsWith("the generator"));
            upgradeParams(bracket.path("params"));
        }
        JsonEdits.objects(manifest.path("forks")).forEach(Manifest1::upgradeFork);
    }

    /** The first transport is the baseline. In this version, it was the harness's own floor, which ran in fewer rounds. */
    private static void moveFloorToEnd(final JsonNode transports) {
        if (transports instanceof ArrayNode array
                && array.path(0).path("spec").asString("").equals("inproc")) {
            array.add(array.remove(0));
        }
    }

    private static void upgradeParams(final JsonNode params) {
        JsonEdits.renameFields(params, PARAMETERS);
        VALUES.forEach((name, values) -> JsonEdits.renameValue(params, name, values));
    }

    private static void upgradeFork(final ObjectNode fork) {
        upgradeParams(fork.path("params"));
        if (fork.path("notes") instanceof ObjectNode notes) {
            JsonEdits.renameFields(notes, NOTES);
            JsonEdits.renameValue(notes, "clientThreading", THREADING);
            JsonEdits.renameValue(notes, "serverThreading", THREADING);
            JsonEdits.renameValue(notes, "sweep", SWEEP_OUTCOMES);
            if (notes.has("link")) {
                notes.put("link.status", linkStatus(notes.path("link.verdict").asString("")));
            }
            // Only the loss suites had this parameter. The note also has the seed of the round.
            if (notes.has("impairment") && fork.path("params") instanceof ObjectNode params && !params.has("impair")) {
                params.put("impair", notes.path("impairment").asString("").replaceFirst(":seed=-?\\d+", ""));
            }
        }
        if (fork.path("benchmark").asString("").matches(".*[.](Balancing|Caching|Failover)Benchmark[.].*")) {
            JsonEdits.addFinding(
                    JsonEdits.findings(fork),
                    "STALLS_REMOVED",
                    "WARNING",
                    "stalls removed",
                    "the release that measured this row removed the host's stalls from its times");
        }
    }

    private static String linkStatus(final String verdict) {
        if (verdict.equals("ok")) {
            return "OK";
        }
        return verdict.startsWith("the delay ") ? "DELAY_INACCURATE" : "FAILED";
    }
}
