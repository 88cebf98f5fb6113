package io.fizeau.results.history;

import io.fizeau.results.document.Answer;
import io.fizeau.results.document.Answer.Records;
import io.fizeau.results.document.Document;
import io.fizeau.results.document.Fields;
import io.fizeau.results.history.History.ChangePoint;
import io.fizeau.results.history.History.HistoryPoint;
import io.fizeau.results.run.RowKey;
import io.fizeau.results.run.Run;
import io.fizeau.results.run.RunReader;
import io.fizeau.results.run.ShortNames;
import io.fizeau.results.stats.EDivisive.ChangeSettings;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.IntConsumer;

/**
 * A measure over many runs, for each row that has it.
 *
 * @param rows in the order in which they first ran.
 * @param problems what the histories lack: what could not be read or does not belong to the others, one line each.
 * @param notices what else a reader should know of the runs, one line each; nothing is missing for it.
 */
public record Histories(List<History> rows, List<String> problems, List<String> notices) implements Answer {
    private static final String CSV_HEADER =
            "benchmark,variant,variant_definition,transport,message_bytes,rate,impair,network,params,metric,unit,"
                    + "better,run,label,started_at,commit,value,low,high,forks,uncertain,valid,findings,reasons,warnings,machine_changes,"
                    + "change_p,change_before,change_after,change_ratio,change_machine,benchmark_full,basis";

    /**
     * {@return the histories of the rows of these runs} A run that is there twice counts once. What cannot be read is a problem and no end.
     *
     * @param locations run folders or JMH JSON files, in any order. One run is in memory at a time.
     * @param options which rows and what of them.
     * @param progress is told how many are read.
     */
    public static Histories read(final List<Path> locations, final HistoryOptions options, final IntConsumer progress) {
        final HistoryCollector collector = new HistoryCollector(options, ShortNames.ofFiles(locations));
        RunReader.readEach(locations, collector::add, collector::unreadable, progress);
        return collector.histories();
    }

    @Override
    public Document document(final boolean isShort) {
        return HistoryDocument.of(this, isShort);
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
                .with(history.measure().fields())
                .with("points", history.points().stream().map(Histories::data).toList())
                .with(
                        "changes",
                        history.changes().stream()
                                .map(change -> data(history, change))
                                .toList())
                .with("notes", history.remarks());
    }

    private static Fields fields(final History.Scenario scenario) {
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
                .with("uncertain", point.value().forks().uncertain())
                .with(point.validity().fields())
                .with("machineChanges", point.machineChanges());
    }

    private static Fields data(final History history, final ChangePoint change) {
        return new Fields()
                .with("point", change.point())
                .with("run", history.points().get(change.point()).run())
                .with("pValue", change.pValue())
                .with("before", change.before())
                .with("after", change.after())
                .with("ratio", change.ratio())
                .with("verdict", HistoryDocument.word(change, history.measure()))
                .with("machineChanges", change.machineChanges());
    }

    @Override
    public Records records() {
        final List<Fields> records = new ArrayList<>();
        for (final History history : rows) {
            for (int i = 0; i < history.points().size(); i++) {
                records.add(record(history, i));
            }
        }
        return new Records(CSV_HEADER, records);
    }

    private static Fields record(final History history, final int index) {
        final HistoryPoint point = history.points().get(index);
        final Fields fields = data(point)
                .columns()
                .with(point.validity().columns())
                .with(history.row().columns())
                .with(fields(history.scenario()).columns())
                .with("params", history.row().paramText())
                .with(history.measure().fields())
                .with("low", point.value().forks().min())
                .with("high", point.value().forks().max());
        history.changes().stream()
                .filter(change -> change.point() == index)
                .findFirst()
                .ifPresent(change -> fields.with("change_p", change.pValue())
                        .with("change_before", change.before())
                        .with("change_after", change.after())
                        .with("change_ratio", change.ratio())
                        .with("change_machine", change.machineChanges()));
        return fields;
    }

    /**
     * Which rows of which runs, and which of their measures. What is empty leaves the choice open.
     *
     * @param metric the id of a metric; empty for the primary metrics of each row's suite.
     * @param benchmark part of {@code Class.method}, in any case.
     * @param transport a spec string, or a transport's name, which stands for all its specs.
     * @param params values that parameters of the row have.
     * @param label of the run.
     * @param change how changes are looked for.
     */
    public record HistoryOptions(
            String metric,
            String benchmark,
            String transport,
            Map<String, String> params,
            String label,
            ChangeSettings change) {
        /**
         * {@return this measure of all rows of all runs}
         *
         * @param metric the id of a metric; empty for the primary metrics of each row's suite.
         */
        public static HistoryOptions of(final String metric) {
            return new HistoryOptions(metric, "", "", Map.of(), "", ChangeSettings.STANDARD);
        }

        boolean isMeant(final Run run) {
            return label.isEmpty() || run.manifest().label().equals(label);
        }

        boolean isMeant(final RowKey key) {
            return key.simpleName().toLowerCase(Locale.ROOT).contains(benchmark.toLowerCase(Locale.ROOT))
                    && isMeant(key.transport())
                    && params.entrySet().stream()
                            .allMatch(e -> key.param(e.getKey()).equals(e.getValue()));
        }

        private boolean isMeant(final String spec) {
            return transport.isEmpty()
                    || spec.equals(transport)
                    || spec.startsWith(transport + '?')
                    || spec.startsWith(transport + '+');
        }
    }
}
