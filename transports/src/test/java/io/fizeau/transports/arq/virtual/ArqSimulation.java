package io.fizeau.transports.arq.virtual;

import io.fizeau.core.transport.ConnectionState;
import io.fizeau.transports.datagram.session.DatagramBuffer;
import io.fizeau.transports.datagram.session.DatagramSession;
import io.fizeau.transports.datagram.session.ReliabilityProtocol;
import io.fizeau.transports.datagram.session.ServerEndpoint;
import io.fizeau.transports.datagram.session.SessionResources;
import io.fizeau.transports.datagram.session.SessionSettings;
import io.fizeau.transports.link.impair.BlackoutWindow;
import io.fizeau.transports.link.impair.LinkDirection;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;

/** Discrete-event simulation of a schedule: client, server and the link between them. */
final class ArqSimulation {
    /** Livelock threshold: more steps at one instant than batches, windows and retries can explain. */
    private static final int MAX_STEPS_PER_INSTANT = 20_000;

    private static final int KEY_BYTES = 32;
    private static final int MAX_DATAGRAM_BYTES = 1 << 16;
    private static final int MAX_SESSIONS = 4;

    final SimulationSchedule schedule;
    final SimulatedLink.VirtualClock clock = new SimulatedLink.VirtualClock();
    final SimulatedLink link;
    VirtualUser client;
    final SessionResources clientTools;
    SessionResources serverTools;
    ServerEndpoint endpoint;

    private final ExpectedDelivery expectedDelivery;
    private final List<VirtualUser> accepted = new ArrayList<>();
    private final DatagramBuffer injected = DatagramBuffer.onHeap(MAX_DATAGRAM_BYTES);
    private Runnable afterStep = () -> {};
    private boolean isClientDead;
    private boolean isServerDead;
    private boolean areBlackoutsScheduled;
    private int stepsInInstant;
    private long steps;

    ArqSimulation(final SimulationSchedule schedule) {
        this(schedule, ExpectedDelivery.of(schedule.settings().protocolFactory()));
    }

    ArqSimulation(final SimulationSchedule schedule, final ExpectedDelivery expectedDelivery) {
        this.schedule = schedule;
        this.expectedDelivery = expectedDelivery;
        clock.nowNs = schedule.startNs();
        link = new SimulatedLink(schedule, clock, this::onServerDatagram, this::onClientDatagram);
        clientTools = SessionResources.create();
        client = connect(schedule.seed() ^ 3);
        serverTools = SessionResources.create();
        endpoint = endpoint(schedule.settings(), schedule.seed() ^ 4);
    }

    private VirtualUser connect(final long secret) {
        final VirtualUser user =
                new VirtualUser(clock, schedule.toServer(), schedule.toClient(), expectedDelivery, schedule.seed() ^ 2);
        user.onSession(DatagramSession.connect(
                schedule.settings(),
                link.server,
                new long[] {new SeededRandom(secret).nextLong(), schedule.clientInitialSequence()},
                link.out(LinkDirection.TO_SERVER),
                user,
                clientTools,
                clock.nowNs));
        return user;
    }

    private ServerEndpoint endpoint(final SessionSettings settings, final long secret) {
        final SeededRandom random = new SeededRandom(secret);
        final byte[] key = new byte[KEY_BYTES];
        for (int i = 0; i < KEY_BYTES; i++) {
            key[i] = (byte) random.nextLong();
        }
        final long mixed = random.nextLong() << Integer.SIZE | (schedule.serverInitialSequence() & 0xffff_ffffL);
        return new ServerEndpoint(
                settings,
                key,
                SeededRandom.unmix(mixed),
                MAX_SESSIONS,
                link.out(LinkDirection.TO_CLIENT),
                remote -> {
                    final VirtualUser user = new VirtualUser(
                            clock, schedule.toClient(), schedule.toServer(), expectedDelivery, schedule.seed() ^ 5);
                    accepted.add(user);
                    return user;
                },
                serverTools);
    }

    /** Simulates a server crash and a restart at the same address. */
    void restartServer(final SessionSettings settings) {
        accepted.clear();
        serverTools = SessionResources.create();
        endpoint = endpoint(settings, schedule.seed() ^ 6);
        isServerDead = false;
    }

    /** Opens a new connection from the same address and abandons the old one. */
    void reconnect() {
        accepted.clear();
        client = connect(schedule.seed() ^ 7);
        isClientDead = false;
    }

    /** Delivers a datagram from any address immediately. */
    void inject(final LinkDirection direction, final InetSocketAddress from, final byte[] datagram) {
        injected.view().putBytes(0, datagram);
        if (direction == LinkDirection.TO_CLIENT) {
            client.session().onDatagram(injected, 0, datagram.length, clock.nowNs);
        } else {
            endpoint.onDatagram(from, injected, 0, datagram.length, true, clock.nowNs);
        }
    }

    /** Sets a task to run after each step. */
    void afterEachStep(final Runnable task) {
        afterStep = task;
    }

    void killServer() {
        isServerDead = true;
    }

    void killClient() {
        isClientDead = true;
    }

    private void onServerDatagram(final DatagramBuffer memory, final int length) {
        if (!isServerDead) {
            endpoint.onDatagram(link.client, memory, 0, length, true, clock.nowNs);
        }
    }

    private void onClientDatagram(final DatagramBuffer memory, final int length) {
        if (!isClientDead) {
            client.session().onDatagram(memory, 0, length, clock.nowNs);
        }
    }

    /** Returns the user of the only accepted connection. */
    VirtualUser server() {
        if (accepted.size() != 1) {
            throw new AssertionError(accepted.size() + " connections were accepted instead of one");
        }
        return accepted.get(0);
    }

    List<VirtualUser> accepted() {
        return accepted;
    }

    boolean isOpen() {
        return client.openCount() > 0 && !accepted.isEmpty();
    }

    boolean isDone() {
        return isOpen() && client.isDone() && accepted.get(0).isDone();
    }

    /** Runs until the condition holds. Returns false on timeout, or if there are no more events. */
    boolean runUntil(final BooleanSupplier condition, final long timeoutNs) {
        final long startNs = clock.nowNs;
        while (!condition.getAsBoolean()) {
            final long wait = waitNs();
            if (wait == ReliabilityProtocol.NEVER || clock.nowNs - startNs + wait > timeoutNs) {
                return false;
            }
            stepsInInstant = wait == 0 ? stepsInInstant + 1 : 0;
            if (stepsInInstant > MAX_STEPS_PER_INSTANT) {
                throw new AssertionError(
                        "livelock: client deadline " + (client.session().deadlineNs() - clock.nowNs) + ", " + this);
            }
            clock.nowNs += wait;
            step();
        }
        return true;
    }

    /** Runs for the given virtual time. */
    void runFor(final long ns) {
        final long untilNs = clock.nowNs + ns;
        if (!runUntil(() -> false, ns)) {
            clock.nowNs = untilNs;
        }
    }

    private long waitNs() {
        long wait = Math.min(
                delayUntilNs(link.path(LinkDirection.TO_SERVER).nextReleaseNs()),
                delayUntilNs(link.path(LinkDirection.TO_CLIENT).nextReleaseNs()));
        if (!isClientDead) {
            wait = Math.min(wait, Math.min(delayUntilNs(client.session().deadlineNs()), client.waitNs()));
        }
        if (!isServerDead) {
            for (int i = 0; i < accepted.size(); i++) {
                final VirtualUser user = accepted.get(i);
                wait = Math.min(wait, Math.min(delayUntilNs(user.session().deadlineNs()), user.waitNs()));
            }
        }
        return wait;
    }

    private long delayUntilNs(final long atNs) {
        return atNs == ReliabilityProtocol.NEVER ? ReliabilityProtocol.NEVER : Math.max(0, atNs - clock.nowNs);
    }

    private void step() {
        steps++;
        link.pollServer();
        if (!isServerDead) {
            for (int i = 0; i < accepted.size(); i++) {
                doWork(accepted.get(i));
                final DatagramSession session = accepted.get(i).session();
                if (session.state() == ConnectionState.CLOSED) {
                    endpoint.remove(session, clock.nowNs);
                }
            }
        }
        link.pollClient();
        if (!isClientDead) {
            doWork(client);
        }
        if (!areBlackoutsScheduled && client.openCount() > 0) {
            areBlackoutsScheduled = true;
            scheduleBlackouts(LinkDirection.TO_SERVER, schedule.blackoutsToServer());
            scheduleBlackouts(LinkDirection.TO_CLIENT, schedule.blackoutsToClient());
        }
        afterStep.run();
    }

    private void doWork(final VirtualUser user) {
        final DatagramSession session = user.session();
        user.retryDelivery();
        if (session.deadlineNs() != ReliabilityProtocol.NEVER && session.deadlineNs() - clock.nowNs <= 0) {
            session.onTimer(clock.nowNs);
        }
        user.pump();
    }

    private void scheduleBlackouts(final LinkDirection direction, final List<BlackoutWindow> windows) {
        for (final BlackoutWindow window : windows) {
            link.path(direction).blackout(clock.nowNs + window.startNs(), clock.nowNs + window.endNs());
        }
    }

    long steps() {
        return steps;
    }

    @Override
    public String toString() {
        return "after " + (clock.nowNs - schedule.startNs()) + " ns and " + steps + " steps; client: " + client
                + "; server: " + accepted;
    }
}
