package io.fizeau.bench.server;

import io.fizeau.bench.common.counters.HostTraffic;
import java.util.OptionalLong;
import java.util.function.Supplier;

/** A host with given counters and a given clock. */
public record FakeServerHost(Supplier<HostTraffic> counters, Supplier<OptionalLong> clock) implements ServerHost {
    @Override
    public void clearSlices() {}

    @Override
    public void setRunning(boolean shouldRun) {}

    @Override
    public HostTraffic traffic(boolean shouldListSockets) {
        return counters.get();
    }

    @Override
    public OptionalLong nanoTime() {
        return clock.get();
    }

    @Override
    public boolean hasChildProcesses() {
        return false;
    }
}
