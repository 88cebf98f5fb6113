package io.fizeau.bench.fork.timeline;

import static org.assertj.core.api.Assertions.assertThat;

import io.fizeau.bench.coordinator.runfolder.TracedConnection;
import io.fizeau.transports.datagram.session.DatagramTraceEvent;
import io.fizeau.transports.datagram.trace.TraceRole;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class MessageTimelineTest {
    /** The one-way delay is 1 ms. Message 1 is lost, detected by the ACKs of 2 to 4, and retransmitted after 2.5 ms. */
    private static TraceBuilder sender() {
        final TraceBuilder sender = TraceBuilder.client();
        for (int i = 0; i < 6; i++) {
            sender.sent(i, i);
        }
        sender.segment(20, DatagramTraceEvent.ACKNOWLEDGED, 0, 0);
        for (int i = 2; i < 5; i++) {
            sender.segment(20 + i, DatagramTraceEvent.ACKNOWLEDGED, i, i);
        }
        sender.segment(26, DatagramTraceEvent.LOST, 1, 1)
                .segment(26, DatagramTraceEvent.RETRANSMITTED, 6, 1)
                .segment(46, DatagramTraceEvent.ACKNOWLEDGED, 6, 1);
        return sender.sent(100, 7);
    }

    private static TraceBuilder receiver() {
        final TraceBuilder receiver = TraceBuilder.server();
        receiver.segment(10, DatagramTraceEvent.RECEIVED, 0, 0).delivered(10, 0);
        for (int i = 2; i < 6; i++) {
            receiver.segment(10 + i, DatagramTraceEvent.RECEIVED, i, i);
        }
        receiver.segment(36, DatagramTraceEvent.RECEIVED, 6, 1);
        for (int i = 1; i < 6; i++) {
            receiver.delivered(36, i);
        }
        return receiver.segment(110, DatagramTraceEvent.RECEIVED, 7, 7);
    }

    private static TracedDirection direction() {
        return TracedDirection.of(sender().trace(), Optional.of(receiver().trace()));
    }

    private static List<String> texts(final MessageTimeline timeline) {
        return timeline.events().stream().map(TimelineEvent::text).toList();
    }

    @Test
    void shouldDescribeLossDetectionAndRetransmission() {
        final TracedDirection direction = direction();
        final MessageTimeline timeline =
                MessageTimeline.of(direction, direction.messages().get(1));

        assertThat(texts(timeline))
                .containsExactly(
                        "accepted as one datagram",
                        "sent datagram 1, 100 bytes (dropped in transit)",
                        "declared datagram 1 lost",
                        "retransmitted datagram 1",
                        "received datagram 1",
                        "delivered",
                        "received ACK for datagram 1");
        assertThat(timeline.events())
                .map(TimelineEvent::elapsedNs)
                .startsWith(0L, 0L, 2_500_000L)
                .isSorted();
        assertThat(timeline.summary())
                .isEqualTo(
                        "The message took 3.5 ms: one datagram was lost, detected by 3 later ACKs, retransmitted after 2.5 ms.");
    }

    @Test
    void shouldDescribeHeadOfLineBlocking() {
        final TracedDirection direction = direction();
        final TracedMessage message = direction.messages().get(3);

        assertThat(direction.isLossAffected(message)).isFalse();
        assertThat(MessageTimeline.of(direction, message).summary())
                .isEqualTo("The message took 3.3 ms: no loss or retransmission;" + " head-of-line blocked for 2.3 ms.");
    }

    @Test
    void shouldListSlowestMessagesAndCountDrops() {
        final TracedDirection direction = direction();

        assertThat(direction.slowest(2)).map(TracedMessage::index).containsExactly(1L, 2L);
        assertThat(direction.messages().stream().filter(direction::isLossAffected))
                .map(TracedMessage::index)
                .containsExactly(1L);
        assertThat(direction.droppedDatagramCount()).isEqualTo(1);
    }

    @Test
    void shouldNotSubtractTimesOfTwoClocks() {
        final TraceBuilder remote = new TraceBuilder(TraceRole.SERVER, "another boot");
        remote.segment(5, DatagramTraceEvent.RECEIVED, 6, 1).delivered(8, 1);
        final TracedDirection direction = TracedDirection.of(sender().trace(), Optional.of(remote.trace()));
        final MessageTimeline timeline =
                MessageTimeline.of(direction, direction.messages().get(1));

        assertThat(direction.latencyNs(direction.messages().get(1))).isEmpty();
        assertThat(timeline.summary()).contains("no common clock");
        assertThat(timeline.events().get(timeline.events().size() - 2).elapsedNs())
                .as("counted from the receiver's own first step")
                .isZero();
        assertThat(new TracedConnection("000", Optional.of(sender().trace()), Optional.of(remote.trace())).warnings())
                .anyMatch(warning -> warning.contains("not comparable"));
    }

    @Test
    void shouldDescribeNaksAndFecRecovery() {
        final TraceBuilder client = TraceBuilder.client()
                .sent(0, 0)
                .sent(1, 1)
                .sent(2, 2)
                .sent(3, 3)
                .sent(200, 4);
        client.segment(60, DatagramTraceEvent.RETRANSMITTED, 2);
        final TraceBuilder server = TraceBuilder.server()
                .segment(10, DatagramTraceEvent.RECEIVED, 0)
                .delivered(10, 0)
                .segment(13, DatagramTraceEvent.RECOVERED, 1)
                .delivered(13, 1)
                .segment(13, DatagramTraceEvent.RECEIVED, 3)
                .length(50, DatagramTraceEvent.NAK_SENT, 2, 1)
                .segment(70, DatagramTraceEvent.RECEIVED, 2)
                .delivered(70, 2)
                .delivered(70, 3)
                .segment(210, DatagramTraceEvent.RECEIVED, 4);
        final TracedDirection direction = TracedDirection.of(client.trace(), Optional.of(server.trace()));

        assertThat(MessageTimeline.of(direction, direction.messages().get(1)).summary())
                .isEqualTo("The message took 1.2 ms: one datagram was lost, FEC recovered it.");
        assertThat(MessageTimeline.of(direction, direction.messages().get(2)).summary())
                .isEqualTo(
                        "The message took 6.8 ms: one datagram was lost, NAKed by the receiver, retransmitted after 5.8 ms.");
        assertThat(texts(MessageTimeline.of(direction, direction.messages().get(2))))
                .contains("sent NAK for datagram 1");
        assertThat(direction.messages().stream().filter(direction::isLossAffected))
                .map(TracedMessage::index)
                .containsExactly(1L, 2L);
    }

    @Test
    void shouldDetectSpuriousRetransmission() {
        final TraceBuilder client = TraceBuilder.client().sent(0, 0).sent(1, 1).sent(200, 2);
        client.length(15, DatagramTraceEvent.TIMEOUT, 1, 1)
                .segment(15, DatagramTraceEvent.LOST, 1)
                .segment(15, DatagramTraceEvent.RETRANSMITTED, 1);
        final TraceBuilder server = TraceBuilder.server()
                .segment(10, DatagramTraceEvent.RECEIVED, 0)
                .delivered(10, 0)
                .segment(19, DatagramTraceEvent.RECEIVED, 1)
                .delivered(19, 1)
                .segment(25, DatagramTraceEvent.DUPLICATE, 1)
                .segment(210, DatagramTraceEvent.RECEIVED, 2);
        final TracedDirection direction = TracedDirection.of(client.trace(), Optional.of(server.trace()));
        final MessageTimeline timeline =
                MessageTimeline.of(direction, direction.messages().get(1));

        assertThat(direction.droppedDatagramCount()).isZero();
        assertThat(timeline.summary())
                .isEqualTo("The message took 1.8 ms: no loss, but the RTO expired before the ACK arrived,"
                        + " causing a spurious retransmission after 1.4 ms.");
        assertThat(texts(timeline)).contains("received duplicate of datagram 1");
    }

    @Test
    void shouldNotMatchUnnumberedDatagrams() {
        final TraceBuilder client = TraceBuilder.client().sent(0, 0).sent(10, 1);
        final TraceBuilder server = TraceBuilder.server();
        server.length(20, DatagramTraceEvent.RECEIVED, -1_001, 100).delivered(20, 0);
        final TracedDirection direction = TracedDirection.of(client.trace(), Optional.of(server.trace()));

        assertThat(direction.latencyNs(direction.messages().get(0))).isEmpty();
        assertThat(direction.droppedDatagramCount()).isZero();
        assertThat(new TracedConnection("", Optional.of(client.trace()), Optional.of(server.trace())).warnings())
                .anyMatch(warning -> warning.contains("have no sequence numbers"));
    }

    @Test
    void shouldNameEachDatagramOfALongMessage() {
        final TraceBuilder client = TraceBuilder.client().accepted(0, 0, 0, 2);
        client.segment(0, DatagramTraceEvent.SENT, 0, 0)
                .segment(1, DatagramTraceEvent.SENT, 1, 1)
                .segment(2, DatagramTraceEvent.SENT, 2, 2);
        final TracedDirection direction = TracedDirection.of(client.trace(), Optional.empty());
        final MessageTimeline timeline =
                MessageTimeline.of(direction, direction.messages().get(0));

        assertThat(texts(timeline))
                .containsExactly(
                        "accepted as 3 datagrams",
                        "sent datagram 1, 100 bytes",
                        "sent datagram 2, 100 bytes",
                        "sent datagram 3, 100 bytes");
        assertThat(timeline.summary()).contains("the receiver has no trace");
    }
}
