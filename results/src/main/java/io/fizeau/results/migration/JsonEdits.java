package io.fizeau.results.migration;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** Changes JSON trees in place, and ignores nodes of an unexpected type. Stateless. */
final class JsonEdits {
    private JsonEdits() {}

    /** Returns the objects in an array. */
    static List<ObjectNode> objects(final JsonNode array) {
        return array.valueStream()
                .filter(ObjectNode.class::isInstance)
                .map(ObjectNode.class::cast)
                .toList();
    }

    /** Renames the fields of an object, and keeps their order. */
    static void renameFields(final JsonNode node, final Renames renames) {
        if (node instanceof ObjectNode object) {
            final Map<String, JsonNode> fields = new LinkedHashMap<>();
            object.properties().forEach(field -> fields.put(renames.apply(field.getKey()), field.getValue()));
            object.removeAll().setAll(fields);
        }
    }

    /** Renames the text of a field. */
    static void renameValue(final JsonNode node, final String field, final Renames renames) {
        if (node instanceof ObjectNode object && object.path(field).isString()) {
            object.put(field, renames.apply(object.path(field).asString("")));
        }
    }

    /** Returns the findings of a fork, and creates them if it has none. */
    static ArrayNode findings(final ObjectNode fork) {
        return fork.path("findings") instanceof ArrayNode findings ? findings : fork.putArray("findings");
    }

    static void addFinding(
            final ArrayNode findings, final String kind, final String impact, final String label, final String text) {
        findings.addObject()
                .put("kind", kind)
                .put("impact", impact)
                .put("label", label)
                .put("text", text);
    }
}
