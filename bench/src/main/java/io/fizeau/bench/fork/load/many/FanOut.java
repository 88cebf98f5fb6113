package io.fizeau.bench.fork.load.many;

import io.fizeau.bench.fork.load.ClientEnd;
import io.fizeau.bench.fork.load.ControlChannel;
import io.fizeau.bench.fork.load.ControlChannel.Delivering;
import io.fizeau.bench.fork.load.Lane;
import io.fizeau.bench.fork.load.PhaseReport.PhaseCounts;
import io.fizeau.bench.fork.load.RandomMessage;
import io.fizeau.bench.protocol.EchoHandler.Role;
import io.fizeau.bench.protocol.LoadSettings.Check;
import io.fizeau.core.error.TransportException;
import io.fizeau.core.latency.LatencyDistribution;
import io.fizeau.core.latency.LatencyRecorder;
import io.fizeau.core.message.BenchmarkFrame;
import io.fizeau.core.message.MessageContent;
import io.fizeau.core.transport.CloseReason;
import io.fizeau.core.transport.Connection;
import io.fizeau.core.transport.Delivery;
import io.fizeau.core.transport.Guarantee;
import io.fizeau.core.transport.SendStatus;
import java.util.ArrayList;
import java.util.List;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * One server to many receivers: a message goes to the server, which sends it to every connection, and the next one leaves when all
 * copies are here. It tells how long it takes until all know, and how much later the last one knows than the first. Both times are read
 * at one end, so they contain the way to the server.
 *
 * <p>Used by one thread, which is the thread that may poll the node.
 */
public final class FanOut implements AutoCloseable {
    private static final int POLL_LIMIT = 256;

    private final ClientEnd end;
    private final FanOutTally tally;
    private final List<FanOutLane> lanes = new ArrayList<>();
    private final RandomMessage randomMessage;
    private final UnsafeBuffer message;
    private final MessageContent content = new MessageContent();
    private final int messageBytes;
    private int phase;
    private long next;
    private long refused;

    /**
     * Connects the receivers.
     *
     * @param end where they are.
     * @param receivers how many.
     * @throws TransportException if there is no connection in time, or the transport cannot be used so.
     */
    public FanOut(final ClientEnd end, final int receivers) {
        end.checkForMany();
        if (!end.settings().guarantees().has(Guarantee.DUPLEX)) {
            throw TransportException.badRequest("one server to many receivers needs a transport over which a server"
                    + " may speak first: this one does not promise that both ends may send at any time");
        }
        this.end = end;
        this.tally = new FanOutTally(receivers);
        this.messageBytes = end.settings().messageBytes();
        this.randomMessage = new RandomMessage(messageBytes, BenchmarkFrame.HEADER_BYTES);
        this.message = randomMessage.buffer();
        try {
            for (int i = 0; i < receivers; i++) {
                final FanOutLane lane = new FanOutLane(end, tally);
                lane.connect(Delivering.LOOP);
                lanes.add(lane);
                end.pollNodeAfter(i + 1);
            }
        } catch (final RuntimeException | Error e) {
            close();
            throw e;
        }
    }

    /**
     * Begins a phase on each connection. Takes a round trip for each.
     *
     * @param check how closely both ends look at each message.
     * @throws TransportException if the far end does not answer.
     */
    public void begin(final Check check) {
        phase++;
        next = 0;
        refused = 0;
        tally.begin(phase, check == Check.CONTENT);
        for (int i = 0; i < lanes.size(); i++) {
            lanes.get(i).link().begin(Role.FAN_OUT, check, end.run(), phase, 0);
            end.pollNodeAfter(i + 1);
        }
    }

    /**
     * One message to all receivers, and waits until all have it.
     *
     * @return its sequence.
     * @throws TransportException if a copy does not come in time, a connection closes or the far end is gone.
     */
    public long publish() {
        final long sequence = next++;
        BenchmarkFrame.writeHeader(message, 0, end.run(), phase, sequence, 0, messageBytes);
        if (tally.isContentChecked) {
            content.fill(message, 0);
        }
        tally.expect(sequence);
        SendStatus status = first().connection().send(message, 0, messageBytes);
        while (status != SendStatus.ACCEPTED) {
            refused++;
            first().onNotAccepted(status, sequence);
            status = first().connection().send(message, 0, messageBytes);
        }
        randomMessage.refresh();
        while (!tally.isComplete) {
            if (end.isOwn() || end.node().poll(POLL_LIMIT) == 0) {
                first().idle(sequence + tally.copies());
            } else {
                first().turn(sequence + tally.copies());
            }
            if (tally.hasClosed) {
                throw first().failure("one of " + lanes.size() + " receivers is closed");
            }
        }
        return sequence;
    }

    /**
     * Ends a phase.
     *
     * @return what became of its messages: those sent, and the copies that arrived.
     * @throws TransportException if either end saw a wrong message, or the far end does not answer.
     */
    public PhaseCounts end() {
        final long wrong = tally.wrong() + first().ask().wrong();
        if (wrong > 0) {
            throw first().failure("the transport delivers wrong messages: " + wrong
                    + " came with a wrong length or content, at either end of " + lanes.size() + " connections");
        }
        return new PhaseCounts(next, next * lanes.size(), tally.stale(), refused);
    }

    /**
     * A phase in which every byte of every copy is checked.
     *
     * @param messages how many to send to all.
     * @throws TransportException if one was changed on its way, or does not come in time.
     */
    public void verify(final int messages) {
        begin(Check.CONTENT);
        for (int i = 0; i < messages; i++) {
            publish();
        }
        end();
    }

    /**
     * When each copy was here, from the send of its message.
     *
     * @return a copy; empties the recorder.
     */
    public LatencyDistribution takeEach() {
        return tally.takeEach();
    }

    /**
     * When the last copy of each message was here, from its send.
     *
     * @return a copy; empties the recorder.
     */
    public LatencyDistribution takeLast() {
        return tally.takeLast();
    }

    /** Closes the connections; the node stays open. */
    @Override
    public void close() {
        lanes.forEach(FanOutLane::close);
    }

    private ControlChannel first() {
        return lanes.get(0).link();
    }

    /** One receiver of what a server sends to all. Its callbacks run on whichever thread delivers. */
    private static final class FanOutLane extends Lane {
        private final FanOutTally tally;

        FanOutLane(final ClientEnd end, final FanOutTally tally) {
            super(end);
            this.tally = tally;
        }

        @Override
        protected Delivery onAnswer(final DirectBuffer buffer, final int offset, final int length) {
            final boolean isIntact = !tally.isContentChecked || new MessageContent().isIntact(buffer, offset, length);
            tally.onCopy(BenchmarkFrame.phase(buffer, offset), BenchmarkFrame.sequence(buffer, offset), isIntact);
            return Delivery.CONSUMED;
        }

        @Override
        protected void onWrong() {
            tally.onWrong();
        }

        @Override
        public void onClosed(final Connection connection, final CloseReason reason) {
            tally.hasClosed = true;
        }
    }

    /**
     * Counts the copies of the one message that is under way, and times each. What it keeps is guarded by itself, because copies may come on
     * several threads; a copy that is none of the present message is never taken for one.
     */
    private static final class FanOutTally {
        private final LatencyRecorder each = LatencyRecorder.withEpisodes();
        private final LatencyRecorder last = LatencyRecorder.withEpisodes();
        private final int receivers;
        private int phase; // this and what follows: guarded by this
        private long sequence;
        private long sentNs;
        private int copies;
        private long stale;
        private long wrong;
        private volatile boolean isContentChecked; // by the loop's thread between phases
        private volatile boolean isComplete; // guarded by this for writing
        private volatile boolean hasClosed; // by whichever thread a connection closes on

        FanOutTally(final int receivers) {
            this.receivers = receivers;
        }

        synchronized void begin(final int newPhase, final boolean checksContent) {
            phase = newPhase;
            isContentChecked = checksContent;
            sequence = -1;
            stale = 0;
            wrong = 0;
            each.reset();
            last.reset();
        }

        /** Before a message leaves. */
        synchronized void expect(final long newSequence) {
            sequence = newSequence;
            copies = 0;
            isComplete = false;
            sentNs = System.nanoTime();
        }

        synchronized void onCopy(final int ofPhase, final long ofSequence, final boolean isIntact) {
            final long nowNs = System.nanoTime();
            if (ofPhase != phase || ofSequence != sequence || isComplete) {
                stale++;
                return;
            }
            wrong += isIntact ? 0 : 1;
            each.record(nowNs - sentNs);
            if (++copies == receivers) {
                last.record(nowNs - sentNs);
                isComplete = true;
            }
        }

        synchronized void onWrong() {
            wrong++;
        }

        synchronized int copies() {
            return copies;
        }

        synchronized long stale() {
            return stale;
        }

        synchronized long wrong() {
            return wrong;
        }

        synchronized LatencyDistribution takeEach() {
            return each.take();
        }

        synchronized LatencyDistribution takeLast() {
            return last.take();
        }
    }
}
