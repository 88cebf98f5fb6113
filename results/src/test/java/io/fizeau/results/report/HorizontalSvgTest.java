package io.fizeau.results.report;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class HorizontalSvgTest {
    @Test
    void shouldStackBarsUpToAReferenceLine() {
        final String svg = svg(
                false,
                new ChartSeries("own", "#000001", SeriesKind.BARS, List.of(ChartPoint.at(0, 25))),
                new ChartSeries("other", "#000002", SeriesKind.BARS, List.of(ChartPoint.at(0, 75))),
                new ChartSeries("link", "#000003", SeriesKind.REFERENCE, List.of(ChartPoint.at(0, 100))));

        final double[] own = firstNumbers(svg, "#000001");
        final double[] other = firstNumbers(svg, "#000002");
        assertThat(other[0]).isEqualTo(own[2]);
        assertThat(other[2] - other[0]).isCloseTo(3 * (own[2] - own[0]), within(3.0));
        assertThat(firstNumbers(svg, "#000003")[0]).isEqualTo(other[2]);
        assertThat(svg).containsSubsequence(">own<", ">other<", ">link<");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldSeparateTheMarksOfACategoryAndKeepLongHostileNotes(final boolean isNarrow) {
        final String note = "<b>".repeat(100);
        final String svg = svg(
                isNarrow,
                new ChartSeries(
                        "",
                        "#000001",
                        SeriesKind.POINTS,
                        List.of(ChartPoint.at(0.8, 1).withNote(note))),
                new ChartSeries("", "#000002", SeriesKind.POINTS, List.of(ChartPoint.at(1.2, Double.MAX_VALUE))));

        assertThat(firstNumbers(svg, "#000002")[1]).isGreaterThan(firstNumbers(svg, "#000001")[1] + 9);
        assertThat(svg).doesNotContain("<b>", "NaN");
        assertThat(svg.replaceAll("</text>\n<text[^>]*>", "")).contains(HtmlText.escape(note));
    }

    static Chart chart(final ChartSeries... series) {
        return new Chart(
                "test",
                "",
                "",
                new ChartAxis("", AxisUnit.NUMBER, AxisScale.NAMES),
                new ChartAxis("goodput", AxisUnit.MBIT, AxisScale.LINEAR),
                List.of("a", "b"),
                List.of(series));
    }

    private static String svg(final boolean isNarrow, final ChartSeries... series) {
        return new HorizontalSvg(isNarrow)
                .add("", List.of(chart(series).horizontal()))
                .element("");
    }

    /** Returns the start of the first path of a colour, and the argument of its first line. */
    private static double[] firstNumbers(final String svg, final String colour) {
        final Matcher path =
                Pattern.compile("d=\"M(\\d+) (\\d+)[Hhv](\\d+)[^>]*" + colour).matcher(svg);
        assertThat(path.find()).isTrue();
        return new double[] {
            Double.parseDouble(path.group(1)), Double.parseDouble(path.group(2)), Double.parseDouble(path.group(3))
        };
    }
}
