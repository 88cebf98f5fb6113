package io.fizeau.results.report;

import com.fasterxml.jackson.databind.JsonNode;
import io.fizeau.results.run.ResultsException;
import io.fizeau.results.run.Run;
import io.fizeau.results.run.RunReader;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** The whole manifest but the list of forks, which the round order shows. Stateless. */
final class ManifestSection {
    /** Shown elsewhere. */
    private static final Set<String> ELSEWHERE = Set.of("forks", "schema");

    private ManifestSection() {}

    static void write(final PageBuilder page, final Run run) {
        if (!run.hasManifest()) {
            page.paragraph("There is no manifest: nothing is known of the machine, the build and the order.");
            return;
        }
        final List<List<String>> rows = new ArrayList<>();
        try {
            final JsonNode root = RunReader.manifestJson(run.files());
            root.properties().stream()
                    .filter(e -> !ELSEWHERE.contains(e.getKey()))
                    .forEach(e -> flatten(rows, e.getKey(), e.getValue()));
        } catch (final ResultsException e) {
            page.warning("manifest.json: cannot be read again");
            return;
        }
        page.details(
                "manifest of " + run.name() + ", " + rows.size() + " fields",
                () -> page.table(List.of("field", "value"), rows));
    }

    private static void flatten(final List<List<String>> rows, final String name, final JsonNode value) {
        final boolean isShort = value.isArray() && value.valueStream().allMatch(JsonNode::isValueNode);
        if (value.isObject()) {
            value.properties().forEach(e -> flatten(rows, name + '.' + e.getKey(), e.getValue()));
        } else if (value.isArray() && !isShort) {
            for (int i = 0; i < value.size(); i++) {
                flatten(rows, name + '[' + i + ']', value.get(i));
            }
        } else {
            rows.add(List.of(
                    name,
                    isShort
                            ? value.valueStream().map(JsonNode::asText).collect(Collectors.joining(" "))
                            : value.asText()));
        }
    }
}
