package io.fizeau.bench.coordinator.experiment;

import static io.fizeau.bench.coordinator.experiment.ExperimentKeys.PRESET;
import static io.fizeau.bench.coordinator.experiment.ExperimentKeys.SUITES;
import static io.fizeau.bench.coordinator.experiment.ExperimentKeys.TIME_LIMIT;

import io.fizeau.bench.suite.SuiteProvider;
import io.fizeau.bench.suite.Suites;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.yaml.snakeyaml.nodes.Node;

/**
 * Reads and writes presets: experiment files whose keys are only defaults. The built-in ones are the files of {@code
 * config/presets}, which the build copies into the jar. Thread-safe.
 */
public final class Presets {
    /** The preset of a run that selects nothing, or only a plug-in and transports. */
    public static final String OVERVIEW = "overview";

    /** The preset of all other runs. It also supplies whatever another preset omits. */
    public static final String QUICK = "quick";

    public static final List<String> BUILT_IN = List.of(OVERVIEW, QUICK, "standard", "thorough");

    private static final String CUSTOM = "custom";

    private static final String IMPAIRED_SUITES = "impairedSuites";
    private static final String SEQUENTIAL = "sequential";
    private static final Map<String, Preset> PARSED = new ConcurrentHashMap<>();

    private Presets() {}

    /** Reads a built-in preset or a file. */
    public static Preset read(final String nameOrPath) {
        if (BUILT_IN.contains(nameOrPath)) {
            return PARSED.computeIfAbsent(nameOrPath, Presets::readBuiltIn);
        }
        if (!Files.exists(Path.of(nameOrPath))) {
            throw new ExperimentException(
                    PRESET.name(),
                    "--preset " + nameOrPath + " is neither a file nor one of " + String.join(", ", BUILT_IN));
        }
        final YamlFile file = YamlFile.of(Path.of(nameOrPath));
        return read(file, file.root());
    }

    /** Reads a built-in preset, with the defaults that studies and plug-ins add for their suites. */
    private static Preset readBuiltIn(final String name) {
        final String fileName = name + ".yaml";
        final YamlFile file = YamlFile.ofResource(Presets.class, "presets/" + fileName);
        final Preset preset = read(name, file, file.root());
        final List<SuiteSettings> settings = new ArrayList<>(preset.settings());
        for (final SuiteProvider provider : Suites.providers()) {
            if (provider.getClass().getResource(fileName) != null) {
                final YamlFile addition = YamlFile.ofResource(provider.getClass(), fileName);
                settings.addAll(SettingsYaml.perSuite(
                        addition, "", addition.entries(addition.root(), "", List.of(SuiteSettings.PER_SUITE))));
            }
        }
        return preset.withSettings(settings);
    }

    /** Reads a user's preset from a mapping. */
    static Preset read(final YamlFile file, final Node node) {
        return read(CUSTOM, file, node);
    }

    private static Preset read(final String name, final YamlFile file, final Node node) {
        final String prefix = PRESET.name() + '.';
        final Map<String, Node> fields = file.entries(
                node,
                prefix,
                SettingsYaml.keysAnd(
                        SUITES.name(), IMPAIRED_SUITES, SEQUENTIAL, TIME_LIMIT.name(), SuiteSettings.PER_SUITE));
        final List<SuiteSettings> settings = new ArrayList<>(List.of(SettingsYaml.settings(file, prefix, "", fields)));
        settings.addAll(SettingsYaml.perSuite(file, prefix, fields));
        return new Preset(
                name,
                file.value(fields, SUITES),
                file.value(fields, IMPAIRED_SUITES, ValueType.LIST),
                file.value(fields, SEQUENTIAL, ValueType.FLAG),
                file.value(fields, TIME_LIMIT),
                settings);
    }

    /** Returns the value of the key {@code preset}: a built-in preset's name, or else the whole preset. */
    static Object toYaml(final Preset preset) {
        if (isBuiltIn(preset)) {
            return preset.name();
        }
        final Map<String, Object> keys = new LinkedHashMap<>();
        keys.put(SUITES.name(), preset.suites());
        keys.put(IMPAIRED_SUITES, preset.impairedSuites());
        keys.put(SEQUENTIAL, preset.isSequential() ? true : "");
        keys.put(TIME_LIMIT.name(), preset.timeLimit().isZero() ? "" : TIME_LIMIT.format(preset.timeLimit()));
        keys.putAll(SettingsYaml.toYaml(preset.settings()));
        return keys;
    }

    /** Returns whether a preset ships with Fizeau. */
    public static boolean isBuiltIn(final Preset preset) {
        return BUILT_IN.contains(preset.name());
    }
}
