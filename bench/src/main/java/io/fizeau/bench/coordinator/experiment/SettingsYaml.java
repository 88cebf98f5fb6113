package io.fizeau.bench.coordinator.experiment;

import static io.fizeau.bench.coordinator.experiment.ExperimentKeys.IMPAIR;
import static io.fizeau.bench.coordinator.experiment.ExperimentKeys.RATES;
import static io.fizeau.bench.coordinator.experiment.ExperimentKeys.ROUNDS;
import static io.fizeau.bench.coordinator.experiment.ExperimentKeys.SIZES;
import static io.fizeau.bench.coordinator.experiment.ExperimentKeys.TRANSPORTS;
import static io.fizeau.bench.coordinator.experiment.ExperimentKeys.WARMUP;

import io.fizeau.transports.link.LinkKind;
import io.fizeau.transports.link.Links;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.yaml.snakeyaml.nodes.Node;

/** Reads and writes the {@link SuiteSettings} of experiment files and presets. Stateless. */
final class SettingsYaml {
    private static final String PER_LINK = "perLink";

    private SettingsYaml() {}

    /** Returns the keys that can be set for a single suite, followed by others. */
    static List<String> keysAnd(final String... others) {
        final List<String> names = new ArrayList<>();
        List.of(TRANSPORTS, SIZES, RATES, IMPAIR, ROUNDS, WARMUP).forEach(key -> names.add(key.name()));
        names.add(ExperimentYaml.JMH);
        names.addAll(List.of(others));
        return names;
    }

    /**
     * Reads the entries of {@code perSuite}, if the fields have that key.
     *
     * @param prefix the path of the fields in the file.
     */
    static List<SuiteSettings> perSuite(final YamlFile file, final String prefix, final Map<String, Node> fields) {
        final Node perSuite = fields.get(SuiteSettings.PER_SUITE);
        if (perSuite == null) {
            return List.of();
        }
        final String entryPrefix = prefix + SuiteSettings.PER_SUITE + '.';
        final List<SuiteSettings> entries = new ArrayList<>();
        file.entries(perSuite, entryPrefix, List.of()).forEach((suite, node) -> {
            final String path = entryPrefix + suite + '.';
            entries.add(settings(file, path, suite, file.entries(node, path, keysAnd(PER_LINK))));
        });
        return entries;
    }

    /**
     * Reads those of the fields that can be set for a single suite.
     *
     * @param prefix the path of the fields in the file.
     */
    static SuiteSettings settings(
            final YamlFile file, final String prefix, final String suite, final Map<String, Node> fields) {
        final Map<String, SuiteSettings> perLink = new LinkedHashMap<>();
        final Node links = fields.get(PER_LINK);
        if (links != null) {
            final List<String> names = Links.all().stream().map(LinkKind::name).toList();
            file.entries(links, prefix + PER_LINK + '.', names).forEach((link, node) -> {
                final String path = prefix + PER_LINK + '.' + link + '.';
                perLink.put(link, settings(file, path, suite, file.entries(node, path, keysAnd())));
            });
        }
        final List<String> jmh = file.jmhWords(fields);
        file.validated(fields, ExperimentYaml.JMH, () -> JmhArguments.parse(JmhArguments.requireNoRepetition(jmh)));
        if (!JmhArguments.withoutJvmOptions(jmh).equals(jmh)) {
            throw file.error(
                    fields, ExperimentYaml.JMH, "JMH's -jvm options apply to the whole run: use java or jvmArgs");
        }
        try {
            final Duration warmup = file.value(fields, WARMUP);
            checkWarmup(warmup, jmh);
            return new SuiteSettings(
                    suite,
                    file.value(fields, TRANSPORTS),
                    file.value(fields, SIZES),
                    file.value(fields, RATES),
                    file.value(fields, IMPAIR),
                    file.value(fields, ROUNDS),
                    warmup,
                    jmh,
                    perLink);
        } catch (final ExperimentException e) {
            throw file.error(fields, e.key().substring(e.key().lastIndexOf('.') + 1), String.valueOf(e.getMessage()));
        }
    }

    /** Throws an {@link ExperimentException} if one mapping sets the warm-up twice. */
    static void checkWarmup(final Duration warmup, final List<String> jmh) {
        WARMUP.rejectIf(!warmup.isZero() && jmh.contains("-w"), "cannot be combined with JMH's -w, which replaces it");
    }

    /** Returns the keys of an experiment file that state the given settings. */
    static Map<String, Object> toYaml(final List<SuiteSettings> allSettings) {
        final Map<String, Object> keys = new LinkedHashMap<>();
        final Map<String, Object> perSuite = new LinkedHashMap<>();
        for (final SuiteSettings settings : allSettings) {
            if (settings.isShared()) {
                keys.putAll(fields(settings));
            } else {
                perSuite.put(settings.suite(), fields(settings));
            }
        }
        if (!perSuite.isEmpty()) {
            keys.put(SuiteSettings.PER_SUITE, perSuite);
        }
        return keys;
    }

    private static Map<String, Object> fields(final SuiteSettings settings) {
        final Map<String, Object> fields = new LinkedHashMap<>();
        fields.put(TRANSPORTS.name(), settings.transports());
        fields.put(SIZES.name(), settings.sizes());
        fields.put(RATES.name(), settings.rates());
        fields.put(IMPAIR.name(), settings.impairments());
        fields.put(ROUNDS.name(), settings.rounds() == 0 ? "" : settings.rounds());
        fields.put(WARMUP.name(), settings.warmup().isZero() ? "" : WARMUP.format(settings.warmup()));
        fields.put(ExperimentYaml.JMH, settings.jmh());
        final Map<String, Object> perLink = new LinkedHashMap<>();
        settings.perLink().forEach((link, linkSettings) -> perLink.put(link, fields(linkSettings)));
        fields.put(PER_LINK, perLink.isEmpty() ? "" : perLink);
        return fields;
    }
}
