package io.fizeau.bench.fork.load.many;

import io.fizeau.bench.fork.load.ClientEnd;
import io.fizeau.bench.fork.load.many.SetUpLane.SetUp;
import io.fizeau.bench.fork.load.many.SetUpLane.State;
import io.fizeau.core.address.Address;
import io.fizeau.core.address.HostPort;
import io.fizeau.core.error.TransportException;
import io.fizeau.core.error.TransportException.NextStep;
import io.fizeau.core.latency.LatencyDistribution;
import io.fizeau.core.latency.LatencyRecorder;
import io.fizeau.core.settings.Idle;
import io.fizeau.core.transport.CloseReason;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.agrona.concurrent.IdleStrategy;
import org.jspecify.annotations.Nullable;

/**
 * New connections all the time: each is made, carries one message to the server and its answer back, and is closed. Up to a given number
 * are being made at once. A connection counts once its answer is back, because an operating system tells a client that it is connected
 * before the server has heard of it.
 *
 * <p>Every byte of every answer is checked. Used by one thread, which is the thread that may poll the node.
 */
public final class ConnectionSetUps implements AutoCloseable {
    private static final int POLL_LIMIT = 64;
    private static final int IDLES_PER_LOOK = 1024;
    /** So many local ports a host has for connections to one address, and hardly fewer. */
    private static final long FEW_PORTS = 1_000;

    private final ClientEnd end;
    private final List<SetUpLane> lanes = new ArrayList<>();
    private final LatencyRecorder opened = LatencyRecorder.withEpisodes();
    private final LatencyRecorder answered = LatencyRecorder.withEpisodes();
    private final IdleStrategy idle;
    private long started;
    private long done;
    private long target;
    private int untilLook = IDLES_PER_LOOK;

    /**
     * Makes no connection yet.
     *
     * @param end where it starts from.
     * @param underWay how many connections are being made at once; 1 for one after the other.
     * @throws TransportException if the transport cannot be used so.
     */
    public ConnectionSetUps(final ClientEnd end, final int underWay) {
        // One under way is what a blocking connect and a blocking read do, on the thread that calls.
        if (underWay > 1 || end.isOwn()) {
            end.checkForMany();
        }
        this.end = end;
        // Where the transport's threads do the work they need the processor.
        this.idle = (end.isOwn() ? Idle.YIELD : end.settings().idle()).newStrategy();
        for (int i = 0; i < underWay; i++) {
            lanes.add(new SetUpLane(end));
        }
    }

    /**
     * Until so many more connections were made, used and closed since the last call.
     *
     * @param connections how many; what was made beyond the last call's number counts for this one.
     * @return how many there have been since {@link #reset()}.
     * @throws TransportException if one cannot be made in time, or brings back something else than was sent.
     */
    public long advance(final int connections) {
        target += connections;
        while (done < target) {
            if (turn() == 0) {
                idle.idle();
                if (--untilLook <= 0) {
                    look();
                }
            }
        }
        return done;
    }

    /**
     * How long it took from the call of connect until the connection was open at this end.
     *
     * @return a copy; empties the recorder.
     */
    public LatencyDistribution takeOpened() {
        return opened.take();
    }

    /**
     * How long it took from the call of connect until the answer to the first message was back.
     *
     * @return a copy; empties the recorder.
     */
    public LatencyDistribution takeAnswered() {
        return answered.take();
    }

    /** Forgets what was recorded, and closes what is under way: an iteration begins with nothing. */
    public void reset() {
        lanes.forEach(SetUpLane::abandon);
        poll();
        done = 0;
        target = 0;
        opened.reset();
        answered.reset();
    }

    /** Closes what is under way; the node stays open. */
    @Override
    public void close() {
        lanes.forEach(SetUpLane::abandon);
    }

    private int turn() {
        int work = 0;
        for (int i = 0; i < lanes.size(); i++) {
            final SetUpLane lane = lanes.get(i);
            final SetUp setUp = lane.current;
            if (setUp == null) {
                lane.start(started++);
                work++;
                continue;
            }
            switch (setUp.state) {
                case UNDER_WAY -> {
                    if (!end.isOwn() && setUp.isOwing) {
                        setUp.send(setUp.connection());
                    }
                }
                case ANSWERED -> {
                    opened.record(setUp.openNs - setUp.startNs);
                    answered.record(setUp.answeredNs - setUp.startNs);
                    lane.abandon();
                    done++;
                    work++;
                }
                case FAILED -> {
                    final CloseReason reason = setUp.connection().closeReason();
                    throw failure(setUp.trouble + doubtOfPorts(end.address(), reason, started));
                }
            }
        }
        return work + poll();
    }

    private int poll() {
        if (end.isOwn()) {
            return 0;
        }
        final int work = end.node().poll(POLL_LIMIT);
        // The shortest way to an answer, and for some transports the only one.
        final SetUp only = lanes.size() == 1 ? lanes.get(0).current : null;
        return work == 0 && only != null && only.state == State.UNDER_WAY
                ? only.connection().poll(1)
                : work;
    }

    private void look() {
        untilLook = IDLES_PER_LOOK;
        if (!end.watch().isAlive()) {
            throw failure("the server is gone");
        }
        final long nowNs = System.nanoTime();
        for (final SetUpLane lane : lanes) {
            final SetUp setUp = lane.current;
            if (setUp != null
                    && setUp.state == State.UNDER_WAY
                    && nowNs - setUp.startNs > end.settings().timeoutNs()) {
                throw failure("it was not answered within "
                        + TimeUnit.NANOSECONDS.toMillis(end.settings().timeoutNs()) + " ms");
            }
        }
    }

    private TransportException failure(final String what) {
        return new TransportException(
                NextStep.FAIL_RUN,
                end.watch()
                        .explain(
                                "connection " + started + " to " + end.address().text() + ": " + what));
    }

    /**
     * What may be behind it when one of many new connections to the same address cannot be made: the end of the failure's line.
     *
     * @param address where the connections go.
     * @param reason why the last one closed.
     * @param made how many were made before.
     * @return a possible cause, or nothing.
     */
    static String doubtOfPorts(final Address address, final @Nullable CloseReason reason, final long made) {
        return address instanceof HostPort && reason == CloseReason.UNREACHABLE && made >= FEW_PORTS
                ? "; after so many, this host may have no local port left for another: a closed connection keeps its port"
                        + " for a minute (sysctl net.ipv4.ip_local_port_range, net.ipv4.tcp_tw_reuse)"
                : "";
    }
}
