package io.fizeau.bench.coordinator.runfolder;

import io.fizeau.bench.common.settings.OptionMask;
import io.fizeau.bench.common.settings.UserIdentity;
import io.fizeau.core.process.OutputQuote;
import io.fizeau.results.document.Json;
import io.fizeau.results.run.JvmDescription;
import io.fizeau.results.run.Notes;
import io.fizeau.transports.link.EnvironmentOptions;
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
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectReader;
import tools.jackson.databind.ObjectWriter;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;
import tools.jackson.databind.node.StringNode;

/**
 * Decides what a run stores of a text. Every run masks the values of JVM options that an {@link OptionMask} selects.
 * With {@code --redact}, it also removes host names, user names, the paths of the home and working directories,
 * container IDs, and the init arguments on the kernel command line. Names match only as whole words. In JSON, only
 * string values change; keys, numbers and the identifiers that {@code results} relies on do not. Thread-safe.
 */
public final class Redaction {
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
    private static final Replacement PROCESS_OUTPUT = new Replacement(
            Pattern.compile(Stream.of(OutputQuote.values())
                    .map(OutputQuote::outputRegex)
                    .collect(Collectors.joining("|"))),
            "<output>");

    /** The JSON field whose elements are JVM options. */
    private static final String OPTIONS_FIELD = "jvmArgs";

    /** The JSON fields with JVM options that are joined by spaces. */
    private static final Set<String> OPTION_LIST_FIELDS = Set.of(
            JvmDescription.ARGUMENTS_KEY,
            JvmDescription.OPTIONS_KEY,
            Notes.JVM_ARGS.client().name(),
            Notes.JVM_ARGS.server().name());

    /** The JSON fields that can quote a program. Only people read them, so a secret that equals a word does no harm. */
    private static final Set<String> OUTPUT_FIELDS = Set.of("reason", "incompleteReason", "failure", "text");

    /** Preserves every digit that JMH wrote. */
    private static final ObjectReader READER = Json.MAPPER.reader(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS);

    private final List<Replacement> phraseReplacements;
    private final OptionMask mask;
    private final List<Replacement> pathReplacements;
    private final List<Replacement> nameReplacements;

    private Redaction(
            final List<Replacement> phraseReplacements,
            final OptionMask mask,
            final List<Replacement> pathReplacements,
            final List<Replacement> nameReplacements) {
        this.phraseReplacements = phraseReplacements;
        this.mask = mask;
        this.pathReplacements = pathReplacements;
        this.nameReplacements = nameReplacements;
    }

    /**
     * Returns the redaction of a run without {@code --redact}.
     *
     * @param jvmOptions the JVM options that the user gave.
     */
    public static Redaction ofSecrets(final List<String> jvmOptions) {
        return ofSecrets(Map.of(), jvmOptions);
    }

    /** The same, but it first replaces the given texts, even within words. */
    static Redaction ofSecrets(final Map<String, String> substitutes, final List<String> jvmOptions) {
        return new Redaction(
                literals(substitutes),
                new OptionMask(jvmOptions, EnvironmentOptions.read(), false),
                List.of(),
                List.of());
    }

    /**
     * Creates a redaction that also removes names and paths.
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
        return new Redaction(List.of(), ofSecrets(List.of()).mask, pathReplacements, nameReplacements);
    }

    /**
     * Returns a copy that first replaces the given texts, even within words. It also omits the output of managed
     * processes, and the values of all properties and agents.
     */
    Redaction withPhrases(final Map<String, String> substitutes, final List<String> jvmOptions) {
        return new Redaction(
                literals(substitutes),
                new OptionMask(jvmOptions, EnvironmentOptions.read(), true),
                pathReplacements,
                Stream.concat(nameReplacements.stream(), Stream.of(PROCESS_OUTPUT))
                        .toList());
    }

    private static List<Replacement> literals(final Map<String, String> substitutes) {
        return substitutes.entrySet().stream()
                .sorted(Comparator.comparingInt(phrase -> -phrase.getKey().length()))
                .map(phrase -> new Replacement(
                        Pattern.compile(phrase.getKey(), Pattern.LITERAL), Matcher.quoteReplacement(phrase.getValue())))
                .toList();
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

    /** Returns plain text with all values, names and paths redacted. */
    public String redactText(final String text) {
        return redactNames(maskValues(text));
    }

    /** Masks only the values, for a text that is about to be quoted or escaped, which would hide them. */
    public String maskValues(final String text) {
        return mask.maskText(apply(phraseReplacements, text));
    }

    /** Masks only the values in what a program has printed or thrown, including exact copies of secrets. */
    public String maskOutput(final String output) {
        return mask.maskOutput(apply(phraseReplacements, output));
    }

    private String redactNames(final String text) {
        return apply(nameReplacements, apply(pathReplacements, text));
    }

    /** Returns whether this redaction removes names and paths, or only values. */
    private boolean removesNames() {
        return !nameReplacements.isEmpty();
    }

    /** Returns a JSON document with all values, names and paths redacted. It may be reformatted. */
    public String redactJson(final String document) {
        if (!removesNames() && phraseReplacements.isEmpty() && !mask.mayChange(document)) {
            return document;
        }
        try {
            // Arrays are JMH results, which only programs read. Other documents are pretty-printed.
            final ObjectWriter writer =
                    document.startsWith("[{") ? Json.MAPPER.writer() : Json.MAPPER.writerWithDefaultPrettyPrinter();
            final JsonNode root = redact("", READER.readTree(document));
            if (root instanceof ObjectNode object && root.path("name").isString()) {
                // At the top level this is a host's name, not an identifier.
                object.put("name", redactNames(root.path("name").asString("")));
            }
            return writer.writeValueAsString(root) + '\n';
        } catch (final JacksonException e) {
            throw new IllegalStateException("the document to redact is not JSON", e);
        }
    }

    /** Returns a stream that redacts the output of programs line by line, and writes it to the target. */
    public OutputStream filter(final OutputStream target) {
        return new RedactingOutputStream(target);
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
        } else if (node.isString()) {
            final String masked = maskField(field, node.stringValue());
            final String value = IDENTIFIER_FIELDS.contains(field) ? redactIdentifier(masked) : redactNames(masked);
            final Replacement hostReplacement = removesNames() ? HOST_FIELD_REPLACEMENTS.get(field) : null;
            return StringNode.valueOf(hostReplacement == null ? value : apply(List.of(hostReplacement), value));
        }
        return node;
    }

    private String maskField(final String field, final String value) {
        if (field.equals(OPTIONS_FIELD)) {
            return mask.maskOption(apply(phraseReplacements, value));
        } else if (OPTION_LIST_FIELDS.contains(field)) {
            return mask.maskList(apply(phraseReplacements, value));
        } else if (IDENTIFIER_FIELDS.contains(field)) {
            return value.substring(0, optionsIndex(value)) + maskValues(value.substring(optionsIndex(value)));
        }
        return OUTPUT_FIELDS.contains(field) ? maskOutput(value) : maskValues(value);
    }

    private static int optionsIndex(final String spec) {
        return spec.contains("?") ? spec.indexOf('?') : spec.length();
    }

    /** Keeps the name in a spec string, but not its options, which may have a command or an address. */
    private String redactIdentifier(final String value) {
        final int options = optionsIndex(value);
        return apply(pathReplacements, value.substring(0, options)) + redactNames(value.substring(options));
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
            final String text = line.toString(StandardCharsets.UTF_8);
            final String redacted = redactNames(maskOutput(text));
            // A program's charset is unknown, so a line without changes keeps its bytes.
            out.write(redacted.equals(text) ? line.toByteArray() : redacted.getBytes(StandardCharsets.UTF_8));
            line.reset();
        }
    }
}
