package io.fizeau.bench.fork.load;

import io.fizeau.bench.protocol.DeliveryCounts;
import io.fizeau.bench.protocol.LoadSettings;
import io.fizeau.bench.protocol.MessageCheck;
import io.fizeau.core.error.TransportException;
import io.fizeau.core.transport.ConnectionState;
import io.fizeau.core.transport.Guarantee;
import java.util.concurrent.TimeUnit;

/** Checks that the transport of an {@link OpenLoop} has delivered what it guarantees. Used by the loop's thread. */
final class DeliveryVerifier {
    /** The most responses that may be missing in a verification, which waits a full deadline for each. */
    private static final int MAX_MISSED_RESPONSES = 10;

    private final OpenLoop loop;
    private final OpenLoopConnections connections;
    private final ClientContext context;
    private final LoadSettings settings;
    private long serverCorruptCount; // written by endPhase
    private long unansweredCount; // of earlier phases; only so many stale responses are not duplicates

    DeliveryVerifier(final OpenLoop loop, final OpenLoopConnections connections, final ClientContext context) {
        this.loop = loop;
        this.connections = connections;
        this.context = context;
        this.settings = context.settings();
    }

    /** Sends messages one at a time, whose whole payload client and server check. Throws if one is corrupt. */
    void verifyContent(final PacedSender sender, final int messageCount, final long deadlineNs) {
        loop.begin(MessageCheck.CONTENT);
        for (int i = 0; i < messageCount && connections.missingCount() <= MAX_MISSED_RESPONSES; i++) {
            final long missedCount = connections.missingCount();
            sender.sendNow();
            loop.awaitResponses(System.nanoTime() + deadlineNs, missedCount);
        }
        final long corruptCount = loop.endPhase().counts().corrupt();
        if (corruptCount > 0) {
            throw connections
                    .firstControlChannel()
                    .deliveryFailure(
                            "the transport corrupts messages: " + corruptCount + " of " + messageCount + ", of "
                                    + settings.messageBytes() + " bytes each, arrived with a wrong length or content");
        }
    }

    void beginPhase() {
        unansweredCount += connections.missingCount();
    }

    /** Waits for the responses that missed their deadline, but are not lost. */
    void awaitLateResponses() {
        awaitBacklog();
        awaitOvertakenResponses();
    }

    /** Checks the counters of both ends. A control response is handled on the delivering thread, so that has then recorded the phase. */
    void endPhase() {
        serverCorruptCount = 0;
        DeliveryCounts atServer = DeliveryCounts.NONE;
        for (final ServerProgress server : LoadConnection.requestProgress(connections.all)) {
            serverCorruptCount += server.corrupt();
            atServer = atServer.plus(new DeliveryCounts(0, server.duplicated(), server.reordered()));
        }
        discountOvertaken();
        checkDelivery(responseDelivery());
        checkDelivery(atServer);
    }

    /**
     * Leaves only the reordering that the transport has caused. If it keeps the order, the client sees as many overtaken responses as
     * the server's workers have sent.
     */
    private void discountOvertaken() {
        long excess = 0;
        for (final ResponseTracker tracker : connections.trackers) {
            excess += tracker.reorderedCount;
            tracker.reorderedCount = 0;
        }
        for (final OpenLoopConnection connection : connections.all) {
            excess -= connection.controlChannel().overtakenCount;
        }
        connections.trackers.get(0).reorderedCount = connections.missingCount() == 0
                        && settings.guarantees().has(Guarantee.ORDERED)
                ? Math.abs(excess)
                : Math.max(0, excess);
    }

    long serverCorruptCount() {
        return serverCorruptCount;
    }

    void checkLoss() {
        if (probeLoss() > 0) {
            awaitOvertakenResponses();
            discountOvertaken();
            checkDelivery(responseDelivery());
        }
    }

    /** A control response follows the messages that are still queued, so these count as late and not as lost. */
    private void awaitBacklog() {
        final long responsesAtDeadline = connections.responseCount();
        try {
            LoadConnection.requestProgress(connections.all);
        } catch (final TransportException e) {
            if (connections.responseCount() == responsesAtDeadline
                    || connections.firstControlChannel().connection().state() == ConnectionState.CLOSED) {
                throw e;
            }
            throw saturationFailure(settings.timeoutNs());
        }
    }

    /** Without ordering, a loss shows only as a whole timeout in which nothing arrives. A backlog gets two timeouts to drain. */
    private void awaitOvertakenResponses() {
        for (int waits = 0;
                responseDelivery().isPending(settings.guarantees()) && connections.corruptCount() == 0;
                waits++) {
            if (waits == 2) {
                throw saturationFailure(waits * settings.timeoutNs());
            }
            final long earlierCount = connections.responseCount();
            loop.awaitResponses(System.nanoTime() + settings.timeoutNs(), 0);
            if (connections.responseCount() == earlierCount) {
                return;
            }
        }
    }

    private TransportException saturationFailure(final long waitedNs) {
        final String description =
                "saturated: the responses were still arriving after " + TimeUnit.NANOSECONDS.toSeconds(waitedNs) + " s";
        context.peerMonitor().onSaturated(description);
        return connections.firstControlChannel().failure(description);
    }

    /** Checks every phase, because the counters of a warm-up phase or of a repeated fork are discarded. */
    private void checkDelivery(final DeliveryCounts counts) {
        if (connections.corruptCount() + serverCorruptCount > 0) {
            context.peerMonitor().onDeliveryFault("the transport corrupts messages");
        } else {
            connections.firstControlChannel().checkDelivery(counts);
        }
    }

    private DeliveryCounts responseDelivery() {
        DeliveryCounts counts = new DeliveryCounts(
                connections.missingCount(), Math.max(0, connections.staleCount() - unansweredCount), 0);
        for (final ResponseTracker tracker : connections.trackers) {
            counts = counts.plus(new DeliveryCounts(0, tracker.duplicateCount, tracker.reorderedCount));
        }
        return counts;
    }

    long probeLoss() {
        return connections.all.stream()
                        .allMatch(connection -> connection.controlChannel().probe())
                ? connections.missingCount()
                : 0;
    }
}
