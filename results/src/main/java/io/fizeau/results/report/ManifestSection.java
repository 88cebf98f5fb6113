package io.fizeau.results.report;

import io.fizeau.results.run.ResultsException;
import io.fizeau.results.run.Run;
import io.fizeau.results.run.RunReader;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import tools.jackson.databind.JsonNode;

/** The report section with the manifest, except for the forks, which {@link OrderSection} shows. Stateless. */
final class ManifestSection {
    private static final Set<String> OMITTED_FIELDS = Set.of("forks", "schema", "suites");

    private ManifestSection() {}

    static void write(final PageBuilder page, final Run run, final String name) {
        if (!run.hasManifest()) {
            page.paragraph("There is no manifest, so the host, build and execution order are unknown.");
            return;
        }
        final List<List<String>> rows = new ArrayList<>();
        try {
            final JsonNode root = RunReader.manifestJson(run.files());
            root.properties().stream()
                    .filter(e -> !OMITTED_FIELDS.contains(e.getKey()))
                    .forEach(e -> flatten(rows, e.getKey(), e.getValue()));
        } catch (final ResultsException e) {
            page.warning("Cannot read manifest.json: " + e.getMessage());
            return;
        }
        page.details(
                "manifest of " + name + ", " + rows.size() + " fields",
                () -> page.table(List.of("field", "value"), rows));
    }

    private static void flatten(final List<List<String>> rows, final String name, final JsonNode value) {
        final boolean isScalarArray = value.isArray() && value.valueStream().allMatch(JsonNode::isValueNode);
        if (value.isObject()) {
            value.properties().forEach(e -> flatten(rows, name + '.' + e.getKey(), e.getValue()));
        } else if (value.isArray() && !isScalarArray) {
            for (int i = 0; i < value.size(); i++) {
                flatten(rows, name + '[' + i + ']', value.get(i));
            }
        } else {
            rows.add(List.of(
                    name,
                    isScalarArray
                            ? value.valueStream()
                                    .map(element -> element.asString(""))
                                    .collect(Collectors.joining(" "))
                            : value.asString("")));
        }
    }
}
