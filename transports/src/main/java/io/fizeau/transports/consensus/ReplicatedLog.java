package io.fizeau.transports.consensus;

import io.fizeau.core.random.SplitMix64;
import io.fizeau.transports.consensus.Leadership.Peer;
import io.fizeau.transports.consensus.Leadership.Snapshot;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;

/**
 * One member of a group that agrees on a log of commands, without sockets and without a clock. Messages, commands and the time go in;
 * messages and replies come out. {@link Raft} and {@link MultiPaxos} differ in how they elect a leader, and in which entries count. All else
 * is the same code, so that a comparison is fair (Howard and Mortier, <em>Paxos vs Raft: have we reached consensus on distributed
 * consensus?</em>, PaPoC 2020).
 *
 * <p>A <em>ballot</em> is what Raft calls a term. An entry is <em>committed</em> when a quorum holds it; then it never changes, and each
 * member executes it.
 *
 * <p>Unlike in the Raft paper, a leader does not search for the place where a follower's log departs from its own. What a follower has
 * committed is always the leader's, so the leader sends what comes after it. This repeats some entries after an election, and saves a check
 * in each message.
 *
 * <p>Used by one thread. Once the buffers have grown, a commit allocates nothing.
 */
public abstract class ReplicatedLog implements Replica {
    /** Nobody. */
    public static final int NONE = -1;

    /** A member keeps so many windows of entries. A follower that is further behind gets a snapshot. */
    static final int KEPT_WINDOWS = 4;

    /** What a member does. */
    public enum Role {
        /** It accepts what a leader sends. */
        FOLLOWER,
        /** It asks whether others would vote for it. */
        ASKING,
        /** It asks for votes. */
        CANDIDATE,
        /** It proposes entries. */
        LEADER
    }

    final GroupSettings settings;
    final int self;
    final Entries entries;
    /** The highest ballot that this member knows. It accepts nothing from a lower one. */
    long ballot;
    /** The member that it has voted for in this ballot. */
    int vote = NONE;

    Role role = Role.FOLLOWER;
    int leader = NONE;
    long last;
    long commit;
    /** The log is the leader's up to here. */
    long matched;

    final Packet received;
    final Packet out;

    private final LogStorage storage;
    private final Member.Output output;
    private final Sessions sessions;
    private final Outbox outbox = new Outbox();
    private final Outbox.Door door = this::pass; // made once
    private final Leadership leadership;
    private final Snapshot snapshot = new Snapshot(); // for log compaction
    private final SnapshotAssembler incoming = new SnapshotAssembler();
    private final long incarnation;

    private long random;
    long nowNs;
    private long noted; // as committed, on the disk
    private boolean isAnswerOwed;
    private long heardLeaderNs;
    private long deadlineNs;
    private long asked;
    private int votes;
    private long refused;

    ReplicatedLog(final Member member, final long nowNs) {
        this.settings = member.settings();
        this.self = member.self();
        this.storage = member.storage();
        this.output = member.output();
        this.sessions = new Sessions(member.machine());
        this.entries = new Entries(KEPT_WINDOWS * settings.window());
        this.received = new Packet(settings.maxMessageBytes());
        this.out = new Packet(settings.maxMessageBytes());
        this.random = SplitMix64.mix(member.seed() + self);
        this.incarnation = SplitMix64.mix(random);
        this.nowNs = nowNs;
        this.leadership = new Leadership(this);
        storage.recover(new Recovery());
        matched = commit;
        waitForLeader();
    }

    // What Raft and Multi-Paxos do differently

    /** {@return whether a member asks before it runs, so that one that was cut off does not disturb the others} */
    abstract boolean asksBeforeItRuns();

    /** {@return whether an entry is decided for itself, or only together with those before it} */
    abstract boolean isEachEntryForItself();

    /** {@return the next ballot above this one in which this member may run} */
    abstract long ballotAbove(long other);

    /** {@return whether a member may lead whose last entry has this index and ballot} */
    abstract boolean isFit(long candidatesLast, long ballotOfLast);

    /** Adds to the vote in {@link #out} what the candidate must know, from this entry on. */
    abstract void report(long first);

    /** Takes the report in {@link #received}. {@return whether it is complete, so that the vote counts} */
    abstract boolean learn(int voter);

    /** Makes the log of a new leader ready. */
    abstract void prepare();

    /** Takes an entry of the leader from {@link #received}, after {@link #matched}. {@return whether it is kept} */
    abstract boolean accept(long index, long entryBallot, int at, int length);

    /** {@return up to where entries are committed, by what members hold} */
    abstract long committable();

    // Inputs

    @Override
    public final void onMessage(final DirectBuffer buffer, final int offset, final int length) {
        if (!received.read(buffer, offset, length, settings.group())
                || received.sender() < 0
                || received.sender() >= settings.members()) {
            refused++;
            return;
        }
        final int from = received.sender();
        switch (received.type()) {
            case Packet.ASK -> onAsk(from);
            case Packet.VOTE -> onVote(from);
            case Packet.APPEND -> onAppend(from);
            case Packet.ACK -> onAcknowledged(from);
            case Packet.SNAPSHOT -> onSnapshot(from);
            case Packet.RECEIVED -> onReceived(from);
            case Packet.FORWARD -> onForwarded();
            default -> refused++;
        }
    }

    @Override
    public final Proposal propose(
            final long client, final long sequence, final DirectBuffer command, final int offset, final int length) {
        if (role != Role.LEADER) {
            return Proposal.NOT_LEADER;
        }
        if (length > settings.maxCommandBytes()) {
            return Proposal.TOO_LONG;
        }
        if (sessions.isExecuted(client, sequence)) {
            reply(client, sequence);
            return Proposal.TAKEN;
        }
        if (sessions.isExpired(client)) {
            return Proposal.SESSION_EXPIRED;
        }
        if (sessions.isTooOld(client, sequence)) {
            return Proposal.TOO_OLD;
        }
        if (last - commit >= settings.window()) {
            return Proposal.BUSY;
        }
        leadership.retainEntries();
        last++;
        entries.putCommand(last, ballot, client, sequence, command, offset, length);
        keep(last);
        return Proposal.TAKEN;
    }

    /** If it cannot be taken now, it comes again. */
    private void onForwarded() {
        final Proposal taken =
                propose(received.first(), received.last(), received.bytes, Packet.BODY, received.length - Packet.BODY);
        assert taken != Proposal.TOO_LONG;
        if (taken == Proposal.SESSION_EXPIRED) {
            output.onSessionExpired(received.first());
        }
    }

    @Override
    public final void onTick(final long timeNs) {
        final long elapsedNs = Math.max(0, timeNs - nowNs);
        nowNs += elapsedNs;
        if (elapsedNs > settings.timeoutNs() / 2) {
            deadlineNs += elapsedNs;
            heardLeaderNs += elapsedNs;
            leadership.pause(elapsedNs);
        }
        if (isAnswerOwed && leader != NONE) {
            isAnswerOwed = false;
            acknowledge(leader, 1, 0, 0);
        }
        storage.flush();
        outbox.release(storage, door);
        if (role == Role.LEADER) {
            leadership.lead();
        } else if (nowNs >= deadlineNs) {
            run();
        } else if (role != Role.FOLLOWER) {
            solicit();
        }
        storage.flush();
        outbox.release(storage, door);
        if (storage.wantsSnapshot() && commit > 0) {
            snapshot.take(this);
            storage.snapshot(snapshot.index, snapshot.ballot, last, snapshot.state, snapshot.length);
            noted = snapshot.index;
        }
    }

    // Elections

    private void waitForLeader() {
        random = SplitMix64.mix(random);
        deadlineNs = nowNs + settings.timeoutNs() + Math.floorMod(random, settings.timeoutNs());
    }

    private boolean hearsLeader() {
        return role == Role.LEADER || (leader != NONE && nowNs - heardLeaderNs < settings.timeoutNs());
    }

    /** Joins a ballot, as the follower of its leader or of nobody yet. */
    final void follow(final long newBallot, final int newLeader) {
        if (newBallot > ballot) {
            ballot = newBallot;
            vote = NONE;
            storage.promise(ballot, vote);
            matched = commit; // it described the log of another leader
        }
        if (role == Role.LEADER) {
            leadership.stepDown();
        }
        if (role != Role.FOLLOWER) {
            role = Role.FOLLOWER;
            waitForLeader();
        }
        leader = newLeader;
    }

    private void run() {
        leader = NONE;
        asked = ballotAbove(ballot);
        if (asksBeforeItRuns()) {
            role = Role.ASKING;
        } else {
            runInBallot();
        }
        startCounting();
    }

    private void runInBallot() {
        role = Role.CANDIDATE;
        ballot = asked;
        vote = self;
        storage.promise(ballot, vote);
        matched = commit;
    }

    private void startCounting() {
        votes = 0;
        leadership.startCounting();
        waitForLeader();
        solicit();
    }

    /** Asks those that have not answered. A candidate gets its own vote by the same rules. */
    private void solicit() {
        for (int member = 0; member < settings.members(); member++) {
            if ((votes & 1 << member) == 0 && leadership.isOverdue(leadership.peers[member])) {
                ask(member);
            }
        }
    }

    private void ask(final int member) {
        final Peer peer = leadership.peers[member];
        peer.sentNs = nowNs;
        out.begin(Packet.ASK, self, role == Role.ASKING ? Packet.PRE : 0, settings.group(), asked)
                .with(peer.next, last, commit, entries.ballot(last));
        promise(member);
    }

    private void onAsk(final int candidate) {
        final long wanted = received.ballot();
        final boolean isQuestion = received.has(Packet.PRE);
        final boolean isFit = isFit(received.last(), received.stamp());
        final boolean isGranted;
        if (isQuestion) {
            isGranted = wanted > ballot && !hearsLeader() && isFit;
        } else {
            if (wanted > ballot) {
                follow(wanted, NONE);
            }
            isGranted = wanted == ballot && (vote == NONE || vote == candidate) && isFit;
            if (isGranted && vote == NONE) {
                vote = candidate;
                storage.promise(ballot, vote);
                waitForLeader();
            }
        }
        final int flags = (isQuestion ? Packet.PRE : 0) | (isGranted ? Packet.GRANTED : 0);
        out.begin(Packet.VOTE, self, flags, settings.group(), wanted).with(received.first(), last, commit, ballot);
        if (isGranted && !isQuestion) {
            report(received.first());
        }
        promise(candidate);
    }

    private void onVote(final int voter) {
        if (received.stamp() > ballot) {
            follow(received.stamp(), NONE);
        }
        final boolean isQuestion = received.has(Packet.PRE);
        if (role != (isQuestion ? Role.ASKING : Role.CANDIDATE)
                || received.ballot() != asked
                || !received.has(Packet.GRANTED)
                || (!isQuestion && !learn(voter))) {
            return;
        }
        leadership.peers[voter].matched = received.commit();
        votes |= 1 << voter;
        if (Integer.bitCount(votes) >= settings.electionQuorum()) {
            if (isQuestion) {
                runInBallot();
                startCounting();
            } else {
                role = Role.LEADER;
                leader = self;
                leadership.begin();
                prepare();
            }
        }
    }

    /** Asks a voter for the rest of its report. */
    final void askForMore(final int voter, final long first) {
        waitForLeader(); // the election goes on
        leadership.peers[voter].next = first;
        ask(voter);
    }

    /** Lets another member run that knows more. */
    final void giveUp() {
        follow(ballot, NONE);
        deadlineNs += 2 * settings.timeoutNs();
    }

    private void onAcknowledged(final int member) {
        if (received.ballot() > ballot) {
            follow(received.ballot(), NONE);
        } else if (role == Role.LEADER && received.ballot() == ballot) {
            leadership.onAcknowledged(member);
            commitTo(committable());
        }
    }

    private void onReceived(final int member) {
        if (role == Role.LEADER && received.ballot() == ballot) {
            leadership.onReceived(member);
        }
    }

    /** {@return how many members hold what this leader has at an index} */
    final int holders(final long index) {
        return leadership.holders(index);
    }

    // The follower

    private void onAppend(final int from) {
        if (received.ballot() < ballot) {
            acknowledge(from, 1, 0, 0);
            return;
        }
        hear(from);
        long index = received.first();
        int at = Packet.BODY;
        while (received.hasEntry(at)) {
            final int length = received.entryBytes(at);
            if (index > matched
                    && (index >= commit + entries.capacity()
                            || !accept(index, received.entryBallot(at), at + Packet.ENTRY_HEADER, length))) {
                break;
            }
            index++;
            at += Packet.ENTRY_HEADER + length;
        }
        commitTo(Math.min(received.commit(), matched));
        acknowledge(from, received.first(), index - 1, received.stamp());
    }

    private void acknowledge(final int to, final long first, final long accepted, final long stamp) {
        out.begin(Packet.ACK, self, 0, settings.group(), ballot).with(first, accepted, matched, stamp);
        out.add(incarnation);
        promise(to);
    }

    /** A leader speaks, maybe for the first time. */
    private void hear(final int from) {
        if (leader != from || received.ballot() > ballot) {
            follow(received.ballot(), from);
            advance();
        }
        heardLeaderNs = nowNs;
        waitForLeader();
    }

    /** Entries that came early count once the gap before them is filled. */
    final void advance() {
        while (entries.heardIn(matched + 1) == ballot) {
            matched++;
            if (matched > last) {
                last = matched;
                keep(last);
            }
        }
    }

    // Both

    /**
     * Notes an entry for the disk. A member that starts again reads all entries since the last one that it knows to be committed, and needs room
     * for them and for new ones.
     */
    final void keep(final long index) {
        if (index - noted > entries.capacity() / 2 && commit > noted) {
            noted = commit;
            storage.committed(commit);
        }
        storage.entry(index, entries.ballot(index), entries.content(index), entries.length(index));
    }

    private void commitTo(final long target) {
        while (commit < target) {
            commit++;
            final int length = entries.length(commit);
            if (length >= Entries.COMMAND) {
                final DirectBuffer content = entries.content(commit);
                final long client = content.getLong(0);
                final long sequence = content.getLong(Long.BYTES);
                if (sessions.execute(client, sequence, content, Entries.COMMAND, length - Entries.COMMAND)
                        && role == Role.LEADER) {
                    reply(client, sequence);
                } else if (role == Role.LEADER && sessions.isExpired(client)) {
                    output.onSessionExpired(client);
                }
            }
        }
    }

    private void reply(final long client, final long sequence) {
        output.reply(client, sequence, sessions.reply(client, sequence), sessions.replyBytes(client, sequence));
    }

    /** Sends {@link #out} now. */
    final boolean send(final int member) {
        out.seal();
        return output.send(member, out.bytes, out.length);
    }

    /** Sends what others may rely on: when everything noted so far is on the disk. */
    final void promise(final int member) {
        out.seal();
        outbox.add(member, out, storage.written());
    }

    private void pass(final int member, final DirectBuffer message, final int length) {
        if (member == self) {
            onMessage(message, 0, length);
        } else if (!output.send(member, message, length) && member == leader) {
            isAnswerOwed = true; // a candidate asks again, but a leader may have nothing more to send
        }
    }

    // Snapshots

    private void onSnapshot(final int from) {
        if (received.ballot() < ballot) {
            acknowledge(from, 1, 0, 0);
            return;
        }
        hear(from);
        final long index = received.last();
        if (index > commit) {
            final int length = incoming.add(received);
            if (length < received.commit()) {
                out.begin(Packet.RECEIVED, self, 0, settings.group(), ballot).with(length, index, 0, 0);
                promise(from);
                return;
            }
            sessions.load(incoming.state(), length);
            install(index, received.stamp());
            storage.snapshot(index, received.stamp(), last, incoming.state(), length);
            matched = Math.max(matched, index);
            advance();
        }
        acknowledge(from, 1, 0, 0);
    }

    /** Writes the state after the last committed entry. {@return its bytes} */
    final int save(final MutableDirectBuffer to) {
        return sessions.save(to);
    }

    /** The state is the one after this entry. What follows it in the log stays if it is still part of the same log. */
    private void install(final long index, final long ballotOfIndex) {
        if (!isEachEntryForItself() && entries.ballot(index) != ballotOfIndex) {
            last = index;
        }
        last = Math.max(last, index);
        commit = index;
        noted = index;
        entries.cut(index, ballotOfIndex);
    }

    /** Reads what a member had kept before it started again. */
    private final class Recovery implements LogStorage {
        @Override
        public void promise(final long promised, final int votedFor) {
            ballot = promised;
            vote = votedFor;
        }

        @Override
        public void entry(final long index, final long entryBallot, final DirectBuffer content, final int length) {
            entries.put(index, entryBallot, entryBallot, content, 0, length);
            last = isEachEntryForItself() ? Math.max(last, index) : index;
        }

        @Override
        public void committed(final long index) {
            commitTo(index);
            noted = commit;
        }

        @Override
        public void snapshot(
                final long index,
                final long entryBallot,
                final long lastIndex,
                final DirectBuffer state,
                final int length) {
            sessions.load(state, length);
            install(index, entryBallot);
        }
    }

    // What others may know

    @Override
    public final void runAtOnce() {
        deadlineNs = nowNs;
    }

    @Override
    public final long ballotLed() {
        return role == Role.LEADER ? ballot : -1;
    }

    @Override
    public final boolean isRunning() {
        return role == Role.ASKING || role == Role.CANDIDATE;
    }

    /** {@return what this member does} */
    public final Role role() {
        return role;
    }

    @Override
    public final int leader() {
        return leader;
    }

    /** {@return the index of the last entry that was executed here} */
    public final long committed() {
        return commit;
    }

    /** {@return how many messages were damaged, of another group, or of an unknown type} */
    public final long refused() {
        return refused;
    }
}
