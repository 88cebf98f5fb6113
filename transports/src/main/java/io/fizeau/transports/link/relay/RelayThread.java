package io.fizeau.transports.link.relay;

import io.fizeau.core.error.RecoveryAction;
import io.fizeau.core.error.TransportException;
import io.fizeau.transports.link.Blackout;
import io.fizeau.transports.link.LinkPacket;
import io.fizeau.transports.link.impair.ImpairedPath;
import io.fizeau.transports.link.impair.LinkDirection;
import io.fizeau.transports.link.impair.PlantedLoss;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.ObjLongConsumer;
import org.agrona.concurrent.Agent;
import org.agrona.concurrent.AgentRunner;
import org.agrona.concurrent.IdleStrategy;

/**
 * The thread that forwards packets for a user-space link. It runs until closed. If the forwarder throws an exception,
 * forwarding stops and {@link #errorMessage()} returns the error. Thread-safe.
 */
public final class RelayThread implements AutoCloseable {

    private static final long REQUEST_TIMEOUT_SECONDS = 5;

    /** Tasks from other threads, run between duty cycles. */
    private final ConcurrentLinkedQueue<FutureTask<?>> requests = new ConcurrentLinkedQueue<>();

    private final String name;
    private final AgentRunner runner;
    private final Thread thread;
    private final PacketForwarder forwarder;
    /** Written by the relay thread. */
    private LinkPaths paths;
    /** The duration of the duty cycles that forwarded packets. Written by the relay thread. */
    private long busyNs;
    /** Written by the relay thread. */
    private TransferMeter transfers;
    /** Written by the relay thread. */
    private volatile String errorMessage = "";

    /**
     * Starts the thread.
     *
     * @param forwarder the forwarder, which is closed with the thread.
     */
    public RelayThread(final String name, final PacketForwarder forwarder, final LinkPaths initialPaths) {
        this.name = name;
        this.forwarder = forwarder;
        this.paths = initialPaths;
        this.transfers = meterOf(initialPaths);
        this.runner = new AgentRunner(new RelayIdleStrategy(), this::onError, null, new RelayAgent());
        this.thread = AgentRunner.startOnThread(runner, task -> {
            final Thread newThread = new Thread(task, name);
            newThread.setDaemon(true);
            return newThread;
        });
        assert thread.isDaemon();
    }

    /**
     * Runs a task on the relay thread between duty cycles and waits for its result.
     *
     * @throws io.fizeau.core.error.TransportException if the task fails or times out.
     */
    public <T> T call(final Callable<T> request) {
        final FutureTask<T> task = new FutureTask<>(request);
        requests.add(task);
        try {
            return task.get(REQUEST_TIMEOUT_SECONDS, TimeUnit.SECONDS);
        } catch (final InterruptedException e) {
            Thread.currentThread().interrupt();
            throw failure("interrupted while waiting for the link's relay", e);
        } catch (final TimeoutException e) {
            throw failure("the link's relay did not respond within " + REQUEST_TIMEOUT_SECONDS + " s", e);
        } catch (final ExecutionException e) {
            if (e.getCause() instanceof TransportException cause) {
                throw cause;
            }
            throw failure("the link's relay failed: " + e.getCause(), e);
        }
    }

    private static TransportException failure(final String message, final Exception cause) {
        return new TransportException(RecoveryAction.FAIL_BENCHMARK, message, cause);
    }

    /** Replaces the paths, and clears the packet log. Must be called from a task passed to {@link #call}. */
    public void setPaths(final LinkPaths newPaths) {
        paths = newPaths;
        busyNs = 0;
        transfers = meterOf(newPaths);
        forwarder.log().clear();
        for (final LinkDirection direction : LinkDirection.values()) {
            newPaths.path(direction).onAqmDrop(arrivalNs -> forwarder.log().markAqmDrop(direction, arrivalNs));
        }
    }

    private static TransferMeter meterOf(final LinkPaths paths) {
        return new TransferMeter(paths.impairment(), List.of(paths.toServer(), paths.toClient()));
    }

    /** Measures the transfers on new paths that the forwarder uses instead. Must be called from a task passed to {@link #call}. */
    public void measureTransfers(final List<ImpairedPath> forwarderPaths) {
        transfers = new TransferMeter(paths.impairment(), forwarderPaths);
    }

    /** Returns the paths. Must be called from a task passed to {@link #call}. */
    public LinkPaths paths() {
        return paths;
    }

    /**
     * Adds the busy time and the late transfers of this thread, and the state of the rate limits, to the details of a report. Must be
     * called from a task passed to {@link #call}.
     */
    public Map<String, String> withLoad(final Map<String, String> details) {
        final Map<String, String> all = new HashMap<>(details);
        all.putAll(transfers.counters());
        all.put("relayBusyNs", Long.toString(busyNs));
        final long nowNs = System.nanoTime();
        all.put("toServer.bytes", Long.toString(paths.toServer().sentBytes(nowNs)));
        all.put("toClient.bytes", Long.toString(paths.toClient().sentBytes(nowNs)));
        if (paths.impairment().toServer().changingRate().isPresent()) {
            all.put("toServer.capacityBytes", Long.toString(paths.toServer().capacityBytes(nowNs)));
        }
        if (paths.impairment().toClient().changingRate().isPresent()) {
            all.put("toClient.capacityBytes", Long.toString(paths.toClient().capacityBytes(nowNs)));
        }
        all.put("toServer.sinceDropNs", Long.toString(paths.toServer().timeSinceBottleneckDropNs(nowNs)));
        return all;
    }

    /** Implements {@link io.fizeau.transports.link.Link#holdMeanRates}. */
    public void holdMeanRates() {
        forBothDirections(ImpairedPath::holdMeanRate);
    }

    /** Implements {@link io.fizeau.transports.link.Link#seekRates}. */
    public void seekRates(final long offsetNs) {
        forBothDirections((path, nowNs) -> path.seekRate(nowNs, offsetNs));
    }

    private void forBothDirections(final ObjLongConsumer<ImpairedPath> action) {
        call(() -> {
            final long nowNs = System.nanoTime();
            action.accept(paths.toServer(), nowNs);
            action.accept(paths.toClient(), nowNs);
            return nowNs;
        });
    }

    /** Drops all packets in both directions for the given duration, and returns the start and end times. */
    public Blackout blackout(final Duration duration) {
        final long durationNs = Blackout.validateDurationNs(duration);
        return call(() -> {
            final long nowNs = System.nanoTime();
            paths.toServer().blackout(nowNs, nowNs + durationNs);
            paths.toClient().blackout(nowNs, nowNs + durationNs);
            return new Blackout(nowNs, nowNs + durationNs);
        });
    }

    /** Implements {@link io.fizeau.transports.link.Link#plant}. */
    public void plant(final PlantedLoss loss) {
        call(() -> {
            paths.toServer().plant(loss);
            return loss;
        });
    }

    /** Implements {@link io.fizeau.transports.link.Link#observedPackets}. */
    public List<LinkPacket> observedPackets(final long startNs) {
        return call(() -> forwarder.log().since(LinkDirection.TO_SERVER, startNs));
    }

    /** Returns the error that stopped forwarding, or an empty string. */
    public String errorMessage() {
        return errorMessage;
    }

    @Override
    public void close() {
        runner.close();
    }

    private void onError(final Throwable error) {
        errorMessage = "the link's relay stopped: " + error;
    }

    private final class RelayAgent implements Agent {
        @Override
        public void onStart() {
            forwarder.onStart();
        }

        @Override
        public int doWork() {
            for (FutureTask<?> task = requests.poll(); task != null; task = requests.poll()) {
                task.run();
            }
            final long startNs = System.nanoTime();
            // After an error, only serve requests: continuing to forward would hide that a packet was lost.
            final int workCount = errorMessage.isEmpty() ? forwarder.forward(paths) : 0;
            if (workCount > 0) {
                busyNs += System.nanoTime() - startNs;
            }
            transfers.onDutyCycle(startNs, workCount);
            return workCount;
        }

        @Override
        public void onClose() {
            forwarder.onClose();
        }

        @Override
        public String roleName() {
            return name;
        }
    }

    private final class RelayIdleStrategy implements IdleStrategy {
        @Override
        public void idle(final int workCount) {
            forwarder.idle(workCount, paths);
        }

        @Override
        public void idle() {
            forwarder.idle(0, paths);
        }

        @Override
        public void reset() {
            // No state: the wait time is derived from the paths.
        }
    }
}
