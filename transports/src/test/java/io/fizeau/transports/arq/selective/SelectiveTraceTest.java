package io.fizeau.transports.arq.selective;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fizeau.core.transport.SendStatus;
import io.fizeau.transports.arq.ends.EndpointPair;
import io.fizeau.transports.datagram.session.DatagramTraceEvent;
import io.fizeau.transports.datagram.session.SequenceNumbers;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** Checks that the trace is sufficient to correlate messages between sender and receiver. */
final class SelectiveTraceTest {
    private static final int MESSAGES = 200;

    @Test
    void shouldTraceSegmentsAndDeliveryOfEachMessage() {
        final int first = -100; // the sequence number wraps during the test
        final EndpointPair pair = new EndpointPair(
                        EndpointPair.settings(SelectiveRepeat.withDefaults(), 64), "loss=10%:delay=1ms:seed=5", first)
                .connect();
        for (int i = 0; i < MESSAGES; i++) {
            final int length = 1 + i * 37 % 4_000;
            while (pair.send(pair.client(), length) != SendStatus.ACCEPTED) {
                pair.runFor(TimeUnit.MILLISECONDS.toNanos(1));
            }
        }
        pair.runUntil(() -> pair.server().received().size() == MESSAGES);

        final List<EndpointPair.TraceRecord> accepted = pair.client().events(DatagramTraceEvent.ACCEPTED);
        final List<EndpointPair.TraceRecord> delivered = pair.server().events(DatagramTraceEvent.DELIVERED);
        assertEquals(MESSAGES, accepted.size());
        assertEquals(MESSAGES, delivered.size());
        long before = -1;
        for (int i = 0; i < MESSAGES; i++) {
            final long from = accepted.get(i).sequence();
            final long to = SequenceNumbers.expand(accepted.get(i).length(), from);
            assertEquals(i, accepted.get(i).number());
            assertEquals(i, delivered.get(i).number());
            assertTrue(to >= from && to - from < 5, "segments " + from + " to " + to);
            assertTrue(before < 0 || from == before || from == before + 1, "no segment is skipped");
            before = to;
            final long at = delivered.get(i).nowNs();
            for (long segment = from; segment <= to; segment++) {
                final long wanted = segment;
                assertTrue(
                        pair.server().events(DatagramTraceEvent.RECEIVED).stream()
                                .anyMatch(step -> step.sequence() == wanted && step.nowNs() <= at),
                        "message " + i + " is delivered after its segment " + segment + " has arrived");
            }
        }
    }
}
