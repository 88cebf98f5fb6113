package io.fizeau.results.table;

import io.fizeau.results.compare.MetricComparison;
import io.fizeau.results.compare.NamedRun;
import io.fizeau.results.compare.ScenarioMember;
import io.fizeau.results.metric.MetricValue;
import io.fizeau.results.run.RowKey;
import io.fizeau.results.suite.Metric;
import io.fizeau.results.validity.Validity;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The table of one suite, with the matching rows of several runs aligned. Immutable.
 *
 * @param title the suite and all that its scenarios share; empty for the benchmarks of other projects.
 */
public record AlignedTable(Kind kind, String title, List<Section> sections) {
    /** What the lines of a table are. */
    public enum Kind {
        /** The rows of runs. */
        ROWS,
        /** The curves of sweeps, with their max sustainable rates. */
        MAX_RATES,
        /** The offered rates of sweeps, which were not interleaved and have no paired ratios. */
        SWEEP_STEPS
    }

    /**
     * One scenario.
     *
     * @param suite the label of the suite; empty for the benchmarks of other projects.
     * @param title the full title; may be empty.
     * @param heading what distinguishes the scenario within its table; may be empty.
     * @param metric the lead metric.
     */
    public record Section(String suite, String title, String heading, Metric metric, List<Line> lines) {}

    /**
     * One row.
     *
     * @param name unique within the section.
     * @param cells one for each run that has the row, in the order of the runs.
     */
    public record Line(String name, RowKey key, List<Cell> cells) {
        /** Returns the cells that have a paired ratio, or a reason why there is none. */
        public List<Cell> pairedCells() {
            return cells.stream().filter(cell -> cell.paired().isPresent()).toList();
        }
    }

    /**
     * The lead metric of a row in one run.
     *
     * @param member empty for the curve of a sweep.
     * @param paired the comparison with the row's baseline in the same run.
     * @param baseline the name of that baseline; empty if the row has none.
     * @param isBaseline whether another row of the run is compared with this one.
     * @param ratioToFirst the ratio to the value of the first run; NaN if there is none, or if a side has several runs.
     */
    public record Cell(
            NamedRun run,
            Optional<ScenarioMember> member,
            MetricValue value,
            Validity validity,
            Optional<MetricComparison> paired,
            String baseline,
            boolean isBaseline,
            double ratioToFirst) {}

    Stream<Line> lines() {
        return sections.stream().flatMap(section -> section.lines().stream());
    }

    Stream<Cell> cells() {
        return lines().flatMap(line -> line.cells().stream());
    }

    /** Returns the names of the rows that are the baseline of another row in any run. */
    List<String> baselines() {
        return cells().filter(cell -> cell.paired().isPresent())
                .map(Cell::baseline)
                .distinct()
                .toList();
    }
}
