package io.fizeau.bench.coordinator.cli;

import io.fizeau.bench.coordinator.plan.ExperimentException;
import io.fizeau.bench.coordinator.plan.Profile;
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
 * Reads and writes profiles: experiment files whose keys are only defaults. The built-in ones are the files of {@code
 * config/profiles}, which the build copies into the jar. An instance lists their names, for help and completion.
 */
final class Profiles implements Iterable<String> {
    /** The profile of a run that selects nothing. */
    static final String OVERVIEW = "overview";

    /** The profile of all other runs. It also supplies whatever another profile omits. */
    static final String QUICK = "quick";

    static final List<String> BUILT_IN = List.of(OVERVIEW, QUICK, "standard", "thorough");

    private static final String CUSTOM = "custom";
    private static final String SUITES = "suites";
    private static final String IMPAIRED_SUITES = "impairedSuites";
    private static final String TIME_LIMIT = "timeLimit";

    private static final List<String> KEYS = Stream.concat(
                    Stream.of(SUITES, IMPAIRED_SUITES, TIME_LIMIT, SuiteSettings.PER_SUITE), SettingsYaml.KEYS.stream())
            .toList();

    @Override
    public Iterator<String> iterator() {
        return BUILT_IN.iterator();
    }

    /** Reads a built-in profile or a file. */
    static Profile read(final String nameOrPath, final SettingsYaml yaml) {
        if (BUILT_IN.contains(nameOrPath)) {
            return readBuiltIn(nameOrPath, yaml);
        }
        if (!Files.exists(Path.of(nameOrPath))) {
            throw new ExperimentException(
                    ExperimentFile.PROFILE,
                    "--profile " + nameOrPath + " is neither a file nor one of " + String.join(", ", BUILT_IN));
        }
        final ExperimentFile file = ExperimentFile.of(Path.of(nameOrPath));
        return read(file, file.root(), yaml);
    }

    /** Reads a built-in profile, with the defaults that studies and plug-ins add for their suites. */
    private static Profile readBuiltIn(final String name, final SettingsYaml yaml) {
        final String fileName = name + ".yaml";
        final ExperimentFile file = ExperimentFile.ofResource(Profiles.class, "profiles/" + fileName);
        final Profile profile = read(name, file, file.root(), yaml);
        final List<SuiteSettings> settings = new ArrayList<>(profile.settings());
        for (final SuiteProvider provider : Suites.providers()) {
            if (provider.getClass().getResource(fileName) != null) {
                final ExperimentFile addition = ExperimentFile.ofResource(provider.getClass(), fileName);
                settings.addAll(yaml.perSuite(
                        addition, "", addition.entries(addition.root(), "", List.of(SuiteSettings.PER_SUITE))));
            }
        }
        return new Profile(name, profile.suites(), profile.impairedSuites(), profile.timeLimit(), settings);
    }

    /** Reads a user's profile from a mapping. */
    static Profile read(final ExperimentFile file, final Node node, final SettingsYaml yaml) {
        return read(CUSTOM, file, node, yaml);
    }

    private static Profile read(
            final String name, final ExperimentFile file, final Node node, final SettingsYaml yaml) {
        final String prefix = ExperimentFile.PROFILE + '.';
        final Map<String, Node> fields = file.entries(node, prefix, KEYS);
        final List<SuiteSettings> settings = new ArrayList<>(List.of(SettingsYaml.settings(file, "", fields)));
        settings.addAll(yaml.perSuite(file, prefix, fields));
        final Node timeLimit = fields.get(TIME_LIMIT);
        return new Profile(
                name,
                file.texts(fields, SUITES, ","),
                file.texts(fields, IMPAIRED_SUITES, ","),
                timeLimit == null ? Duration.ZERO : file.parse(TIME_LIMIT, timeLimit, OptionValues::parseTimeLimit),
                settings);
    }

    /** Returns the value of the key {@code profile}: a built-in profile's name, or else the whole profile. */
    static Object toYaml(final Profile profile) {
        if (isBuiltIn(profile)) {
            return profile.name();
        }
        final Map<String, Object> keys = new LinkedHashMap<>();
        keys.put(SUITES, profile.suites());
        keys.put(IMPAIRED_SUITES, profile.impairedSuites());
        keys.put(
                TIME_LIMIT,
                profile.timeLimit().isZero() ? "" : profile.timeLimit().toSeconds() + "s");
        keys.putAll(SettingsYaml.toYaml(profile.settings()));
        return keys;
    }

    static boolean isBuiltIn(final Profile profile) {
        return BUILT_IN.contains(profile.name());
    }
}
