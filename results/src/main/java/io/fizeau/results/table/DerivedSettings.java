package io.fizeau.results.table;

import io.fizeau.results.compare.RunEvaluation;
import io.fizeau.results.compare.Scenario;
import io.fizeau.results.compare.ScenarioMember;
import io.fizeau.results.document.LabeledText;
import io.fizeau.results.document.Phrases;
import io.fizeau.results.run.ForkResult;
import io.fizeau.results.run.Notes;
import io.fizeau.results.run.Row;
import io.fizeau.results.run.Run;
import io.fizeau.results.run.TransportParameter;
import io.fizeau.results.run.Variant;
import io.fizeau.results.run.WorkloadLabel;
import io.fizeau.results.suite.SuiteDescriptor;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Shows how the rows of a run were configured beyond what their names say. Stateless. */
final class DerivedSettings {
    private DerivedSettings() {}

    /** Returns a line for each suite in which an option is neither in a row's spec nor at its listed default. */
    static Stream<LabeledText> lines(final Run run) {
        final Map<String, Map<String, Map<String, Set<String>>>> bySuite = new TreeMap<>();
        for (final Row row : run.rows()) {
            for (final ForkResult fork : row.forks()) {
                final Map<String, Set<String>> valuesByOption = bySuite.computeIfAbsent(
                                row.suite()
                                        .map(SuiteDescriptor::label)
                                        .orElse(row.key().simpleName()),
                                any -> new LinkedHashMap<>())
                        .computeIfAbsent(
                                row.key().variant().isEmpty()
                                        ? run.transportName(row.key().transport())
                                        : row.key().variant(),
                                any -> new LinkedHashMap<>());
                final Map<String, String> derived = of(row, fork);
                if (WorkloadLabel.isRequest(row.key().params())) {
                    derived.remove("wait"); // a detail of the client, which is not under test
                }
                derived.forEach((name, value) -> valuesByOption
                        .computeIfAbsent(name, any -> new LinkedHashSet<>())
                        .add(value));
            }
        }
        return LabeledText.of(
                "settings",
                bySuite.entrySet().stream()
                        .map(suite -> describe(suite.getKey(), suite.getValue()))
                        .toList());
    }

    /** Returns the options of a fork's transport that are neither in its row's spec nor at their listed defaults. */
    static Map<String, String> of(final Row row, final ForkResult fork) {
        final Map<String, String> derived = new TreeMap<>(
                TransportParameter.parse(fork.note(Notes.SETTINGS.client())).options());
        derived.keySet()
                .retainAll(List.of(fork.note(Notes.NON_DEFAULT_OPTIONS.client()).split(",", -1)));
        derived.keySet()
                .removeAll(TransportParameter.parse(row.key().transport())
                        .options()
                        .keySet());
        return derived;
    }

    /** States first what all rows share. */
    private static String describe(final String suite, final Map<String, Map<String, Set<String>>> byRow) {
        final Map<String, Set<String>> shared =
                new LinkedHashMap<>(byRow.values().iterator().next());
        byRow.values().forEach(options -> shared.entrySet().retainAll(options.entrySet()));
        final List<String> parts = new ArrayList<>(List.of(text(shared)));
        byRow.forEach((name, options) -> {
            options.keySet().removeAll(shared.keySet());
            parts.add(options.isEmpty() ? "" : name + ": " + text(options));
        });
        final String text = Phrases.joinNonEmpty("; ", parts.toArray(String[]::new));
        return text.isEmpty() ? "" : suite + ": " + text;
    }

    private static String text(final Map<String, Set<String>> options) {
        return options.entrySet().stream()
                .map(option -> option.getKey() + '=' + String.join(",", option.getValue()))
                .collect(Collectors.joining(" "));
    }

    /** Returns a sentence for each group of compared rows whose specs differ, but not their effective settings. */
    static List<String> identicalRows(final RunEvaluation evaluation) {
        final Set<String> sentences = new LinkedHashSet<>();
        for (final Scenario scenario : evaluation.scenarios()) {
            final Map<Object, List<ScenarioMember>> byConfiguration = scenario.members().stream()
                    .filter(member -> member.row().successfulForks().stream()
                            .anyMatch(
                                    fork -> !fork.note(Notes.SETTINGS.client()).isEmpty()))
                    .collect(Collectors.groupingBy(
                            member -> configuration(evaluation.run(), member.row()),
                            LinkedHashMap::new,
                            Collectors.toList()));
            for (final List<ScenarioMember> members : byConfiguration.values()) {
                if (members.stream()
                                .map(member -> member.key().transport())
                                .distinct()
                                .count()
                        > 1) {
                    sentences.add(members.stream().map(ScenarioMember::name).collect(Collectors.joining(" and "))
                            + " have equal effective settings (" + scenario.fullTitle() + "): this is an A/A test.");
                }
            }
        }
        return List.copyOf(sentences);
    }

    private static Object configuration(final Run run, final Row row) {
        final Map<String, String> params = new HashMap<>(row.key().params());
        params.keySet().removeAll(List.of(SuiteDescriptor.TRANSPORT, Variant.PARAMETER));
        final ForkResult fork = row.successfulForks().get(0);
        // The settings of a cluster's client end below the consensus protocol.
        final List<String> furtherLayers = Stream.of(row.key().transport().split("\\+", -1))
                .skip(fork.note(Notes.SETTINGS.client()).split("\\+", -1).length)
                .toList();
        return List.of(
                params,
                furtherLayers,
                fork.note(Notes.SETTINGS.client()),
                fork.note(Notes.SETTINGS.server()),
                run.manifest()
                        .comparison()
                        .variant(row.key().variant())
                        .map(variant -> List.of(variant.codeHash(), variant.java(), variant.jvmArgs())));
    }
}
