package io.fizeau.validation;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.SerializationFeature;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.NullNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fizeau.results.cli.ExitStatus;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.StringJoiner;
import java.util.stream.Collectors;

/**
 * The printable outcomes of the self-tests. Immutable.
 *
 * @param hostMetadata the host metadata by name.
 * @param outcomes the outcomes in execution order.
 */
public record SelfTestReport(Map<String, String> hostMetadata, List<SelfTestOutcome> outcomes) {
    /** The version of the JSON format. */
    static final String SCHEMA = "fizeau.selftest/1";

    private static final ObjectMapper JSON = new ObjectMapper().enable(SerializationFeature.INDENT_OUTPUT);

    /** Copies the list. */
    public SelfTestReport {
        outcomes = List.copyOf(outcomes);
    }

    /** Returns the exit status: failed, invalid if the host was too noisy for an experiment, or else OK. */
    public int exitStatus() {
        if (count(SelfTestVerdict.FAILED) > 0) {
            return ExitStatus.FAILED;
        }
        return count(SelfTestVerdict.HOST_TOO_NOISY) > 0 ? ExitStatus.INVALID : ExitStatus.OK;
    }

    /** Returns a table of the outcomes, followed by the notes of those that are not OK. Ends with a line break. */
    public String text() {
        final List<List<String>> tableRows = new ArrayList<>();
        tableRows.add(List.of("experiment", "", "expected", "tolerance", "measured", "verdict"));
        String previousExperiment = "";
        for (final SelfTestOutcome outcome : outcomes) {
            tableRows.add(List.of(
                    outcome.experiment().equals(previousExperiment) ? "" : outcome.experiment(),
                    outcome.metric(),
                    outcome.expected(),
                    outcome.tolerance(),
                    outcome.measured(),
                    outcome.verdict().label()));
            previousExperiment = outcome.experiment();
        }
        final StringBuilder text = new StringBuilder();
        tableRows.forEach(row -> appendRow(text, row, tableRows));
        text.append('\n');
        notes().forEach(text::append);
        hostMetadata.forEach(
                (name, value) -> text.append(name).append(": ").append(value).append('\n'));
        return text.append(summary()).append('\n').toString();
    }

    /** Returns the report as JSON, with full-precision numbers and a final line break. */
    public String json() {
        final ObjectNode root = JsonNodeFactory.instance.objectNode();
        root.put("schema", SCHEMA);
        final ObjectNode host = root.putObject("machine");
        hostMetadata.forEach(host::put);
        root.put("ok", exitStatus() == ExitStatus.OK);
        final ArrayNode outcomeNodes = root.putArray("outcomes");
        outcomes.forEach(outcome -> outcomeNodes.add(json(outcome)));
        try {
            return JSON.writeValueAsString(root) + '\n';
        } catch (final JsonProcessingException e) {
            throw new IllegalStateException("a JSON tree is always serialisable", e);
        }
    }

    /** Returns the notes of the outcomes that are not OK. Identical notes of one self-test are merged. */
    private Collection<StringJoiner> notes() {
        final Map<String, StringJoiner> lines = new LinkedHashMap<>();
        for (final SelfTestOutcome outcome : outcomes) {
            if (outcome.verdict() != SelfTestVerdict.OK && !outcome.note().isEmpty()) {
                final String prefix = outcome.verdict().label() + " " + outcome.experiment() + ", ";
                lines.computeIfAbsent(
                                prefix + outcome.note(),
                                key -> new StringJoiner("; ", prefix, ": " + outcome.note() + '\n'))
                        .add(outcome.metric());
            }
        }
        return lines.values();
    }

    private String summary() {
        final String counts = Arrays.stream(SelfTestVerdict.values())
                .filter(verdict -> verdict != SelfTestVerdict.HOST_TOO_NOISY || count(verdict) > 0)
                .map(verdict -> count(verdict) + " " + verdict.label())
                .collect(Collectors.joining(", "));
        return switch (exitStatus()) {
            case ExitStatus.OK -> "The self-test passed: " + counts + '.';
            case ExitStatus.FAILED -> "The self-test failed: " + counts + '.';
            default -> "The self-test is undecided: " + counts + ". Repeat these with --only NAME on a quieter host.";
        };
    }

    private long count(final SelfTestVerdict verdict) {
        return outcomes.stream().filter(outcome -> outcome.verdict() == verdict).count();
    }

    private static void appendRow(
            final StringBuilder text, final List<String> row, final List<List<String>> tableRows) {
        final StringBuilder line = new StringBuilder();
        for (int column = 0; column < row.size(); column++) {
            final int index = column;
            final int width = tableRows.stream()
                    .mapToInt(otherRow -> otherRow.get(index).length())
                    .max()
                    .orElse(0);
            line.append(String.format(Locale.ROOT, "%-" + Math.max(1, width) + "s  ", row.get(column)));
        }
        text.append(line.toString().stripTrailing()).append('\n');
    }

    private static ObjectNode json(final SelfTestOutcome outcome) {
        final ObjectNode node = JSON.valueToTree(outcome);
        if (outcome.values() == null) {
            node.remove("values");
        } else {
            // JSON has no infinite numbers.
            node.get("values").properties().stream()
                    .filter(field -> field.getValue().isDouble()
                            && !Double.isFinite(field.getValue().doubleValue()))
                    .forEach(field -> field.setValue(NullNode.instance));
        }
        return node;
    }
}
