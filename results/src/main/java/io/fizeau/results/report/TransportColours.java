package io.fizeau.results.report;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import io.fizeau.results.document.Json;
import java.nio.charset.StandardCharsets;
import java.util.zip.CRC32;

/**
 * Assigns each transport a colour that is stable across reports. Options and layers do not affect the colour.
 * Stateless.
 */
final class TransportColours {
    /** The colour of model predictions, which no transport uses. */
    static final String MODEL = "#777777";

    private static final JsonNode PALETTE = loadPalette();
    /**
     * The colours for transports that {@code colours.json} does not list: Paul Tol's muted scheme, without the colours
     * that are too close to a listed colour.
     */
    private static final JsonNode FALLBACK_PALETTE = PALETTE.path("*");

    private TransportColours() {}

    private static JsonNode loadPalette() {
        try {
            return Json.MAPPER.readTree(PageTemplate.resource("colours.json"));
        } catch (final JsonProcessingException e) {
            throw new IllegalStateException("colours.json is not valid JSON", e);
        }
    }

    /** Returns the colour of a spec or any other name. The notebooks use the same file and rule. */
    static String of(final String spec) {
        final String name = spec.replaceFirst("[?+].*", "");
        if (PALETTE.path(name).isTextual()) {
            return PALETTE.path(name).asText();
        }
        final CRC32 crc = new CRC32();
        crc.update(name.getBytes(StandardCharsets.UTF_8));
        return FALLBACK_PALETTE
                .get((int) (crc.getValue() % FALLBACK_PALETTE.size()))
                .asText();
    }
}
