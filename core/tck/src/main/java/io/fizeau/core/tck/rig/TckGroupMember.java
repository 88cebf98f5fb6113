package io.fizeau.core.tck.rig;

import io.fizeau.core.message.BenchmarkFrame;
import io.fizeau.core.message.MessageContent;
import io.fizeau.core.transport.Delivery;
import io.fizeau.core.transport.GroupHandler;
import io.fizeau.core.transport.GroupReceiver;
import io.fizeau.core.transport.Guarantee;
import io.fizeau.core.transport.Guarantees;
import java.util.function.Function;
import org.agrona.DirectBuffer;

/** A receiver of a {@link TckGroup}, which checks each message against the transport's guarantees. Not thread-safe. */
public final class TckGroupMember {
    private static final long NONE = -1;

    private final Guarantees guarantees;
    private final ContractViolations violations;
    private final GroupReceiver receiver;
    private long nextSequence = NONE;
    private long refusedSequence = NONE;
    private boolean isRefusing;

    TckGroupMember(
            final Guarantees guarantees,
            final ContractViolations violations,
            final Function<GroupHandler, GroupReceiver> join) {
        this.guarantees = guarantees;
        this.violations = violations;
        this.receiver = join.apply(this::onMessage);
    }

    private Delivery onMessage(final DirectBuffer buffer, final int offset, final int length) {
        if (!new MessageContent().isIntact(buffer, offset, length)) {
            violations.report("a group delivered a corrupt message of " + length + " B");
            return Delivery.CONSUMED;
        }
        final long sequence = BenchmarkFrame.sequence(buffer, offset);
        if (refusedSequence != NONE && sequence != refusedSequence) {
            violations.report("a group delivered message " + sequence + " instead of the refused " + refusedSequence);
        }
        refusedSequence = isRefusing ? sequence : NONE;
        if (isRefusing) {
            return Delivery.RETRY;
        }
        final boolean isGap = nextSequence != NONE && sequence > nextSequence && guarantees.has(Guarantee.RELIABLE);
        if (guarantees.has(Guarantee.ORDERED) && (sequence < nextSequence || isGap)) {
            violations.report("a group delivered message " + sequence + " instead of " + nextSequence);
        }
        nextSequence = Math.max(nextSequence, sequence + 1);
        return Delivery.CONSUMED;
    }

    /** Returns the receiver under test. */
    public GroupReceiver receiver() {
        return receiver;
    }

    /** Returns the highest consumed sequence number plus 1, or -1. */
    public long nextSequence() {
        return nextSequence;
    }

    /** Sets whether the handler returns {@link Delivery#RETRY}. */
    public void setRefusing(final boolean shouldRefuse) {
        isRefusing = shouldRefuse;
    }

    /** Returns whether a refused message has yet to be consumed. */
    public boolean hasRefused() {
        return refusedSequence != NONE;
    }
}
