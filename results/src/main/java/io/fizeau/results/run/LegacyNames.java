package io.fizeau.results.run;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.StringJoiner;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Maps the names in runs of earlier builds to the current ones. The readers apply it, so no other code sees an old name.
 * Current names map to themselves. Stateless.
 */
final class LegacyNames {
    /** The manifest schema of the runs that use the old names. */
    static final String SCHEMA = "fizeau.manifest/1";

    /** In each old name, {@code ^} and {@code $} match the start and the end; all other characters are literal. */
    private static final List<Rename> RENAMES = List.of(
            new Rename(Kind.BENCHMARK, "ConnectionBenchmark.fannedOut", "ConnectionBenchmark.fanOut"),
            new Rename(Kind.BENCHMARK, "LayerBenchmark.bothEnds", "LayerBenchmark.encodeDecode"),
            new Rename(Kind.BENCHMARK, "LayerBenchmark.libraryBothEnds", "LayerBenchmark.libraryEncodeDecode"),
            new Rename(Kind.METRIC, "^rate$", "throughput"),
            new Rename(Kind.METRIC, "^refused$", "backPressured"),
            new Rename(Kind.METRIC, "^lateness", "scheduleLag"),
            new Rename(Kind.METRIC, "^ledger:due$", "messages:scheduled"),
            new Rename(Kind.METRIC, "^ledger:refused$", "messages:backPressured"),
            new Rename(Kind.METRIC, "^ledger:", "messages:"),
            new Rename(Kind.METRIC, "^theory:", "model:"),
            new Rename(Kind.METRIC, "^hit.known", "affected.traced"),
            new Rename(Kind.METRIC, "^hit.estimated", "affected.estimated"),
            new Rename(Kind.METRIC, "^undisturbed", "legacyCorrection"),
            new Rename(Kind.METRIC, "^stalls:own$", "stalls:background"),
            new Rename(Kind.METRIC, ":share$", ":fraction"),
            new Rename(Kind.METRIC, ":memory.outside$", ":memory.offHeap"),
            new Rename(Kind.METRIC, ":resent$", ":retransmitted"),
            new Rename(Kind.METRIC, ":restored$", ":recovered"),
            new Rename(Kind.METRIC, ":requestsSent$", ":naksSent"),
            new Rename(Kind.METRIC, ":acknowledgementsSent$", ":acksSent"),
            new Rename(Kind.METRIC, ":beyondWindow$", ":outOfWindow"),
            new Rename(Kind.METRIC, ":refusedBySocket$", ":socketBackPressured"),
            new Rename(Kind.METRIC, "^balancing:late$", "balancing:scheduleLag"),
            new Rename(Kind.METRIC, "^blackout:lasted$", "blackout:duration"),
            new Rename(Kind.METRIC, "^blackout:earlierRate$", "blackout:priorRate"),
            new Rename(Kind.METRIC, "^codec:carry$", "codec:transport"),
            new Rename(Kind.METRIC, "^codec:whole$", "codec:roundTrip"),
            new Rename(Kind.METRIC, "^compression:computed$", "compression:predictedBreakEven"),
            new Rename(Kind.METRIC, "^compression:single$", "compression:latencyBreakEven"),
            new Rename(Kind.METRIC, "^failover:longest$", "failover:maxGap"),
            new Rename(Kind.FIELD, "^leftOut$", "skipped"),
            new Rename(Kind.FIELD, "^kit$", "tck"),
            new Rename(Kind.FIELD, "^regime$", "waitStrategy"),
            new Rename(Kind.FIELD, "^competes$", "crossProcess"),
            new Rename(Kind.FIELD, "^bare$", "baseSpec"),
            new Rename(Kind.FIELD, "^edges$", "brackets"),
            new Rename(Kind.FIELD, "^heldPerSecond$", "sustainedPerSecond"),
            new Rename(Kind.FIELD, "^why$", "reason"),
            new Rename(Kind.FIELD, "^underWay$", "inFlight"),
            new Rename(Kind.FIELD, "^processorsApartNs$", "coreToCoreNs"),
            new Rename(Kind.FIELD, "^clientDriving$", "clientThreading"),
            new Rename(Kind.FIELD, "^serverDriving$", "serverThreading"),
            new Rename(Kind.FIELD, "^serverFigures$", "serverMetrics"),
            new Rename(Kind.FIELD, "^sweepWhy$", "sweepReason"),
            new Rename(Kind.FIELD, "^sweepRateKept$", "sweepRateAchieved"),
            new Rename(Kind.FIELD, ".betweenMembers.", ".betweenNodes."),
            new Rename(Kind.FIELD, ".cutShort$", ".reorderTimeouts"),
            new Rename(Kind.FIELD, ".lostByList$", ".lostByDropList"),
            new Rename(Kind.FIELD, ".lateNs$", ".delayErrorNs"),
            new Rename(Kind.FIELD, ".maxLateNs$", ".maxDelayErrorNs"),
            new Rename(Kind.SETTING, "^sends=gathered$", "sends=batched"),
            new Rename(Kind.SETTING, "^gatherBytes=", "batchBytes="),
            new Rename(Kind.SETTING, "^driving=own$", "threading=internal"),
            new Rename(Kind.SETTING, "^driving=", "threading="),
            new Rename(Kind.SETTING, "Threading=own$", "Threading=internal"),
            new Rename(Kind.SETTING, "^codec=by-hand$", "codec=hand-written"),
            new Rename(Kind.SETTING, "^fault=leader-cut-off$", "fault=leader-partitioned"),
            new Rename(Kind.SETTING, "^sweep=holds$", "sweep=pass"),
            new Rename(Kind.SETTING, "^sweep=fails$", "sweep=fail"),
            new Rename(Kind.SETTING, "^sweep=unclear$", "sweep=inconclusive"),
            new Rename(Kind.SETTING, "^sweep=lengthened$", "sweep=extended"),
            new Rename(Kind.SETTING, "^state=NONE_HELD$", "state=NONE_SUSTAINED"),
            new Rename(Kind.SETTING, "^state=DISPUTED$", "state=INCONSISTENT"),
            new Rename(Kind.SETTING, "^unit=share$", "unit=fraction"),
            new Rename(Kind.SETTING, "^better=LESS$", "better=LOWER"),
            new Rename(Kind.SETTING, "^better=MORE$", "better=HIGHER"),
            new Rename(Kind.SETTING, ":places=", ":distance="),
            new Rename(Kind.SETTING, ".places=", ".distance="),
            new Rename(Kind.AERON_OPTION, "^window=", "windowBytes="),
            new Rename(Kind.AERON_OPTION, "^socketBuffer=", "receiveBuffer="),
            new Rename(Kind.AERON_OPTION, "^term=", "termLength="),
            new Rename(Kind.AERON_OPTION, "^threading=invoker", "driverThreading=invoker"),
            new Rename(Kind.AERON_OPTION, "^threading=shared", "driverThreading=shared"),
            new Rename(Kind.AERON_OPTION, "^threading=dedicated", "driverThreading=dedicated"),
            new Rename(Kind.ARQ_OPTION, "^window=", "windowDatagrams="),
            new Rename(Kind.ARQ_OPTION, "^inFlight=", "cwndDatagrams="),
            new Rename(Kind.HTTP_OPTION, "^quiet=", "pollInterval="),
            new Rename(Kind.CIPHER_OPTION, "^openTimeout=", "handshakeTimeout="),
            new Rename(Kind.CLUSTER_OPTION, "^members=", "nodes="),
            new Rename(Kind.CLUSTER_OPTION, "^timeout=", "electionTimeout="),
            new Rename(Kind.CLUSTER_OPTION, "^election=", "electionQuorum="),
            new Rename(Kind.CLUSTER_OPTION, "^commit=", "commitQuorum="));

    /** Manifest fields that record what the user typed or the host reported. */
    private static final Set<String> VERBATIM = Set.of("label", "commandLine", "host", "jvm", "build");

    private static final Pattern SPEC_PART = Pattern.compile("(?<![a-z0-9-])([a-z][a-z0-9-]*+)\\?([^+ ]*+)");

    private LegacyNames() {}

    /** Returns the text with each old benchmark name replaced. */
    static String benchmark(final String text) {
        return Kind.BENCHMARK.apply(text);
    }

    /** Returns the current label of a secondary result or a histogram log. */
    static String metric(final String label) {
        return Kind.METRIC.apply(label);
    }

    /** Returns the parameters of a benchmark with current names and values, in the same order. */
    static Map<String, String> params(final Map<String, String> params) {
        final Map<String, String> current = new LinkedHashMap<>();
        params.forEach((name, value) -> current.put(Kind.FIELD.apply(name), value(Kind.FIELD.apply(name), value)));
        return current;
    }

    /** Returns the current value of a field or parameter, which may contain transport specs. */
    static String value(final String field, final String value) {
        return switch (field) {
            case "benchmark" -> benchmark(value);
            case "id" -> metric(value);
            default -> {
                final String renamed = Kind.SETTING.apply(field + '=' + value);
                yield specs(renamed.startsWith(field + '=') ? renamed.substring(field.length() + 1) : value);
            }
        };
    }

    /** Returns whether a manifest belongs to a run with the old names. */
    static boolean appliesTo(final JsonNode manifest) {
        return JsonFile.isVersionOf(JsonFile.text(manifest, "schema"), SCHEMA);
    }

    /** Renames the fields and values of an old manifest in place. Leaves a current one unchanged. */
    static void upgrade(final JsonNode manifest) {
        if (appliesTo(manifest)) {
            upgrade("", manifest);
        }
    }

    private static JsonNode upgrade(final String field, final JsonNode node) {
        if (VERBATIM.contains(field)) {
            return node;
        }
        if (node instanceof ObjectNode object) {
            final Map<String, JsonNode> fields = new LinkedHashMap<>();
            object.properties().forEach(entry -> {
                final String name = Kind.FIELD.apply(entry.getKey());
                fields.put(name, upgrade(name, entry.getValue()));
            });
            object.removeAll().setAll(fields);
        } else if (node instanceof ArrayNode array) {
            for (int i = 0; i < array.size(); i++) {
                array.set(i, upgrade(field, array.get(i)));
            }
        }
        return node.isTextual() ? TextNode.valueOf(value(field, node.textValue())) : node;
    }

    private static String specs(final String text) {
        if (text.indexOf('?') < 0) {
            return text;
        }
        return SPEC_PART.matcher(text).replaceAll(part -> {
            final String owner = part.group(1);
            final Kind kind = Stream.of(Kind.values())
                    .filter(each -> each.owners.contains(owner))
                    .findFirst()
                    .orElse(Kind.SETTING);
            final StringJoiner options = new StringJoiner("&", owner + '?', "");
            for (final String option : part.group(2).split("&", -1)) {
                options.add(Kind.SETTING.apply(kind.apply(option)));
            }
            return Matcher.quoteReplacement(options.toString());
        });
    }

    private enum Kind {
        BENCHMARK,
        METRIC,
        /** The name of a manifest field, a fork note or a benchmark parameter. */
        FIELD,
        /** A field or an option of any transport, as {@code name=value}. */
        SETTING,
        AERON_OPTION("aeron-udp", "aeron-ipc"),
        ARQ_OPTION("arq-stop-and-wait", "arq-go-back-n", "arq-selective", "arq-nak", "arq-fec"),
        HTTP_OPTION("http1", "http2"),
        CIPHER_OPTION("aes-gcm", "chacha20"),
        CLUSTER_OPTION("raft", "multi-paxos", "microraft", "copies");

        /** The names of the built-in transports and layers that have such options. */
        @SuppressWarnings("ImmutableEnumChecker")
        private final List<String> owners;

        Kind(final String... owners) {
            this.owners = List.of(owners);
        }

        /** Applies the renames of this kind in table order. */
        String apply(final String name) {
            String anchored = '^' + name + '$';
            for (final Rename rename : RENAMES) {
                if (rename.kind == this && anchored.contains(rename.oldName)) {
                    anchored = anchored.replace(rename.oldName, rename.anchoredNewName());
                }
            }
            return anchored.substring(1, anchored.length() - 1);
        }
    }

    private record Rename(Kind kind, String oldName, String newName) {
        String anchoredNewName() {
            return (oldName.startsWith("^") ? "^" : "") + newName + (oldName.endsWith("$") ? "$" : "");
        }
    }
}
