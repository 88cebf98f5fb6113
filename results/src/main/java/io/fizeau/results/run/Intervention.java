package io.fizeau.results.run;

import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/**
 * The summary of a paired run of {@code run --why}, which compares a row with and without a remedy. Immutable.
 *
 * @param benchmark the row's benchmark.
 * @param params the row's parameters.
 * @param remedy the changed settings, as in {@code windowBytes=1m}.
 * @param result the comparison in words.
 * @param folder the complete run, relative to the run of the row; empty if it was interrupted.
 */
public record Intervention(
        String benchmark,
        Map<String, String> params,
        String remedy,
        InterventionOutcome outcome,
        String result,
        String folder) {
    /** The file in a run folder. It exists if the run had {@code --why}. */
    public static final String FILE = "why.json";

    /** The schema of that file, whose array {@code interventions} has these records. */
    public static final String SCHEMA = "fizeau.interventions/1";

    /** Reads the interventions of a run. A damaged file adds a message to the problems, and leaves the measurements readable. */
    static List<Intervention> readAll(final RunFiles files, final List<String> problems) {
        if (!files.contains(FILE)) {
            return List.of();
        }
        try {
            return JsonFile.read(files.file(FILE), SCHEMA)
                    .path("interventions")
                    .valueStream()
                    .map(Intervention::read)
                    .toList();
        } catch (final ResultsException e) {
            problems.add(String.valueOf(e.getMessage()));
            return List.of();
        }
    }

    private static Intervention read(final JsonNode json) {
        return new Intervention(
                JsonFile.text(json, "benchmark"),
                JsonFile.textMap(json.path("params")),
                JsonFile.text(json, "remedy"),
                Stream.of(InterventionOutcome.values())
                        .filter(value -> value.name().equals(JsonFile.text(json, "outcome")))
                        .findFirst()
                        .orElse(InterventionOutcome.UNDECIDED),
                JsonFile.text(json, "result"),
                JsonFile.text(json, "folder"));
    }
}
