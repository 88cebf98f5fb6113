package io.fizeau.bench.coordinator.cli;

import io.fizeau.bench.common.settings.JvmOptions;
import io.fizeau.bench.coordinator.plan.JmhArguments;
import io.fizeau.bench.coordinator.plan.PlannedVariant;
import io.fizeau.bench.coordinator.plan.SuiteSettings;
import io.fizeau.bench.coordinator.runfolder.RunFolder;
import io.fizeau.core.error.TransportException;
import io.fizeau.core.process.ManagedProcess;
import io.fizeau.core.registry.TransportSpec;
import io.fizeau.results.cli.CommandErrors;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.Reader;
import java.nio.charset.StandardCharsets;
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
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.yaml.snakeyaml.DumperOptions;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.Yaml;
import org.yaml.snakeyaml.constructor.SafeConstructor;
import org.yaml.snakeyaml.error.MarkedYAMLException;
import org.yaml.snakeyaml.error.YAMLException;
import org.yaml.snakeyaml.nodes.MappingNode;
import org.yaml.snakeyaml.nodes.Node;
import org.yaml.snakeyaml.nodes.NodeTuple;
import org.yaml.snakeyaml.nodes.ScalarNode;
import org.yaml.snakeyaml.nodes.SequenceNode;
import org.yaml.snakeyaml.nodes.Tag;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParseResult;

/**
 * An experiment in YAML. Its keys are the command's options in camel case, so that the file format and the command line
 * cannot diverge, plus {@code variants}, {@code jmh}, {@code warmup} and {@code perSuite}. Every error is a {@link
 * TransportException} that names the line. Not thread-safe.
 */
final class ExperimentFile {
    static final String VARIANTS = "variants";
    static final String JMH = "jmh";
    static final String PRESET = "preset";

    /** The options that apply to a single invocation and are not part of the experiment. */
    private static final Set<String> INVOCATION_OPTIONS = Set.of("out", "wait", "dryRun", "debug", "help", "version");

    private static final Map<String, String> SYNONYMS =
            Map.of("jdk", "java", "jvm", "java", "forks", "rounds", "jvmArgsAppend", "jvmArgs", "params", JMH);

    private static final String COMMAND = ManagedProcess.COMMAND_OPTION;
    private static final List<String> VARIANT_KEYS =
            List.of("transport", COMMAND, "build", "plugin", "java", "jvmArgs");
    private static final Pattern VARIANT_NAME = Pattern.compile("[A-Za-z0-9][A-Za-z0-9._-]{0,31}");

    private final Path path;
    private final Node root;
    private final Map<String, Integer> lineNumbers = new HashMap<>();
    private final Map<String, Node> fields = new LinkedHashMap<>();
    private final Set<String> commandLineKeys = new HashSet<>();
    private final List<PlannedVariant> variants = new ArrayList<>();

    private ExperimentFile(final Path path, final Source source) {
        this.path = path;
        this.root = compose(path, source);
    }

    /** Parses a file, without interpreting its keys. */
    static ExperimentFile of(final Path path) {
        return new ExperimentFile(path, () -> Files.newBufferedReader(path));
    }

    /** Parses a resource of this package, without interpreting its keys. */
    static ExperimentFile ofResource(final Class<?> owner, final String name) {
        return new ExperimentFile(
                Path.of(name),
                () -> new InputStreamReader(
                        Objects.requireNonNull(owner.getResourceAsStream(name), name), StandardCharsets.UTF_8));
    }

    /** Reads a file, and sets each of its options that the command line does not set. */
    static ExperimentFile read(final Path path, final CommandSpec command) {
        final ExperimentFile file = of(path);
        final Map<String, OptionSpec> options = keys(command);
        final List<String> knownKeys = new ArrayList<>(options.keySet());
        knownKeys.addAll(List.of(VARIANTS, JMH));
        if (options.containsKey(PRESET)) {
            knownKeys.addAll(List.of(SettingsYaml.WARMUP, SuiteSettings.PER_SUITE));
        }
        final ParseResult parseResult = command.commandLine().getParseResult();
        options.forEach((key, option) -> {
            if (parseResult.hasMatchedOption(option)) {
                file.commandLineKeys.add(key);
            }
        });
        file.fields.putAll(file.entries(file.root, "", knownKeys));
        file.fields.forEach((key, node) -> {
            final OptionSpec option = options.get(key);
            if (key.equals(VARIANTS)) {
                file.entries(node, VARIANTS + '.', List.of()).forEach(file::addVariant);
            } else if (option != null && !(key.equals(PRESET) && node instanceof MappingNode)) {
                final Object value = file.value(key, node, option);
                if (!file.isOverridden(key)) {
                    option.setValue(value);
                }
            }
        });
        file.lineNumbers.keySet().removeAll(file.commandLineKeys);
        return file;
    }

    /** Maps each key to its option, in the order of the help text. */
    static Map<String, OptionSpec> keys(final CommandSpec command) {
        final Map<String, OptionSpec> keys = new LinkedHashMap<>();
        for (final OptionSpec option : command.options()) {
            final String key = camelCase(option.longestName().substring(2));
            if (!option.hidden() && !INVOCATION_OPTIONS.contains(key)) {
                keys.put(key, option);
            }
        }
        return keys;
    }

    /** Returns a document as YAML, omitting the keys whose value is empty or false. */
    static String write(final Map<String, ?> document) {
        final DumperOptions dumperOptions = new DumperOptions();
        dumperOptions.setSplitLines(false);
        dumperOptions.setDefaultFlowStyle(DumperOptions.FlowStyle.BLOCK);
        dumperOptions.setIndicatorIndent(2);
        dumperOptions.setIndentWithIndicator(true);
        return new Yaml(dumperOptions).dump(withoutEmpty(document));
    }

    private static Map<Object, Object> withoutEmpty(final Map<?, ?> map) {
        final Map<Object, Object> filtered = new LinkedHashMap<>();
        map.forEach((key, value) -> {
            if (value instanceof Map<?, ?> nested) {
                filtered.put(key, withoutEmpty(nested));
            } else if (value != null && !List.of("", false, List.of()).contains(value)) {
                // Copy the list, because SnakeYAML writes an alias for an object that occurs twice.
                filtered.put(key, value instanceof List<?> list ? new ArrayList<>(list) : value);
            }
        });
        return filtered;
    }

    List<PlannedVariant> variants() {
        return variants;
    }

    Node root() {
        return root;
    }

    /** Returns the top-level entries of a file that {@link #read} returned. */
    Map<String, Node> fields() {
        return fields;
    }

    /** Returns whether the command line sets the option of a key. */
    boolean isOverridden(final String key) {
        return commandLineKeys.contains(key);
    }

    /** Returns the preset that the file spells out instead of naming it, unless the command line selects another. */
    Optional<Node> inlinePreset() {
        return Optional.ofNullable(fields.get(PRESET))
                .filter(node -> node instanceof MappingNode && !isOverridden(PRESET));
    }

    /** Returns the value of the entry {@code jmh}, or an empty list. A plain value is split as in a shell. */
    List<String> jmhArguments(final Map<String, Node> entries) {
        final List<String> words = jmhWords(entries);
        return validated(entries, JMH, () -> JmhArguments.requireNoRepetition(words));
    }

    /** Like {@link #jmhArguments}, but accepts any options. */
    List<String> jmhWords(final Map<String, Node> entries) {
        final List<String> texts = texts(entries, JMH, "");
        return validated(
                entries, JMH, () -> entries.get(JMH) instanceof ScalarNode ? JvmOptions.split(texts.get(0)) : texts);
    }

    /** Adds the line of an entry to the {@link TransportException} of its parser. */
    private <T> T validated(final Map<String, Node> entries, final String key, final Supplier<T> parser) {
        try {
            return parser.get();
        } catch (final TransportException e) {
            throw error(entries, key, String.valueOf(e.getMessage()));
        }
    }

    /** Converts a plain value, and adds the line to the parser's {@link TransportException}. */
    <T> T parse(final String key, final Node node, final Function<String, T> parser) {
        final String text = text(key, node);
        try {
            return parser.apply(text);
        } catch (final TransportException e) {
            throw error(node, String.valueOf(e.getMessage()));
        }
    }

    /** Returns {@code FILE:LINE: } for a key, or an empty string if this file does not set it. */
    String locate(final String key) {
        final int dotIndex = key.lastIndexOf('.');
        return Stream.of(key, key.substring(dotIndex + 1), key.substring(0, Math.max(0, dotIndex)))
                .filter(lineNumbers::containsKey)
                .findFirst()
                .map(matchedKey -> path + ":" + lineNumbers.get(matchedKey) + ": ")
                .orElse("");
    }

    private static Node compose(final Path path, final Source source) {
        try (Reader reader = source.open()) {
            final Node root = new Yaml(new SafeConstructor(new LoaderOptions())).compose(reader);
            if (root == null) {
                throw TransportException.badRequest(path + " is empty: see docs/how-to/experiments.md for examples");
            }
            return root;
        } catch (final MarkedYAMLException e) {
            throw TransportException.badRequest(
                    path + ":" + (e.getProblemMark().getLine() + 1) + ": invalid YAML: " + e.getProblem()
                            + "; quote values that contain ? # : or ,",
                    e);
        } catch (final IOException | YAMLException e) {
            final String reason;
            if (Files.isDirectory(path) || path.toString().endsWith(".zip")) {
                reason = "is a run: to repeat it, name the " + RunFolder.EXPERIMENT_FILE + " inside it";
            } else {
                reason = Files.exists(path)
                        ? "cannot be read as UTF-8 text: " + e.getMessage()
                        : "does not exist; JMH's options follow '--'";
            }
            throw TransportException.badRequest("the experiment file " + path + ' ' + reason, e);
        }
    }

    /**
     * Returns the entries of a mapping, and records their line numbers. If the list of known keys is empty, any key is
     * allowed.
     */
    Map<String, Node> entries(final Node node, final String prefix, final List<String> knownKeys) {
        if (!(node instanceof MappingNode mapping)) {
            throw error(node, "expected " + (knownKeys.isEmpty() ? "'NAME: {...}'" : "'KEY: VALUE'") + " pairs");
        }
        final Map<String, Node> entries = new LinkedHashMap<>();
        for (final NodeTuple entry : mapping.getValue()) {
            final String key = text("a key", entry.getKeyNode());
            if (!knownKeys.isEmpty() && !knownKeys.contains(key)) {
                throw error(entry.getKeyNode(), "unknown key '" + key + "'." + hint(key, knownKeys));
            }
            if (entries.put(key, entry.getValueNode()) != null) {
                throw error(entry.getKeyNode(), "duplicate key '" + key + "'");
            }
            lineNumbers.put(prefix + key, line(entry.getKeyNode()));
        }
        return entries;
    }

    private static String hint(final String key, final List<String> knownKeys) {
        if (INVOCATION_OPTIONS.contains(camelCase(key))) {
            return " Give it on the command line.";
        }
        final String suggestion = CommandErrors.suggestion(SYNONYMS.getOrDefault(key, camelCase(key)), knownKeys);
        return suggestion.isEmpty() ? " The keys are " + String.join(", ", knownKeys) + '.' : suggestion;
    }

    private void addVariant(final String name, final Node node) {
        if (!VARIANT_NAME.matcher(name).matches()) {
            throw error(node, "the variant name '" + name + "' must be at most 32 letters, digits, '.', '_' or '-'");
        }
        final Map<String, Node> entries =
                node.getTag().equals(Tag.NULL) ? Map.of() : entries(node, VARIANTS + '.' + name + '.', VARIANT_KEYS);
        final Function<String, String> scalarField = key -> Optional.ofNullable(entries.get(key))
                .map(value -> resolveIfPath(key, text(key, value)))
                .orElse("");
        final List<String> jvmArgs = texts(entries, "jvmArgs", "");
        variants.add(new PlannedVariant(
                name,
                withCommand(scalarField.apply("transport"), entries),
                scalarField.apply("build"),
                texts(entries, "plugin", ""),
                scalarField.apply("java"),
                validated(entries, "jvmArgs", () -> JvmOptions.parse(jvmArgs))));
    }

    /** Adds a variant's command to its spec. Like all paths of the file, it is relative to the file's directory. */
    private String withCommand(final String spec, final Map<String, Node> entries) {
        final Node node = entries.get(COMMAND);
        if (node == null) {
            return spec;
        }
        if (spec.isEmpty()) {
            throw error(node, "a variant with a command needs the key transport, which names the client");
        }
        final TransportSpec parsedSpec = validated(entries, "transport", () -> TransportSpec.parse(spec));
        if (parsedSpec.transport().options().containsKey(COMMAND)) {
            throw error(node, "the variant's transport already has the option command");
        }
        final Path directory = path.toAbsolutePath().resolveSibling("").normalize();
        final String prefix = directory.equals(Path.of("").toAbsolutePath())
                ? ""
                : "cd '" + directory.toString().replace("'", "'\\''") + "' || exit; ";
        return parsedSpec.with(COMMAND, prefix + text(COMMAND, node).strip()).text();
    }

    private Object value(final String key, final Node node, final OptionSpec option) {
        final Class<?> type = option.auxiliaryTypes()[0];
        return option.isMultiValue()
                ? texts(key, node, option.splitRegex()).stream()
                        .map(text -> convert(key, node, text, type))
                        .collect(Collectors.toCollection(ArrayList::new))
                : convert(key, node, resolveIfPath(key, text(key, node)), type);
    }

    private Object convert(final String key, final Node node, final String text, final Class<?> type) {
        try {
            if (type == Integer.class) {
                return Integer.valueOf(text);
            }
            if (type == Long.class) {
                return Long.valueOf(text);
            }
        } catch (final NumberFormatException e) {
            throw error(node, key + " takes whole numbers, not '" + text + "'");
        }
        if (type == String.class) {
            return text;
        }
        final List<?> choices = type.isEnum() ? List.of(type.getEnumConstants()) : List.of(true, false);
        return choices.stream()
                .filter(choice -> choice.toString().equalsIgnoreCase(text))
                .findFirst()
                .orElseThrow(() -> error(
                        node,
                        key + " takes one of " + choices.toString().toLowerCase(Locale.ROOT) + ", not '" + text + "'"));
    }

    /** Returns the values of an entry, or an empty list. A non-empty separator also splits each value. */
    List<String> texts(final Map<String, Node> entries, final String key, final String separator) {
        final Node node = entries.get(key);
        return node == null ? List.of() : texts(key, node, separator);
    }

    /** Returns the value of a key that is true or false; false if it is absent. */
    boolean flag(final Map<String, Node> entries, final String key) {
        final Node node = entries.get(key);
        return node != null && (Boolean) convert(key, node, text(key, node), boolean.class);
    }

    private List<String> texts(final String key, final Node node, final String separator) {
        return (node instanceof SequenceNode sequence ? sequence.getValue() : List.of(node))
                .stream()
                        .map(element -> text(key, element))
                        .flatMap(text -> separator.isEmpty() ? Stream.of(text) : Stream.of(text.split(separator, -1)))
                        .map(text -> resolveIfPath(key, text.strip()))
                        .toList();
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

    /** Resolves a path against the directory of the file. Returns other values unchanged. */
    private String resolveIfPath(final String key, final String value) {
        final Path resolved = value.startsWith("~/")
                ? Path.of(System.getProperty("user.home"), value.substring(2))
                : path.toAbsolutePath().resolveSibling(value).normalize();
        final boolean isPath = switch (key) {
            case "plugin", "serverManifest", "replay", "payload" -> true;
            case PRESET -> !Presets.BUILT_IN.contains(value);
            case "java" -> !JdkLocator.isVersion(value);
            case "build", "against" -> value.endsWith(".jar") || Files.exists(resolved);
            default -> false;
        };
        return isPath ? resolved.toString() : value;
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
        Reader open() throws IOException;
    }
}
