package io.fizeau.results.run;

import io.fizeau.results.document.Json;
import io.fizeau.results.migration.RunMigration;
import java.io.ByteArrayInputStream;
import java.io.CharConversionException;
import java.io.IOException;
import java.io.InputStream;
import java.io.SequenceInputStream;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.NoSuchFileException;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.StreamReadConstraints;
import tools.jackson.core.exc.JacksonIOException;
import tools.jackson.core.exc.StreamConstraintsException;
import tools.jackson.core.exc.UnexpectedEndOfInputException;
import tools.jackson.core.io.NumberInput;
import tools.jackson.core.json.JsonFactory;
import tools.jackson.core.util.JsonParserDelegate;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectReader;
import tools.jackson.databind.node.MissingNode;

/** Reads JSON files and reports each failure as a one-line {@link ResultsException}. */
final class JsonFile {
    private static final int MAX_DEPTH = 64;

    /** The names of results that are not JSON, by the pattern of their start. */
    private static final Map<String, String> OTHER_FORMATS = Map.of(
            "\\W*Benchmark\"?[,;\\t]\"?Mode", "JMH's CSV result",
            "\\W*(Benchmark .* Mode |JMH version)", "JMH's text output",
            "(?s)\\W*(.*\\n)?\\s*\"?Value\\W+Percentile\\W+TotalCount",
                    "a percentile distribution of HdrHistogram (.hgrm)");

    /** The parser factory. Its constraints limit the resources that an untrusted file can consume. */
    private static final JsonFactory PARSER_FACTORY = JsonFactory.builder()
            .streamReadConstraints(StreamReadConstraints.builder()
                    .maxNestingDepth(MAX_DEPTH)
                    .maxNameLength(1 << 10)
                    .maxStringLength(1 << 20)
                    .build())
            .build();

    private static final ObjectReader VALUE_READER =
            Json.MAPPER.reader().without(DeserializationFeature.FAIL_ON_TRAILING_TOKENS);

    /** The number of leading bytes of a file that are examined to explain a syntax error. */
    private static final int HEAD_BYTES = 8 << 10;

    /** The estimated heap size of an object or array node. */
    private static final long CONTAINER_BYTES = 192;
    /** The estimated heap size of a field or scalar node, excluding its text. */
    private static final long TOKEN_BYTES = 40;

    private JsonFile() {}

    /** Consumes a whole document, starting before its first token. */
    @FunctionalInterface
    interface JsonContentReader<T> {
        T read(JsonParser json);
    }

    static JsonNode read(final RunFile file) {
        return parse(file, json -> tree(json, file.budget()));
    }

    /** Reads a value as a tree, and charges each node to the budget before it is created. */
    static JsonNode tree(final JsonParser json, final RunMemoryBudget budget) {
        final JsonNode tree = VALUE_READER.readTree(new JsonParserDelegate(json) {
            @Override
            public @Nullable JsonToken nextToken() {
                final JsonToken token = super.nextToken();
                if (token != null && !token.isStructEnd()) {
                    budget.reserve(token.isStructStart() ? CONTAINER_BYTES : TOKEN_BYTES + getStringLength());
                }
                return token;
            }
        });
        return tree == null ? MissingNode.getInstance() : tree;
    }

    /** Reads a file as the expected schema. Throws a {@link ResultsException} unless it has that or an earlier one. */
    static JsonNode read(final RunFile file, final String expectedSchema) {
        final JsonNode root = read(file);
        RunMigration.upgrade(root);
        final String schema = text(root, "schema");
        if (!schema.equals(expectedSchema)) {
            throw file.invalid(ResultsException.unknownSchema(schema, expectedSchema));
        }
        return root;
    }

    static <T> T parse(final RunFile file, final JsonContentReader<T> reader) {
        byte[] head = {};
        try (InputStream in = file.open()) {
            head = in.readNBytes(HEAD_BYTES);
            if (head.length < HEAD_BYTES && isBlank(head)) {
                throw file.invalid("is empty");
            }
            try (JsonParser json = PARSER_FACTORY.createParser(
                    ObjectReadContext.empty(), new SequenceInputStream(new ByteArrayInputStream(head), in))) {
                final T value = reader.read(json);
                if (json.nextToken() != null) {
                    throw file.invalid("contains more than one JSON document: the second starts in line "
                            + json.currentTokenLocation().getLineNr());
                }
                return value;
            }
        } catch (final NoSuchFileException e) {
            throw file.invalid("no such file", e);
        } catch (final UnexpectedEndOfInputException e) {
            throw file.invalid("is truncated: the JSON ends unexpectedly in line " + lineNumber(e), e);
        } catch (final JacksonIOException e) {
            throw unreadable(file, Objects.requireNonNull(e.getCause()));
        } catch (final JacksonException e) {
            throw file.invalid(isText(head) ? syntaxMessage(head, e) : notTextMessage(file), e);
        } catch (final IOException e) {
            throw unreadable(file, e);
        }
    }

    private static ResultsException unreadable(final RunFile file, final IOException e) {
        return file.invalid(
                e instanceof CharConversionException
                        ? notTextMessage(file)
                        : "cannot be read (" + e.getClass().getSimpleName() + ")",
                e);
    }

    private static String syntaxMessage(final byte[] head, final JacksonException e) {
        if (e instanceof StreamConstraintsException) {
            return "exceeds a limit: JSON may have " + MAX_DEPTH + " levels, names of 1 KiB and strings of 1 MiB";
        }
        final String text = new String(head, StandardCharsets.UTF_8);
        return OTHER_FORMATS.entrySet().stream()
                .filter(format -> Pattern.compile(format.getKey()).matcher(text).lookingAt())
                .map(format -> "is " + format.getValue() + ", which has no forks: run JMH with -rf json")
                .findFirst()
                .orElse("is not JSON: syntax error in line " + lineNumber(e));
    }

    private static String notTextMessage(final RunFile file) {
        return file.name().endsWith(".json")
                ? "is not JSON: it is not UTF-8 text"
                : "is neither JSON nor a *.zip file; if it is an archive, unpack it and specify the run folder";
    }

    private static boolean isBlank(final byte[] content) {
        for (final byte b : content) {
            if (!Character.isWhitespace(b)) {
                return false;
            }
        }
        return true;
    }

    private static boolean isText(final byte[] content) {
        return !StandardCharsets.UTF_8
                .newDecoder()
                .decode(ByteBuffer.wrap(content), CharBuffer.allocate(content.length), content.length < HEAD_BYTES)
                .isError();
    }

    private static int lineNumber(final JacksonException e) {
        return e.getLocation() == null ? 1 : e.getLocation().getLineNr();
    }

    /** Returns a scalar field as text, or an empty string if it is absent. */
    static String text(final JsonNode node, final String field) {
        return node.path(field).asString("");
    }

    static int integer(final JsonNode node, final String field, final int defaultValue) {
        return node.path(field).asInt(defaultValue);
    }

    static boolean flag(final JsonNode node, final String field, final boolean defaultValue) {
        return node.path(field).asBoolean(defaultValue);
    }

    /** Returns a numeric field, or NaN if it is absent or not a number. */
    static double number(final JsonNode node, final String field) {
        return number(node.path(field));
    }

    static double number(final @Nullable JsonNode node) {
        if (node == null || node.isMissingNode() || node.isNull()) {
            return Double.NaN;
        }
        if (node.isNumber()) {
            return node.asDouble(Double.NaN);
        }
        return parseNumber(node.asString(""));
    }

    /** Parses a number in quotes, such as NaN, +INF and -INF, which JMH writes. Any other text is NaN. */
    static double parseNumber(final String text) {
        return switch (text) {
            case "+INF", "INF", "Infinity" -> Double.POSITIVE_INFINITY;
            case "-INF", "-Infinity" -> Double.NEGATIVE_INFINITY;
            default -> NumberInput.looksLikeValidNumber(text) ? Double.parseDouble(text) : Double.NaN;
        };
    }

    static List<String> texts(final JsonNode array) {
        return array.valueStream().map(element -> element.asString("")).toList();
    }

    /** Returns the fields of an object as text, in file order. Nested values are formatted as JSON. */
    static Map<String, String> textMap(final JsonNode object) {
        final Map<String, String> map = new LinkedHashMap<>();
        object.properties()
                .forEach(e -> map.put(
                        e.getKey(),
                        e.getValue().isString()
                                ? e.getValue().asString("")
                                : e.getValue().toString()));
        return Collections.unmodifiableMap(map);
    }
}
