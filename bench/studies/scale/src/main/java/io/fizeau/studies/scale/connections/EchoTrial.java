package io.fizeau.studies.scale.connections;

import io.fizeau.bench.common.host.ProcessMemory;
import io.fizeau.bench.common.latency.LatencyDistribution;
import io.fizeau.bench.fork.fixture.BenchmarkFixture;
import io.fizeau.bench.fork.fixture.Trial;
import io.fizeau.bench.fork.fixture.TrialSettings;
import io.fizeau.bench.fork.fixture.TrialTransport;
import io.fizeau.bench.fork.load.ClientContext;
import io.fizeau.bench.fork.load.PhaseCounts;
import io.fizeau.bench.jmh.IterationMetrics;
import io.fizeau.bench.jmh.SecondaryMetric;
import io.fizeau.bench.protocol.MessageCheck;
import io.fizeau.bench.server.BenchmarkServer;
import io.fizeau.bench.server.ServerThread;
import io.fizeau.core.error.TransportException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;

/** A trial that echoes messages over many connections. Confined to the benchmark thread. */
public final class EchoTrial extends Trial {
    private static final int VERIFIED_MESSAGES = 200;
    /** The number of messages to verify over all connections. Each connection verifies at least one message. */
    private static final int TOTAL_VERIFIED_MESSAGES = 1_000;

    private static final long PRIMING_NS = TimeUnit.MILLISECONDS.toNanos(500);

    private final MultiConnectionEchoLoad echoLoad;
    private final List<SecondaryMetric> memoryMetrics;
    private final int verifiedPerConnection;

    private EchoTrial(final BenchmarkFixture fixture, final int connections, final int threadCount) {
        super(fixture);
        final ClientContext context = fixture.client().context(threadCount);
        final List<ClientContext> contexts = new ArrayList<>(List.of(context));
        for (int i = 1; i < threadCount; i++) {
            contexts.add(context.withNode(fixture.client().openNode(fixture.transport())));
        }
        this.echoLoad = fixture.register(
                new MultiConnectionEchoLoad(contexts, fixture.client().threads()));
        this.verifiedPerConnection =
                fixture.network().verifiedMessages(Math.max(1, TOTAL_VERIFIED_MESSAGES / connections));
        echoLoad.verify(fixture.network().verifiedMessages(VERIFIED_MESSAGES));
        prime();
        final int initialConnections = echoLoad.connectionCount();
        final MemoryGrowth growth = new MemoryGrowth(fixture.server());
        echoLoad.growTo(connections);
        verify();
        discardLatencies();
        this.memoryMetrics = growth.metrics(connections - initialConnections);
    }

    /**
     * Starts the client and the server, connects, and verifies the full payload of some messages on each connection.
     *
     * @param settings the trial settings; multiple client threads are pinned only if a CPU is specified.
     * @param connections the number of connections.
     * @param threadCount the number of client threads, each with its own node.
     * @return the trial, which the caller must close.
     * @throws TransportException if setup fails; nothing is left running.
     */
    public static EchoTrial open(final TrialSettings settings, final int connections, final int threadCount) {
        MultiConnectionParams.check(connections, threadCount, settings.server());
        return open(
                TrialTransport.withTerms(settings, connections)
                        .withClientCpu(MultiConnectionParams.clientCpu(settings.clientCpu(), threadCount)),
                fixture -> new EchoTrial(fixture, connections, threadCount));
    }

    /** Loads the classes and buffers that all connections share, so that they do not count as memory per connection. */
    private void prime() {
        beginUnrecorded();
        final long startNs = System.nanoTime();
        while (System.nanoTime() - startNs < PRIMING_NS) {
            echoLoad.advance(1);
        }
        endUnrecorded();
        discardLatencies();
    }

    private void beginUnrecorded() {
        echoLoad.begin(MessageCheck.SEQUENCE);
        echoLoad.start();
    }

    private void endUnrecorded() {
        echoLoad.finish();
        echoLoad.counts();
    }

    /** Discards the recorded latencies, so that they do not count as memory per connection. */
    private void discardLatencies() {
        final LatencyDistribution unused = echoLoad.drainServiceTimes();
    }

    @Override
    public void beginIteration() {
        fixture.warmUp(this::beginUnrecorded, () -> echoLoad.advance(1), this::endUnrecorded, 0);
        echoLoad.begin(MessageCheck.SEQUENCE);
        fixture.startMeters();
        echoLoad.startWithLeadIn();
    }

    /**
     * Blocks until the given number of additional responses has arrived. A surplus carries over to the next call.
     *
     * @return the cumulative number of responses awaited in this iteration.
     */
    public long advance(final int messages) {
        return echoLoad.advance(messages);
    }

    @Override
    public void endIteration() {
        echoLoad.finishUnderLoad();
        fixture.stopMeters();
        final PhaseCounts counts = echoLoad.counts();
        fixture.meters().recountServerMessages();
        final LatencyDistribution serviceTimes = echoLoad.drainServiceTimes();
        IterationMetrics.ofClosedLoop(serviceTimes, fixture.report(counts.received(), echoLoad.usefulPollFraction()))
                .with(memoryMetrics)
                .publish();
    }

    @Override
    protected void verify() {
        echoLoad.verify(verifiedPerConnection);
    }

    /**
     * Measures the memory per connection of client and server. The client value includes about 500 bytes of benchmark
     * state. Reports nothing if both share a process, or if there are so few connections that JVM noise of a few
     * megabytes would dominate. Not thread-safe.
     */
    private static final class MemoryGrowth {
        private static final int MIN_CONNECTIONS = 500;

        private final BenchmarkServer server;
        private final Optional<ProcessMemory> initialClientMemory;
        private final Optional<ProcessMemory> initialServerMemory;

        /** Takes the baseline before the connections are opened. */
        MemoryGrowth(final BenchmarkServer server) {
            this.server = server;
            this.initialClientMemory = clientMemory();
            this.initialServerMemory = server.memory();
        }

        /**
         * Returns the memory growth in bytes per connection.
         *
         * @param connections the number of connections opened since the baseline.
         */
        List<SecondaryMetric> metrics(final int connections) {
            final List<SecondaryMetric> metrics = new ArrayList<>();
            if (connections >= MIN_CONNECTIONS) {
                addGrowthMetrics(metrics, "client:memory.", initialClientMemory, clientMemory(), connections);
                addGrowthMetrics(metrics, "server:memory.", initialServerMemory, server.memory(), connections);
            }
            return metrics;
        }

        private Optional<ProcessMemory> clientMemory() {
            return server instanceof ServerThread ? Optional.empty() : Optional.of(ProcessMemory.afterCollection());
        }

        private static void addGrowthMetrics(
                final List<SecondaryMetric> metrics,
                final String prefix,
                final Optional<ProcessMemory> initialMemory,
                final Optional<ProcessMemory> finalMemory,
                final int connections) {
            if (initialMemory.isPresent() && finalMemory.isPresent()) {
                final OptionalLong initialOffHeapBytes = initialMemory.get().offHeapBytes();
                final OptionalLong finalOffHeapBytes = finalMemory.get().offHeapBytes();
                metrics.add(growthMetric(
                        prefix + "heap",
                        initialMemory.get().heapBytes(),
                        finalMemory.get().heapBytes(),
                        connections));
                if (initialOffHeapBytes.isPresent() && finalOffHeapBytes.isPresent()) {
                    metrics.add(growthMetric(
                            prefix + "offHeap",
                            initialOffHeapBytes.getAsLong(),
                            finalOffHeapBytes.getAsLong(),
                            connections));
                }
            }
        }

        private static SecondaryMetric growthMetric(
                final String label, final long initialBytes, final long finalBytes, final int connections) {
            return SecondaryMetric.mean(label, (double) (finalBytes - initialBytes) / connections, "B/connection");
        }
    }
}
