package io.fizeau.transports.datagram.session;

import java.util.LinkedHashMap;
import java.util.Map;

/**
 * The resources shared by the sessions of one polling thread.
 *
 * @param headerCodec writes and validates headers.
 * @param counters counts discarded datagrams.
 * @param arqCounters the counters of the reliability protocol.
 * @param traces creates the trace of each session.
 */
public record SessionResources(
        DatagramHeaderCodec headerCodec,
        DatagramDropCounters counters,
        ArqCounters arqCounters,
        DatagramTraceFactory traces) {
    /** Creates resources with zeroed counters. */
    public static SessionResources create(final DatagramTraceFactory traces) {
        return new SessionResources(new DatagramHeaderCodec(), new DatagramDropCounters(), new ArqCounters(), traces);
    }

    /** Returns whether a received datagram is intact and of this protocol, and counts it if not. */
    boolean validate(final DatagramBuffer memory, final int offset, final int length, final byte protocolId) {
        switch (headerCodec.validate(memory, offset, length, protocolId)) {
            case TRUNCATED -> counters.truncated++;
            case FOREIGN -> counters.foreign++;
            case CORRUPT -> counters.corrupt++;
            case VALID -> {
                return true;
            }
        }
        return false;
    }

    /**
     * Counters of discarded datagrams by cause. Written by the polling thread; other threads may read slightly stale
     * values.
     */
    @SuppressWarnings("PublicField") // counted on the hot path by the classes of this protocol
    public static final class DatagramDropCounters {
        /** Shorter than a header. */
        public long truncated;
        /** Wrong magic byte or protocol ID. */
        public long foreign;
        /** Checksum mismatch. */
        public long corrupt;
        /** Unknown or closed connection ID. */
        public long unknown;
        /** Known connection ID, but not from the peer's address. */
        public long wrongAddress;
        /** OPEN with a cookie that was not issued here for this address. */
        public long forged;
        /** OPEN with an expired cookie. */
        public long stale;
        /** Valid checksum, but invalid type or body. */
        public long malformed;
        /** OPEN refused because of mismatched options or lack of capacity. */
        public long refused;
        /** Connections closed because of a protocol violation. */
        public long rejected;

        /** Creates zeroed counters. */
        public DatagramDropCounters() {}

        /** Returns a snapshot of the counters by label. */
        public Map<String, Long> values() {
            final Map<String, Long> values = new LinkedHashMap<>();
            values.put("truncated", truncated);
            values.put("foreign", foreign);
            values.put("corrupt", corrupt);
            values.put("unknown", unknown);
            values.put("wrongAddress", wrongAddress);
            values.put("forged", forged);
            values.put("stale", stale);
            values.put("malformed", malformed);
            values.put("refused", refused);
            values.put("rejected", rejected);
            return values;
        }
    }
}
