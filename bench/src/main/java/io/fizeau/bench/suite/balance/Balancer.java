package io.fizeau.bench.suite.balance;

import io.fizeau.bench.suite.balance.BalancingPolicy.Chooser;
import io.fizeau.bench.suite.balance.BalancingPolicy.Servers;
import io.fizeau.core.error.TransportException;
import io.fizeau.core.latency.LatencyRecorder;
import java.util.Arrays;
import java.util.List;

/**
 * Gives requests of clients to servers, and takes the answers. Each client sees its own requests only. What a server took with it when it
 * died goes to another one. It does no I/O and asks no clock, so that simulations use the same code as measurements.
 *
 * <p>Beside the answers, it computes what each request should take: the queues of the servers, fed with the same arrivals, choices and
 * service times. This is exact while no request is ended or given to another server.
 *
 * <p>Used by one thread. It allocates nothing after it was made.
 */
final class Balancer {
    /** Carries requests to servers. */
    interface Carrier {
        void send(int server, long copy, boolean isTied, long serviceNs);

        void cancel(int server, long copy);

        /** A request has its first answer. */
        default void onAnswered(final long request) {}
    }

    /** No server is left. */
    static final long NO_SERVER = -1;

    /** With this many requests open, the servers can never catch up. */
    private static final int MOST_OPEN = 1 << 17;

    private static final int MASK = MOST_OPEN - 1;
    private static final int NOBODY = -1;

    private final List<Chooser> clients;
    private final Carrier carrier;
    private final long staleNs;
    private final LatencyRecorder latencies = LatencyRecorder.withEpisodes();

    private final boolean[] isUp;
    private final int[][] open; // by client and server
    private final int[][] known; // the same, as the client knows it
    private final View view = new View();
    private long knownSinceNs;

    // By request. A request has up to two copies, each with its server.
    private final long[] duesNs = new long[MOST_OPEN];
    private final long[] sentNs = new long[MOST_OPEN];
    private final long[][] servicesNs = {new long[MOST_OPEN], new long[MOST_OPEN]};
    private final long[] copiesDueNs = new long[MOST_OPEN];
    private final int[] owners = new int[MOST_OPEN];
    private final int[][] servers = {filled(), filled()};
    private final boolean[] isAnswered = new boolean[MOST_OPEN];
    private final long[] expectedNs = new long[MOST_OPEN];
    private long next;
    private long nextCopied;

    private final long[] busyUntilNs; // what the servers should be
    private double expectedSumNs;
    private boolean isExpected = true;
    private long requests;
    private long copies;
    private long moved;
    private long lost;
    private long workNs;

    /**
     * Makes one; all servers are up.
     *
     * @param clients decide for the clients.
     * @param servers how many there are.
     * @param staleNs how old a client's count of open requests may be; 0 if it is always right.
     * @param carrier carries the requests.
     */
    Balancer(final List<Chooser> clients, final int servers, final long staleNs, final Carrier carrier) {
        this.clients = List.copyOf(clients);
        this.carrier = carrier;
        this.staleNs = staleNs;
        this.isUp = new boolean[servers];
        this.open = new int[clients.size()][servers];
        this.known = staleNs == 0 ? open : new int[clients.size()][servers];
        this.busyUntilNs = new long[servers];
        Arrays.fill(isUp, true);
    }

    private static int[] filled() {
        final int[] nobody = new int[MOST_OPEN];
        Arrays.fill(nobody, NOBODY);
        return nobody;
    }

    /**
     * Sends a request.
     *
     * @param client who sends it.
     * @param dueNs when it was due.
     * @param serviceNs how long a server works on it.
     * @param copyServiceNs how long another server works on a copy.
     * @param nowNs the time.
     * @return its number: 0, 1, and so on; or {@link #NO_SERVER}, and it is lost.
     * @throws TransportException if the servers cannot keep up.
     */
    long request(final int client, final long dueNs, final long serviceNs, final long copyServiceNs, final long nowNs) {
        final int at = (int) next & MASK;
        if (servers[0][at] != NOBODY || servers[1][at] != NOBODY) {
            throw TransportException.badRequest(
                    MOST_OPEN + " requests are open, so the servers cannot keep up: choose a lower load");
        }
        duesNs[at] = dueNs;
        servicesNs[0][at] = serviceNs;
        servicesNs[1][at] = copyServiceNs;
        owners[at] = client;
        isAnswered[at] = false;
        expectedNs[at] = Long.MAX_VALUE;
        next++;
        requests++;
        refresh(nowNs);
        sentNs[at] = nowNs;
        final long afterNs = clients.get(client).copyAfterNs();
        copiesDueNs[at] = afterNs == Chooser.NEVER ? Chooser.NEVER : nowNs + afterNs;
        if (!send(next - 1, 0, nowNs)) {
            isAnswered[at] = true;
            lost++;
            return NO_SERVER;
        }
        copyLate(nowNs);
        return next - 1;
    }

    /** Counts a request that the client could answer itself. */
    void answerHere(final long dueNs, final long nowNs) {
        requests++;
        latencies.recordAmong(dueNs, nowNs);
        expectedSumNs += (double) nowNs - dueNs;
    }

    /** Sends the copies that are due. */
    void copyLate(final long nowNs) {
        for (; nextCopied < next; nextCopied++) {
            final int at = (int) nextCopied & MASK;
            if (!isAnswered[at] && copiesDueNs[at] != Chooser.NEVER) {
                if (copiesDueNs[at] > nowNs) {
                    return; // and neither are those behind it, for nearly the same time
                }
                if (clients.get(owners[at]).mayCopy() && send(nextCopied, 1, nowNs)) {
                    copies++;
                }
            }
        }
    }

    private boolean send(final long request, final int copy, final long nowNs) {
        final int at = (int) request & MASK;
        final int other = servers[1 - copy][at];
        if (!view.isAnyUpFor(owners[at], other)) {
            return false;
        }
        final Chooser client = clients.get(owners[at]);
        final int server = client.choose(view);
        servers[copy][at] = server;
        open[owners[at]][server]++;
        final long serviceNs = servicesNs[copy][at];
        workNs += serviceNs;
        busyUntilNs[server] = Math.max(busyUntilNs[server], nowNs) + serviceNs;
        expectedNs[at] = Math.min(expectedNs[at], busyUntilNs[server]);
        carrier.send(server, 2 * request + copy, client.isTied(), serviceNs);
        return true;
    }

    private void refresh(final long nowNs) {
        if (staleNs > 0 && nowNs - knownSinceNs >= staleNs) {
            for (int client = 0; client < open.length; client++) {
                System.arraycopy(open[client], 0, known[client], 0, isUp.length);
            }
            knownSinceNs = nowNs;
        }
    }

    /** A server has begun with a tied request: that ends the other copy, or none leaves any more. */
    void onBegun(final long copy) {
        final int at = (int) (copy >> 1) & MASK;
        final int other = servers[1 - (int) (copy & 1)][at];
        if (other != NOBODY) {
            carrier.cancel(other, copy ^ 1);
        } else {
            copiesDueNs[at] = Chooser.NEVER;
        }
    }

    /** A server has ended a request without an answer, because it was told to. */
    void onCancelled(final long copy) {
        final int at = (int) (copy >> 1) & MASK;
        workNs -= servicesNs[(int) (copy & 1)][at];
        isExpected = false;
        release(copy);
    }

    /**
     * A server has answered.
     *
     * @param copy what was answered.
     * @param nowNs the time.
     */
    void onAnswer(final long copy, final long nowNs) {
        final int at = (int) (copy >> 1) & MASK;
        if (!release(copy)) {
            return; // of a server that was taken for dead
        }
        if (!isAnswered[at]) {
            isAnswered[at] = true;
            latencies.recordAmong(duesNs[at], nowNs);
            expectedSumNs += (double) expectedNs[at] - duesNs[at];
            clients.get(owners[at]).onAnswer(nowNs - sentNs[at]);
            carrier.onAnswered(copy >> 1);
        }
    }

    private boolean release(final long copy) {
        final int at = (int) (copy >> 1) & MASK;
        final int[] of = servers[(int) (copy & 1)];
        if (of[at] == NOBODY) {
            return false;
        }
        open[owners[at]][of[at]]--;
        of[at] = NOBODY;
        return true;
    }

    /** A server is gone. Its requests go to others. */
    void onDown(final int server, final long nowNs) {
        isUp[server] = false;
        isExpected = false;
        for (long request = Math.max(0, next - MOST_OPEN); request < next; request++) {
            final int at = (int) request & MASK;
            for (int copy = 0; copy < 2; copy++) {
                if (servers[copy][at] == server) {
                    release(2 * request + copy);
                    if (!isAnswered[at] && servers[1 - copy][at] == NOBODY) {
                        if (send(request, copy, nowNs)) {
                            moved++;
                        } else {
                            isAnswered[at] = true;
                            lost++;
                        }
                    }
                }
            }
        }
    }

    /** A server is back. */
    void onUp(final int server) {
        isUp[server] = true;
    }

    /** {@return whether an answer is missing} */
    boolean isAnyOpen() {
        return Arrays.stream(open).flatMapToInt(Arrays::stream).anyMatch(count -> count > 0);
    }

    /** Returns the outcomes and raw latencies of the requests since the previous call. */
    Outcome take() {
        final double expectedNs = isExpected ? expectedSumNs / requests : Double.NaN;
        final Outcome outcome = new Outcome(latencies.take(), requests, copies, moved, lost, workNs, expectedNs);
        isExpected = true;
        requests = 0;
        copies = 0;
        moved = 0;
        lost = 0;
        workNs = 0;
        expectedSumNs = 0;
        return outcome;
    }

    /** What a client knows. */
    private final class View implements Servers {
        private int client;
        private int other;

        boolean isAnyUpFor(final int newClient, final int newOther) {
            client = newClient;
            other = newOther;
            for (int i = 0; i < isUp.length; i++) {
                if (isUp(i)) {
                    return true;
                }
            }
            return false;
        }

        @Override
        public int count() {
            return isUp.length;
        }

        @Override
        public boolean isUp(final int server) {
            return isUp[server] && server != other;
        }

        @Override
        public int outstanding(final int server) {
            return known[client][server];
        }
    }
}
