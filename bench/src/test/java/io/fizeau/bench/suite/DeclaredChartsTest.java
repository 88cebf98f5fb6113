package io.fizeau.bench.suite;

import static org.assertj.core.api.Assertions.assertThat;

import io.fizeau.results.run.LinkParameter;
import io.fizeau.results.suite.ChartForm;
import io.fizeau.results.suite.ChartMetric;
import io.fizeau.results.suite.Metric;
import io.fizeau.results.suite.SuiteChart;
import io.fizeau.results.suite.SuiteDescriptor;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class DeclaredChartsTest {
    static List<SuiteDescriptor> suitesWithCharts() {
        return BuiltInSuites.all().stream()
                .map(Suite::descriptor)
                .filter(suite -> !suite.charts().isEmpty())
                .toList();
    }

    /** The duration of an event is no column. {@code SuiteChartsTest} finds it in the stored runs. */
    @ParameterizedTest
    @MethodSource("suitesWithCharts")
    void shouldChartOnlyTheMetricsOfItsTables(SuiteDescriptor suite) {
        assertThat(suite.charts())
                .filteredOn(chart -> chart.form() != ChartForm.EVENT)
                .allSatisfy(chart -> assertThat(suite.metrics()).containsAll(metrics(chart)));
    }

    @ParameterizedTest
    @MethodSource("suitesWithCharts")
    void shouldChartOnlyTheParametersThatSeparateItsScenarios(SuiteDescriptor suite) {
        BenchmarkCatalog catalog = BenchmarkCatalog.installed();
        List<String> parameters = suite.charts().stream()
                .map(SuiteChart::parameter)
                .filter(parameter -> !parameter.isEmpty())
                .toList();

        for (String parameter : parameters) {
            assertThat(catalog.find(suite.benchmark()))
                    .allSatisfy(benchmark -> assertThat(catalog.params(benchmark))
                            .containsKey(parameter.equals(LinkParameter.QUEUE) ? LinkParameter.NAME : parameter));
            assertThat(parameter).isNotEqualTo(suite.comparedParameter()).isNotIn(suite.qualifiers());
        }
    }

    private static List<Metric> metrics(SuiteChart chart) {
        return Stream.concat(
                        Stream.concat(chart.metrics().stream(), Stream.ofNullable(chart.note()))
                                .map(ChartMetric::metric),
                        Stream.ofNullable(chart.model()))
                .toList();
    }
}
