package io.fizeau.bench.coordinator.experiment;

import static io.fizeau.bench.coordinator.experiment.ExperimentKeys.COMMAND;
import static io.fizeau.bench.coordinator.experiment.ExperimentKeys.DIRECTORY;
import static io.fizeau.bench.coordinator.experiment.ExperimentKeys.HEADER;
import static io.fizeau.bench.coordinator.experiment.ExperimentKeys.JAVA;
import static io.fizeau.bench.coordinator.experiment.ExperimentKeys.JVM_ARGS;
import static io.fizeau.bench.coordinator.experiment.ExperimentKeys.PLUGIN;
import static io.fizeau.bench.coordinator.experiment.ExperimentKeys.PRESET;
import static io.fizeau.bench.coordinator.experiment.ExperimentKeys.WARMUP;

import io.fizeau.bench.common.settings.JvmOptions;
import io.fizeau.core.error.TransportException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.yaml.snakeyaml.DumperOptions;
import org.yaml.snakeyaml.Yaml;
import org.yaml.snakeyaml.nodes.MappingNode;
import org.yaml.snakeyaml.nodes.Node;
import org.yaml.snakeyaml.nodes.Tag;

/**
 * Reads and writes experiment files. Their keys are the {@link ExperimentKeys}, plus {@code jmh}, {@code perSuite} and {@code
 * variants}. Stateless.
 */
public final class ExperimentYaml {
    /** The key of JMH's options. */
    public static final String JMH = "jmh";

    private static final String VARIANTS = "variants";
    private static final String TRANSPORT = "transport";
    private static final String BUILD = "build";

    private static final List<String> VARIANT_KEYS = Stream.concat(
                    Stream.of(TRANSPORT, BUILD, PLUGIN.name(), JAVA.name(), JVM_ARGS.name()),
                    ServerOptions.KEYS.stream().map(ExperimentKey::name))
            .toList();
    private static final Pattern VARIANT_NAME = Pattern.compile("[A-Za-z0-9][A-Za-z0-9._-]{0,31}");

    /** These keys only direct a search or a comparison, so a file with them still serves both {@code run} and {@code sweep}. */
    private static final List<ExperimentKey<?>> SKIPPED_BY_OTHER_COMMAND = List.of(
            ExperimentKeys.SWEEP_FROM,
            ExperimentKeys.SWEEP_TIME,
            ExperimentKeys.BASELINE,
            ExperimentKeys.METRIC,
            ExperimentKeys.THRESHOLD);

    private ExperimentYaml() {}

    /**
     * Returns the experiment that a file defines.
     *
     * @param blank an experiment of the expected kind with no keys set.
     * @param ignoredKeys the keys that the command line overrides.
     * @throws TransportException if the file is invalid. The message names the line.
     */
    public static Experiment read(final YamlFile file, final Experiment blank, final Set<String> ignoredKeys) {
        final List<ExperimentKey<?>> keys = ExperimentKeys.ofCommand(blank.kind());
        final boolean isSweep = blank.kind() == ExperimentKind.SWEEP;
        final ExperimentKind otherKind = isSweep ? ExperimentKind.SUITES : ExperimentKind.SWEEP;
        final List<String> names = Stream.concat(
                        keys.stream().map(ExperimentKey::name), Stream.of(VARIANTS, JMH, SuiteSettings.PER_SUITE))
                .toList();
        final List<ExperimentKey<?>> otherKeys = ExperimentKeys.ofCommand(otherKind).stream()
                .filter(key -> !names.contains(key.name()))
                .toList();
        final Map<String, Node> fields = file.entries(
                file.root(),
                "",
                Stream.concat(names.stream(), otherKeys.stream().map(ExperimentKey::name))
                        .toList());
        for (final ExperimentKey<?> key : otherKeys) {
            if (fields.containsKey(key.name()) && !SKIPPED_BY_OTHER_COMMAND.contains(key)) {
                throw file.error(
                        fields, key.name(), key.name() + " applies only to 'fizeau " + otherKind.command() + "'");
            }
        }
        ignoredKeys.stream().filter(key -> !key.equals(HEADER.name())).forEach(key -> file.remove(fields, key));
        try {
            Experiment experiment = blank.withJmh(file.jmhWords(fields))
                    .withVariants(variants(file, fields))
                    .withPerSuite(SettingsYaml.perSuite(file, "", fields));
            for (final ExperimentKey<?> key : keys) {
                final Node node = fields.get(key.name());
                if (key.equals(PRESET) && node instanceof MappingNode) {
                    experiment = experiment.with(PRESET, Optional.of(Presets.read(file, node)));
                } else if (node != null) {
                    experiment = experiment.withText(key, file.texts(key.name(), node, key.type()));
                }
            }
            SettingsYaml.checkWarmup(experiment.get(WARMUP), experiment.jmh());
            return inDirectoryOf(file, experiment);
        } catch (final ExperimentException e) {
            throw file.error(fields, e.key(), String.valueOf(e.getMessage()));
        }
    }

    private static List<PlannedVariant> variants(final YamlFile file, final Map<String, Node> fields) {
        final Node mapping = fields.get(VARIANTS);
        final Map<String, Node> nodes = mapping == null ? Map.of() : file.entries(mapping, VARIANTS + '.', List.of());
        final List<PlannedVariant> variants = new ArrayList<>();
        nodes.forEach((name, node) -> {
            if (!VARIANT_NAME.matcher(name).matches()) {
                throw file.error(
                        nodes,
                        name,
                        "the variant name '" + name + "' must be at most 32 letters, digits, '.', '_' or '-'");
            }
            final Map<String, Node> entries = node.getTag().equals(Tag.NULL)
                    ? Map.of()
                    : file.entries(node, VARIANTS + '.' + name + '.', VARIANT_KEYS);
            final List<String> jvmArgs = file.value(entries, JVM_ARGS);
            variants.add(new PlannedVariant(
                    name,
                    file.value(entries, TRANSPORT, ValueType.TEXT),
                    file.value(entries, BUILD, ValueType.TEXT.asBuild()),
                    file.value(entries, PLUGIN),
                    file.value(entries, JAVA),
                    file.validated(entries, JVM_ARGS.name(), () -> JvmOptions.parse(jvmArgs)),
                    server(file, entries)));
        });
        return variants;
    }

    /** Reads the keys of a variant's server. */
    private static ServerOptions server(final YamlFile file, final Map<String, Node> entries) {
        try {
            Experiment keys = Experiment.ofSuites();
            for (final ExperimentKey<?> key : ServerOptions.KEYS) {
                final Node node = entries.get(key.name());
                keys = node == null ? keys : keys.withText(key, file.texts(key.name(), node, key.type()));
            }
            return ServerOptions.of(inDirectoryOf(file, keys));
        } catch (final ExperimentException e) {
            throw file.error(entries, e.key(), String.valueOf(e.getMessage()));
        }
    }

    /** Makes a command run in the directory of its file. */
    private static Experiment inDirectoryOf(final YamlFile file, final Experiment keys) {
        return keys.has(COMMAND) && !file.directory().equals(Path.of("").toAbsolutePath())
                ? keys.with(DIRECTORY, file.directory().toString())
                : keys;
    }

    /** Returns the file that {@link #read} turns into the same experiment. It does not name a jar. */
    public static String write(final Experiment experiment) {
        return write(experiment, UnaryOperator.identity());
    }

    /** The same, with a function that replaces each text before it is quoted. */
    public static String write(final Experiment experiment, final UnaryOperator<String> replacement) {
        final Map<String, Object> document = new LinkedHashMap<>();
        for (final ExperimentKey<?> key : ExperimentKeys.ofCommand(experiment.kind())) {
            if (experiment.has(key) && !key.equals(HEADER)) {
                document.put(key.name(), format(experiment, key));
            }
        }
        document.put(JMH, experiment.jmh());
        document.putAll(SettingsYaml.toYaml(experiment.perSuite()));
        final Map<String, Object> variants = new LinkedHashMap<>();
        experiment.declaredVariants().forEach(variant -> variants.put(variant.name(), toYaml(variant)));
        if (!variants.isEmpty()) {
            document.put(VARIANTS, variants);
        }
        final DumperOptions options = new DumperOptions();
        options.setSplitLines(false);
        options.setDefaultFlowStyle(DumperOptions.FlowStyle.BLOCK);
        options.setIndicatorIndent(2);
        options.setIndentWithIndicator(true);
        return new Yaml(options).dump(withoutEmpty(document, replacement));
    }

    private static <T> Object format(final Experiment experiment, final ExperimentKey<T> key) {
        return key.format(experiment.get(key));
    }

    private static Map<String, Object> toYaml(final PlannedVariant variant) {
        final Map<String, Object> fields = new LinkedHashMap<>();
        fields.put(TRANSPORT, variant.transport());
        fields.put(BUILD, variant.build());
        fields.put(PLUGIN.name(), variant.plugins());
        fields.put(JAVA.name(), variant.java());
        fields.put(JVM_ARGS.name(), variant.quotedJvmArgs());
        return fields;
    }

    private static Map<Object, Object> withoutEmpty(final Map<?, ?> map, final UnaryOperator<String> replacement) {
        final Map<Object, Object> filtered = new LinkedHashMap<>();
        map.forEach((key, value) -> {
            if (value instanceof Map<?, ?> nested) {
                filtered.put(key, withoutEmpty(nested, replacement));
            } else if (value != null && !List.of("", false, List.of()).contains(value)) {
                filtered.put(key, replaced(value, replacement));
            }
        });
        return filtered;
    }

    /** Always copies a list, because SnakeYAML writes an alias for an object that occurs twice. */
    private static Object replaced(final Object value, final UnaryOperator<String> replacement) {
        if (value instanceof List<?> list) {
            return list.stream()
                    .map(element -> replaced(element, replacement))
                    .collect(Collectors.toCollection(ArrayList::new));
        }
        return value instanceof String text ? replacement.apply(text) : value;
    }
}
