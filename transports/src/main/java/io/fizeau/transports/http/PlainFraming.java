package io.fizeau.transports.http;

import io.fizeau.core.transport.CloseReason;
import io.fizeau.core.transport.Connection;
import io.fizeau.core.transport.ConnectionHandler;
import io.fizeau.transports.framing.FrameWriter;
import io.fizeau.transports.framing.Framing;
import io.fizeau.transports.framing.StreamFraming;
import io.fizeau.transports.framing.StreamFraming.MessageWriter;
import io.fizeau.transports.loop.Lifecycle;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import org.agrona.DirectBuffer;

/** Messages in the bodies of HTTP/1.1 requests and answers, at the connecting end. One for each node; thread-safe. */
final class PlainFraming implements StreamFraming {
    private final HttpOptions options;
    private final byte[] introduction;

    /**
     * Creates the framing of a node.
     *
     * @param options its limits.
     */
    PlainFraming(final HttpOptions options) {
        this.options = options;
        this.introduction = Framing.introduction(options.maxMessageBytes());
    }

    @Override
    public Halves halves(
            final Connection connection,
            final ConnectionHandler handler,
            final Lifecycle life,
            final boolean isAccepted) {
        final HttpTurn turns = new HttpTurn(options, life);
        return new Halves(
                new ResponseReader(connection, handler, life, turns, options),
                new RequestWriter(turns, connection.remoteAddress().text(), options, introduction));
    }

    @Override
    public long tickNs() {
        return options.quietNs();
    }

    /**
     * Whose turn it is on one connection, which both halves of its framing have to know: the reading one ends the peer's turn, the writing
     * one our own. Where two threads use them, what each tells the other is volatile.
     */
    static final class HttpTurn {
        private final HttpOptions options;
        private final Lifecycle life;
        private volatile boolean isOurs = true; // each half in its turn
        private volatile boolean isEmptyOnly; // the reading half
        private volatile long sinceNs = System.nanoTime(); // each half in its turn
        private volatile byte[] name = {}; // the reading half, once
        private long quietNs; // whoever ticks, as the next one

        HttpTurn(final HttpOptions options, final Lifecycle life) {
            this.options = options;
            this.life = life;
            this.quietNs = options.quietNs();
        }

        boolean isOurs() {
            return isOurs;
        }

        /** Whether nothing but an empty body may be sent, because the peer has not consumed the last one. */
        boolean isEmptyOnly() {
            return isEmptyOnly;
        }

        /** The session is open; by the reading half, before the end of the peer's first turn. */
        void named(final byte[] session) {
            name = session;
        }

        byte[] name() {
            return name;
        }

        /** Our turn ends: a request leaves. */
        void asked() {
            isOurs = false;
            sinceNs = System.nanoTime();
        }

        /** The peer's turn ends: its answer is consumed. */
        void answered(final boolean isConsumed, final boolean saidSomething) {
            isEmptyOnly = !isConsumed;
            sinceNs = System.nanoTime();
            if (saidSomething) {
                quietNs = options.quietNs();
            }
            isOurs = true;
        }

        /** Whether it is time for an empty request, if nothing else has to be said; closes the connection if the peer's turn is too long. */
        boolean isQuietTooLong(final long nowNs) {
            final long forNs = nowNs - sinceNs;
            if (isOurs) {
                if (forNs < quietNs) {
                    return false;
                }
                quietNs = Math.min(2 * quietNs, options.signOfLifeNs());
                return true;
            }
            if (forNs > options.livenessNs()) {
                life.close(CloseReason.PEER_LOST);
            }
            return false;
        }
    }

    /**
     * Lays messages into the bodies of requests: what comes together while the peer has the turn is the next one. The header lies before
     * the first message from the start, with room for the digits of the length.
     */
    private static final class RequestWriter implements MessageWriter {
        private static final int LENGTH_DIGITS = 10;
        private static final byte[] END_OF_HEAD = {'\r', '\n', '\r', '\n'};

        private final HttpTurn turns;
        private final String authority;
        private final HttpOptions options;
        private FrameWriter filling;
        private FrameWriter leaving;
        private byte[] head = {};
        private volatile boolean isFilled; // whoever sends
        private volatile boolean isEmptyDue; // whoever ticks, and whoever sends

        /**
         * Starts with the request that opens a session.
         *
         * @param turns whose turn it is.
         * @param authority host and port, for the header.
         * @param options the limits of a body.
         * @param introduction what the opening request says.
         */
        RequestWriter(
                final HttpTurn turns, final String authority, final HttpOptions options, final byte[] introduction) {
            this.options = options;
            this.turns = turns;
            this.authority = authority;
            final byte[] opening = head(Protocol.OPEN_BOUND);
            final int headBytes = head(Protocol.SESSIONS + ".".repeat(Protocol.NAME_BYTES)).length;
            this.filling = FrameWriter.direct(headBytes + options.bodyBytes());
            this.leaving = FrameWriter.direct(headBytes + options.bodyBytes());
            leaving.appendRaw(opening);
            leaving.appendRaw(introduction);
            writeLength(leaving, opening.length);
            turns.asked();
        }

        private byte[] head(final String path) {
            return ("POST " + path + " HTTP/1.1\r\nHost: " + authority + "\r\nContent-Length: "
                            + " ".repeat(LENGTH_DIGITS) + "\r\n\r\n")
                    .getBytes(StandardCharsets.US_ASCII);
        }

        @Override
        public boolean append(final DirectBuffer source, final int offset, final int length) {
            prepare();
            if (!isBatchFull(length) && filling.append(source, offset, length)) {
                isFilled = true;
                return true;
            }
            return false;
        }

        @Override
        public boolean grow(final int length) {
            prepare();
            return !isBatchFull(length) && filling.grow(length);
        }

        private boolean isBatchFull(final int length) {
            return options.isBatchFull(filling.unwrittenBytes() - head.length, length);
        }

        @Override
        public boolean isEmpty() {
            return !isFilled && leaving.isEmpty();
        }

        @Override
        public int unwrittenBytes() {
            if (leaving.isEmpty() && isDue()) {
                seal();
            }
            return leaving.unwrittenBytes();
        }

        @Override
        public ByteBuffer unwritten() {
            return leaving.unwritten();
        }

        @Override
        public boolean written(final int count) {
            return leaving.written(count);
        }

        @Override
        public boolean hasAnswers() {
            return true;
        }

        @Override
        public boolean isAnswered() {
            return isEmpty() && turns.isOurs() && !turns.isEmptyOnly();
        }

        @Override
        public void clear() {
            filling.clear();
            leaving.clear();
            isFilled = false;
            isEmptyDue = false;
        }

        @Override
        public boolean isDue() {
            return turns.isOurs() && (isFilled || isEmptyDue || turns.isEmptyOnly());
        }

        @Override
        public void tick(final long nowNs) {
            if (turns.isQuietTooLong(nowNs)) {
                isEmptyDue = true;
            }
        }

        /** What has come together is a request now, and the turn is the peer's once it is written. */
        private void seal() {
            prepare();
            isEmptyDue = false;
            turns.asked();
            if (turns.isEmptyOnly() || !isFilled) {
                leaving.appendRaw(head);
                writeLength(leaving, head.length);
                return;
            }
            final FrameWriter full = filling;
            filling = leaving;
            leaving = full;
            isFilled = false;
            writeLength(leaving, head.length);
        }

        /** Puts the head in its place, once it is known and as often as the place is empty. */
        private void prepare() {
            if (head.length == 0) {
                head = head(Protocol.SESSIONS + new String(turns.name(), StandardCharsets.US_ASCII));
            }
            if (filling.isEmpty()) {
                filling.appendRaw(head);
            }
        }

        private static void writeLength(final FrameWriter request, final int headBytes) {
            final ByteBuffer bytes = request.unwritten();
            int rest = request.unwrittenBytes() - headBytes;
            int place = bytes.position() + headBytes - END_OF_HEAD.length;
            for (int i = 0; i < LENGTH_DIGITS; i++) {
                place--;
                final boolean isDigit = rest > 0 || i == 0;
                bytes.put(place, (byte) (isDigit ? '0' + rest % 10 : ' '));
                rest /= 10;
            }
        }
    }
}
