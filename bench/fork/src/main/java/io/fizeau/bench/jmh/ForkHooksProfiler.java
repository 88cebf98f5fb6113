package io.fizeau.bench.jmh;

import java.io.File;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;
import org.openjdk.jmh.infra.BenchmarkParams;
import org.openjdk.jmh.profile.ExternalProfiler;
import org.openjdk.jmh.results.BenchmarkResult;
import org.openjdk.jmh.results.Result;

/**
 * A JMH profiler that calls the {@link ForkHooks} of the running row. Forks load the class of every profiler, so the hooks, which
 * need a newer Java, cannot be one. Confined to the thread that runs JMH.
 */
public final class ForkHooksProfiler implements ExternalProfiler {
    /** JMH instantiates a profiler by name, and can pass it only text. */
    private static final AtomicReference<@Nullable ForkHooks> CURRENT = new AtomicReference<>();

    private final ForkHooks hooks = Objects.requireNonNull(CURRENT.get(), "no row is running");

    /** Creates the profiler of the row that is about to run. */
    public ForkHooksProfiler() {}

    /** Sets the hooks of the next row, or none after it. */
    public static void install(final @Nullable ForkHooks rowHooks) {
        CURRENT.set(rowHooks);
    }

    @Override
    public String getDescription() {
        return "The emulated link and the reports of the forks";
    }

    @Override
    public Collection<String> addJVMInvokeOptions(final BenchmarkParams params) {
        return List.of();
    }

    @Override
    public Collection<String> addJVMOptions(final BenchmarkParams params) {
        return hooks.jvmOptions(params);
    }

    @Override
    public void beforeTrial(final BenchmarkParams params) {
        hooks.beforeFork(params);
    }

    @Override
    public Collection<? extends Result<?>> afterTrial(
            final BenchmarkResult result, final long pid, final File stdOut, final File stdErr) {
        hooks.afterFork(result);
        return List.of();
    }

    @Override
    public boolean allowPrintOut() {
        return true;
    }

    @Override
    public boolean allowPrintErr() {
        return true;
    }
}
