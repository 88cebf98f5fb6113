package io.fizeau.bench.coordinator.runner;

import io.fizeau.bench.coordinator.experiment.ServerSpecs;
import io.fizeau.bench.engine.GracefulShutdown;
import io.fizeau.bench.engine.ProgressListener;
import io.fizeau.core.cluster.ConfiguredCluster;
import io.fizeau.core.error.TransportException;
import io.fizeau.core.registry.ConfiguredTransport;
import io.fizeau.core.tck.TckReport;
import io.fizeau.core.tck.TckRunner;
import io.fizeau.results.document.Json;
import io.fizeau.results.run.TckOutcome;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/**
 * The source of TCK results for the transports of a run. The TCK is slow, so a pass is cached until the build, the
 * plug-ins or the JDK change. Used by one thread.
 *
 * @param cache the cache of passed results.
 * @param progress receives the progress of the TCK.
 * @param shutdown aborts a TCK run.
 * @param executor runs the TCK.
 */
public record TckResults(TckCache cache, ProgressListener progress, GracefulShutdown shutdown, TckExecutor executor) {
    /** The typical duration of the TCK for one transport. */
    static final Duration TIME_ESTIMATE = Duration.ofSeconds(10);

    /** Creates an instance that runs the TCK of this build in this process. */
    public TckResults(final TckCache cache, final ProgressListener progress, final GracefulShutdown shutdown) {
        this(cache, progress, shutdown, TckResults::run);
    }

    /**
     * Returns whether a run needs the TCK result of a transport. Fizeau's own tests cover the code that it ships.
     *
     * @param pluginNames the transports and layers that the plug-ins of the user provide.
     * @param hasOtherLibraries whether the transport runs with other versions of libraries.
     */
    static boolean isRequired(
            final ConfiguredTransport transport, final Set<String> pluginNames, final boolean hasOtherLibraries) {
        return appliesTo(transport)
                && (hasOtherLibraries
                        || TransportEntries.usesPlugin(ConfiguredCluster.transportOf(transport), pluginNames));
    }

    /** Returns whether a transport can carry the TCK's messages. */
    public static boolean appliesTo(final ConfiguredTransport transport) {
        return !transport.hasFixedRequest();
    }

    /** Returns the TCK result of a transport. Runs the TCK unless the result is cached. */
    public TckOutcome getOrRun(final ConfiguredTransport transport) {
        final String spec = checkedSpec(transport);

        final Optional<TckOutcome> cachedResult = cache.find(spec);
        if (cachedResult.isPresent()) {
            return cachedResult.get();
        }
        if (shutdown.isRequested()) {
            return TckOutcome.notRun("interrupted");
        }
        final String title = "conformance tests of " + ServerSpecs.client(ConfiguredCluster.transportOf(transport));
        progress.onStep(title + ", once per build");
        final TckOutcome result;
        final int[] finishedTests = new int[1];
        try {
            result = shutdown.runInterruptibly(() -> executor.run(
                    spec, test -> progress.onDetail(title + ": test " + ++finishedTests[0] + ", " + test)));
        } catch (final TransportException e) {
            return TckOutcome.notRun(String.valueOf(e.getMessage()));
        }
        if (shutdown.isRequested()) {
            return TckOutcome.notRun("interrupted");
        }
        cache.store(spec, result);
        progress.onMessage(title + ": " + result.verdict() + ", " + result.passed() + " passed, "
                + result.failed() + " failed, " + result.skipped() + " skipped"
                + (result.detail().isEmpty() ? "" : ": " + result.detail()));
        return result;
    }

    /** Returns the cached result of a transport, or a {@code NOT_RUN} result for {@code --skip-tck}. */
    public TckOutcome cachedResult(final ConfiguredTransport transport) {
        return cache.find(checkedSpec(transport)).orElseGet(() -> TckOutcome.notRun("--skip-tck was given"));
    }

    /** Returns the spec that the TCK checks. The history of each fork checks a consensus protocol instead. */
    static String checkedSpec(final ConfiguredTransport transport) {
        return ConfiguredCluster.transportOf(transport).spec().text();
    }

    /** Converts a TCK report to its manifest entry. */
    public static TckOutcome toEntry(final TckReport report) {
        return Json.MAPPER.convertValue(BuildQueryMain.tckFields(report), TckOutcome.class);
    }

    private static TckOutcome run(final String spec, final Consumer<String> onTest) {
        return toEntry(TckRunner.run(
                spec, Thread.currentThread().getContextClassLoader(), outcome -> onTest.accept(outcome.name())));
    }

    /** A strategy for running the TCK, either in this process or in another build. */
    public interface TckExecutor {
        /**
         * Runs the TCK for a transport.
         *
         * @param onTest receives the name of each finished test.
         * @throws TransportException if the TCK cannot run.
         */
        TckOutcome run(String spec, Consumer<String> onTest);
    }
}
