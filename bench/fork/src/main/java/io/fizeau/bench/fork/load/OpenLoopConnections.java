package io.fizeau.bench.fork.load;

import io.fizeau.bench.protocol.LoadSettings;
import io.fizeau.core.transport.Guarantee;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/** The connections of an {@link OpenLoop}, with the trackers and threads that receive their responses. Used by the loop's thread. */
final class OpenLoopConnections implements AutoCloseable {
    private static final long JOIN_TIMEOUT_MS = TimeUnit.SECONDS.toMillis(5);

    final List<OpenLoopConnection> all = new ArrayList<>();
    final List<ResponseTracker> trackers = new ArrayList<>();
    final PhaseState phaseState = new PhaseState();
    final @Nullable SizeClassRecorder sizeClasses;
    final @Nullable StepRecorder steps;

    private final List<ReceiverThread> receivers = new ArrayList<>();
    private final ClientContext context;
    private final LoadSettings settings;
    private final OpenLoopSettings loopSettings;
    private final ThreadFactory threadFactory;
    private final PacedSender sender;

    OpenLoopConnections(
            final ClientContext context,
            final OpenLoopSettings loopSettings,
            final ThreadFactory threadFactory,
            final PacedSender sender) {
        this.context = context;
        this.settings = context.settings();
        this.loopSettings = loopSettings;
        this.threadFactory = threadFactory;
        this.sender = sender;
        this.sizeClasses = SizeClassRecorder.of(settings.workload());
        this.steps = loopSettings
                .arrivals()
                .steps()
                .map(rate -> new StepRecorder(rate, sender::originNs))
                .orElse(null);
    }

    /** Connects, in place of any earlier connections. Closes what it has opened if it fails. */
    void open(final LongSupplier lossProbe) {
        close();
        receivers.clear();
        all.clear();
        try {
            connectAll();
            firstControlChannel().setLossProbe(lossProbe);
            startReceivers();
        } catch (final RuntimeException | Error e) {
            close();
            throw e;
        }
    }

    private void connectAll() {
        // Each delivering thread has its own tracker, unless its messages are not every n-th.
        final boolean isSingleDeliveryThread = switch (loopSettings.responseThread()) {
            case SENDER -> true;
            case RECEIVER -> !settings.guarantees().ioModel().isThreadPerConnection();
            case TRANSPORT -> loopSettings.connections() == 1;
        };
        final boolean isShared = loopSettings.isPerSize()
                || loopSettings.routesAtRandom()
                || (!isSingleDeliveryThread && loopSettings.connections() > OpenLoopSettings.MAX_TRACKERS);
        final int trackerCount = isSingleDeliveryThread || isShared ? 1 : loopSettings.connections();
        while (trackers.size() < trackerCount) {
            trackers.add(new ResponseTracker(sender, trackerCount, loopSettings.connections()));
        }
        if (steps != null) {
            trackers.forEach(tracker -> tracker.standingQueue.expectSurges());
        }
        if (loopSettings.isPerSize() && settings.guarantees().has(Guarantee.RELIABLE)) {
            trackers.get(0).judgeQueueInSendOrder();
        }
        for (int i = 0; i < loopSettings.connections(); i++) {
            all.add(new OpenLoopConnection(
                    context,
                    phaseState,
                    trackers.get(i % trackerCount),
                    sizeClasses,
                    steps,
                    isShared ? i : OpenLoopConnection.ROUND_ROBIN));
        }
        LoadConnection.connectAll(
                all,
                loopSettings.responseThread() == ResponseThread.RECEIVER
                        ? DeliveryThread.RECEIVER
                        : DeliveryThread.LOOP);
    }

    private void startReceivers() {
        if (loopSettings.responseThread() != ResponseThread.RECEIVER) {
            return;
        }
        if (settings.guarantees().ioModel().isThreadPerConnection()) {
            all.forEach(connection ->
                    receivers.add(new ReceiverThread(threadFactory, connection.connection()::poll, settings)));
        } else {
            receivers.add(new ReceiverThread(threadFactory, context.node()::poll, settings));
        }
    }

    long sumOverReceivers(final Function<ReceiverThread, AtomicLong> counter) {
        return receivers.stream()
                .mapToLong(receiver -> counter.apply(receiver).get())
                .sum();
    }

    ControlChannel firstControlChannel() {
        return all.get(0).controlChannel();
    }

    long responseCount() {
        long responseCount = 0;
        for (int i = 0; i < trackers.size(); i++) {
            responseCount += trackers.get(i).responseCount();
        }
        return responseCount;
    }

    long staleCount() {
        long count = 0;
        for (final OpenLoopConnection connection : all) {
            count += connection.staleCount.get();
        }
        return count;
    }

    long corruptCount() {
        return trackers.stream().mapToLong(tracker -> tracker.corruptCount).sum();
    }

    long missingCount() {
        return sender.accepted() - responseCount();
    }

    void requireAlive() {
        all.forEach(OpenLoopConnection::requireOpen);
        receivers.forEach(ReceiverThread::requireAlive);
    }

    @Override
    public void close() {
        receivers.forEach(ReceiverThread::stop);
        all.forEach(OpenLoopConnection::close);
        receivers.forEach(receiver -> receiver.join(JOIN_TIMEOUT_MS));
    }
}
