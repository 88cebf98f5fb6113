package io.fizeau.bench.coordinator.runner;

import io.fizeau.bench.coordinator.runfolder.RunFolder;
import io.fizeau.bench.engine.ForkOutcome;
import io.fizeau.bench.engine.ForkProcess;
import io.fizeau.bench.engine.MemoizedResults;
import io.fizeau.bench.engine.PlannedRow;
import io.fizeau.bench.engine.ProcessTree;
import io.fizeau.bench.fork.fixture.TrialTransport;
import io.fizeau.core.error.TransportException;
import io.fizeau.core.registry.ConfiguredTransport;
import io.fizeau.results.run.ForkFinding;
import io.fizeau.transports.link.HarnessProperty;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.agrona.CloseHelper;
import org.jspecify.annotations.Nullable;
import org.openjdk.jmh.results.RunResult;
import org.openjdk.jmh.runner.options.Options;
import org.openjdk.jmh.runner.options.OptionsBuilder;

/**
 * Measures the rows that send a fixed request. Their client is not under test, so a trial in a warm JVM takes the place of each fork.
 * The rows of a slice group have one JVM each, in random assignment. Used by one thread.
 */
public final class WarmClients implements AutoCloseable {
    private static final Duration WARM_UP_TIMEOUT = Duration.ofMinutes(2);
    private static final Duration POLL_INTERVAL = Duration.ofMillis(100);

    private final ForkNotes scratch = new ForkNotes();
    private final Map<List<Object>, Deque<ClientJvm>> idleClientsByJvm = new HashMap<>();
    private final Map<String, ForkOutcome> lastFailureBySpec = new HashMap<>();
    private final Set<PlannedRow> warmRows = new HashSet<>(); // a running server stays warm between its trials
    private final Optional<Path> secretsFile;
    private int clientCount;

    /** Starts no process yet. The file has the values of the request headers. */
    public WarmClients(final Optional<Path> secretsFile) {
        this.secretsFile = secretsFile;
    }

    /**
     * What a trial needs.
     *
     * @param options those of a fork.
     * @param timeout excludes the start and the warm-up of the client, as does the time of the outcome.
     */
    record Request(
            PlannedRow row,
            Options options,
            ForkLaunch launch,
            RunFolder folder,
            Duration timeout,
            RunningFork.ForkOutcomeFactory outcomes) {
        ConfiguredTransport transport() {
            return launch.pluginTransport(row).orElseThrow();
        }
    }

    /** Measures a row alone. A failed trial does not throw. */
    ForkOutcome run(final Request request) {
        final ForkProcess trial = start(request, () -> {});
        try (trial) {
            trial.awaitExit(request.timeout());
        }
        final ForkOutcome outcome = trial.outcome();
        final RunResult result = outcome.result();
        return result == null ? outcome : outcome.withResult(MemoizedResults.memoize(result), "");
    }

    /**
     * Starts a trial, which the caller closes. Blocks while a new client warms up.
     *
     * @param idleTask runs periodically meanwhile.
     */
    ForkProcess start(final Request request, final Runnable idleTask) {
        final ClientTrial trial = new ClientTrial(request);
        trial.start(idleTask);
        return trial;
    }

    private final class ClientTrial implements ForkProcess {
        private final Request request;
        private final String spec;
        private final Deque<ClientJvm> idleClients;
        private Instant startedAt = Instant.now();
        private @Nullable ClientJvm client;
        private @Nullable ForkOutcome outcome;

        ClientTrial(final Request request) {
            final ForkLaunch launch = request.launch();
            this.request = request;
            this.spec = request.transport().spec().text();
            this.idleClients = idleClientsByJvm.computeIfAbsent(
                    List.of(launch.java(), launch.jvmArgs(), launch.classPath(), launch.plugins()),
                    any -> new ArrayDeque<>());
        }

        void start(final Runnable idleTask) {
            final boolean isRunning = request.transport().runningServer().isPresent();
            final ForkOutcome lastFailure = lastFailureBySpec.get(spec);
            if (isRunning && lastFailure != null && !responds(request.transport())) {
                outcome = request.outcomes()
                        .create(null, lastFailure.reason(), startedAt)
                        .withFindings(lastFailure.findings());
                return;
            }
            try {
                client = idleClients.isEmpty()
                        ? new ClientJvm(
                                request.options(),
                                request.launch().classPath(),
                                request.folder(),
                                scratch.file(clientCount++))
                        : idleClients.pop();
                warmUp(client, idleTask);
                startedAt = Instant.now();
                final boolean isWarm = !warmRows.add(request.row()) && isRunning;
                client.start(isWarm ? withoutAdaptiveWarmUp(request.options()) : request.options());
            } catch (final IOException | TransportException e) {
                fail(e);
            }
        }

        private void warmUp(final ClientJvm jvm, final Runnable idleTask) throws IOException {
            final ClientWarmUp warmUp = ClientWarmUp.of(request.row(), request.transport());
            if (jvm.isFirstUse(warmUp)) {
                final long startNs = System.nanoTime();
                jvm.start(warmUp.options(request.options(), request.launch(), scratch.directory()));
                while (!jvm.awaitEnd(POLL_INTERVAL) && System.nanoTime() - startNs < WARM_UP_TIMEOUT.toNanos()) {
                    idleTask.run();
                }
                jvm.result(WARM_UP_TIMEOUT);
            }
        }

        @Override
        public ProcessTree processes() {
            return client == null ? new ProcessTree(List.of()) : client.processes();
        }

        @Override
        public boolean awaitExit(final Duration timeout) {
            return client == null || client.awaitEnd(timeout);
        }

        @Override
        public ForkOutcome outcome() {
            return Objects.requireNonNull(outcome);
        }

        @Override
        public void close() {
            if (client != null) {
                try {
                    outcome = request.outcomes().create(client.result(request.timeout()), "", startedAt);
                    lastFailureBySpec.remove(spec);
                    release(true);
                } catch (final IOException | TransportException e) {
                    fail(e);
                }
            }
        }

        /** Only a trial that fails because of its requests is known to have ended its server. */
        private void fail(final Exception error) {
            outcome = request.outcomes().create(null, FailureReason.of(error), startedAt);
            final boolean hasFailedRequests = outcome.findings().stream().anyMatch(ForkFinding::reportsFailedRequests);
            if (hasFailedRequests) {
                lastFailureBySpec.put(spec, outcome);
            }
            release(hasFailedRequests && awaitExit(Duration.ZERO));
        }

        private void release(final boolean isReusable) {
            if (isReusable) {
                idleClients.push(Objects.requireNonNull(client));
            } else {
                CloseHelper.close(client);
            }
            client = null;
        }
    }

    /** A server that is still down would waste a trial, and repeat its error in other words. */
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
        arguments.add(HarnessProperty.WARM_UP_LIMIT_MS.option(0));
        return new OptionsBuilder()
                .parent(options)
                .jvmArgsAppend(arguments.toArray(String[]::new))
                .build();
    }

    @Override
    public void close() {
        idleClientsByJvm.values().forEach(CloseHelper::closeAll);
        scratch.close();
    }
}
