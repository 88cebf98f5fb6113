package io.fizeau.transports.arq.virtual;

import io.fizeau.transports.datagram.session.ReliabilityProtocolFactory;
import io.fizeau.transports.datagram.session.SessionSettings;
import io.fizeau.transports.link.impair.Impairment;
import io.fizeau.transports.link.impair.PathLimits;
import java.util.List;

/** Schedules without random faults, for tests that inject their own. */
final class FixedSchedules {
    static final long MS = 1_000_000;
    static final long SECOND = 1_000_000_000;
    static final long IDLE_TIMEOUT_NS = 4 * SECOND;
    static final long CONNECT_TIMEOUT_NS = 10 * SECOND;
    static final int MAX_MESSAGE_BYTES = 60;
    static final int PAYLOAD_BYTES = 80;
    static final int WINDOW = 16;

    private FixedSchedules() {}

    /** Returns a schedule with a 1 ms one-way delay and the given messages and send interval in each direction. */
    static SimulationSchedule of(final ReliabilityProtocolFactory kind, final int messages, final long intervalNs) {
        return new SimulationSchedule(
                1,
                settings(kind),
                Impairment.parse("delay=1ms"),
                new PathLimits(256, 512, 0, 0),
                List.of(),
                List.of(),
                1_000 * SECOND,
                -3,
                Integer.MAX_VALUE - 2,
                traffic(7, messages, intervalNs),
                traffic(8, messages, intervalNs),
                1,
                0,
                false);
    }

    static SessionSettings settings(final ReliabilityProtocolFactory kind) {
        return new SessionSettings(
                kind,
                MAX_MESSAGE_BYTES,
                kind.overheadBytes() + PAYLOAD_BYTES,
                WINDOW,
                false,
                false,
                CONNECT_TIMEOUT_NS,
                IDLE_TIMEOUT_NS);
    }

    static Traffic traffic(final long seed, final int messages, final long intervalNs) {
        return new Traffic(seed, messages, MAX_MESSAGE_BYTES, 1, intervalNs, false, Integer.MAX_VALUE, List.of(), 0);
    }
}
