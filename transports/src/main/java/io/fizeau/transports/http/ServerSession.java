package io.fizeau.transports.http;

import io.fizeau.core.address.Address;
import io.fizeau.core.memory.MemoryAccount;
import io.fizeau.core.settings.Driving;
import io.fizeau.core.transport.CloseReason;
import io.fizeau.core.transport.ConnectionHandler;
import io.fizeau.core.transport.SendStatus;
import io.fizeau.transports.framing.FrameReader;
import io.fizeau.transports.framing.FrameWriter;
import io.fizeau.transports.framing.ReceiveBuffer;
import io.fizeau.transports.loop.Lifecycle;
import io.fizeau.transports.loop.LivingConnection;
import java.nio.ByteBuffer;
import java.util.concurrent.atomic.AtomicBoolean;
import org.agrona.DirectBuffer;
import org.jspecify.annotations.Nullable;

/**
 * The listening end of one connection: what is left of one request at a time, delivered by the thread that handles it, and what is to
 * be said with the answer. The fields without {@code volatile} belong to whoever has the turn.
 */
final class ServerSession extends LivingConnection {
    private final Sessions sessions;
    private final HttpOptions options;
    private final String name;
    private final Lifecycle life;
    private final FrameReader reader;
    private final Outgoing outgoing;
    final MemoryAccount memory = new MemoryAccount();
    private final ReceiveBuffer in = ReceiveBuffer.onHeap(0).budgeted();
    private final BufferTrimmer need = new BufferTrimmer(); // whoever has the turn, as the next one
    private int broughtBytes;
    private final AtomicBoolean isTaken = new AtomicBoolean();
    private volatile long heardNs; // whoever has the turn, as the next one
    private volatile boolean isUnconfirmed; // messages have left that the peer may not have taken yet

    ServerSession(
            final Sessions sessions,
            final HttpOptions options,
            final String name,
            final Address remote,
            final ConnectionHandler handler) {
        super(options.transport(), remote, Driving.OWN, options.maxMessageBytes());
        this.sessions = sessions;
        this.options = options;
        this.name = name;
        this.life = new Lifecycle(this, handler, sessions.context.errors(), this::release, false);
        this.reader = new FrameReader(this, handler, life, options.maxMessageBytes());
        this.outgoing = new Outgoing(options.bodyBytes());
        this.heardNs = System.nanoTime();
    }

    String name() {
        return name;
    }

    boolean open() {
        return life.open();
    }

    /** Begins a request; false if another one of this session is under way. */
    boolean begin() {
        heardNs = System.nanoTime();
        final boolean isFirst = isTaken.compareAndSet(false, true);
        if (isFirst) {
            isUnconfirmed = false;
        }
        return isFirst;
    }

    /** What is left to be consumed, to read a request's body behind it. */
    ReceiveBuffer in() {
        return in;
    }

    /**
     * Delivers what there is.
     *
     * @return the status to answer with, or 0 if the handler asked for a message again and there is nothing to say meanwhile.
     */
    int deliver() {
        broughtBytes = Math.max(broughtBytes, in.available());
        if (in.available() > 0 && life.enter()) {
            try {
                reader.deliver(in, Integer.MAX_VALUE);
            } catch (final Throwable t) {
                life.fail(t);
            }
            life.leave();
        }
        if (!life.isOpen()) {
            return Protocol.GONE;
        }
        if (in.available() == 0) {
            return Protocol.OK;
        }
        if (reader.outcome() == FrameReader.Outcome.RETRY) {
            return outgoing.isEmpty() ? 0 : Protocol.NOT_CONSUMED;
        }
        return -1;
    }

    /** Runs something when the last answer has left; at once if it has. */
    void whenLeft(final Runnable work) {
        outgoing.whenLeft(work);
    }

    /** Ends the turn, when the last answer has left: from now on the next request may come. */
    ByteBuffer endTurn() {
        heardNs = System.nanoTime();
        final boolean isOver = need.isOver(Math.max(broughtBytes, outgoing.size()));
        broughtBytes = 0;
        if (isOver && in.available() == 0) {
            in.release();
        }
        isUnconfirmed = true; // before the answer is taken: whoever finds nothing left to say sees it
        final ByteBuffer answer = outgoing.take(isOver);
        isUnconfirmed = answer.hasRemaining();
        isTaken.set(false);
        return answer;
    }

    void left(final ByteBuffer answer) {
        outgoing.left(answer);
    }

    /** Looks at the clock. */
    void expire(final long nowNs) {
        if (!isTaken.get() && nowNs - heardNs > options.livenessNs()) {
            life.close(CloseReason.PEER_LOST);
        }
    }

    void end(final CloseReason reason) {
        life.close(reason);
    }

    private void release() {
        memory.close();
        in.close();
        outgoing.close();
        sessions.forget(this, life.closeReason());
    }

    @Override
    public SendStatus send(final DirectBuffer buffer, final int offset, final int length) {
        if (!life.isOpen()) {
            return life.notOpen();
        }
        if (length > maxMessageBytes()) {
            return SendStatus.TOO_LONG;
        }
        return outgoing.add(buffer, offset, length) ? SendStatus.ACCEPTED : SendStatus.BACK_PRESSURED;
    }

    /** Nothing to push on: what was sent leaves with the next answer. */
    @Override
    public SendStatus flush() {
        if (!life.isOpen()) {
            return life.notOpen();
        }
        return outgoing.isEmpty() ? SendStatus.ACCEPTED : SendStatus.BACK_PRESSURED;
    }

    /** The next request shows that the peer's handler has taken the last answer's messages. */
    @Override
    public SendStatus shutdownOutput() {
        if (!life.isOpen()) {
            return life.notOpen();
        }
        return outgoing.isEmpty() && !isUnconfirmed ? SendStatus.ACCEPTED : SendStatus.BACK_PRESSURED;
    }

    @Override
    public int poll(final int limit) {
        return 0;
    }

    @Override
    protected Lifecycle life() {
        return life;
    }

    /**
     * How much of a session's memory its turns need, and so when what a long body has made grow is to be given back: not at once, for often
     * the next one is as long. Belongs to whoever has the turn.
     */
    static final class BufferTrimmer {
        /** What a session may keep: the first size of what it sends from. */
        static final int LITTLE_BYTES = 4 << 10;

        /** After how many short turns in a row. */
        static final int SHORT_TURNS = 8;

        private boolean isGrown;
        private int shortTurns;

        /**
         * One more turn.
         *
         * @param bytes what it needed.
         * @return true if what has grown is to be given back.
         */
        boolean isOver(final int bytes) {
            if (bytes > LITTLE_BYTES) {
                isGrown = true;
                shortTurns = 0;
                return false;
            }
            if (isGrown) {
                shortTurns++;
            }
            if (shortTurns < SHORT_TURNS) {
                return false;
            }
            isGrown = false;
            shortTurns = 0;
            return true;
        }
    }

    /**
     * What a session has to say with its next answer. Thread-safe: one thread may put messages in while another takes an answer out.
     */
    private static final class Outgoing {
        private final int limitBytes;
        private FrameWriter filling; // under the lock, as the next four
        private FrameWriter leaving;
        private @Nullable ByteBuffer onItsWay;
        private @Nullable Runnable waiting;
        private boolean isReleasing;

        Outgoing(final int limitBytes) {
            this.limitBytes = limitBytes;
            this.filling = newWriter();
            this.leaving = newWriter();
        }

        private FrameWriter newWriter() {
            return FrameWriter.direct(limitBytes).budgeted();
        }

        /** Gives back the memory that a budget has counted: the session has ended. */
        synchronized void close() {
            filling.close();
            leaving.close();
        }

        /** Puts a message in; false if there is no room until an answer has left. */
        synchronized boolean add(final DirectBuffer source, final int offset, final int length) {
            return filling.append(source, offset, length)
                    || (filling.grow(length) && filling.append(source, offset, length));
        }

        synchronized boolean isEmpty() {
            return filling.isEmpty();
        }

        /** How many bytes would leave with an answer now. */
        synchronized int size() {
            return filling.unwrittenBytes();
        }

        /** Runs something when no answer is on its way: now, or once that one has left. One at a time may wait. */
        void whenLeft(final Runnable work) {
            synchronized (this) {
                if (onItsWay != null) {
                    waiting = work;
                    return;
                }
            }
            work.run();
        }

        /**
         * Takes out what is in it, when no answer is on its way; the bytes stay as they are until {@link #left}.
         *
         * @param isLast whether the memory that it has is to be given back after that.
         */
        synchronized ByteBuffer take(final boolean isLast) {
            isReleasing = isLast;
            if (isLast) {
                leaving.close();
            }
            final FrameWriter next = isLast ? newWriter() : leaving;
            leaving = filling;
            filling = next;
            onItsWay = leaving.unwritten();
            return onItsWay;
        }

        /** The bytes are with the system, or never will be. */
        void left(final ByteBuffer taken) {
            final Runnable work = forget(taken);
            if (work != null) {
                work.run();
            }
        }

        @SuppressWarnings("ReferenceEquality") // that buffer, and not another one with the same bytes
        private synchronized @Nullable Runnable forget(final ByteBuffer taken) {
            if (onItsWay != taken) {
                return null;
            }
            if (isReleasing) {
                leaving.close();
                leaving = newWriter();
            } else {
                leaving.clear();
            }
            onItsWay = null;
            final Runnable work = waiting;
            waiting = null;
            return work;
        }
    }
}
