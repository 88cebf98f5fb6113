package io.fizeau.bench.suite;

import io.fizeau.bench.fork.fixture.TrialSettings;
import io.fizeau.core.settings.SendMode;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.State;

/** Base class for benchmarks with a client and a server. */
@State(Scope.Thread)
public abstract class ClientServerBenchmark extends PinnedBenchmark {
    /** The server's location: process, thread, or the address of a running server. */
    @Param("process")
    public String server;

    /** Returns the settings of a trial with this benchmark's server and CPUs. */
    protected final TrialSettings settings(final String transport, final SendMode sendMode, final int messageBytes) {
        return new TrialSettings(transport, sendMode, messageBytes, server, clientCpu, serverCpu);
    }
}
