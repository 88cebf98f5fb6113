package io.fizeau.bench.coordinator.runfolder;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectWriter;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import io.fizeau.bench.common.settings.UserIdentity;
import java.io.ByteArrayOutputStream;
import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Removes identifying data from a run folder: host names, user names, the paths of the home and working directories,
 * container IDs, and the init arguments on the kernel command line. Names match only as whole words. In JSON, only
 * string values change; keys, numbers and the identifiers that {@code results} relies on do not. Immutable and
 * thread-safe.
 */
public final class Redaction {
    /** A redaction that leaves all input unchanged. */
    public static final Redaction NONE = new Redaction(List.of(), List.of());

    private static final String HOST = "<host>";
    private static final String USER = "<user>";
    private static final String HOME = "~";
    private static final String WORKING_DIRECTORY = ".";
    /**
     * The user name {@code root} is not redacted, because it identifies no person and occurs in every kernel command
     * line.
     */
    private static final String ROOT = "root";

    private static final String LOCALHOST = "localhost";

    /** A word also starts after a percent-encoded character of a spec string. */
    private static final String WORD_START = "(?:(?<![A-Za-z0-9_])|(?<=%\\p{XDigit}{2}))";

    /**
     * The JSON fields whose values readers use as identifiers. Only paths are redacted in these fields, so that a host
     * named {@code tcp}, for example, does not change a transport's name.
     */
    private static final Set<String> IDENTIFIER_FIELDS = Set.of(
            "schema",
            "preset",
            "topology",
            "spec",
            "name",
            "transport",
            "variant",
            "baseline",
            "guarantees",
            "waitStrategy",
            "verdict",
            "file",
            "benchmark",
            "status",
            "mode",
            "scoreUnit");

    /**
     * The replacements for specific host fields: the container ID, and the init process and its arguments on the kernel
     * command line.
     */
    private static final Map<String, Replacement> HOST_FIELD_REPLACEMENTS = Map.of(
            "cgroup",
            new Replacement(Pattern.compile("[^/;]*/[0-9a-f]{32,}"), "<id>"),
            "kernelCommandLine",
            new Replacement(Pattern.compile(" (rd)?init=\\S+| -- .*"), ""));

    /** The server of a client-only transport, in a spec string. */
    private static final Replacement ADDRESS_OPTION =
            new Replacement(Pattern.compile("(?<=[?&]address=)[^&\\s]+(?=:\\d)"), HOST);

    /** A server can print its arguments and requests in any form. */
    private static final Replacement PROCESS_OUTPUT =
            new Replacement(Pattern.compile("(?<=\\[process] |its output ends with: ).*"), "<output>");

    private static final JsonMapper JSON = JsonMapper.builder()
            // Preserves every digit that JMH wrote.
            .enable(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS)
            .build();

    private final List<Replacement> pathReplacements;
    private final List<Replacement> allReplacements;

    private Redaction(final List<Replacement> pathReplacements, final List<Replacement> nameReplacements) {
        this.pathReplacements = pathReplacements;
        this.allReplacements = new ArrayList<>(pathReplacements);
        allReplacements.addAll(nameReplacements);
    }

    /**
     * Creates a redaction.
     *
     * @param hostNames the names of all hosts; empty ones and {@code localhost} are ignored.
     * @param users the accounts on all hosts.
     */
    public static Redaction of(final Collection<String> hostNames, final UserIdentity... users) {
        final List<Replacement> pathReplacements = new ArrayList<>();
        final String workingDirectory = Path.of("").toAbsolutePath().toString();
        if (Stream.of(users).noneMatch(user -> workingDirectory.equals(user.home()))) {
            // The working directory is replaced first, because it may be inside the user's home. The lookbehind keeps
            // /app from matching in /opt/app.
            addPathReplacement(pathReplacements, WORD_START, workingDirectory, WORKING_DIRECTORY);
        }
        Stream.of(users).forEach(user -> addPathReplacement(pathReplacements, "", user.home(), HOME));
        final List<Replacement> nameReplacements = new ArrayList<>(List.of(ADDRESS_OPTION));
        hostNames.stream()
                .map(String::strip)
                .filter(name -> !name.isEmpty() && !name.startsWith(LOCALHOST))
                .distinct()
                // Replaces a fully qualified name before its short form.
                .sorted(Comparator.comparingInt(String::length).reversed())
                .forEach(name -> nameReplacements.add(Replacement.ofWord(name, HOST)));
        for (final UserIdentity user : users) {
            if (!user.name().isEmpty() && !user.name().equals(ROOT)) {
                nameReplacements.add(Replacement.ofWord(user.name(), USER));
            }
        }
        return new Redaction(pathReplacements, nameReplacements);
    }

    /** Returns a copy that first replaces the given texts, even within words, and omits the output of managed processes. */
    Redaction withPhrases(final Map<String, String> substitutes) {
        final Redaction copy = new Redaction(
                pathReplacements, allReplacements.subList(pathReplacements.size(), allReplacements.size()));
        copy.allReplacements.addAll(
                0,
                substitutes.entrySet().stream()
                        .sorted(Comparator.comparingInt(
                                phrase -> -phrase.getKey().length()))
                        .map(phrase -> new Replacement(
                                Pattern.compile(phrase.getKey(), Pattern.LITERAL),
                                Matcher.quoteReplacement(phrase.getValue())))
                        .toList());
        copy.allReplacements.add(PROCESS_OUTPUT);
        return copy;
    }

    private static void addPathReplacement(
            final List<Replacement> pathReplacements,
            final String prefixPattern,
            final String path,
            final String substitute) {
        if (path.length() > 1) {
            pathReplacements.add(new Replacement(
                    Pattern.compile(prefixPattern + Pattern.quote(path) + "(?![A-Za-z0-9_])"), substitute));
        }
    }

    /** Returns plain text with all names and paths redacted. */
    public String redactText(final String text) {
        return apply(allReplacements, text);
    }

    /**
     * Returns a JSON document with all names and paths redacted. The document is reformatted, unless this redaction has
     * no replacements.
     */
    String redactJson(final String document) {
        if (allReplacements.isEmpty()) {
            return document;
        }
        try {
            // Arrays are JMH results, which only programs read. Other documents are pretty-printed.
            final ObjectWriter writer =
                    document.startsWith("[") ? JSON.writer() : JSON.writerWithDefaultPrettyPrinter();
            final JsonNode root = redact("", JSON.readTree(document));
            if (root instanceof ObjectNode object && root.path("name").isTextual()) {
                // At the top level this is a host's name, not an identifier.
                object.put("name", redactText(root.path("name").asText()));
            }
            return writer.writeValueAsString(root) + '\n';
        } catch (final JsonProcessingException e) {
            throw new IllegalStateException("the document to redact is not JSON", e);
        }
    }

    /** Returns a stream that redacts plain text line by line and writes it to the target. */
    public OutputStream filter(final OutputStream target) {
        return allReplacements.isEmpty() ? target : new RedactingOutputStream(target);
    }

    private JsonNode redact(final String field, final JsonNode node) {
        if (node instanceof ObjectNode object) {
            for (final Map.Entry<String, JsonNode> entry : object.properties()) {
                entry.setValue(redact(entry.getKey(), entry.getValue()));
            }
        } else if (node instanceof ArrayNode array) {
            for (int i = 0; i < array.size(); i++) {
                array.set(i, redact(field, array.get(i)));
            }
        } else if (node.isTextual()) {
            final String value = IDENTIFIER_FIELDS.contains(field)
                    ? redactIdentifier(node.textValue())
                    : redactText(node.textValue());
            final Replacement hostReplacement = HOST_FIELD_REPLACEMENTS.get(field);
            return TextNode.valueOf(hostReplacement == null ? value : apply(List.of(hostReplacement), value));
        }
        return node;
    }

    /** Keeps the name in a spec string, but not its options, which may have a command or an address. */
    private String redactIdentifier(final String value) {
        final int options = value.contains("?") ? value.indexOf('?') : value.length();
        return apply(pathReplacements, value.substring(0, options)) + redactText(value.substring(options));
    }

    private static String apply(final List<Replacement> replacements, final String text) {
        String result = text;
        for (final Replacement replacement : replacements) {
            result = replacement.pattern.matcher(result).replaceAll(replacement.substitute);
        }
        return result;
    }

    /**
     * A pattern and its substitute.
     *
     * @param substitute a text without characters that are special in a regex replacement.
     */
    private record Replacement(Pattern pattern, String substitute) {
        static Replacement ofWord(final String word, final String substitute) {
            return new Replacement(Pattern.compile(WORD_START + Pattern.quote(word) + "(?![A-Za-z0-9_])"), substitute);
        }
    }

    /** A stream that buffers each line until it is complete. */
    private final class RedactingOutputStream extends FilterOutputStream {
        private final ByteArrayOutputStream line = new ByteArrayOutputStream();

        RedactingOutputStream(final OutputStream target) {
            super(target);
        }

        @Override
        public void write(final int octet) throws IOException {
            line.write(octet);
            if (octet == '\n') {
                writeLine();
            }
        }

        @Override
        public void close() throws IOException {
            writeLine();
            super.close();
        }

        private void writeLine() throws IOException {
            out.write(redactText(line.toString(StandardCharsets.UTF_8)).getBytes(StandardCharsets.UTF_8));
            line.reset();
        }
    }
}
