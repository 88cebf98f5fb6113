package io.fizeau.transports.datagram.session;

import java.util.LinkedHashMap;
import java.util.Map;

/**
 * The resources shared by the sessions of one polling thread.
 *
 * @param headerCodec writes and validates headers.
 * @param dropCounters counts discarded datagrams.
 * @param arqCounters the counters of the reliability protocol.
 */
public record SessionResources(
        DatagramHeaderCodec headerCodec, DatagramDropCounters dropCounters, ArqCounters arqCounters) {
    /** Creates resources with zeroed counters. */
    public static SessionResources create() {
        return new SessionResources(new DatagramHeaderCodec(), new DatagramDropCounters(), new ArqCounters());
    }

    /** Returns whether a received datagram is intact and belongs to the given protocol. Counts it as dropped if not. */
    boolean validate(final DatagramBuffer buffer, final int offset, final int length, final byte protocolId) {
        switch (headerCodec.validate(buffer, offset, length, protocolId)) {
            case TRUNCATED -> dropCounters.truncated++;
            case FOREIGN -> dropCounters.foreign++;
            case CORRUPT -> dropCounters.corrupt++;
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
        /** OPEN with a cookie that this endpoint did not issue for the peer's address. */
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
