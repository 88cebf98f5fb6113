package io.fizeau.bench.suite;

import io.fizeau.bench.fork.fixture.BenchmarkFixture;
import io.fizeau.bench.fork.fixture.TrialSettings;
import org.openjdk.jmh.annotations.Level;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.TearDown;

/** The JMH state of a client and a server on an impaired link. Subclasses connect the loop. */
@State(Scope.Thread)
public abstract class ImpairedLoopState extends ImpairedParams {
    BenchmarkFixture fixture;

    /** Connects the loop and verifies the full payload of a few messages. Closes the fixture on failure. */
    final void open(final TrialSettings settings, final Runnable connect) {
        fixture = new BenchmarkFixture(settings);
        try {
            connect.run();
            verify();
            fixture.recordConnectionNotes();
        } catch (final RuntimeException | Error e) {
            fixture.close();
            throw e;
        }
    }

    /** Verifies the full payload of a few messages. */
    abstract void verify();

    /** Verifies the full payload again, then closes client and server. */
    @TearDown(Level.Trial)
    public void close() {
        try {
            verify();
        } finally {
            fixture.close();
        }
    }
}
