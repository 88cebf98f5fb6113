package io.fizeau.core.tck;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fizeau.core.message.BenchmarkFrame;
import io.fizeau.core.tck.rig.TckGroup;
import io.fizeau.core.tck.rig.TckGroupMember;
import io.fizeau.core.transport.Guarantee;
import io.fizeau.core.transport.SendStatus;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The contract of the optional group send. */
interface GroupContract extends ContractContext {
    /** The time without an accepted message after which the sender counts as back-pressured. */
    long BLOCKED_NS = TimeUnit.MILLISECONDS.toNanos(300);

    @Test
    @Tag(ESSENTIAL)
    default void shouldDeliverEachGroupMessageToEveryReceiver() {
        final TckGroup group = new TckGroup(fixture());
        final List<TckGroupMember> members = List.of(group.join(), group.join(), group.join());
        final int maxBytes = group.guarantees().maxMessageBytes();
        for (int length = BenchmarkFrame.HEADER_BYTES; length < maxBytes; length += 1 + length / 16) {
            group.sendTo(members, length);
        }
        group.sendTo(members, maxBytes);
        assertEquals(SendStatus.TOO_LONG, group.offer(maxBytes + 1));
    }

    @Test
    default void shouldRedeliverARefusedGroupMessageToThatReceiverOnly() {
        final TckGroup group = new TckGroup(fixture());
        final TckGroupMember fast = group.join();
        final TckGroupMember slow = group.join();
        slow.setRefusing(true);
        group.sendTo(List.of(fast), 64);
        group.sendTo(List.of(fast), 64);
        group.await("a refusal", slow::hasRefused);
        slow.setRefusing(false);
        group.sendTo(List.of(fast, slow), 64);
    }

    @Test
    default void shouldWaitForASlowGroupReceiverOnlyIfFlowControlled() {
        final TckGroup group = new TckGroup(fixture());
        final TckGroupMember fast = group.join();
        final TckGroupMember slow = group.join();
        final int length = Math.min(16 << 10, group.guarantees().maxMessageBytes());
        group.sendTo(List.of(fast, slow), length);
        slow.setRefusing(true);
        if (!group.guarantees().has(Guarantee.FLOW_CONTROLLED)) {
            while (group.sentCount() * length < maxBufferedBytes() / 8) {
                group.sendTo(List.of(fast), length);
            }
            return;
        }
        long acceptedNs = System.nanoTime();
        while (System.nanoTime() - acceptedNs < BLOCKED_NS) {
            if (group.offer(length) == SendStatus.ACCEPTED) {
                acceptedNs = System.nanoTime();
            }
            assertTrue(
                    group.sentCount() * length <= maxBufferedBytes(),
                    "no back pressure from a receiver that does not read");
            group.poll();
        }
        slow.setRefusing(false);
        group.sendTo(List.of(fast, slow), length);
    }

    @Test
    default void shouldLetGroupReceiversJoinLateAndLeave() {
        final TckGroup group = new TckGroup(fixture());
        final TckGroupMember early = group.join();
        group.sendTo(List.of(early), 64);
        final TckGroupMember late = group.join();
        group.sendTo(List.of(early, late), 64);
        early.receiver().close();
        early.receiver().close();
        assertFalse(early.receiver().isJoined(), "isJoined() after close()");
        final long lastSequence = early.nextSequence();
        final int length = Math.min(16 << 10, group.guarantees().maxMessageBytes());
        for (int i = 0; i < 200; i++) {
            group.sendTo(List.of(late), length);
        }
        assertEquals(lastSequence, early.nextSequence(), "the messages of a closed receiver");
    }
}
