package io.fizeau.transports.consensus;

import java.util.Arrays;
import org.agrona.ExpandableArrayBuffer;

/** What a leader, or a candidate, knows of the other members, and how it brings them up to date. Used by the member's thread. */
final class Leadership {
    private static final long UNKNOWN = -1;
    /** A leader speaks so many times within a timeout. */
    private static final int HEARTBEATS = 5;

    private static final int MOST_DOUBLINGS = 6;

    /** Windows in flight to one follower. With only one, a lagging follower could not gain on a saturated leader. */
    private static final int REPLICATION_WINDOWS = 2;

    final Peer[] peers;

    private final ReplicatedLog log;
    private final GroupSettings settings;
    private final Entries entries;
    private final Packet out;
    private long acknowledged; // by this leader itself

    Leadership(final ReplicatedLog log) {
        this.log = log;
        this.settings = log.settings;
        this.entries = log.entries;
        this.out = log.out;
        this.peers = new Peer[settings.members()];
        Arrays.setAll(peers, member -> new Peer(member));
    }

    /** This member stood still, and could not hear the others. */
    void pause(final long elapsedNs) {
        for (final Peer peer : peers) {
            peer.heardNs += elapsedNs;
        }
    }

    /** A candidate asks all, from its first entry on that is not committed. */
    void startCounting() {
        for (final Peer peer : peers) {
            peer.matched = UNKNOWN;
            peer.next = log.commit + 1;
            peer.doublings = 0;
            silence(peer);
        }
    }

    /** So that it is spoken to at once. */
    private void silence(final Peer peer) {
        peer.sentNs = log.nowNs - settings.timeoutNs();
    }

    boolean isOverdue(final Peer peer) {
        return log.nowNs - peer.sentNs >= patienceNs(peer);
    }

    /** The candidate has won. */
    void begin() {
        acknowledged = log.commit;
        entries.releaseAll();
        for (final Peer peer : peers) {
            peer.next = peer.matched == UNKNOWN ? log.last + 1 : peer.matched + 1;
            peer.incarnation = 0;
            peer.heardNs = log.nowNs;
            silence(peer);
        }
    }

    /** Sends what there is to send, and steps down if too few members answer. */
    void lead() {
        if (acknowledged < log.last) {
            out.begin(Packet.ACK, log.self, 0, settings.group(), log.ballot)
                    .with(acknowledged + 1, log.last, log.last, log.nowNs);
            acknowledged = log.last;
            log.promise(log.self);
        }
        int heard = 1;
        for (final Peer peer : peers) {
            if (peer.member != log.self) {
                replicate(peer);
                heard += isResponsive(peer) ? 1 : 0;
            }
        }
        if (heard < settings.commitQuorum()) {
            log.follow(log.ballot, ReplicatedLog.NONE);
        }
    }

    private boolean isResponsive(final Peer peer) {
        return log.nowNs - peer.heardNs < settings.timeoutNs();
    }

    /** Cancels all snapshot transfers and frees the entries that were retained for them. */
    void stepDown() {
        for (final Peer peer : peers) {
            peer.snapshot.index = 0;
        }
        entries.shrink(log.last);
    }

    /** Makes room for one more entry, keeping those that follow a snapshot until its receiver has caught up. */
    void retainEntries() {
        long first = Long.MAX_VALUE;
        for (final Peer peer : peers) {
            final long needed = Math.max(peer.matched, peer.snapshot.index) + 1;
            if (peer.snapshot.index > 0 && entries.has(needed)) {
                first = Math.min(first, needed);
            }
        }
        if (first == Long.MAX_VALUE) {
            entries.shrink(log.last);
        } else {
            entries.retain(first, log.last);
        }
    }

    private void replicate(final Peer peer) {
        final boolean hasCaughtUp = peer.matched >= Math.max(peer.snapshot.index, log.commit - settings.window());
        if (hasCaughtUp || !isResponsive(peer)) {
            peer.snapshot.index = 0;
        }
        boolean isReady = true;
        if (peer.matched != UNKNOWN) {
            if (peer.next > peer.matched + 1 && log.nowNs - peer.progressNs >= patienceNs(peer)) {
                peer.next = peer.matched + 1;
                peer.doublings = Math.min(MOST_DOUBLINGS, peer.doublings + 1);
            }
            isReady = sendEntries(peer);
        }
        if (isReady && log.nowNs - peer.sentNs >= settings.timeoutNs() / HEARTBEATS) {
            beginAppend(peer.next);
            send(peer);
        }
    }

    /** {@return false if the transport takes nothing more now} */
    private boolean sendEntries(final Peer peer) {
        while (peer.next <= Math.min(log.last, peer.matched + (long) REPLICATION_WINDOWS * settings.window())) {
            final long first = peer.next;
            if (!entries.has(first)) {
                return !isResponsive(peer) || sendSnapshot(peer);
            }
            if (entries.isHeldBy(first, peer.member)) {
                peer.next++;
                continue;
            }
            if (first == peer.matched + 1) {
                peer.progressNs = log.nowNs;
            } else if (peer.doublings > 0) {
                return true; // it does not answer: one message at a time will do
            }
            final long end = fillAppend(peer, first);
            if (!send(peer)) {
                return false;
            }
            peer.next = end;
        }
        return true;
    }

    /** {@return the first entry that is not in the message} */
    private long fillAppend(final Peer peer, final long first) {
        beginAppend(first);
        final int limit = Packet.BODY + settings.batchBytes();
        long index = first;
        while (index <= log.last
                && entries.has(index)
                && !entries.isHeldBy(index, peer.member)
                && out.hasRoomFor(entries.length(index))
                && (index == first || out.length + Packet.ENTRY_HEADER + entries.length(index) <= limit)) {
            out.addEntry(entries.ballot(index), entries.content(index), entries.length(index));
            index++;
        }
        return index;
    }

    private void beginAppend(final long first) {
        out.begin(Packet.APPEND, log.self, 0, settings.group(), log.ballot)
                .with(first, log.last, log.commit, log.nowNs);
    }

    private boolean send(final Peer peer) {
        final boolean isTaken = log.send(peer.member);
        if (isTaken) {
            peer.sentNs = log.nowNs;
        }
        return isTaken;
    }

    void onAcknowledged(final int member) {
        final Packet received = log.received;
        final Peer peer = peers[member];
        final long matched = received.commit();
        peer.heardNs = log.nowNs;
        if (peer.matched == UNKNOWN || received.number() != peer.incarnation) {
            // After a restart, its log may be shorter or longer than what it had acknowledged.
            peer.incarnation = received.number();
            peer.matched = matched;
            peer.next = matched + 1;
            for (long index = peer.next; index <= log.last; index++) {
                entries.release(index, member);
            }
        } else if (matched > peer.matched) {
            peer.matched = matched;
            peer.next = Math.max(peer.next, matched + 1);
            peer.progressNs = log.nowNs;
            peer.doublings = 0;
        }
        final long end = Math.min(received.last(), log.last);
        for (long index = Math.max(received.first(), log.commit + 1); index <= end; index++) {
            entries.hold(index, member);
        }
        if (member != log.self && received.stamp() != 0) {
            peer.roundTripNs += (log.nowNs - received.stamp() - peer.roundTripNs) / 8;
        }
    }

    int holders(final long index) {
        int holders = 0;
        for (final Peer peer : peers) {
            if (peer.matched >= index || (log.isEachEntryForItself() && entries.isHeldBy(index, peer.member))) {
                holders++;
            }
        }
        return holders;
    }

    /** How long to wait for an answer: twice the usual round trip, at least as long as set, and twice as long after each attempt. */
    private long patienceNs(final Peer peer) {
        final long once = Math.max(settings.resendNs(), 2 * peer.roundTripNs);
        return Math.min(once << peer.doublings, settings.timeoutNs());
    }

    /** Sends the next chunk, stop-and-wait. The snapshot does not change during a transfer, however far the log advances. */
    private boolean sendSnapshot(final Peer peer) {
        final Snapshot snapshot = peer.snapshot;
        if (snapshot.index <= peer.matched) {
            snapshot.take(log);
            peer.snapshotBytes = 0;
            peer.isPieceUnderWay = false;
        }
        if (peer.isPieceUnderWay && log.nowNs - peer.pieceNs < patienceNs(peer)) {
            return true;
        }
        peer.pieceNs = log.nowNs;
        final int offset = peer.snapshotBytes;
        out.begin(Packet.SNAPSHOT, log.self, 0, settings.group(), log.ballot)
                .with(offset, snapshot.index, snapshot.length, snapshot.ballot);
        out.add(snapshot.state, offset, Math.min(snapshot.length - offset, settings.maxMessageBytes() - Packet.BODY));
        peer.isPieceUnderWay = send(peer);
        return peer.isPieceUnderWay;
    }

    void onReceived(final int member) {
        final Packet received = log.received;
        final Peer peer = peers[member];
        peer.heardNs = log.nowNs;
        // A duplicate response must not trigger a transmission, or every later chunk would be sent twice.
        if (received.last() == peer.snapshot.index
                && received.first() != peer.snapshotBytes
                && received.first() <= peer.snapshot.length) {
            peer.snapshotBytes = (int) received.first();
            peer.isPieceUnderWay = false;
            peer.doublings = 0;
        }
    }

    /** Another member. Times are of the member's own clock, in nanoseconds. */
    static final class Peer {
        final int member;
        /** Its log is this leader's up to here. */
        long matched = UNKNOWN;
        /** The next entry to send, or for a voter to report. */
        long next;

        /** Time of its last response to this leader. Requests do not count: they prove only one direction of the link. */
        private long heardNs;

        long sentNs;
        private long progressNs;
        private long roundTripNs;
        private int doublings;
        /** The number that it drew when it started. */
        private long incarnation;

        /** The snapshot from which it is catching up, if any. */
        private final Snapshot snapshot = new Snapshot();

        private int snapshotBytes;
        private boolean isPieceUnderWay;
        private long pieceNs;

        Peer(final int member) {
            this.member = member;
        }
    }

    /** The state after a committed entry. */
    static final class Snapshot {
        final ExpandableArrayBuffer state = new ExpandableArrayBuffer();
        /** The entry; 0 if there is none. */
        long index;
        /** Its ballot. */
        long ballot;
        /** Bytes of the state. */
        int length;

        void take(final ReplicatedLog log) {
            index = log.commit;
            ballot = log.entries.ballot(index);
            length = log.save(state);
        }
    }
}
