package io.fizeau.bench.coordinator.experiment;

import io.fizeau.bench.common.settings.JvmOptions;
import io.fizeau.core.error.TransportException;
import io.fizeau.results.cli.CommandErrors;
import java.io.IOException;
import java.io.InputStream;
import java.io.Reader;
import java.nio.charset.CharacterCodingException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.Yaml;
import org.yaml.snakeyaml.composer.ComposerException;
import org.yaml.snakeyaml.constructor.SafeConstructor;
import org.yaml.snakeyaml.error.Mark;
import org.yaml.snakeyaml.error.MarkedYAMLException;
import org.yaml.snakeyaml.error.YAMLException;
import org.yaml.snakeyaml.nodes.MappingNode;
import org.yaml.snakeyaml.nodes.Node;
import org.yaml.snakeyaml.nodes.NodeTuple;
import org.yaml.snakeyaml.nodes.ScalarNode;
import org.yaml.snakeyaml.nodes.SequenceNode;
import org.yaml.snakeyaml.nodes.Tag;
import org.yaml.snakeyaml.reader.ReaderException;
import org.yaml.snakeyaml.reader.UnicodeReader;

/**
 * The syntax tree of an experiment file or a preset, with anchors and merge keys resolved. Every error is a {@link
 * TransportException} that names the line. Not thread-safe.
 */
public final class YamlFile {
    /** The options that apply to a single invocation and are not part of the experiment. */
    private static final Set<String> INVOCATION_OPTIONS = Set.of("out", "wait", "dryRun", "debug", "help", "version");

    private static final Map<String, String> SYNONYMS = Map.of(
            "jdk", "java", "jvm", "java", "forks", "rounds", "jvmArgsAppend", "jvmArgs", "params", ExperimentYaml.JMH);

    private final Path path;
    private final Node root;
    private final Map<String, Integer> lineNumbers = new HashMap<>();

    private YamlFile(final Path path, final Source source) {
        this.path = path;
        this.root = compose(path, source);
    }

    /** Parses a file, without interpreting its keys. */
    public static YamlFile of(final Path path) {
        return new YamlFile(path, () -> Files.newInputStream(path));
    }

    /** Parses a resource of this package, without interpreting its keys. */
    static YamlFile ofResource(final Class<?> owner, final String name) {
        return new YamlFile(Path.of(name), () -> Objects.requireNonNull(owner.getResourceAsStream(name), name));
    }

    Node root() {
        return root;
    }

    private static Node compose(final Path path, final Source source) {
        try (Reader reader = new UnicodeReader(source.open())) {
            final Node root = new Yaml(new SafeConstructor(new LoaderOptions())).compose(reader);
            if (root == null) {
                throw TransportException.badRequest(path + " is empty: see docs/experiments.md for examples");
            }
            return root;
        } catch (final MarkedYAMLException e) {
            throw TransportException.badRequest(
                    path + ":" + (e.getProblemMark().getLine() + 1) + ": invalid YAML: " + e.getProblem()
                            + quotingHint(e),
                    e);
        } catch (final IOException | YAMLException e) {
            final String reason;
            if (Files.isDirectory(path) || path.toString().endsWith(".zip")) {
                reason = "is a run: to repeat it, name the experiment.yaml inside it";
            } else if (e.getCause() instanceof CharacterCodingException || e instanceof ReaderException) {
                reason = "is not text in UTF-8, or in UTF-16 with a byte-order mark: save it as UTF-8";
            } else {
                reason = Files.exists(path)
                        ? "cannot be read: " + e.getMessage()
                        : "does not exist; JMH's options follow '--'";
            }
            throw TransportException.badRequest("the experiment file " + path + ' ' + reason, e);
        }
    }

    private static String quotingHint(final MarkedYAMLException error) {
        if (error instanceof ComposerException) {
            return "";
        }
        final Mark start = error.getContextMark();
        return start != null
                        && start.getPointer() < start.getBuffer().length
                        && start.getBuffer()[start.getPointer()] == '['
                ? "; in brackets, YAML needs quotes around a spec, as in [\"netty?tls=true\", aeron-udp]"
                : "; quote values that contain ? # : or ,";
    }

    /** Returns the absolute directory, against which the file's paths are resolved. */
    Path directory() {
        return path.toAbsolutePath().resolveSibling("").normalize();
    }

    /** Returns {@code FILE:LINE: } for a key, or an empty string if this file does not set it. */
    public String locate(final String key) {
        final int dotIndex = key.lastIndexOf('.');
        return Stream.of(key, key.substring(dotIndex + 1), key.substring(0, Math.max(0, dotIndex)))
                .filter(lineNumbers::containsKey)
                .findFirst()
                .map(matchedKey -> path + ":" + lineNumbers.get(matchedKey) + ": ")
                .orElse("");
    }

    /** Removes a top-level entry, so that no error names its line. */
    void remove(final Map<String, Node> fields, final String key) {
        fields.remove(key);
        lineNumbers.remove(key);
    }

    /**
     * Returns the entries of a mapping, and records their line numbers. If the list of known keys is empty, any key is
     * allowed.
     */
    Map<String, Node> entries(final Node node, final String prefix, final List<String> knownKeys) {
        final Map<String, Node> entries = new LinkedHashMap<>();
        flatten(node, knownKeys.isEmpty() ? "'NAME: {...}'" : "'KEY: VALUE'").forEach((key, entry) -> {
            if (!knownKeys.isEmpty() && !knownKeys.contains(key)) {
                throw error(entry.getKeyNode(), "unknown key '" + key + "'." + hint(key, knownKeys));
            }
            entries.put(key, entry.getValueNode());
            lineNumbers.put(prefix + key, line(entry.getKeyNode()));
        });
        return entries;
    }

    /**
     * Resolves the merge keys of a mapping: its own keys win, then those of the earlier merged mapping. SnakeYAML's
     * {@code mergeOnCompose} does not terminate for a mapping that merges itself.
     */
    private Map<String, NodeTuple> flatten(final Node node, final String expectedPair) {
        if (!(node instanceof MappingNode mapping)) {
            throw error(node, "expected " + expectedPair + " pairs");
        }
        final Map<String, NodeTuple> entries = new LinkedHashMap<>();
        final Set<String> ownKeys = new HashSet<>();
        for (final NodeTuple entry : mapping.getValue()) {
            final String key = text("a key", entry.getKeyNode());
            if (!ownKeys.add(key)) {
                throw error(entry.getKeyNode(), "duplicate key '" + key + "'");
            }
            final Node value = entry.getValueNode();
            if (node.isTwoStepsConstruction() || value.isTwoStepsConstruction()) {
                throw error(entry.getKeyNode(), "an alias cannot be inside the value of its anchor");
            }
            if (entry.getKeyNode().getTag().equals(Tag.MERGE)) {
                if (value instanceof ScalarNode) {
                    throw error(entry.getKeyNode(), "the merge key takes an alias or a mapping, such as <<: *base");
                }
                elements(value).forEach(merged -> flatten(merged, expectedPair).forEach(entries::putIfAbsent));
            } else {
                entries.put(key, entry);
            }
        }
        return entries;
    }

    private static List<Node> elements(final Node node) {
        return node instanceof SequenceNode sequence ? sequence.getValue() : List.of(node);
    }

    private static String hint(final String key, final List<String> knownKeys) {
        if (INVOCATION_OPTIONS.contains(camelCase(key))) {
            return " Give it on the command line.";
        }
        final String suggestion = CommandErrors.suggestion(SYNONYMS.getOrDefault(key, camelCase(key)), knownKeys);
        return suggestion.isEmpty() ? " The keys are " + String.join(", ", knownKeys) + '.' : suggestion;
    }

    /** Returns the value of a key, or its default if the entries lack it. */
    <T> T value(final Map<String, Node> entries, final ExperimentKey<T> key) {
        return value(entries, key.name(), key.option(), key.type());
    }

    /** Returns the value of an entry that is no option, or the type's default if it is absent. */
    <T> T value(final Map<String, Node> entries, final String key, final ValueType<T> type) {
        return value(entries, key, key, type);
    }

    private <T> T value(
            final Map<String, Node> entries, final String key, final String displayName, final ValueType<T> type) {
        final Node node = entries.get(key);
        if (node == null) {
            return type.fallback();
        }
        final List<String> texts = texts(key, node, type);
        return validated(entries, key, () -> type.parser().apply(displayName, texts));
    }

    /** Returns the elements of a list, with a bare comma only between those that have one in the file. */
    private String asTyped(final String key, final Node list) {
        final StringBuilder text = new StringBuilder();
        int previousEnd = 0;
        for (final Node element : elements(list)) {
            text.append(element.getStartMark().getIndex() == previousEnd + 1 ? "," : " ")
                    .append(text(key, element));
            previousEnd = element.getEndMark().getIndex();
        }
        return text.toString();
    }

    /** Returns the words of the entry {@code jmh}, or an empty list. A plain value is split as in a shell. */
    List<String> jmhWords(final Map<String, Node> entries) {
        final List<String> texts = value(entries, ExperimentYaml.JMH, ValueType.TEXTS);
        return entries.get(ExperimentYaml.JMH) instanceof ScalarNode
                ? validated(entries, ExperimentYaml.JMH, () -> JvmOptions.split(texts.get(0)))
                : texts;
    }

    /** Runs a parser, and adds the line of an entry to its error. */
    <T> T validated(final Map<String, Node> entries, final String key, final Supplier<T> parser) {
        try {
            return parser.get();
        } catch (final TransportException | ExperimentException e) {
            throw error(entries, key, String.valueOf(e.getMessage()));
        }
    }

    /** Returns the texts of a value, with absolute paths. */
    List<String> texts(final String key, final Node node, final ValueType<?> type) {
        final boolean isSplit = type.arity() == ValueArity.COMMA_SEPARATED;
        final boolean isList = isSplit || type.arity() == ValueArity.REPEATED;
        if (isSplit) {
            final String list = asTyped(key, node);
            validated(Map.of(key, node), key, () -> DigitGroups.requireNone(key, list));
        }
        final List<String> texts = new ArrayList<>();
        for (final Node element : isList ? elements(node) : List.of(node)) {
            final String text = text(key, element);
            if (isSplit && node instanceof SequenceNode) {
                validated(Map.of(key, element), key, () -> DigitGroups.requireNoneInElement(key, text));
            }
            for (final String part : isSplit ? List.of(text.split(",", -1)) : List.of(text)) {
                texts.add(resolveIfPath(part.strip(), type));
            }
        }
        return texts;
    }

    private String resolveIfPath(final String text, final ValueType<?> type) {
        return type.pathResolver().apply(text, this::resolve);
    }

    private Path resolve(final Path path) {
        return path.toString().startsWith("~/")
                ? Path.of(System.getProperty("user.home"), path.toString().substring(2))
                : directory().resolve(path).normalize();
    }

    private String text(final String key, final Node node) {
        if (node instanceof ScalarNode scalar && !scalar.getValue().isBlank()) {
            if (scalar.getValue().indexOf(0) >= 0) {
                throw error(node, key + " contains a NUL character");
            }
            return scalar.getValue();
        }
        throw error(node, node instanceof ScalarNode ? key + " has no value" : key + " takes a plain value here");
    }

    /** Returns an error that names the line of an entry. */
    TransportException error(final Map<String, Node> entries, final String key, final String message) {
        return error(entries.getOrDefault(key, root), message);
    }

    private TransportException error(final Node node, final String message) {
        return TransportException.badRequest(path + ":" + line(node) + ": " + message);
    }

    private static int line(final Node node) {
        return node.getStartMark().getLine() + 1;
    }

    private static String camelCase(final String name) {
        return Pattern.compile("[-_](\\w)")
                .matcher(name)
                .replaceAll(match -> match.group(1).toUpperCase(Locale.ROOT));
    }

    private interface Source {
        InputStream open() throws IOException;
    }
}
