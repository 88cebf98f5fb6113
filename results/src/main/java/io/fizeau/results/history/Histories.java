package io.fizeau.results.history;

import io.fizeau.results.document.CommandOutput;
import io.fizeau.results.document.CsvRecords;
import io.fizeau.results.document.Document;
import io.fizeau.results.document.Fields;
import io.fizeau.results.run.RunReader;
import io.fizeau.results.run.ShortNames;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntConsumer;

/**
 * The time series of metrics over many runs.
 *
 * @param rows the histories, in order of first occurrence.
 * @param problems one message for each input that is unreadable or incompatible with the others.
 * @param notices informational messages that do not imply missing data.
 */
public record Histories(List<History> rows, List<String> problems, List<String> notices) implements CommandOutput {
    private static final String CSV_HEADER =
            "benchmark,variant,variant_definition,transport,message_bytes,rate,impair,network,params,metric,unit,"
                    + "better,run,label,started_at,commit,value,low,high,forks,uncertain,valid,findings,reasons,warnings,machine_changes,"
                    + "change_p,change_before,change_after,change_ratio,change_machine,benchmark_full,basis";

    /**
     * Reads the histories of the given runs. Duplicate runs count once. An unreadable run is reported as a problem and
     * skipped.
     *
     * @param locations run folders or JMH JSON files, in any order. One run is in memory at a time.
     * @param progress receives the number of runs read so far.
     */
    public static Histories read(final List<Path> locations, final HistoryOptions options, final IntConsumer progress) {
        final HistoryCollector collector = new HistoryCollector(options, ShortNames.ofFiles(locations));
        RunReader.readEach(locations, collector::add, collector::onReadError, progress);
        return of(collector);
    }

    /** Finishes a collector that has received all runs. */
    static Histories of(final HistoryCollector collector) {
        final List<History> rows = collector.finish();
        return new Histories(rows, collector.problems(), collector.notices());
    }

    @Override
    public Document document(final boolean isAbridged) {
        return HistoryDocument.of(rows, isAbridged);
    }

    @Override
    public Fields data() {
        return new Fields()
                .with("schema", "fizeau.history/1")
                .with("rows", rows.stream().map(Histories::data).toList())
                .with("problems", problems)
                .with("notices", notices);
    }

    private static Fields data(final History history) {
        return new Fields()
                .with("benchmark", history.row().benchmark())
                .with("params", history.row().params())
                .with(fields(history.scenario()))
                .with(history.rowMetric().fields())
                .with("points", history.points().stream().map(Histories::data).toList())
                .with(
                        "changes",
                        history.changes().stream()
                                .map(change -> data(history, change))
                                .toList())
                .with("notes", history.warnings());
    }

    private static Fields fields(final HistoryScenario scenario) {
        return new Fields()
                .with("variant", scenario.row().variant())
                .with("variantDefinition", scenario.variantDefinition())
                .with("network", scenario.network());
    }

    private static Fields data(final HistoryPoint point) {
        return new Fields()
                .with("run", point.run())
                .with("label", point.label())
                .with("startedAt", point.startedAt())
                .with("commit", point.commit())
                .with("value", point.value().value())
                .with("min", point.value().forks().min())
                .with("max", point.value().forks().max())
                .with("forks", point.value().forks().count())
                .with("uncertain", point.value().forks().uncertainCount())
                .with(point.validity().fields())
                .with("machineChanges", point.hostChanges());
    }

    private static Fields data(final History history, final ChangePoint change) {
        return new Fields()
                .with("point", change.pointIndex())
                .with("run", history.points().get(change.pointIndex()).run())
                .with("pValue", change.pValue())
                .with("before", change.medianBefore())
                .with("after", change.medianAfter())
                .with("ratio", change.ratio())
                .with("verdict", HistoryDocument.changeLabel(change, history.rowMetric()))
                .with("machineChanges", change.hostChanges());
    }

    @Override
    public CsvRecords records() {
        final List<Fields> records = new ArrayList<>();
        for (final History history : rows) {
            for (int i = 0; i < history.points().size(); i++) {
                records.add(record(history, i));
            }
        }
        return new CsvRecords(CSV_HEADER, records);
    }

    private static Fields record(final History history, final int index) {
        final HistoryPoint point = history.points().get(index);
        final Fields fields = data(point)
                .withCsvNames()
                .with(point.validity().columns())
                .with(history.row().columns())
                .with(fields(history.scenario()).withCsvNames())
                .with("params", history.row().paramText())
                .with(history.rowMetric().fields())
                .with("low", point.value().forks().min())
                .with("high", point.value().forks().max());
        history.changes().stream()
                .filter(change -> change.pointIndex() == index)
                .findFirst()
                .ifPresent(change -> fields.with("change_p", change.pValue())
                        .with("change_before", change.medianBefore())
                        .with("change_after", change.medianAfter())
                        .with("change_ratio", change.ratio())
                        .with("change_machine", change.hostChanges()));
        return fields;
    }
}
