package io.fizeau.core.tck.rig;

import io.fizeau.core.address.Address;
import io.fizeau.core.message.BenchmarkFrame;
import io.fizeau.core.message.MessageContent;
import io.fizeau.core.settings.SendMode;
import io.fizeau.core.settings.ThreadingMode;
import io.fizeau.core.transport.Delivery;
import io.fizeau.core.transport.GroupSender;
import io.fizeau.core.transport.Guarantee;
import io.fizeau.core.transport.Guarantees;
import io.fizeau.core.transport.Node;
import io.fizeau.core.transport.SendStatus;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Assumptions;

/** A group with its sender and each receiver on a node of their own. The test's thread drives all of them. */
public final class TckGroup {
    private static final int POLL_LIMIT = 4;

    private final TckFixture fixture;
    private final Guarantees guarantees;
    private final List<Node> nodes = new ArrayList<>();
    private final List<TckGroupMember> members = new ArrayList<>();
    private final Address address;
    private final GroupSender sender;
    private final UnsafeBuffer message;
    private long sentCount;

    /** Opens a group without receivers, or skips the test if the transport has no group send. */
    public TckGroup(final TckFixture fixture) {
        Assumptions.assumeTrue(fixture.groupSupport().isSupported(), "has no group send");
        this.fixture = fixture;
        this.guarantees = fixture.guarantees(ThreadingMode.CALLER);
        this.message = new UnsafeBuffer(new byte[guarantees.maxMessageBytes() + 2]);
        final Node node = openNode();
        this.address = node.listen(
                        fixture.freeAddress(ThreadingMode.CALLER),
                        (connection, buffer, offset, length) -> Delivery.CONSUMED)
                .address();
        this.sender = node.openGroup(address);
    }

    private Node openNode() {
        final Node node = fixture.open("group", ThreadingMode.CALLER, SendMode.EACH);
        nodes.add(node);
        return node;
    }

    /** Returns the transport's guarantees. */
    public Guarantees guarantees() {
        return guarantees;
    }

    /** Adds a receiver, and waits until it has joined. */
    public TckGroupMember join() {
        final TckGroupMember member = new TckGroupMember(
                guarantees, fixture.violations(), handler -> openNode().joinGroup(address, sender.id(), handler));
        members.add(member);
        await("a receiver to join", member.receiver()::isJoined);
        return member;
    }

    /** Offers the next message once. It has at least {@link BenchmarkFrame#HEADER_BYTES}, and starts at an odd offset. */
    public SendStatus offer(final int length) {
        BenchmarkFrame.writeHeader(message, 1, 1, 1, sentCount, 0, length);
        new MessageContent().fill(message, 1);
        final SendStatus status = sender.send(message, 1, length);
        message.setMemory(1, length, (byte) 0);
        sentCount += status == SendStatus.ACCEPTED ? 1 : 0;
        return status;
    }

    /** Sends the next message, and waits until the given receivers have it. An unreliable group may need further messages. */
    public void sendTo(final List<TckGroupMember> receivers, final int length) {
        final long sequence = sentCount;
        final BooleanSupplier hasArrived =
                () -> receivers.stream().allMatch(member -> member.nextSequence() > sequence);
        await("the group to accept a message", () -> offer(length) == SendStatus.ACCEPTED);
        final long[] sentNs = {System.nanoTime()};
        await("message " + sequence + " of " + length + " B to reach its receivers", () -> {
            if (!guarantees.has(Guarantee.RELIABLE) && System.nanoTime() - sentNs[0] > fixture.timeoutNs() / 20) {
                sentNs[0] = System.nanoTime();
                offer(length);
            }
            return hasArrived.getAsBoolean();
        });
    }

    /** Returns the number of accepted messages. */
    public long sentCount() {
        return sentCount;
    }

    /** Polls until a condition holds. */
    public void await(final String description, final BooleanSupplier condition) {
        Await.until(description, fixture.timeoutNs(), condition, this::poll, () -> "");
    }

    /** Polls each node and each receiver once, and returns the work count. */
    public int poll() {
        return nodes.stream().mapToInt(node -> node.poll(POLL_LIMIT)).sum()
                + members.stream()
                        .mapToInt(member -> member.receiver().poll(POLL_LIMIT))
                        .sum();
    }
}
