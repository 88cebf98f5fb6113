package io.fizeau.results.run;

import java.util.LinkedHashMap;
import java.util.Map;
import tools.jackson.databind.util.StdConverter;

/**
 * Converts the flat fields of a build to their JSON, which nests the versions of the libraries. The field of a
 * library is {@value #DEPENDENCY_PREFIX} and its name. Stateless.
 */
public final class BuildFields extends StdConverter<Map<String, String>, Map<String, Object>> {
    /** The prefix of the fields that hold the version of a library. */
    public static final String DEPENDENCY_PREFIX = "dependencies.";

    static final String DEPENDENCIES = "dependencies";

    @Override
    public Map<String, Object> convert(final Map<String, String> fields) {
        final Map<String, Object> json = new LinkedHashMap<>();
        final Map<String, String> dependencies = new LinkedHashMap<>();
        fields.forEach((name, value) -> {
            if (name.startsWith(DEPENDENCY_PREFIX)) {
                dependencies.put(name.substring(DEPENDENCY_PREFIX.length()), value);
            } else {
                json.put(name, value);
            }
        });
        json.put(DEPENDENCIES, dependencies);
        return json;
    }
}
