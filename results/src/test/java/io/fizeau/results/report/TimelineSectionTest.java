package io.fizeau.results.report;

import static org.assertj.core.api.Assertions.assertThat;

import io.fizeau.results.run.DisturbanceKind;
import io.fizeau.results.run.TimelineBin;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class TimelineSectionTest {
    @Test
    void shouldKeepSpikesAndDisturbancesAfterAGapWhenItMergesBins() {
        final List<TimelineBin> bins = IntStream.range(0, 3000)
                .mapToObj(i -> i == 1505
                        ? new TimelineBin(
                                3_505_000,
                                1000,
                                1,
                                10_000,
                                7_000_000,
                                Map.of(DisturbanceKind.SERVER_GC, List.of(1_000L, 6_000_000L)))
                        : new TimelineBin(1000L * i + (i > 1505 ? 2_000_000 : 0), 1000, 1, 10_000, 20_000, Map.of()))
                .toList();

        final List<ChartSeries> series = TimelineSection.chart("", "", bins, "#000000", ChartPoint.NO_ROW)
                .series();

        assertThat(series).extracting(ChartSeries::name).containsExactly("max", "mean", "server GC pause");
        assertThat(series.get(0).points()).hasSizeLessThanOrEqualTo(301).contains(ChartPoint.at(3.505, 7e6));
        assertThat(series.get(2).points()).containsExactly(ChartPoint.at(3.505, 6e6));
    }

    @Test
    void shouldBreakTheLineAtAGapAndShadeAFault() {
        final List<ChartSeries> series = TimelineSection.chart(
                        "",
                        "",
                        List.of(
                                new TimelineBin(0, 1000, 1, 5, 5, Map.of(DisturbanceKind.FAULT, List.of(250_000_000L))),
                                new TimelineBin(500_000, 1000, 1, 5, 5, Map.of())),
                        "#000000",
                        ChartPoint.NO_ROW)
                .series();

        assertThat(series.get(0).points())
                .map(point -> Double.isFinite(point.y()))
                .containsExactly(true, false, true);
        assertThat(series.get(2).points()).map(ChartPoint::x).containsExactly(0.0, 0.25);
    }
}
