package io.fizeau.bench.coordinator.experiment;

/** What an experiment measures, which determines its keys. */
public enum ExperimentKind {
    /** Fizeau's suites, in rounds. */
    SUITES,
    /** The benchmarks of a user's JMH jar, in rounds. */
    JAR,
    /** One open-loop suite, at rising rates. */
    SWEEP;

    /** Returns the name of the command that runs such an experiment. */
    public String command() {
        return this == SWEEP ? "sweep" : "run";
    }
}
