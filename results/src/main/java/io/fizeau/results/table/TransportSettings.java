package io.fizeau.results.table;

import io.fizeau.results.document.Document.Fact;
import io.fizeau.results.document.Figures;
import io.fizeau.results.run.ForkResult;
import io.fizeau.results.run.Row;
import io.fizeau.results.stats.Summary;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Presents the effective settings and threads that transports reported. Older runs have none. Stateless. */
final class TransportSettings {
    /** The name of the client's batch size among the values of a line. */
    static final String BATCH_BYTES = "batchBytes";

    private static final List<String> ENDS = List.of("client", "server");

    private TransportSettings() {}

    /** Returns the client's batch size, or NaN if it reported none. */
    static double batchBytes(final ForkResult fork) {
        final String note = fork.note("clientBatchBytes");
        return note.matches("\\d{1,10}") ? Double.parseDouble(note) : Double.NaN;
    }

    static String sizeText(final Summary bytes) {
        return bytes.isPresent() ? Math.round(bytes.median()) + " B" : Figures.NONE;
    }

    /** Returns the driver threading modes, and a warning for each table and message size whose rows differ in batch size. */
    static List<Fact> summary(final RunTable table) {
        final String drivers = table.run().rows().stream()
                .flatMap(row -> row.okForks().stream()
                        .filter(fork -> !fork.note("clientDriver").isEmpty())
                        .map(fork -> row.key().transport() + ": " + driver(fork)))
                .distinct()
                .sorted()
                .collect(Collectors.joining("; "));
        final List<Fact> facts = new ArrayList<>();
        if (!drivers.isEmpty()) {
            facts.add(new Fact("driver", "Threading mode of " + drivers + '.'));
        }
        table.lines().stream()
                .filter(line -> line.value(BATCH_BYTES).isPresent())
                .collect(Collectors.groupingBy(
                        line -> List.of(line.suite().columns(), line.messageBytes()),
                        LinkedHashMap::new,
                        Collectors.toList()))
                .values()
                .stream()
                .filter(lines -> lines.stream()
                                .map(line -> line.value(BATCH_BYTES).median())
                                .distinct()
                                .count()
                        > 1)
                .map(TransportSettings::unequalBatches)
                .forEach(facts::add);
        return facts;
    }

    /** Returns the settings and threads of client and server, once for each distinct value among a row's forks. */
    static Stream<Fact> details(final Row row) {
        return ENDS.stream()
                .flatMap(end -> row.okForks().stream()
                        .filter(fork -> !fork.note(end + "Settings").isEmpty())
                        .map(fork -> new Fact(
                                end,
                                fork.note(end + "Settings")
                                                .replaceAll("[?&]", " ")
                                                .replace("+", " +") + "; transport threads: "
                                        + fork.note(end + "TransportThreads"))))
                .distinct();
    }

    private static String driver(final ForkResult fork) {
        final String client = fork.note("clientDriver");
        final String server = fork.note("serverDriver");
        final boolean isPinned =
                ENDS.stream().allMatch(end -> fork.note(end + "DriverUnpinned").isEmpty());
        return (server.isEmpty() || server.equals(client) ? client : "client " + client + ", server " + server)
                + (isPinned ? "" : " (threads not pinned)");
    }

    private static Fact unequalBatches(final List<SuiteLine> lines) {
        return new Fact(
                "batch",
                "Throughput was measured at different batch sizes: "
                        + lines.stream()
                                .map(line -> line.transport() + ' ' + sizeText(line.value(BATCH_BYTES)))
                                .distinct()
                                .collect(Collectors.joining(", "))
                        + ". For a fair comparison, gatherBytes and the message size must not exceed the smallest.");
    }
}
