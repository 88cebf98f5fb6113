package io.fizeau.bench.coordinator.runner;

import io.fizeau.bench.coordinator.runfolder.JmhJson;
import io.fizeau.bench.engine.ForkOutcome;
import io.fizeau.bench.engine.PlannedRow;
import io.fizeau.bench.suite.Suites;
import io.fizeau.results.run.ForkFinding;
import io.fizeau.results.run.Notes;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.openjdk.jmh.results.RunResult;
import org.openjdk.jmh.runner.options.Options;
import org.openjdk.jmh.runner.options.OptionsBuilder;
import org.openjdk.jmh.runner.options.TimeValue;

/**
 * A fork that measures one or more rows in turn; see {@link io.fizeau.bench.suite.Suite#sharedForkParameter}. Immutable.
 *
 * @param rows one row for each part of the fork.
 */
record SharedFork(List<PlannedRow> rows) {
    /** Returns the options of the fork, given those for its first row alone. */
    Options options(final Options ofFirstRow) {
        if (rows.size() == 1) {
            return ofFirstRow;
        }
        // The first iteration of a later part includes its warm-up.
        final long timeoutMs = toMs(ofFirstRow.getTimeout().get())
                + ofFirstRow.getWarmupIterations().get()
                        * toMs(ofFirstRow.getWarmupTime().get());
        return new OptionsBuilder()
                .parent(ofFirstRow)
                .param(parameter(), values())
                .measurementIterations(
                        rows.size() * ofFirstRow.getMeasurementIterations().get())
                .timeout(TimeValue.milliseconds(timeoutMs))
                .build();
    }

    private static long toMs(final TimeValue time) {
        return time.getTimeUnit().toMillis(time.getTime());
    }

    /**
     * Gives each row its iterations, its findings and an equal part of the fork's time. A failure is that of the last part
     * that began, and the other rows get no outcome.
     *
     * @param partFindings the findings of each part that began.
     */
    Map<PlannedRow, ForkOutcome> split(final ForkOutcome fork, final List<List<ForkFinding>> partFindings) {
        final RunResult result = fork.result();
        if (result == null || rows.size() == 1) {
            final int part = Math.max(0, partFindings.size() - 1);
            return Map.of(
                    rows.get(part),
                    fork.withFindings(findings(fork, partFindings, part)).withFiles(files(fork, part)));
        }
        final Duration partTime =
                Duration.between(fork.startedAt(), fork.endedAt()).dividedBy(rows.size());
        final Map<PlannedRow, ForkOutcome> outcomes = new HashMap<>();
        for (int part = 0; part < rows.size(); part++) {
            final ForkOutcome outcome = new ForkOutcome(
                    JmhJson.part(result, part, rows.size(), Map.of(parameter(), value(rows.get(part)))),
                    "",
                    fork.notes(),
                    findings(fork, partFindings, part),
                    fork.serverMetadata(),
                    files(fork, part),
                    fork.startedAt().plus(partTime.multipliedBy(part)),
                    fork.startedAt().plus(partTime.multipliedBy(part + 1L)));
            outcomes.put(rows.get(part), outcome.withNotes(Map.of(Notes.SHARED_FORK, values())));
        }
        return outcomes;
    }

    private static List<Path> files(final ForkOutcome fork, final int part) {
        return fork.files().stream()
                .filter(file -> String.valueOf(file.getFileName()).startsWith(part + "-"))
                .toList();
    }

    private static List<ForkFinding> findings(
            final ForkOutcome fork, final List<List<ForkFinding>> partFindings, final int part) {
        final List<ForkFinding> findings = new ArrayList<>(fork.findings());
        if (part < partFindings.size()) {
            findings.addAll(partFindings.get(part));
        }
        return findings;
    }

    private String parameter() {
        return Suites.forPlanning(rows.get(0).benchmark()).sharedForkParameter().orElseThrow();
    }

    private String value(final PlannedRow row) {
        return row.params().getOrDefault(parameter(), "");
    }

    private String values() {
        return rows.stream().map(this::value).collect(Collectors.joining(","));
    }

    /** Returns a name for the fork's packet capture. */
    String name() {
        return rows.size() == 1 ? rows.get(0).toString() : rows.get(0).name() + ' ' + values();
    }
}
