package io.fizeau.results.run;

import io.fizeau.results.suite.Suite;
import io.fizeau.results.suite.Suites;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A run that was read: a run folder, a packed one, or a JMH JSON file of any project.
 *
 * @param location what the user named, to show and to tell runs apart.
 * @param files read-only access to its files, and the warnings about ignored entries.
 * @param manifest what is known about the run; nearly empty for a JMH JSON file.
 * @param hasManifest false for a JMH JSON file, and for a folder whose manifest is missing.
 * @param rows in the order in which they first ran.
 * @param problems what could not be read, one line each; the rows concerned carry the same as a failed fork.
 */
public record Run(
        Path location, RunFiles files, Manifest manifest, boolean hasManifest, List<Row> rows, List<String> problems) {
    /**
     * {@return the row, empty if there is none}
     *
     * @param key of a row.
     */
    public Optional<Row> row(final RowKey key) {
        return rows.stream().filter(r -> r.key().equals(key)).findFirst();
    }

    /** {@return the name of its folder or file} */
    public String name() {
        return String.valueOf(location.getFileName());
    }

    /** {@return the transport of a row as the manifest describes it; empty if it does not} */
    public Optional<TransportEntry> transport(final RowKey key) {
        return manifest.comparison().variant(key.variant()).stream()
                .flatMap(variant -> variant.transports().stream())
                .filter(transport -> transport.spec().equals(key.transport()))
                .findFirst()
                .or(() -> manifest.transport(key.transport()));
    }

    /** {@return the built-in suites, then those that the manifest describes because a plug-in brought them} */
    public List<Suite> suites() {
        return manifest.suites().isEmpty()
                ? Suites.builtIn()
                : Stream.concat(Suites.builtIn().stream(), manifest.suites().stream())
                        .toList();
    }

    /** {@return the suite of a benchmark; empty for a benchmark of another project} */
    public Optional<Suite> suite(final RowKey key) {
        return suites().stream().filter(suite -> suite.holds(key.benchmark())).findFirst();
    }

    /**
     * {@return what is equal for a run folder and its copies, and for no other run} No two runs start and end in the same nanosecond, but
     * for the sides of an interleaved one; a JMH JSON file has nothing but its place.
     */
    public Object identity() {
        return manifest.startedAt().isEmpty()
                ? location.toAbsolutePath().normalize()
                : List.of(manifest.startedAt(), manifest.endedAt(), manifest.label(), manifest.interleaved());
    }
}
