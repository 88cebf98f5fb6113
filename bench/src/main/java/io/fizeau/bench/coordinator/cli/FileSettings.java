package io.fizeau.bench.coordinator.cli;

import io.fizeau.bench.coordinator.plan.BenchmarkCatalog;
import io.fizeau.bench.coordinator.plan.ExperimentException;
import io.fizeau.bench.coordinator.plan.JmhArguments;
import io.fizeau.bench.coordinator.plan.SuiteSettings;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * The settings that only an experiment file can state, without those that the command line overrides. Immutable.
 *
 * @param warmup the warm-up of all suites; zero if it is not set.
 * @param perSuite the settings of single suites.
 */
record FileSettings(Duration warmup, List<SuiteSettings> perSuite) {
    static final FileSettings NONE = new FileSettings(Duration.ZERO, List.of());

    /**
     * Reads the settings of a file.
     *
     * @param jmh the JMH options of the command line.
     */
    static FileSettings read(final ExperimentFile file, final SettingsYaml yaml, final List<String> jmh) {
        final boolean setsWarmup =
                ExperimentException.attributeTo(ExperimentFile.JMH, () -> JmhArguments.contains(jmh, "-w"));
        final List<SuiteSettings> perSuite = new ArrayList<>();
        for (final SuiteSettings entry : yaml.perSuite(file, "", file.fields())) {
            final List<String> entryJmh = new ArrayList<>(JmhArguments.withoutOverridden(entry.jmh(), jmh));
            // A suite's warm-up replaces an inherited -wi, but not that of the command line.
            entryJmh.addAll(JmhArguments.only(jmh, "-wi"));
            perSuite.add(new SuiteSettings(
                    entry.suite(),
                    file.isOverridden(SettingsYaml.TRANSPORTS) ? List.of() : entry.transports(),
                    file.isOverridden(SettingsYaml.SIZES) ? List.of() : entry.sizes(),
                    file.isOverridden(SettingsYaml.RATES) ? List.of() : entry.rates(),
                    file.isOverridden(SettingsYaml.IMPAIR) ? List.of() : entry.impairments(),
                    file.isOverridden(SettingsYaml.ROUNDS) ? 0 : entry.rounds(),
                    setsWarmup ? Duration.ZERO : entry.warmup(),
                    entryJmh));
        }
        final Duration warmup = SettingsYaml.warmup(file, file.fields());
        return new FileSettings(setsWarmup ? Duration.ZERO : warmup, perSuite);
    }

    /** Returns a copy without the settings of the suites that are not among the given ones. */
    FileSettings restrictedTo(final List<String> suites) {
        final BenchmarkCatalog catalog = BenchmarkCatalog.installed();
        final List<String> benchmarks = new ArrayList<>();
        suites.forEach(
                suite -> benchmarks.addAll(ExperimentException.attributeTo("suites", () -> catalog.find(suite))));
        return new FileSettings(
                warmup,
                perSuite.stream()
                        .filter(entry -> benchmarks.stream().anyMatch(entry::appliesTo))
                        .toList());
    }
}
