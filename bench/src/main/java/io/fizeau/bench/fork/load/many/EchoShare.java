package io.fizeau.bench.fork.load.many;

import io.fizeau.bench.fork.load.ClientEnd;
import io.fizeau.bench.fork.load.ControlChannel;
import io.fizeau.bench.fork.load.ControlChannel.Delivering;
import io.fizeau.bench.fork.load.RandomMessage;
import io.fizeau.bench.fork.load.many.EchoLane.EchoGate;
import io.fizeau.bench.protocol.EchoHandler.Role;
import io.fizeau.bench.protocol.LoadSettings.Check;
import io.fizeau.core.latency.LatencyDistribution;
import io.fizeau.core.latency.LatencyRecorder;
import io.fizeau.core.message.BenchmarkFrame;
import io.fizeau.core.transport.Guarantee;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/** The connections of one client thread, and the node they are of. Used by that thread, but for the counters. */
final class EchoShare {
    private static final int POLL_LIMIT = 256;
    /** Where the transport's threads do the work, the client's has only to look now and then. */
    private static final long PARK_NS = TimeUnit.MICROSECONDS.toNanos(200);

    /** Each holds a megabyte of counts. */
    private static final int MOST_RECORDS = 16;

    private final ClientEnd end;
    private final EchoGate gate;
    final List<EchoRecord> records = new ArrayList<>();
    private final List<EchoLane> lanes = new ArrayList<>();
    private final @Nullable RandomMessage message;
    private long polls; // with the next one read by another thread after this one's phase has ended
    private long usefulPolls;

    EchoShare(final ClientEnd end, final EchoGate gate) {
        this.end = end;
        this.gate = gate;
        // Not more threads can meet than there are processors, but for one that loses its own while it records.
        final int several = Math.min(MOST_RECORDS, 2 * Runtime.getRuntime().availableProcessors());
        for (int i = 0; i < (end.isOwn() ? several : 1); i++) {
            records.add(new EchoRecord(end.isOwn() ? several : 1));
        }
        this.message =
                end.isOwn() ? null : new RandomMessage(end.settings().messageBytes(), BenchmarkFrame.HEADER_BYTES);
    }

    /** How many answers of the phase have come. */
    long answered() {
        long answered = 0;
        for (int i = 0; i < records.size(); i++) {
            answered += records.get(i).answered();
        }
        return answered;
    }

    void growTo(final int connections) {
        while (lanes.size() < connections) {
            final EchoLane lane = new EchoLane(end, gate, records.get(lanes.size() % records.size()), message);
            lane.connect(Delivering.LOOP);
            lanes.add(lane);
            end.pollNodeAfter(lanes.size());
        }
    }

    void begin(final Check check) {
        records.forEach(EchoRecord::reset);
        polls = 0;
        usefulPolls = 0;
        for (int i = 0; i < lanes.size(); i++) {
            lanes.get(i).link().begin(Role.ECHO, check, end.run(), gate.phase, 0);
            end.pollNodeAfter(i + 1);
        }
    }

    /** Sends the first message of each connection; answers may come meanwhile. */
    void start() {
        for (int i = 0; i < lanes.size(); i++) {
            lanes.get(i).start();
            end.pollNodeAfter(i + 1);
        }
    }

    /** One look for answers. */
    void turn() {
        if (end.isOwn()) {
            LockSupport.parkNanos(PARK_NS);
            first().turn(answered());
        } else {
            polls++;
            final int work = lanes.size() == 1
                    ? first().connection().poll(POLL_LIMIT)
                    : end.node().poll(POLL_LIMIT);
            if (work > 0) {
                usefulPolls++;
                first().turn(answered());
            } else {
                first().idle(answered());
            }
        }
        for (int i = 0; i < records.size(); i++) {
            if (records.get(i).hasClosed) {
                throw first().failure("one of " + lanes.size() + " connections is closed");
            }
        }
    }

    /** Until the phase is closed and every message is back. */
    void serve() {
        while (gate.isOpen) {
            turn();
        }
        drain();
    }

    /** Waits for the last answers. */
    void drain() {
        final long startNs = System.nanoTime();
        int back = 0;
        while (back < lanes.size()) {
            if (!lanes.get(back).isUnderWay) {
                back++;
            } else {
                if (System.nanoTime() - startNs > end.settings().timeoutNs()) {
                    throw first().failure("of " + lanes.size() + " connections not all got their last answer within "
                            + TimeUnit.NANOSECONDS.toMillis(end.settings().timeoutNs()) + " ms");
                }
                turn();
            }
        }
    }

    /** How many wrong messages the far end saw in the phase. */
    long wrongThere() {
        long wrong = 0;
        for (int i = 0; i < lanes.size(); i++) {
            wrong += lanes.get(i).link().ask().wrong();
            end.pollNodeAfter(i + 1);
        }
        return wrong;
    }

    /** Of the polls of the phase, those that found something. */
    double usefulPollShare() {
        return polls == 0 || end.settings().guarantees().has(Guarantee.BLOCKING_DELIVERY)
                ? Double.NaN
                : (double) usefulPolls / polls;
    }

    void close() {
        lanes.forEach(EchoLane::close);
    }

    ControlChannel first() {
        return lanes.get(0).link();
    }

    /**
     * What comes back on the connections of one client thread. Where a transport's threads deliver there are several for one client thread,
     * each of some of its connections, so that these threads rarely wait for each other.
     */
    static final class EchoRecord {
        final LatencyRecorder service;
        final AtomicLong stale = new AtomicLong();
        final AtomicLong wrong = new AtomicLong();
        volatile boolean hasClosed; // by whichever thread a connection closes on
        private final AtomicLong answered = new AtomicLong(); // written by one thread at a time
        private final ReentrantLock lock = new ReentrantLock();
        private final boolean isShared;

        /**
         * An empty record.
         *
         * @param records how many there are; several if several threads deliver.
         */
        EchoRecord(final int records) {
            this.service = LatencyRecorder.withEpisodes();
            this.isShared = records > 1;
        }

        void onAnswer(final long sentNs, final long nowNs) {
            if (isShared) {
                lock.lock();
            }
            try {
                service.recordAmong(sentNs, nowNs);
                answered.lazySet(answered.getPlain() + 1);
            } finally {
                if (isShared) {
                    lock.unlock();
                }
            }
        }

        long answered() {
            return answered.get();
        }

        /** Between two phases. */
        void reset() {
            lock.lock();
            try {
                service.reset();
                answered.set(0);
                stale.set(0);
            } finally {
                lock.unlock();
            }
        }

        private LatencyDistribution take() {
            lock.lock();
            try {
                return service.take();
            } finally {
                lock.unlock();
            }
        }

        /** What was recorded by all since the last time, over the same time. */
        static LatencyDistribution take(final List<EchoRecord> records) {
            return LatencyDistribution.sideBySide(
                    records.stream().map(EchoRecord::take).toList());
        }
    }
}
