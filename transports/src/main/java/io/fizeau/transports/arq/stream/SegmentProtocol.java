package io.fizeau.transports.arq.stream;

import io.fizeau.core.transport.SendStatus;
import io.fizeau.transports.datagram.session.Deadlines;
import io.fizeau.transports.datagram.session.ReliabilityProtocol;
import org.agrona.DirectBuffer;

/**
 * The base class of protocols that carry messages in numbered segments. It combines a sender and a receiver. Subclasses
 * decode datagrams and dispatch them to the sender or the receiver.
 *
 * @param <S> the sender type.
 * @param <R> the receiver type.
 */
public abstract class SegmentProtocol<S extends SegmentSender, R extends SegmentReceiver>
        implements ReliabilityProtocol {
    /** The sender of this endpoint. */
    protected final S sender;

    /** The receiver of this endpoint. */
    protected final R receiver;

    /** Creates an endpoint from its sender and receiver. */
    protected SegmentProtocol(final S sender, final R receiver) {
        this.sender = sender;
        this.receiver = receiver;
    }

    @Override
    public final SendStatus offer(final DirectBuffer buffer, final int offset, final int length, final long nowNs) {
        return sender.offer(buffer, offset, length, nowNs);
    }

    @Override
    public final SendStatus flush(final long nowNs) {
        return sender.flush(nowNs);
    }

    @Override
    public final void deliver(final long nowNs) {
        receiver.deliver(nowNs);
    }

    @Override
    public final boolean hasUndelivered() {
        return receiver.queue.hasUndelivered();
    }

    @Override
    public final void onTimer(final long nowNs) {
        sender.onTimer(nowNs);
        receiver.onTimer(nowNs);
    }

    @Override
    public final long deadlineNs() {
        return Deadlines.earlier(sender.deadlineNs(), receiver.deadlineNs());
    }

    @Override
    public final boolean isDrained() {
        return sender.queue.isEmpty();
    }
}
