package io.fizeau.bench.coordinator.doctor;

import io.fizeau.bench.coordinator.source.RunContext;
import io.fizeau.core.error.TransportException;
import java.io.PrintStream;
import java.util.List;
import java.util.Optional;
import java.util.ServiceLoader;

/** The implementation of {@code doctor --self-test}, which {@code bench/validation} provides through {@link ServiceLoader}. */
public interface SelfTestProvider {
    /** Returns the provider; empty if this build has none. */
    static Optional<SelfTestProvider> installed() {
        return ServiceLoader.load(SelfTestProvider.class).findFirst();
    }

    /** Returns the names that select experiments. */
    List<String> names();

    /**
     * Runs experiments under the lock, prints their report, and returns the exit status. Blocks for minutes.
     *
     * @param names the selected experiments; empty for the default set.
     * @param context its terminal receives the progress.
     * @param out receives the report.
     * @throws TransportException if a name is unknown.
     */
    int run(List<String> names, RunContext context, PrintStream out, boolean isJson);
}
