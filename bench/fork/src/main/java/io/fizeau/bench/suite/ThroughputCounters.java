package io.fizeau.bench.suite;

import io.fizeau.bench.fork.fixture.ThroughputTrial;
import org.openjdk.jmh.annotations.AuxCounters;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.State;

/** The loss and back pressure counters of an iteration. */
@State(Scope.Thread)
@AuxCounters(AuxCounters.Type.EVENTS)
public class ThroughputCounters {
    ThroughputTrial trial;

    /** Returns the number of lost messages. */
    public long lost() {
        return trial.counts().lost();
    }

    /** Returns the number of sends that were back-pressured and retried. */
    public long backPressured() {
        return trial.counts().backPressured();
    }
}
