package io.fizeau.bench.coordinator.experiment;

import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/**
 * The defaults of an experiment, as a preset file states them. Immutable.
 *
 * @param name the name in the plan and in the manifest.
 * @param suites the suites of a run that selects none.
 * @param impairedSuites the suites of a run that selects an impairment but no suite; empty to use {@code suites}.
 * @param isSequential whether a run of transports goes on until it has its verdicts, as a run of variants always does.
 * @param timeLimit the time limit of a sequential run; zero if the preset sets none.
 * @param settings the default settings; a later element overrides an earlier one.
 */
public record Preset(
        String name,
        List<String> suites,
        List<String> impairedSuites,
        boolean isSequential,
        Duration timeLimit,
        List<SuiteSettings> settings) {
    /** Copies the lists. */
    public Preset {
        suites = List.copyOf(suites);
        impairedSuites = List.copyOf(impairedSuites.isEmpty() ? suites : impairedSuites);
        settings = List.copyOf(settings);
    }

    /** Returns a copy that takes whatever this preset omits from another one. */
    public Preset withDefaults(final Preset base) {
        return new Preset(
                name,
                suites.isEmpty() ? base.suites : suites,
                impairedSuites.isEmpty() ? base.impairedSuites : impairedSuites,
                isSequential,
                timeLimit.isZero() ? base.timeLimit : timeLimit,
                Stream.concat(base.settings.stream(), settings.stream()).toList());
    }

    /** Returns a copy with other settings. */
    public Preset withSettings(final List<SuiteSettings> newSettings) {
        return new Preset(name, suites, impairedSuites, isSequential, timeLimit, newSettings);
    }

    /** Returns the number of rounds of a suite without settings of its own. */
    public int rounds() {
        return SuiteSettings.merge(settings.stream().filter(SuiteSettings::isShared))
                .rounds();
    }
}
