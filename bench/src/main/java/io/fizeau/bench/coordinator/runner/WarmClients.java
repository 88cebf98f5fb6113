package io.fizeau.bench.coordinator.runner;

import io.fizeau.bench.common.settings.BenchProperties;
import io.fizeau.bench.coordinator.runfolder.RunFolder;
import io.fizeau.bench.engine.ForkOutcome;
import io.fizeau.bench.engine.MemoizedResults;
import io.fizeau.bench.engine.PlannedRow;
import io.fizeau.bench.fork.fixture.TrialTransport;
import io.fizeau.core.error.TransportException;
import io.fizeau.core.registry.ConfiguredTransport;
import io.fizeau.results.run.ForkFinding;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.agrona.CloseHelper;
import org.openjdk.jmh.results.RunResult;
import org.openjdk.jmh.runner.options.Options;
import org.openjdk.jmh.runner.options.OptionsBuilder;

/**
 * Measures the rows that send a fixed request. Their client is not under test, so a <i>block</i> in one warm JVM takes the place of
 * each fork. Only variants that change the client get a JVM of their own. See {@code docs/decisions/0050-http-client.md}. Used by one thread.
 */
public final class WarmClients implements AutoCloseable {
    private static final Duration WARM_UP_TIMEOUT = Duration.ofMinutes(2);

    private final ForkNotes scratch = new ForkNotes();
    private final Map<List<Object>, ClientJvm> clients = new HashMap<>();
    private final Map<String, ForkOutcome> lastFailureBySpec = new HashMap<>();
    private final Optional<Path> secretsFile;

    /** Starts no process yet. The file has the values of the request headers. */
    public WarmClients(final Optional<Path> secretsFile) {
        this.secretsFile = secretsFile;
    }

    /** Measures a block, given the options of a fork. Its time excludes the start and the warm-up of the client. A failed block does not throw. */
    ForkOutcome run(
            final PlannedRow row,
            final Options options,
            final ForkLaunch launch,
            final RunFolder folder,
            final Duration timeout,
            final RunningFork.ForkOutcomeFactory outcomes) {
        final ConfiguredTransport transport = launch.pluginTransport(row).orElseThrow();
        final boolean isRunning = transport.runningServer().isPresent();
        final ForkOutcome lastFailure = lastFailureBySpec.get(transport.spec().text());
        Instant startedAt = Instant.now();
        if (isRunning && lastFailure != null && !responds(transport)) {
            return outcomes.create(null, lastFailure.reason(), startedAt).withFindings(lastFailure.findings());
        }
        final List<Object> jvm = List.of(launch.java(), launch.jvmArgs(), launch.classPath(), launch.plugins());
        try {
            if (!clients.containsKey(jvm)) {
                clients.put(jvm, new ClientJvm(options, launch.classPath(), folder, scratch.file()));
            }
            final ClientJvm client = Objects.requireNonNull(clients.get(jvm));
            final ClientWarmUp warmUp = ClientWarmUp.of(row, transport);
            if (client.isFirstUse(warmUp)) {
                client.run(warmUp.options(options, launch, scratch.directory()), WARM_UP_TIMEOUT);
            }
            startedAt = Instant.now();
            // A running server stays warm between its blocks.
            final boolean isWarm = !client.isFirstUse(row) && isRunning;
            final RunResult result = client.run(isWarm ? withoutAdaptiveWarmUp(options) : options, timeout);
            lastFailureBySpec.remove(transport.spec().text());
            return outcomes.create(MemoizedResults.memoize(result), "", startedAt);
        } catch (final IOException | InterruptedException | TransportException e) {
            if (e instanceof InterruptedException) {
                Thread.currentThread().interrupt();
            }
            final ForkOutcome failure = outcomes.create(null, RunningFork.reason(e), startedAt);
            if (failure.findings().stream().anyMatch(ForkFinding::reportsFailedRequests)) {
                lastFailureBySpec.put(transport.spec().text(), failure);
            } else {
                CloseHelper.close(clients.remove(jvm)); // the block may have left its server running
            }
            return failure;
        }
    }

    /** A server that is still down would waste a block, and repeat its error in other words. */
    private boolean responds(final ConfiguredTransport transport) {
        try {
            Preflight.check(TrialTransport.withSecrets(transport, secretsFile));
            return true;
        } catch (final TransportException stillDown) {
            return false;
        }
    }

    private static Options withoutAdaptiveWarmUp(final Options options) {
        final List<String> arguments =
                new ArrayList<>(options.getJvmArgsAppend().get());
        arguments.add("-D" + BenchProperties.WARM_UP_LIMIT_MS_PROPERTY + "=0");
        return new OptionsBuilder()
                .parent(options)
                .jvmArgsAppend(arguments.toArray(String[]::new))
                .build();
    }

    @Override
    public void close() {
        CloseHelper.closeAll(clients.values());
        scratch.close();
    }
}
