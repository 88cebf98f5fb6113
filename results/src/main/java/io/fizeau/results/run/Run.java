package io.fizeau.results.run;

import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * A parsed run: a run folder, a packed run, or a JMH JSON file of any project.
 *
 * @param location the path that the user specified.
 * @param files read-only access to the files of the run, and the warnings about ignored entries.
 * @param manifest the manifest; a nearly empty placeholder for a JMH JSON file.
 * @param hasManifest false for a JMH JSON file and for a run folder without a manifest.
 * @param rows the rows in order of first execution.
 * @param problems one message per read error; an affected fork is marked as failed with that message as its reason.
 * @param interventions the interventions of {@code run --why}, in their order.
 */
public record Run(
        Path location,
        RunFiles files,
        Manifest manifest,
        boolean hasManifest,
        List<Row> rows,
        List<String> problems,
        List<Intervention> interventions,
        RunIndex index) {
    /** Creates a run with its index. */
    public Run(
            final Path location,
            final RunFiles files,
            final Manifest manifest,
            final boolean hasManifest,
            final List<Row> rows,
            final List<String> problems,
            final List<Intervention> interventions) {
        this(location, files, manifest, hasManifest, rows, problems, interventions, new RunIndex(manifest, rows));
    }

    /** Returns the interventions of one row, in their order. */
    public List<Intervention> interventions(final RowKey key) {
        return interventions.stream()
                .filter(intervention -> intervention.benchmark().equals(key.benchmark())
                        && intervention.params().equals(key.params()))
                .toList();
    }

    /** Returns the row with the given key, if any. */
    public Optional<Row> row(final RowKey key) {
        return index.row(key);
    }

    /** Returns the run with only some of its forks, and without the rows that then have none. The manifest is the same. */
    public Run filter(final Predicate<ForkEntry> isIncluded) {
        final List<Row> remaining = rows.stream()
                .map(row -> row.withForks(row.forks().stream()
                        .filter(fork -> isIncluded.test(fork.entry()))
                        .toList()))
                .filter(row -> !row.forks().isEmpty())
                .toList();
        return new Run(
                location,
                files,
                manifest,
                hasManifest,
                HostStates.assign(remaining, manifest),
                problems,
                interventions);
    }

    /** Returns the run with values from all data, whatever the state of the host. */
    public Run pooled() {
        if (rows.stream().allMatch(row -> row.state().isEmpty())) {
            return this;
        }
        return new Run(
                location,
                files,
                manifest,
                hasManifest,
                rows.stream().map(Row::pooled).toList(),
                problems,
                interventions);
    }

    /** Returns a filter for the forks of the first rounds of the last stage that has begun, and for all forks of the earlier stages. */
    public Predicate<ForkEntry> inFirstRounds(final int count) {
        final Map<RowKey, Integer> stages = new HashMap<>();
        manifest.scenarios().forEach(scenario -> scenario.rows().forEach(row -> stages.put(row, scenario.stage())));
        final int lastStage = manifest.forks().isEmpty()
                ? 0
                : stages.getOrDefault(manifest.forks().getLast().key(), 0);
        return fork -> stages.getOrDefault(fork.key(), lastStage) < lastStage || fork.round() < count;
    }

    /** Returns whether the run tunes the options of a transport. */
    public boolean isTuning() {
        return hasManifest && manifest.comparison().order().containsKey(TuningStage.PARAMETER) && !manifest.isJarRun();
    }

    /** Returns whether the run is a JMH file, or that of a jar which is compared with no other. */
    public boolean listsScores() {
        return !hasManifest
                || (manifest.isJarRun() && manifest.comparison().variants().size() == 1);
    }

    /** Returns the name of the run folder or file. */
    public String name() {
        return String.valueOf(location.getFileName());
    }

    /** Returns the manifest entry of a row's transport, if any. */
    public Optional<ManifestTransport> transport(final RowKey key) {
        return manifest.comparison().variant(key.variant()).stream()
                .flatMap(variant -> variant.transports().stream())
                .filter(transport -> transport.spec().equals(key.transport()))
                .findFirst()
                .or(() -> manifest.transport(key.transport()));
    }

    /** Returns the spec of the baseline if a row is another combination of a tuning, and otherwise an empty string. */
    public String tunedFrom(final RowKey key) {
        return transport(key).map(ManifestTransport::tunedFrom).orElse("");
    }

    /** Returns a key that is equal only for a run and its copies. A JMH JSON file is identified by its path. */
    public Object identity() {
        return manifest.startedAt().isEmpty()
                ? location.toAbsolutePath().normalize()
                : List.of(manifest.startedAt(), manifest.endedAt(), manifest.label());
    }

    /** Returns whether the run finished and all its files are readable, so that a failed fork did fail by itself. */
    public boolean isIntact() {
        return manifest.complete() && problems.isEmpty();
    }

    /** Returns the {@linkplain SpecLabels label} of a spec among those of this run. */
    public String transportName(final String spec) {
        return index.labels().label(spec);
    }

    /** Returns whether the run measured servers that got a fixed request. */
    public boolean sendsRequests() {
        return !rows.isEmpty() && WorkloadLabel.isRequest(rows.get(0).key().params());
    }
}
