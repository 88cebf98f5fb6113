package io.fizeau.transports.aeron;

import io.aeron.ControlledFragmentAssembler;
import io.aeron.Subscription;
import io.aeron.logbuffer.ControlledFragmentHandler;
import io.aeron.logbuffer.Header;
import io.fizeau.core.transport.Delivery;
import io.fizeau.core.transport.GroupHandler;
import io.fizeau.core.transport.GroupReceiver;
import org.agrona.DirectBuffer;

/** A subscription to an {@link AeronGroupSender}. It is joined while it has an image. */
final class AeronGroupReceiver implements GroupReceiver {
    private final Subscription subscription;
    private final GroupHandler handler;
    private final ControlledFragmentAssembler assembler = new ControlledFragmentAssembler(this::onMessage);
    private int consumedCount; // in the current poll

    AeronGroupReceiver(final Subscription subscription, final GroupHandler handler) {
        this.subscription = subscription;
        this.handler = handler;
    }

    @Override
    public boolean isJoined() {
        return subscription.isConnected();
    }

    @Override
    public int poll(final int limit) {
        consumedCount = 0;
        subscription.controlledPoll(assembler, limit);
        return consumedCount;
    }

    private ControlledFragmentHandler.Action onMessage(
            final DirectBuffer buffer, final int offset, final int length, final Header header) {
        if (handler.onMessage(buffer, offset, length) == Delivery.RETRY) {
            return ControlledFragmentHandler.Action.ABORT;
        }
        consumedCount++;
        return ControlledFragmentHandler.Action.CONTINUE;
    }

    @Override
    public void close() {
        subscription.close();
    }
}
