package io.fizeau.results.table;

import io.fizeau.results.compare.RunEvaluation;
import io.fizeau.results.compare.Scenario;
import io.fizeau.results.compare.ScenarioMember;
import io.fizeau.results.diagnosis.Bottleneck;
import io.fizeau.results.diagnosis.Counter;
import io.fizeau.results.diagnosis.Diagnosis;
import io.fizeau.results.document.LabeledText;
import io.fizeau.results.metric.MetricValue;
import io.fizeau.results.metric.RowMetrics;
import io.fizeau.results.run.ForkResult;
import io.fizeau.results.run.ForkSide;
import io.fizeau.results.run.LinkParameter;
import io.fizeau.results.run.Notes;
import io.fizeau.results.run.Row;
import io.fizeau.results.run.Run;
import io.fizeau.results.suite.Metrics;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Presents the effective settings and threads that transports reported. Stateless. */
final class TransportSettings {
    private static final List<ForkSide> SIDES = List.of(ForkSide.values());

    /** The share of the time per message from which unequal work of the harness distorts a ratio. */
    private static final double MIN_PAYLOAD_SHARE = 0.05;

    /** A changing host speed explains less than this factor between two calibrations. */
    private static final double MIN_PAYLOAD_FACTOR = 3;

    private TransportSettings() {}

    /** Returns the threading modes of the media drivers. */
    static List<LabeledText> drivers(final RunEvaluation evaluation) {
        final String drivers = evaluation.run().rows().stream()
                .flatMap(row -> row.successfulForks().stream()
                        .filter(fork -> !fork.note(Notes.DRIVER.client()).isEmpty())
                        .map(fork -> (row.key().variant().isEmpty()
                                        ? evaluation
                                                .run()
                                                .transportName(row.key().transport())
                                        : row.key().variant())
                                + ": " + describeDriver(fork)))
                .distinct()
                .sorted()
                .collect(Collectors.joining("; "));
        final List<LabeledText> lines = new ArrayList<>();
        if (!drivers.isEmpty()) {
            lines.add(new LabeledText("driver", "Threading mode of the Aeron media driver for " + drivers + '.'));
        }
        return lines;
    }

    /** Returns the versions of managed processes, and a warning for each scenario whose rows differ in batch size. */
    static List<LabeledText> notes(final RunEvaluation evaluation) {
        final List<LabeledText> lines = new ArrayList<>();
        final String versions = evaluation.scenarios().stream()
                .flatMap(scenario -> scenario.members().stream())
                .flatMap(member -> member.row().successfulForks().stream()
                        .map(fork -> fork.note(Notes.PROCESS_VERSION))
                        .filter(version -> !version.isEmpty())
                        .map(version -> member.name() + " ran version " + version))
                .distinct()
                .collect(Collectors.joining("; "));
        LabeledText.of("process", List.of(versions)).forEach(lines::add);
        LabeledText.of(
                        "note",
                        evaluation.scenarios().stream()
                                .filter(scenario -> scenario.members().size() > 1
                                        && scenario.members().stream()
                                                .flatMap(member -> Diagnosis.of(member.row(), Metrics.P50).stream())
                                                .anyMatch(diagnosis -> diagnosis.bottleneck() == Bottleneck.CLIENT))
                                .map(scenario -> scenario.suite().title()
                                        + ": the client is a limit, so the servers may differ more than this shows.")
                                .distinct()
                                .toList())
                .forEach(lines::add);
        lines.addAll(ResponseSummary.lines(evaluation));
        evaluation.scenarios().stream()
                .filter(scenario -> scenario.suite().metrics().contains(Metrics.BATCH_SIZE))
                .flatMap(scenario -> Stream.concat(
                        batchSizeWarning(evaluation, scenario).stream(), payloadWarnings(evaluation.run(), scenario)))
                .distinct()
                .forEach(lines::add);
        return lines;
    }

    /** Reports each row that pays for a new payload per message, beside one that repeats its payload. */
    private static Stream<LabeledText> payloadWarnings(final Run run, final Scenario scenario) {
        final double minNs = scenario.members().stream()
                .mapToDouble(member -> counter(member, Counter.HARNESS_TIME))
                .filter(Double::isFinite)
                .min()
                .orElse(Double.NaN);
        return scenario.members().stream().flatMap(member -> {
            final double harnessNs = counter(member, Counter.HARNESS_TIME);
            final double share = (harnessNs - minNs) / counter(member, Counter.MESSAGE_INTERVAL);
            return harnessNs >= MIN_PAYLOAD_FACTOR * minNs
                            && share >= MIN_PAYLOAD_SHARE
                            && run.transport(member.row().key())
                                    .filter(transport -> !transport.guarantees().contains("uncompressed"))
                                    .isPresent()
                    ? Stream.of(new LabeledText(
                            "payload",
                            member.name() + " may compress, so Fizeau rewrites each payload, which takes "
                                    + Math.round(100 * share) + "% of its time per message."))
                    : Stream.empty();
        });
    }

    private static double counter(final ScenarioMember member, final Counter counter) {
        return RowMetrics.value(member.row(), counter.metric()).value();
    }

    private static Optional<LabeledText> batchSizeWarning(final RunEvaluation evaluation, final Scenario scenario) {
        final Map<String, String> sizes = new LinkedHashMap<>();
        for (final ScenarioMember member : scenario.members()) {
            final MetricValue size = evaluation.value(member, Metrics.BATCH_SIZE);
            if (size.isPresent()) {
                sizes.put(member.name(), size.text());
            }
        }
        return Set.copyOf(sizes.values()).size() < 2 || isLimitedByLink(scenario)
                ? Optional.empty()
                : Optional.of(
                        new LabeledText(
                                "batch",
                                "Throughput was measured at different batch sizes: "
                                        + sizes.entrySet().stream()
                                                .map(size -> size.getKey() + ' ' + size.getValue())
                                                .collect(Collectors.joining(", "))
                                        + ". For a fair comparison, batchBytes and the message size must not exceed the smallest."));
    }

    /** Returns whether a scenario has a link, and no row's rate depends on the cost of a write. */
    private static boolean isLimitedByLink(final Scenario scenario) {
        return scenario.key().params().containsKey(LinkParameter.NAME)
                && scenario.members().stream()
                        .flatMap(member -> Diagnosis.of(member.row()).stream())
                        .map(Diagnosis::bottleneck)
                        .noneMatch(Set.of(Bottleneck.SYSTEM_CALLS, Bottleneck.SENDER, Bottleneck.RECEIVER)::contains);
    }

    /** Returns the settings and threads of client and server, once for each distinct value among a row's forks. */
    static Stream<LabeledText> details(final Row row) {
        return SIDES.stream()
                .flatMap(side -> row.successfulForks().stream()
                        .filter(fork -> !fork.note(Notes.SETTINGS.of(side)).isEmpty())
                        .map(fork -> new LabeledText(
                                side.label(),
                                fork.note(Notes.SETTINGS.of(side))
                                                .replaceAll("[?&]", " ")
                                                .replace("+", " +") + "; transport threads: "
                                        + fork.note(Notes.TRANSPORT_THREADS.of(side)))))
                .distinct();
    }

    private static String describeDriver(final ForkResult fork) {
        final String client = fork.note(Notes.DRIVER.client());
        final String server = fork.note(Notes.DRIVER.server());
        final boolean isPinned = SIDES.stream()
                .allMatch(side -> fork.note(Notes.DRIVER_UNPINNED.of(side)).isEmpty());
        return (server.isEmpty() || server.equals(client) ? client : "client " + client + ", server " + server)
                + (isPinned ? "" : " (threads not pinned)");
    }
}
