package io.fizeau.results.report;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.fizeau.results.compare.RunEvaluation;
import io.fizeau.results.compare.Scenario;
import io.fizeau.results.compare.ScenarioMember;
import io.fizeau.results.run.RunReader;
import io.fizeau.results.suite.SuiteDescriptor;
import io.fizeau.results.table.RunTable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Checks the report of every reference run, so that a suite is covered as soon as it has one. */
class ReferenceReportsTest {
    @ParameterizedTest
    @MethodSource("io.fizeau.results.StoredRuns#all")
    void shouldOpenWithEachSuitesConclusionAndAChart(final Path file) {
        final RunEvaluation evaluation = RunEvaluation.of(RunReader.read(file));
        final String html = RunReport.of(evaluation, "test").html();
        final String firstSection = html.substring(html.indexOf("<section"), html.indexOf("</section>"));

        if (evaluation.run().manifest().sweep().isPresent()) {
            assertThat(firstSection).containsSubsequence("max rate", "<figure");
            return;
        }
        final RunTable table = new RunTable(evaluation);
        final List<SuiteDescriptor> suites =
                evaluation.scenarios().stream().map(Scenario::suite).distinct().toList();
        final String[] parts = firstSection.split("<h3>", -1);
        assertThat(parts).hasSize(suites.size() + 1);
        for (int i = 0; i < suites.size(); i++) {
            assertThat(parts[i + 1])
                    .containsSubsequence(
                            HtmlText.escape(table.summary(suites.get(i)).get(0)), "<svg");
        }
        evaluation
                .scenarios()
                .forEach(scenario -> scenario.members().stream()
                        .flatMap(member -> evaluation.comparison(member, evaluation.leadMetric(scenario)).stream())
                        .filter(comparison -> comparison.verdict().isTested())
                        .forEach(comparison -> assertThat(firstSection)
                                .contains(comparison.ratioText() + " (" + comparison.intervalText() + ") "
                                        + comparison.verdictText())));
    }

    @ParameterizedTest
    @MethodSource("io.fizeau.results.StoredRuns#all")
    void shouldGiveEachRowOneColourAndDifferentRowsDifferentOnes(final Path file) throws IOException {
        checkRowColours(file);
    }

    /** Some runs have no line per row, so the test above would pass even if no report had any. */
    @Test
    void shouldColourTheRowsOfTheOverview() throws IOException {
        assertThat(checkRowColours(Path.of("reference/overview.zip"))).containsKeys("tcp-nio", "aeron-udp");
    }

    /** Returns the colour of each row that has a line in a chart. */
    private static Map<String, String> checkRowColours(final Path file) throws IOException {
        final RunEvaluation evaluation = RunEvaluation.of(RunReader.read(file));
        final Set<String> names = evaluation.scenarios().stream()
                .flatMap(scenario -> scenario.members().stream())
                .map(ScenarioMember::name)
                .collect(Collectors.toSet());
        final Map<String, String> colours = new HashMap<>();

        for (final JsonNode chart :
                RunReportTest.charts(RunReport.of(evaluation, "test").html())) {
            final List<String> chartColours = new ArrayList<>();
            for (final JsonNode line : chart.path("lines")) {
                final String name = line.path("name").asText().replace(" (INVALID)", "");
                final String colour = line.path("colour").asText();
                if (names.contains(name)) {
                    assertThat(colours.computeIfAbsent(name, key -> colour))
                            .as(name)
                            .isEqualTo(colour);
                    chartColours.add(colour);
                }
            }
            assertThat(chartColours).doesNotHaveDuplicates();
        }
        return colours;
    }
}
