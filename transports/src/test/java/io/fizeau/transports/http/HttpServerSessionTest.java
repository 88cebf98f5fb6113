package io.fizeau.transports.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.fizeau.core.address.HostPort;
import io.fizeau.core.transport.Delivery;
import io.fizeau.core.transport.NodeContext;
import io.fizeau.transports.framing.ReceiveBuffer;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Verifies that buffers grown by a large body are released after several small requests. */
class HttpServerSessionTest {
    private static final int MAX_MESSAGE = 1 << 20;
    private static final int SMALL_BYTES = 100;

    private final Queue<Throwable> errors = new ConcurrentLinkedQueue<>();
    private HttpServerSession session;

    @BeforeEach
    void open() {
        final HttpOptions options =
                new HttpOptions("http1", false, MAX_MESSAGE, 0, 1, 1L << 40, 1, 1, 1024, 1, 1, 0, 0, 1);
        final HttpSessionRegistry sessions = new HttpSessionRegistry(
                options,
                (connection, buffer, offset, length) -> {
                    connection.send(buffer, offset, length);
                    return Delivery.CONSUMED;
                },
                NodeContext.named("server", errors::add));
        session = Objects.requireNonNull(sessions.add(HostPort.loopback()));
        assertThat(session.open()).isTrue();
    }

    @Test
    void shouldReleaseGrownBuffersAfterSmallRequests() {
        assertThat(roundTrip(MAX_MESSAGE)).isGreaterThanOrEqualTo(MAX_MESSAGE);
        assertThat(session.in().capacity()).isEqualTo(HttpSessionProtocol.maxBodyBytes(MAX_MESSAGE));
        for (int i = 0; i < HttpServerSession.BufferTrimmer.SMALL_REQUESTS_BEFORE_TRIM; i++) {
            roundTrip(SMALL_BYTES);
        }
        assertThat(session.in().capacity()).isZero();
        assertThat(roundTrip(SMALL_BYTES)).isLessThanOrEqualTo(HttpServerSession.BufferTrimmer.RETAINED_BYTES);
        assertThat(roundTrip(SMALL_BYTES)).isLessThanOrEqualTo(HttpServerSession.BufferTrimmer.RETAINED_BYTES);
        assertThat(roundTrip(MAX_MESSAGE)).isGreaterThanOrEqualTo(MAX_MESSAGE);
        assertThat(errors).isEmpty();
    }

    @Test
    void shouldKeepBuffersWhileLargeRequestsRecur() {
        roundTrip(MAX_MESSAGE);
        for (int i = 0; i < 2 * HttpServerSession.BufferTrimmer.SMALL_REQUESTS_BEFORE_TRIM; i++) {
            roundTrip(i % 2 == 0 ? SMALL_BYTES : MAX_MESSAGE);
            assertThat(session.in().capacity()).isEqualTo(HttpSessionProtocol.maxBodyBytes(MAX_MESSAGE));
        }
    }

    /** Echoes one message and returns the capacity of the response buffer. */
    private int roundTrip(final int length) {
        assertThat(session.beginRequest()).isTrue();
        final int bodyBytes = Integer.BYTES + length;
        final ReceiveBuffer in = session.in();
        in.ensureWritable(bodyBytes, HttpSessionProtocol.maxBodyBytes(MAX_MESSAGE));
        in.writableBuffer()
                .put(ByteBuffer.allocate(bodyBytes)
                        .order(ByteOrder.LITTLE_ENDIAN)
                        .putInt(0, length));
        in.advanceWriterIndex(bodyBytes);
        assertThat(session.deliver()).isEqualTo(HttpSessionProtocol.OK);
        final ByteBuffer response = session.endRequest();
        assertThat(response.remaining()).isEqualTo(bodyBytes);
        session.onResponseWritten(response);
        return response.capacity();
    }
}
