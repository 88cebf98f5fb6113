package io.fizeau.results.store;

import static org.assertj.core.api.Assertions.assertThat;

import io.fizeau.results.StoredRuns;
import io.fizeau.results.run.RunArgument;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Compares every value of a stored run with the store that an earlier release exported from it. Each difference that a test allows
 * is a corrected result in the changelog. The run is an open loop and a stream over emulated links, with four forks per row.
 */
class StoredValuesIT {
    private static final ExportProgress SILENT = new ExportProgress(line -> {}, () -> 0);

    /** A path, and sentences that a release may reword. Their numbers are in other columns. */
    private static final Set<String> PROSE =
            Set.of("location", "scenario", "title", "evidence", "reasons", "warnings", "outcome", "description");

    private final DuckDb duckDb = DuckDb.open(Path.of(""));

    @TempDir
    private Path temp;

    @AfterEach
    void close() {
        duckDb.close();
    }

    @Test
    void shouldHaveTheValuesOfTheTenthStore() throws IOException {
        assertThat(differences(files(unpack("store-10-links.zip")), files(export())))
                .containsExactlyInAnyOrder(
                        // the mean of the forks, as in JMH
                        "metrics: gc.alloc.rate",
                        "metrics: gc.alloc.rate.norm",
                        "metrics: gc.count",
                        // renamed to what Aeron counts
                        "metrics: aeron.client:retransmits",
                        "metrics: aeron.client:naksAnswered",
                        "metrics: aeron.server:retransmits",
                        "metrics: aeron.server:naksAnswered",
                        "metrics: retransmissions",
                        "metrics: naksAnswered",
                        "metrics: wire:retransmissions.norm",
                        "metrics: wire:naksAnswered.norm",
                        "forks: aeron.client:retransmits",
                        "forks: aeron.client:naksAnswered",
                        "forks: aeron.server:retransmits",
                        "forks: aeron.server:naksAnswered",
                        "forks: retransmissions",
                        "forks: naksAnswered",
                        "forks: wire:retransmissions.norm",
                        "forks: wire:naksAnswered.norm");
    }

    /** That release took the mean of the forks for these, and every other one their median. */
    @Test
    void shouldHaveTheValuesOfTheThirteenthStore() throws IOException {
        assertThat(differences(files(unpack("store-13.zip")), files(export())))
                .containsExactlyInAnyOrder(
                        "metrics: response",
                        "metrics: service",
                        "metrics: scheduleLag",
                        "metrics: send",
                        "metrics: flight",
                        "metrics: backPressured",
                        "metrics: naksAnswered");
    }

    /** Only the printed text of a recomputed value is unknown. */
    @ParameterizedTest
    @ValueSource(strings = {"store-10-links.zip", "store-13.zip"})
    void shouldUpgradeAStoreToTheValuesOfItsRun(final String name) throws IOException {
        final Path store = unpack(name);
        ParquetStore.update(List.of(), store, false, SILENT);
        final Relations upgraded = files(store);
        final Relations fresh = files(export());

        assertThat(differences(
                        table -> table != StoreTable.METRICS
                                ? upgraded.of(table)
                                : "(SELECT u.* REPLACE (coalesce(u.text, f.text) AS text) FROM " + upgraded.of(table)
                                        + " u LEFT JOIN " + fresh.of(table) + " f USING (run, row, metric))",
                        fresh))
                .isEmpty();
    }

    @Test
    void shouldKeepTheValuesAndEffectsOfAJmhFileInAnUpgrade() throws IOException {
        final Path store = unpack("store-13.zip");
        final Relations stored = files(StoredRuns.unpack("store-13.zip", temp.resolve("copy")));

        ParquetStore.update(List.of(), store, false, SILENT);

        for (final StoreTable table : StoreTable.values()) {
            final String select =
                    "SELECT t::VARCHAR FROM (SELECT COLUMNS(c -> c <> 'host_state' AND c NOT LIKE 'project%%') FROM %s) t WHERE run = 'jmh' ORDER BY ALL";
            assertThat(duckDb.texts(select.formatted(files(store).of(table))))
                    .as(table.label())
                    .isEqualTo(duckDb.texts(select.formatted(stored.of(table))));
        }
        assertThat(duckDb.texts("SELECT run FROM " + stored.of(StoreTable.EFFECTS)))
                .isNotEmpty();
    }

    /** Gives the SQL relation of a table. */
    private interface Relations {
        String of(StoreTable table);
    }

    /** Reads the files as they are, without a migration. */
    private static Relations files(final Path store) {
        final StoreCatalog catalog = StoreCatalog.read(store).orElseThrow();
        return table -> {
            final List<Path> files = catalog.files(store).stream()
                    .filter(file -> file.startsWith(store.resolve(table.label())))
                    .toList();
            return files.isEmpty() ? "" : DuckDb.files(files);
        };
    }

    /** Returns each table, with the metric if it has that column, in which a record is on only one side. */
    private Set<String> differences(final Relations stored, final Relations today) {
        final Set<String> differences = new TreeSet<>();
        for (final StoreTable table : StoreTable.values()) {
            if (stored.of(table).isEmpty()) {
                continue;
            }
            final List<String> columns = new ArrayList<>();
            for (final List<String> column : duckDb.texts("DESCRIBE FROM " + stored.of(table))) {
                final String name = column.get(0);
                if (table.columns().contains(name)
                        && !PROSE.contains(name)
                        && !Map.entry(table, name).equals(Map.entry(StoreTable.FINDINGS, "text"))) {
                    // SQL and Java round a mean differently.
                    columns.add(column.get(1).equals("DOUBLE") ? "%1$s::FLOAT AS %1$s".formatted(name) : name);
                }
            }
            final List<String> sides = Stream.of(stored, today)
                    .map(side -> "SELECT %s FROM %s WHERE run = 'links'"
                            .formatted(String.join(", ", columns), side.of(table)))
                    .toList();
            final String metric = columns.contains("metric") ? "metric" : "'records'";
            duckDb.texts("SELECT DISTINCT %1$s FROM ((%2$s EXCEPT ALL %3$s) UNION ALL (%3$s EXCEPT ALL %2$s))"
                            .formatted(metric, sides.get(0), sides.get(1)))
                    .forEach(record -> differences.add(table.label() + ": " + record.get(0)));
        }
        return differences;
    }

    private Path unpack(final String name) throws IOException {
        return StoredRuns.unpack(name, temp.resolve("stored"));
    }

    private Path export() {
        final Path store = temp.resolve("fresh");
        final Path run = StoredRuns.OF_EARLIER_RELEASES.resolve("manifest-3-links.zip");
        ParquetStore.update(List.of(new RunArgument("links", run)), store, false, SILENT);
        return store;
    }
}
