package io.fizeau.studies.consensus;

import io.fizeau.bench.jmh.Disturbances;
import io.fizeau.core.cluster.ClusterClient;
import io.fizeau.core.cluster.CommandListener;
import io.fizeau.core.cluster.LeaderChannel;
import io.fizeau.core.error.RecoveryAction;
import io.fizeau.core.error.TransportException;
import io.fizeau.results.run.DisturbanceKind;
import io.fizeau.transports.link.Blackout;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.IdleStrategy;

/**
 * An open loop of reads and writes at a constant rate, during which faults are injected one at a time. Latency counts from the
 * intended send time, and a command that waits for a free slot or a leader stays in the schedule. Confined to the benchmark
 * thread.
 */
public final class FailoverLoad implements CommandListener, AutoCloseable {
    /** Bounds the heap of a fork. */
    private static final int MAX_OPERATIONS = 3_000_000;

    private static final int READS_PER_TEN = 3;

    private final ClusterFixture fixture;
    private final FaultPlan plan;
    private final FaultInjector injector;
    private final ClusterClient client;
    private final StaleReadClient staleReads;
    private final IdleStrategy idleStrategy;
    private final CommandEncoder commands;
    private final long electionTimeoutNs;
    private final SplittableRandom random = new SplittableRandom();
    /** All operations of the trial, by sequence number. */
    private final List<ClientOperation> history = new ArrayList<>();

    private final FailoverAnalysis analysis;

    private int iterationStart;
    private long nextIntendedNs;
    private long lastLatencyNs;
    private long commandTimeoutNs;
    private int lastWrittenKey;

    /**
     * Starts a cluster, and waits until all nodes have applied a first command.
     *
     * @param commandBytes the length of each command.
     * @throws TransportException if the cluster does not start. Nothing is left running.
     */
    public FailoverLoad(final ClusterSetup setup, final FaultPlan plan, final int commandBytes) {
        this.fixture = new ClusterFixture(setup);
        try {
            this.plan = plan;
            this.injector = new FaultInjector(fixture, plan);
            this.client = fixture.connect(this);
            this.staleReads = new StaleReadClient(fixture);
            this.idleStrategy = setup.idleMode().newStrategy();
            this.commands = new CommandEncoder(commandBytes);
            this.electionTimeoutNs = setup.config().electionTimeoutNs();
            this.analysis =
                    new FailoverAnalysis(electionTimeoutNs, plan.duration().toNanos());
            readAllKeys();
            beginIteration();
            awaitCatchUp();
        } catch (final RuntimeException e) {
            fixture.close();
            throw e;
        }
    }

    /** Restarts the schedule. */
    public void beginIteration() {
        iterationStart = history.size();
        commandTimeoutNs = analysis.commandTimeoutNs();
        nextIntendedNs = System.nanoTime();
    }

    /** Runs the load without a fault for one election timeout. */
    public void warmUp() {
        runUntil(System.nanoTime() + electionTimeoutNs);
    }

    /**
     * Runs the load through one fault, until all nodes have caught up and the client has no backlog.
     *
     * @throws TransportException if the cluster cannot sustain the rate, or does not recover.
     */
    public void runFault() {
        // The random part keeps faults from being aligned with the nodes' timers.
        runUntil(System.nanoTime() + analysis.leadTimeNs() + random.nextLong(electionTimeoutNs));
        await(
                this::isHealthy,
                "the cluster did not sustain " + Math.round(plan.ratePerSecond())
                        + " commands/s without a fault (lower the rate)");
        fixture.requireNoExits();
        final int leaderId = client.leaderId();
        staleReads.start(leaderId);
        final long injectedNs = System.nanoTime();
        final FutureTask<Blackout> injection = new FutureTask<>(() -> injector.inject(leaderId));
        final Thread injectorThread = new Thread(injection, "fizeau-fault");
        injectorThread.setDaemon(true);
        injectorThread.start();
        while (!injection.isDone()) {
            step();
        }
        final Blackout fault = resultOf(injection);
        Disturbances.add(DisturbanceKind.FAULT, fault.startNs(), fault.endNs());
        final long caughtUpNs = awaitCatchUp();
        staleReads.stop();
        final long readyNs = fixture.nodes().stream()
                .mapToLong(NodeSupervisor::readyNs)
                .max()
                .orElseThrow();
        runUntil(fault.endNs() + analysis.trailTimeNs());
        await(this::isHealthy, "the client's backlog did not drain after the fault");
        analysis.add(new FaultRecord(
                injectedNs,
                fault,
                readyNs,
                caughtUpNs,
                System.nanoTime(),
                fixture.explainExits(nodeId -> injector.maxExitCount(nodeId, leaderId))));
        fixture.requireNoExits();
    }

    /**
     * Reads all keys, checks the whole history, and publishes the metrics of the iteration.
     *
     * @throws TransportException if the history is not linearizable.
     */
    public void endIteration() {
        drain();
        final List<ClientOperation> scheduled = List.copyOf(history.subList(iterationStart, history.size()));
        readAllKeys();
        findViolation().ifPresent(description -> {
            throw fixture.violation(description);
        });
        fixture.requireEqualStates(client.nextSequence() - 1, () -> {
            submit(0, false, System.nanoTime());
            drain();
        });
        fixture.requireNoExits();
        analysis.finishIteration(scheduled, () -> fixture.report().add(ClusterFindings.outlasted(plan.fault())))
                .publish();
    }

    @Override
    public void onResponse(final long sequence, final DirectBuffer response, final int offset, final int length) {
        final ClientOperation operation = history.get((int) sequence);
        operation.complete(
                System.nanoTime(), KeyValueStore.version(response, offset), KeyValueStore.value(response, offset));
        lastLatencyNs = operation.returnNs - operation.intendedNs;
        if (operation.isWrite) {
            lastWrittenKey = operation.key;
        }
    }

    @Override
    public void onTimeout(final long sequence) {
        lastLatencyNs = commandTimeoutNs;
    }

    @Override
    public void close() {
        fixture.close();
    }

    /** Returns the cluster. Visible for testing. */
    ClusterFixture fixture() {
        return fixture;
    }

    private Optional<String> findViolation() {
        final List<ClientOperation> operations = new ArrayList<>(history);
        operations.addAll(staleReads.reads());
        return HistoryChecker.findViolation(operations);
    }

    /** Returns whether there is a leader that responds on time, and no command is overdue. */
    private boolean isHealthy() {
        return client.leaderId() != LeaderChannel.NO_LEADER
                && client.hasCapacity()
                && lastLatencyNs <= analysis.deadlineNs();
    }

    /** Returns the time at which the last node has applied a command that is submitted from now on. */
    private long awaitCatchUp() {
        fixture.nodes().forEach(node -> node.awaitApplied(client.nextSequence()));
        await(fixture::haveAllApplied, "a cluster node did not catch up");
        return fixture.nodes().stream()
                .mapToLong(node -> node.appliedNs().orElseThrow())
                .max()
                .orElseThrow();
    }

    private void await(final BooleanSupplier condition, final String failure) {
        final long deadlineNs = System.nanoTime() + fixture.settleTimeoutNs();
        while (!condition.getAsBoolean()) {
            if (System.nanoTime() - deadlineNs > 0) {
                // A violation is the more important finding, and may be the cause.
                throw findViolation()
                        .map(fixture::violation)
                        .orElseGet(() -> fixture.failure(failure + " within "
                                + TimeUnit.NANOSECONDS.toSeconds(fixture.settleTimeoutNs()) + " s"));
            }
            step();
        }
    }

    private void runUntil(final long endNs) {
        while (System.nanoTime() - endNs < 0) {
            step();
        }
    }

    /** Submits the commands whose intended send time has passed, and runs one duty cycle of the client. */
    private void step() {
        final long nowNs = System.nanoTime();
        while (nowNs - nextIntendedNs >= 0 && client.hasCapacity()) {
            submit(random.nextInt(KeyValueStore.KEY_COUNT), random.nextInt(10) >= READS_PER_TEN, nextIntendedNs);
            nextIntendedNs += plan.intervalNs();
        }
        idleStrategy.idle(client.poll(nowNs) + staleReads.poll(System.nanoTime(), lastWrittenKey));
    }

    private void submit(final int key, final boolean isWrite, final long intendedNs) {
        if (history.size() == MAX_OPERATIONS) {
            throw TransportException.badRequest(
                    "the history exceeds " + MAX_OPERATIONS + " operations: lower the rate or the measurement time");
        }
        final long value = client.nextSequence() + 1;
        final DirectBuffer command = isWrite ? commands.put(key, value) : commands.get(key);
        history.add(new ClientOperation(key, isWrite, value, intendedNs, System.nanoTime()));
        client.submit(command, 0, command.capacity(), intendedNs + commandTimeoutNs);
    }

    /** Reads every key, which reveals any acknowledged write that was lost. */
    void readAllKeys() {
        commandTimeoutNs = fixture.settleTimeoutNs();
        final int firstIndex = history.size();
        for (int key = 0; key < KeyValueStore.KEY_COUNT; key++) {
            if (!client.hasCapacity()) {
                requireResponses(firstIndex);
            }
            submit(key, false, System.nanoTime());
        }
        requireResponses(firstIndex);
    }

    private void requireResponses(final int firstIndex) {
        drain();
        if (!history.subList(firstIndex, history.size()).stream().allMatch(operation -> operation.hasReturned)) {
            throw fixture.failure("a command timed out after " + TimeUnit.NANOSECONDS.toSeconds(commandTimeoutNs)
                    + " s: the cluster has no leader or no quorum");
        }
    }

    private void drain() {
        while (!client.isIdle()) {
            idleStrategy.idle(client.poll(System.nanoTime()));
        }
    }

    private static Blackout resultOf(final FutureTask<Blackout> injection) {
        try {
            return injection.get();
        } catch (final ExecutionException e) {
            throw new TransportException(
                    RecoveryAction.FAIL_BENCHMARK,
                    TransportException.messageOf(Objects.requireNonNullElse(e.getCause(), e)),
                    e);
        } catch (final InterruptedException e) {
            throw TransportException.interrupted(e);
        }
    }
}
