package io.fizeau.bench.fork.load;

import io.fizeau.bench.protocol.MessageCheck;
import io.fizeau.bench.protocol.SizeTag;
import io.fizeau.core.transport.SendStatus;
import io.fizeau.results.suite.SizeClass;
import java.util.List;
import org.agrona.collections.LongArrayQueue;

/**
 * Sends each size class on its own connection. A message that meets back pressure waits in the backlog of its class, so that it does
 * not hold up the other classes. Allocates only if a backlog grows. Confined to the sending thread.
 */
final class SizeClassSender {
    private static final long NO_VALUE = Long.MIN_VALUE;

    private final List<OpenLoopConnection> connections;

    private final int[] connectionByClass = new int[SizeClass.values().length];
    private final RequestWriter retries;
    private final long deadlineNs;

    // For each connection, the messages that it has not accepted yet.
    private final LongArrayQueue[] sequences;
    private final LongArrayQueue[] intendedTimesNs;

    private boolean isVerifying;
    private int backlog;

    /** Creates a sender for a list that has one connection for each class of the workload whenever it sends. */
    SizeClassSender(final ClientContext context, final List<OpenLoopConnection> connections, final long deadlineNs) {
        this.connections = connections;
        final List<SizeClass> classes =
                context.settings().workload().sizes().orElseThrow().bounds().classes();
        this.retries = new RequestWriter(context.settings(), context.runId());
        this.deadlineNs = deadlineNs;
        this.sequences =
                classes.stream().map(any -> new LongArrayQueue(NO_VALUE)).toArray(LongArrayQueue[]::new);
        this.intendedTimesNs =
                classes.stream().map(any -> new LongArrayQueue(NO_VALUE)).toArray(LongArrayQueue[]::new);
        classes.forEach(sizeClass -> connectionByClass[sizeClass.index()] = classes.indexOf(sizeClass));
    }

    /** Starts a phase. The backlogs must be empty. */
    void begin(final int phase, final MessageCheck check) {
        retries.begin(phase, check);
        isVerifying = check == MessageCheck.CONTENT;
    }

    /** Sends or queues the writer's next message. Back pressure reaches the caller once the class is a deadline behind. */
    SendStatus offer(final RequestWriter requests, final long sequence, final long intendedNs) {
        final int index = connectionByClass[SizeTag.classIndex(requests.tag())];
        final boolean isFirst = sequences[index].isEmpty();
        final SendStatus status = isFirst ? send(index, requests, sequence, intendedNs) : SendStatus.BACK_PRESSURED;
        if (status != SendStatus.BACK_PRESSURED
                || isVerifying
                || (!isFirst && intendedNs - intendedTimesNs[index].peekLong() > deadlineNs)) {
            return status;
        }
        sequences[index].offerLong(sequence);
        intendedTimesNs[index].offerLong(intendedNs);
        backlog++;
        return SendStatus.ACCEPTED;
    }

    /** Offers the first message of each backlog again. */
    void retry() {
        for (int index = 0; backlog > 0 && index < sequences.length; index++) {
            if (!sequences[index].isEmpty()) {
                final long sequence = sequences[index].peekLong();
                retries.select(sequence);
                if (send(index, retries, sequence, intendedTimesNs[index].peekLong()) == SendStatus.ACCEPTED) {
                    retries.onSent(sequence);
                    sequences[index].pollLong();
                    intendedTimesNs[index].pollLong();
                    backlog--;
                }
            }
        }
    }

    boolean hasBacklog() {
        return backlog > 0;
    }

    private SendStatus send(final int index, final RequestWriter writer, final long sequence, final long intendedNs) {
        return connections.get(index).connection().send(writer.write(sequence, intendedNs), 0, writer.requestBytes());
    }
}
