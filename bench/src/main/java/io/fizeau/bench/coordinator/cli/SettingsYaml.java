package io.fizeau.bench.coordinator.cli;

import io.fizeau.bench.coordinator.plan.BenchmarkCatalog;
import io.fizeau.bench.coordinator.plan.ExperimentException;
import io.fizeau.bench.coordinator.plan.JmhArguments;
import io.fizeau.bench.coordinator.plan.RunPlan;
import io.fizeau.bench.coordinator.plan.SuiteSettings;
import io.fizeau.core.transport.Availability;
import io.fizeau.transports.link.LinkKind;
import io.fizeau.transports.link.Links;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.yaml.snakeyaml.nodes.Node;

/** Reads and writes the {@link SuiteSettings} of experiment files and presets. Not thread-safe. */
final class SettingsYaml {
    static final String TRANSPORTS = "transports";
    static final String SIZES = "sizes";
    static final String RATES = "rates";
    static final String IMPAIR = "impair";
    static final String ROUNDS = "rounds";
    static final String WARMUP = "warmup";

    /** The keys that can be set for a single suite. */
    static final List<String> KEYS = List.of(TRANSPORTS, SIZES, RATES, IMPAIR, ROUNDS, WARMUP, ExperimentFile.JMH);

    private static final String PER_LINK = "perLink";

    private final ExperimentOptions options;
    private final Map<String, String> notes = new LinkedHashMap<>(); // by suite

    /** Creates a reader that selects among the settings of {@code perLink} by the given options and by this host. */
    SettingsYaml(final ExperimentOptions options) {
        this.options = options;
    }

    /** Returns a line for each planned suite with a {@code perLink} whose first choice this host does not have. */
    List<String> notes(final RunPlan plan) {
        final List<String> lines = new ArrayList<>();
        notes.forEach((suite, line) -> {
            if (plan.rows().stream().anyMatch(row -> BenchmarkCatalog.selects(suite, row.benchmark()))) {
                lines.add(line);
            }
        });
        return lines;
    }

    /**
     * Reads the entries of {@code perSuite}, if the fields have that key.
     *
     * @param prefix the path of the fields in the file.
     */
    List<SuiteSettings> perSuite(final ExperimentFile file, final String prefix, final Map<String, Node> fields) {
        final Node perSuite = fields.get(SuiteSettings.PER_SUITE);
        if (perSuite == null) {
            return List.of();
        }
        final String entryPrefix = prefix + SuiteSettings.PER_SUITE + '.';
        final List<String> keys =
                Stream.concat(KEYS.stream(), Stream.of(PER_LINK)).toList();
        final List<SuiteSettings> entries = new ArrayList<>();
        file.entries(perSuite, entryPrefix, List.of()).forEach((suite, node) -> {
            final String path = entryPrefix + suite + '.';
            final Map<String, Node> entry = file.entries(node, path, keys);
            final SuiteSettings settings = settings(file, suite, entry);
            final Node perLink = entry.get(PER_LINK);
            entries.add(perLink == null ? settings : withLinkSettings(settings, file, path + PER_LINK + '.', perLink));
        });
        return entries;
    }

    /**
     * Applies the settings of the emulator that {@code --link} names, or else of the one that this host prefers. If the host
     * lacks a listed emulator, only the other listed ones can replace it.
     */
    private SuiteSettings withLinkSettings(
            final SuiteSettings settings, final ExperimentFile file, final String prefix, final Node perLink) {
        final Map<String, SuiteSettings> settingsByLink = new LinkedHashMap<>();
        file.entries(perLink, prefix, Links.all().stream().map(LinkKind::name).toList())
                .forEach((link, node) -> settingsByLink.put(
                        link,
                        settings.overriddenBy(
                                settings(file, settings.suite(), file.entries(node, prefix + link + '.', KEYS)))));
        if (!options.link.isEmpty() || options.usesHosts()) {
            return settingsByLink.getOrDefault(options.link, settings);
        }
        final List<String> reasons = new ArrayList<>();
        for (final LinkKind link : Links.all()) {
            final SuiteSettings linkSettings = settingsByLink.get(link.name());
            if (linkSettings == null && !reasons.isEmpty()) {
                continue;
            }
            final Availability availability = link.availability();
            if (availability.isAvailable()) {
                if (!reasons.isEmpty()) {
                    notes.put(
                            settings.suite(),
                            "Note: " + settings.suite() + " measures only what link " + link.name()
                                    + " supports; for the rest, enable " + String.join("; ", reasons));
                }
                return linkSettings == null ? settings : linkSettings;
            }
            if (linkSettings != null) {
                reasons.add(link.name() + ": " + availability.reason());
            }
        }
        return settings;
    }

    /** Reads those of the fields that are among {@link #KEYS}. */
    static SuiteSettings settings(final ExperimentFile file, final String suite, final Map<String, Node> fields) {
        final Node rounds = fields.get(ROUNDS);
        try {
            final SuiteSettings settings = new SuiteSettings(
                    suite,
                    file.texts(fields, TRANSPORTS, ","),
                    file.texts(fields, SIZES, ","),
                    file.texts(fields, RATES, ","),
                    file.texts(fields, IMPAIR, ","),
                    rounds == null ? 0 : file.parse(ROUNDS, rounds, OptionValues::parseRounds),
                    warmup(file, fields),
                    file.jmhArguments(fields));
            if (!JmhArguments.withoutJvmOptions(settings.jmh()).equals(settings.jmh())) {
                throw new ExperimentException(
                        ExperimentFile.JMH, "JMH's -jvm options apply to the whole run: use java or jvmArgs");
            }
            ExperimentException.attributeTo(ExperimentFile.JMH, () -> JmhArguments.parse(settings.jmh()));
            return settings;
        } catch (final ExperimentException e) {
            throw file.error(fields, e.key().substring(e.key().lastIndexOf('.') + 1), String.valueOf(e.getMessage()));
        }
    }

    /** Returns the value of the field {@code warmup}, or zero. */
    static Duration warmup(final ExperimentFile file, final Map<String, Node> fields) {
        final Node node = fields.get(WARMUP);
        if (node == null) {
            return Duration.ZERO;
        }
        if (file.jmhArguments(fields).contains("-w")) {
            throw file.error(fields, WARMUP, "warmup cannot be combined with JMH's -w, which replaces it");
        }
        return file.parse(WARMUP, node, OptionValues::parseWarmup);
    }

    /** Returns the keys of an experiment file that state the given settings. */
    static Map<String, Object> toYaml(final List<SuiteSettings> allSettings) {
        final Map<String, Object> keys = new LinkedHashMap<>();
        final Map<String, Object> perSuite = new LinkedHashMap<>();
        for (final SuiteSettings settings : allSettings) {
            final Map<String, Object> fields = new LinkedHashMap<>();
            fields.put(TRANSPORTS, settings.transports());
            fields.put(SIZES, settings.sizes());
            fields.put(RATES, settings.rates());
            fields.put(IMPAIR, settings.impairments());
            fields.put(ROUNDS, settings.rounds() == 0 ? "" : settings.rounds());
            fields.put(WARMUP, toYaml(settings.warmup()));
            fields.put(ExperimentFile.JMH, settings.jmh());
            if (settings.isShared()) {
                keys.putAll(fields);
            } else {
                perSuite.put(settings.suite(), fields);
            }
        }
        if (!perSuite.isEmpty()) {
            keys.put(SuiteSettings.PER_SUITE, perSuite);
        }
        return keys;
    }

    /** Returns the value of the key {@code warmup}; empty for zero. */
    static String toYaml(final Duration warmup) {
        return warmup.isZero() ? "" : warmup.toMillis() + "ms";
    }
}
