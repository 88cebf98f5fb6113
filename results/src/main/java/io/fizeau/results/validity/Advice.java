package io.fizeau.results.validity;

import io.fizeau.results.run.Run;

/** A remedy whose options depend on the command that measured the run. */
public enum Advice {
    /** A sweep has no option for its warm-up. */
    LONGER_WARM_UP(
            "warm up longer with '-- -wi 10 -w 3s'",
            "check this rate with 'fizeau run', which can warm up longer",
            "warm up longer with '-wi 10 -w 3s'"),
    /** A sweep covers a trace up to its longest step. */
    WHOLE_TRACE(
            "use a longer fork ('-- -r TIME'), a higher speed or a shorter trace",
            "use a shorter trace",
            "use a longer fork ('-r TIME') or a shorter trace");

    private final String forRun;
    private final String forSweep;
    private final String forJmh;

    Advice(final String forRun, final String forSweep, final String forJmh) {
        this.forRun = forRun;
        this.forSweep = forSweep;
        this.forJmh = forJmh;
    }

    /** Returns the clause for the command of a run. Plain JMH writes no manifest. */
    public String text(final Run run) {
        if (!run.hasManifest()) {
            return forJmh;
        }
        return run.manifest().sweep().isPresent() ? forSweep : forRun;
    }
}
