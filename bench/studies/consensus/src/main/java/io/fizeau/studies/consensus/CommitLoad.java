package io.fizeau.studies.consensus;

import io.fizeau.bench.common.latency.LatencyDistribution;
import io.fizeau.bench.common.latency.LatencyRecorder;
import io.fizeau.bench.fork.fixture.AdaptiveWarmUp;
import io.fizeau.bench.jmh.IterationMetrics;
import io.fizeau.bench.jmh.SecondaryMetric;
import io.fizeau.core.cluster.ClusterClient;
import io.fizeau.core.cluster.CommandListener;
import io.fizeau.core.error.RecoveryAction;
import io.fizeau.core.error.TransportException;
import io.fizeau.results.diagnosis.Counter;
import io.fizeau.results.stats.Summary;
import io.fizeau.transports.link.LinkClient;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.DoubleStream;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.IdleStrategy;
import org.jspecify.annotations.Nullable;

/**
 * A closed loop of writes to a cluster without faults. A timeout fails the trial, and so does a key whose version differs from
 * the number of acknowledged writes. Allocates nothing per command. Confined to the benchmark thread.
 */
public final class CommitLoad implements CommandListener, AutoCloseable {
    /** The time for which clusters are started until one elects the row's leader. It is below the timeout of an iteration. */
    private static final long MAX_ELECTIONS_NS = TimeUnit.SECONDS.toNanos(50);

    private static final long PROBE_NS = TimeUnit.MILLISECONDS.toNanos(50);
    private static final long MAX_PROBES_NS = TimeUnit.MILLISECONDS.toNanos(500);

    /** The commands in flight over a link while a row without a window warms up and verifies. */
    private static final int UNMEASURED_WINDOW = 32;

    private static final int WARM_UP_BATCH = 512;

    private final ClusterFixture fixture;
    private final ClusterClient client;
    private final IdleStrategy idleStrategy;
    private final CommandEncoder commands;

    private final int maxInFlight;
    private final long timeoutNs;
    private final long[] submittedNs = new long[ClusterClient.WINDOW];
    private final int[] keys = new int[ClusterClient.WINDOW];
    private final long[] writeCounts = new long[KeyValueStore.KEY_COUNT];
    private final LatencyRecorder recorder = LatencyRecorder.withoutEpisodes();

    private boolean isVerifying;
    private long completedCount;
    private long creditedCount;
    private long startRetryCount;
    private int iterationCount;
    private List<SecondaryMetric> warmUpMetrics = List.of();
    private @Nullable TransportException failure;

    private CommitLoad(final ClusterSetup setup, final int commandBytes, final Optional<Integer> window) {
        this.fixture = new ClusterFixture(setup);
        try {
            this.client = fixture.connect(this);
            this.idleStrategy = setup.idleMode().newStrategy();
            this.commands = new CommandEncoder(commandBytes);

            this.maxInFlight = fixture.link().isPresent() ? window.orElse(UNMEASURED_WINDOW) : ClusterClient.WINDOW;
            this.timeoutNs = fixture.settleTimeoutNs();
            fixture.nodes().forEach(node -> node.awaitApplied(0));
            final long deadlineNs = System.nanoTime() + timeoutNs;
            do {
                commit();
                if (System.nanoTime() - deadlineNs > 0) {
                    throw fixture.failure("a cluster node did not join");
                }
            } while (!fixture.haveAllApplied());
        } catch (final RuntimeException e) {
            fixture.close();
            throw e;
        }
    }

    /**
     * Starts a cluster, and waits until all nodes have applied a first command. If a protocol cannot appoint the leader, its
     * cluster is started again until the right node wins.
     *
     * @param commandBytes the length of each command.
     * @param window the window of a row that pipelines its commits.
     * @throws TransportException if the cluster does not start. Nothing is left running.
     */
    public static CommitLoad open(final ClusterSetup setup, final int commandBytes, final Optional<Integer> window) {
        final long startNs = System.nanoTime();
        do {
            final CommitLoad load = new CommitLoad(setup, commandBytes, window);
            if (load.hasIntendedLeader()) {
                return load;
            }
            load.close();
        } while (System.nanoTime() - startNs < MAX_ELECTIONS_NS);
        throw new TransportException(
                RecoveryAction.FAIL_BENCHMARK,
                "node " + setup.config().leaderId() + " won no election: select another with -p leader");
    }

    /** The nodes differ only on several hosts, or with unequal delays between them. */
    private boolean hasIntendedLeader() {
        return client.leaderId() == fixture.setup().config().leaderId()
                || (LinkClient.currentMultiHost().isEmpty()
                        && fixture.link()
                                .map(link -> link.impairment().pairs().isEmpty())
                                .orElse(true));
    }

    /** Starts an iteration. Before the second one, pipelined commits run until the JIT compilers of all processes are idle. */
    public void beginIteration() {
        if (iterationCount++ == 1) {
            warmUpMetrics = AdaptiveWarmUp.runWithProcesses(fixture.localPids(), () -> {}, this::warmUp, this::drain);
        }
        recorder.reset();
        startRetryCount = client.retryCount();
    }

    /** Sends one write and waits for its response. Returns the number of completed commands. */
    public long commit() {
        submitWrite();
        drain();
        return completedCount;
    }

    /** Keeps the window full until this many more writes have completed. Returns the number of completed commands. */
    public long commitPipelined(final int window, final int count) {
        // A poll may complete more than was asked for. The surplus counts towards the next call.
        creditedCount += count;
        while (completedCount < creditedCount) {
            while (client.hasCapacity() && client.nextSequence() - completedCount < window) {
                submitWrite();
            }
            poll();
        }
        return completedCount;
    }

    /**
     * Publishes the latencies, and verifies that every acknowledged write was applied exactly once.
     *
     * @param window the window of pipelined commits, whose effect on the rate is then probed.
     */
    public void endIteration(final Optional<Integer> window) {
        drain();
        final LatencyDistribution latencies = recorder.drain();
        final List<SecondaryMetric> metrics = new ArrayList<>(warmUpMetrics);
        metrics.add(SecondaryMetric.mean(
                ClusterMetrics.RETRIES,
                (double) (client.retryCount() - startRetryCount) / Math.max(1, latencies.count())));
        window.ifPresent(size -> metrics.addAll(List.of(
                SecondaryMetric.mean(Counter.CLIENT_WINDOW.metric(), size),
                SecondaryMetric.mean(Counter.WINDOW_GAIN.metric(), windowGain(size)))));
        if (!hasIntendedLeader()) {
            throw fixture.failure("node " + client.leaderId() + " replaced the leader: raise -p electionTimeout");
        }
        verify();
        fixture.requireNoExits();
        IterationMetrics.ofClosedLoop(latencies, metrics).publish();
    }

    @Override
    public void onResponse(final long sequence, final DirectBuffer response, final int offset, final int length) {
        final int slot = slot(sequence);
        completedCount++;
        recorder.recordMessage(submittedNs[slot], System.nanoTime());
        final long version = KeyValueStore.version(response, offset);
        if (isVerifying && version != writeCounts[keys[slot]] && failure == null) {
            failure = fixture.violation("key " + keys[slot] + " has version " + version + " after "
                    + writeCounts[keys[slot]] + " acknowledged writes");
        }
    }

    @Override
    public void onTimeout(final long sequence) {
        failure = fixture.failure("a command timed out after " + TimeUnit.NANOSECONDS.toSeconds(timeoutNs)
                + " s: the cluster has no leader or no quorum");
    }

    @Override
    public void close() {
        fixture.close();
    }

    /** Returns the factor by which the rate rises from half of a window to all of it, or from one command to two. */
    private double windowGain(final int window) {
        final int half = Math.max(1, window / 2);
        final DoubleStream.Builder gains = DoubleStream.builder();
        final long startNs = System.nanoTime();
        do { // by Little's law, the rate is the window divided by the mean latency
            gains.add(2 * meanLatencyNs(half) / meanLatencyNs(2 * half));
        } while (System.nanoTime() - startNs < MAX_PROBES_NS);
        return Summary.of(gains.build().toArray()).median();
    }

    private double meanLatencyNs(final int window) {
        commitPipelined(window, window);
        recorder.reset();
        final long startNs = System.nanoTime();
        do {
            commitPipelined(window, window);
        } while (System.nanoTime() - startNs < PROBE_NS);
        drain();
        return recorder.drain().meanNs();
    }

    /** Runs both loops, so that neither deoptimizes the code of the other. */
    private void warmUp() {
        commitPipelined(maxInFlight, fixture.link().isPresent() ? maxInFlight : WARM_UP_BATCH);
        commit();
        commit();
    }

    private void verify() {
        isVerifying = true;
        for (int key = 0; key < KeyValueStore.KEY_COUNT; key++) {
            while (client.nextSequence() - completedCount >= Math.max(UNMEASURED_WINDOW, maxInFlight)) {
                poll();
            }
            submit(key, commands.get(key));
        }
        drain();
        fixture.requireEqualStates(client.nextSequence() - 1, () -> {
            submit(0, commands.get(0));
            drain();
        });
        isVerifying = false;
    }

    private void submitWrite() {
        final int key = (int) (client.nextSequence() % KeyValueStore.KEY_COUNT);
        writeCounts[key]++;
        submit(key, commands.put(key, client.nextSequence()));
    }

    /** Waits for capacity first. Later commands overtake a lost one, so a single command in flight can exhaust it. */
    private void submit(final int key, final DirectBuffer command) {
        while (!client.hasCapacity()) {
            poll();
        }
        final int slot = slot(client.nextSequence());
        keys[slot] = key;
        submittedNs[slot] = System.nanoTime();
        client.submit(command, 0, command.capacity(), submittedNs[slot] + timeoutNs);
    }

    private void drain() {
        while (!client.isIdle()) {
            poll();
        }
        creditedCount = completedCount;
    }

    private void poll() {
        idleStrategy.idle(client.poll(System.nanoTime()));
        if (failure != null) {
            throw failure;
        }
    }

    private static int slot(final long sequence) {
        return (int) (sequence % ClusterClient.WINDOW);
    }
}
