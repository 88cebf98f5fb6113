package io.fizeau.bench.coordinator.cli;

import io.fizeau.bench.coordinator.plan.ExperimentException;
import io.fizeau.bench.coordinator.plan.Preset;
import io.fizeau.bench.coordinator.plan.SuiteSettings;
import io.fizeau.bench.suite.SuiteProvider;
import io.fizeau.bench.suite.Suites;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.yaml.snakeyaml.nodes.Node;

/**
 * Reads and writes presets: experiment files whose keys are only defaults. The built-in ones are the files of {@code
 * config/presets}, which the build copies into the jar. An instance lists their names, for help and completion.
 */
final class Presets implements Iterable<String> {
    /** The preset of a run that selects nothing. */
    static final String OVERVIEW = "overview";

    /** The preset of all other runs. It also supplies whatever another preset omits. */
    static final String QUICK = "quick";

    static final List<String> BUILT_IN = List.of(OVERVIEW, QUICK, "standard", "thorough");

    private static final String CUSTOM = "custom";
    private static final String SUITES = "suites";
    private static final String IMPAIRED_SUITES = "impairedSuites";
    private static final String SEQUENTIAL = "sequential";
    private static final String TIME_LIMIT = "timeLimit";

    private static final List<String> KEYS = Stream.concat(
                    Stream.of(SUITES, IMPAIRED_SUITES, SEQUENTIAL, TIME_LIMIT, SuiteSettings.PER_SUITE),
                    SettingsYaml.KEYS.stream())
            .toList();

    @Override
    public Iterator<String> iterator() {
        return BUILT_IN.iterator();
    }

    /** Reads a built-in preset or a file. */
    static Preset read(final String nameOrPath, final SettingsYaml yaml) {
        if (BUILT_IN.contains(nameOrPath)) {
            return readBuiltIn(nameOrPath, yaml);
        }
        if (!Files.exists(Path.of(nameOrPath))) {
            throw new ExperimentException(
                    ExperimentFile.PRESET,
                    "--preset " + nameOrPath + " is neither a file nor one of " + String.join(", ", BUILT_IN));
        }
        final ExperimentFile file = ExperimentFile.of(Path.of(nameOrPath));
        return read(file, file.root(), yaml);
    }

    /** Reads a built-in preset, with the defaults that studies and plug-ins add for their suites. */
    private static Preset readBuiltIn(final String name, final SettingsYaml yaml) {
        final String fileName = name + ".yaml";
        final ExperimentFile file = ExperimentFile.ofResource(Presets.class, "presets/" + fileName);
        final Preset preset = read(name, file, file.root(), yaml);
        final List<SuiteSettings> settings = new ArrayList<>(preset.settings());
        for (final SuiteProvider provider : Suites.providers()) {
            if (provider.getClass().getResource(fileName) != null) {
                final ExperimentFile addition = ExperimentFile.ofResource(provider.getClass(), fileName);
                settings.addAll(yaml.perSuite(
                        addition, "", addition.entries(addition.root(), "", List.of(SuiteSettings.PER_SUITE))));
            }
        }
        return new Preset(
                name, preset.suites(), preset.impairedSuites(), preset.isSequential(), preset.timeLimit(), settings);
    }

    /** Reads a user's preset from a mapping. */
    static Preset read(final ExperimentFile file, final Node node, final SettingsYaml yaml) {
        return read(CUSTOM, file, node, yaml);
    }

    private static Preset read(final String name, final ExperimentFile file, final Node node, final SettingsYaml yaml) {
        final String prefix = ExperimentFile.PRESET + '.';
        final Map<String, Node> fields = file.entries(node, prefix, KEYS);
        final List<SuiteSettings> settings = new ArrayList<>(List.of(SettingsYaml.settings(file, "", fields)));
        settings.addAll(yaml.perSuite(file, prefix, fields));
        final Node timeLimit = fields.get(TIME_LIMIT);
        return new Preset(
                name,
                file.texts(fields, SUITES, ","),
                file.texts(fields, IMPAIRED_SUITES, ","),
                file.flag(fields, SEQUENTIAL),
                timeLimit == null ? Duration.ZERO : file.parse(TIME_LIMIT, timeLimit, OptionValues::parseTimeLimit),
                settings);
    }

    /** Returns the value of the key {@code preset}: a built-in preset's name, or else the whole preset. */
    static Object toYaml(final Preset preset) {
        if (isBuiltIn(preset)) {
            return preset.name();
        }
        final Map<String, Object> keys = new LinkedHashMap<>();
        keys.put(SUITES, preset.suites());
        keys.put(IMPAIRED_SUITES, preset.impairedSuites());
        keys.put(SEQUENTIAL, preset.isSequential() ? true : "");
        keys.put(
                TIME_LIMIT,
                preset.timeLimit().isZero() ? "" : preset.timeLimit().toSeconds() + "s");
        keys.putAll(SettingsYaml.toYaml(preset.settings()));
        return keys;
    }

    static boolean isBuiltIn(final Preset preset) {
        return BUILT_IN.contains(preset.name());
    }
}
