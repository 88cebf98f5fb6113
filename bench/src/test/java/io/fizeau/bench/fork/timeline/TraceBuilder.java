package io.fizeau.bench.fork.timeline;

import io.fizeau.transports.datagram.session.DatagramTraceEvent;
import io.fizeau.transports.datagram.trace.NodeTraces.TraceRecorder;
import io.fizeau.transports.datagram.trace.Trace;
import io.fizeau.transports.datagram.trace.TraceHeader;
import io.fizeau.transports.datagram.trace.TraceRole;

/** A builder of synthetic traces. Times are in units of 0.1 ms, and segment numbers are offset by 1000. */
public final class TraceBuilder {
    private static final long FIRST_SEGMENT = 1_000;
    private static final long TICK_NS = 100_000;

    private final TraceRecorder recorder;

    public TraceBuilder(final TraceRole role, final String clock) {
        this(role, clock, "arq-test");
    }

    public TraceBuilder(final TraceRole role, final String clock, final String transport) {
        recorder = new TraceRecorder(
                new TraceHeader(7, role, role == TraceRole.CLIENT ? 1 : 2, transport, "n", clock), 1_000);
    }

    public static TraceBuilder client() {
        return new TraceBuilder(TraceRole.CLIENT, "boot");
    }

    public static TraceBuilder server() {
        return new TraceBuilder(TraceRole.SERVER, "boot");
    }

    /** Records the acceptance of a message that spans a range of segments. */
    public TraceBuilder accepted(final long tick, final long message, final long first, final long last) {
        recorder.record(tick * TICK_NS, DatagramTraceEvent.ACCEPTED, message, FIRST_SEGMENT + first, (int)
                (FIRST_SEGMENT + last));
        return this;
    }

    /** Records the acceptance and transmission of a single-segment message; the segment has the message's number. */
    public TraceBuilder sent(final long tick, final long message) {
        accepted(tick, message, message, message);
        return segment(tick, DatagramTraceEvent.SENT, message, message);
    }

    public TraceBuilder segment(
            final long tick, final DatagramTraceEvent event, final long packet, final long segment) {
        recorder.record(tick * TICK_NS, event, packet, FIRST_SEGMENT + segment, 100);
        return this;
    }

    public TraceBuilder segment(final long tick, final DatagramTraceEvent event, final long segment) {
        return segment(tick, event, -1, segment);
    }

    public TraceBuilder delivered(final long tick, final long message) {
        recorder.record(tick * TICK_NS, DatagramTraceEvent.DELIVERED, message, -1, 100);
        return this;
    }

    public TraceBuilder length(final long tick, final DatagramTraceEvent event, final long segment, final int length) {
        recorder.record(tick * TICK_NS, event, -1, FIRST_SEGMENT + segment, length);
        return this;
    }

    public Trace trace() {
        return recorder.trace();
    }
}
