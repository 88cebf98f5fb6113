package io.fizeau.results.table;

import io.fizeau.results.compare.RunEvaluation;
import io.fizeau.results.compare.ScenarioMember;
import io.fizeau.results.document.LabeledText;
import io.fizeau.results.document.NumberFormats;
import io.fizeau.results.metric.ForkMetrics;
import io.fizeau.results.metric.RowMetrics;
import io.fizeau.results.run.ForkResult;
import io.fizeau.results.run.WorkloadLabel;
import io.fizeau.results.suite.Metrics;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** The responses of a server that got a fixed request, over all its rows. Immutable. */
record ResponseSummary(String name, List<ForkResult> blocks) {
    private static final double NOTABLE_SIZE_FACTOR = 2;
    private static final double STREAMED_FRACTION = 0.8;

    /** Returns a line for each server, and a note if their responses differ much in size. */
    static List<LabeledText> lines(final RunEvaluation evaluation) {
        final Map<String, List<ForkResult>> blocksByName = new LinkedHashMap<>();
        evaluation.scenarios().stream()
                .flatMap(scenario -> scenario.members().stream())
                .filter(member -> WorkloadLabel.isRequest(member.key().params()))
                .forEach(member -> blocksByName
                        .computeIfAbsent(member.name(), any -> new ArrayList<>())
                        .addAll(member.row().successfulForks()));
        final List<ResponseSummary> servers = blocksByName.entrySet().stream()
                .map(server -> new ResponseSummary(server.getKey(), server.getValue()))
                .filter(server -> server.total("requests") > 0)
                .toList();
        if (servers.isEmpty()) {
            return List.of();
        }
        return Stream.concat(
                        LabeledText.of("note", List.of(sizeNote(servers))),
                        LabeledText.of(
                                "responses",
                                servers.stream()
                                        .map(server -> server.text() + firstByteText(evaluation, server.name))
                                        .toList()))
                .toList();
    }

    /** Returns the time to the first byte in a server's first row, if the rest of a response comes much later. */
    private static String firstByteText(final RunEvaluation evaluation, final String name) {
        return evaluation.scenarios().stream()
                .flatMap(scenario -> scenario.members().stream())
                .filter(member -> member.name().equals(name))
                .map(ScenarioMember::row)
                .limit(1)
                .filter(row -> RowMetrics.value(row, Metrics.FIRST_BYTE).value()
                        < STREAMED_FRACTION * RowMetrics.value(row, Metrics.P50).value())
                .map(row -> "; first byte after "
                        + RowMetrics.value(row, Metrics.FIRST_BYTE).text())
                .findFirst()
                .orElse("");
    }

    private static String sizeNote(final List<ResponseSummary> servers) {
        final ResponseSummary smallest =
                Collections.min(servers, Comparator.comparingDouble(ResponseSummary::meanBytes));
        final ResponseSummary largest =
                Collections.max(servers, Comparator.comparingDouble(ResponseSummary::meanBytes));
        final double factor = largest.meanBytes() / smallest.meanBytes();
        return factor < NOTABLE_SIZE_FACTOR
                ? ""
                : "The responses of " + largest.name + " are " + NumberFormats.significant(factor)
                        + " times as large as those of " + smallest.name + "; --expect-body checks their content.";
    }

    private String text() {
        final long unanswered = total("unanswered");
        final long sent = total("requests") + unanswered;
        return name + ": " + NumberFormats.bytes(Math.round(meanBytes())) + " each, with headers; "
                + NumberFormats.pluralize(sent, "request")
                + (unanswered == 0 ? "" : ", " + unanswered + " unanswered")
                + ", " + NumberFormats.pluralize(total("reconnects"), "orderly reconnect");
    }

    private double meanBytes() {
        return (double) total("receivedBytes") / total("requests");
    }

    private long total(final String counter) {
        return Math.round(blocks.stream()
                .mapToDouble(block -> ForkMetrics.count(block, "transport:" + counter))
                .sum());
    }
}
