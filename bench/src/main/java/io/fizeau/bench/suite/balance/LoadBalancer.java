package io.fizeau.bench.suite.balance;

import io.fizeau.bench.common.latency.LatencyRecorder;
import io.fizeau.core.error.TransportException;
import java.util.Arrays;
import java.util.List;

/**
 * Routes client requests to servers and tracks the responses. Each client sees only its own requests. Requests
 * outstanding at a failed server are rerouted. Does no I/O and reads no clock, so simulations and measurements share
 * this code.
 *
 * <p>A request has up to two attempts: the original and a duplicate. The attempt ID is {@code 2 * request + attempt}.
 *
 * <p>Also predicts each request's latency from a model of the server queues with the same arrivals, routing and service
 * times. The prediction is exact unless a request is cancelled or rerouted.
 *
 * <p>Not thread-safe. Does not allocate after construction.
 */
final class LoadBalancer {

    /** The return value when no server is up. */
    static final long NO_SERVER = -1;

    /** With this many requests outstanding, the servers can never catch up. */
    private static final int MAX_OUTSTANDING = 1 << 17;

    private static final int MASK = MAX_OUTSTANDING - 1;
    private static final int UNASSIGNED = -1;

    private final List<ServerSelector> clients;
    private final RequestDispatcher dispatcher;
    private final long maxStalenessNs;
    private final LatencyRecorder latencies = LatencyRecorder.withEpisodes();

    private final boolean[] isUp;
    private final int[][] outstanding; // indexed by client and server
    private final int[][] observedOutstanding; // the clients' possibly stale view of the same counts
    private final ClientView view = new ClientView();
    private long lastRefreshNs;

    // Indexed by request. Each of a request's two attempts has its own server.
    private final long[] intendedTimesNs = new long[MAX_OUTSTANDING];
    private final long[] sentNs = new long[MAX_OUTSTANDING];
    private final long[][] serviceTimesNs = {new long[MAX_OUTSTANDING], new long[MAX_OUTSTANDING]};
    private final long[] duplicateDeadlinesNs = new long[MAX_OUTSTANDING];
    private final int[] owners = new int[MAX_OUTSTANDING];
    private final int[][] servers = {newUnassignedSlots(), newUnassignedSlots()};
    private final boolean[] isCompleted = new boolean[MAX_OUTSTANDING];
    private final long[] expectedNs = new long[MAX_OUTSTANDING];
    private long nextRequest;
    private long nextDuplicateCandidate;

    private final long[] busyUntilNs; // the queue model of each server
    private double expectedSumNs;
    private boolean isPredictionValid = true;
    private long requests;
    private long duplicates;
    private long rerouted;
    private long lost;
    private long workNs;

    /**
     * Creates a balancer with all servers up.
     *
     * @param clients one selector per client.
     * @param servers the number of servers.
     * @param maxStalenessNs the max age of a client's outstanding-request counts; 0 for exact counts.
     */
    LoadBalancer(
            final List<ServerSelector> clients,
            final int servers,
            final long maxStalenessNs,
            final RequestDispatcher dispatcher) {
        this.clients = List.copyOf(clients);
        this.dispatcher = dispatcher;
        this.maxStalenessNs = maxStalenessNs;
        this.isUp = new boolean[servers];
        this.outstanding = new int[clients.size()][servers];
        this.observedOutstanding = maxStalenessNs == 0 ? outstanding : new int[clients.size()][servers];
        this.busyUntilNs = new long[servers];
        Arrays.fill(isUp, true);
    }

    private static int[] newUnassignedSlots() {
        final int[] slots = new int[MAX_OUTSTANDING];
        Arrays.fill(slots, UNASSIGNED);
        return slots;
    }

    /**
     * Sends a request.
     *
     * @param intendedNs the intended send time.
     * @param serviceNs the service time of the original.
     * @param duplicateServiceNs the service time of a duplicate.
     * @return the zero-based request number, or {@link #NO_SERVER} if the request is lost.
     * @throws TransportException if the servers cannot keep up.
     */
    long sendRequest(
            final int client,
            final long intendedNs,
            final long serviceNs,
            final long duplicateServiceNs,
            final long nowNs) {
        final int slot = (int) nextRequest & MASK;
        if (servers[0][slot] != UNASSIGNED || servers[1][slot] != UNASSIGNED) {
            throw TransportException.badRequest(
                    MAX_OUTSTANDING + " requests are outstanding, so the servers cannot keep up: choose a lower load");
        }
        intendedTimesNs[slot] = intendedNs;
        serviceTimesNs[0][slot] = serviceNs;
        serviceTimesNs[1][slot] = duplicateServiceNs;
        owners[slot] = client;
        isCompleted[slot] = false;
        expectedNs[slot] = Long.MAX_VALUE;
        nextRequest++;
        requests++;
        refreshObservedCounts(nowNs);
        sentNs[slot] = nowNs;
        final long delayNs = clients.get(client).duplicateDelayNs();
        duplicateDeadlinesNs[slot] = delayNs == ServerSelector.NEVER ? ServerSelector.NEVER : nowNs + delayNs;
        if (!send(nextRequest - 1, 0, nowNs)) {
            isCompleted[slot] = true;
            lost++;
            return NO_SERVER;
        }
        sendDueDuplicates(nowNs);
        return nextRequest - 1;
    }

    /** Records a request that the client served from its cache. */
    void recordCacheHit(final long intendedNs, final long nowNs) {
        requests++;
        latencies.recordConcurrent(intendedNs, nowNs);
        expectedSumNs += (double) nowNs - intendedNs;
    }

    /** Sends the duplicates whose delay has expired. */
    void sendDueDuplicates(final long nowNs) {
        for (; nextDuplicateCandidate < nextRequest; nextDuplicateCandidate++) {
            final int slot = (int) nextDuplicateCandidate & MASK;
            if (!isCompleted[slot] && duplicateDeadlinesNs[slot] != ServerSelector.NEVER) {
                if (duplicateDeadlinesNs[slot] > nowNs) {
                    return; // later requests have nearly the same delay, so they are not due either
                }
                if (clients.get(owners[slot]).tryAcquireDuplicate() && send(nextDuplicateCandidate, 1, nowNs)) {
                    duplicates++;
                }
            }
        }
    }

    private boolean send(final long request, final int attempt, final long nowNs) {
        final int slot = (int) request & MASK;
        final int otherServer = servers[1 - attempt][slot];
        if (!view.isAnyUpFor(owners[slot], otherServer)) {
            return false;
        }
        final ServerSelector client = clients.get(owners[slot]);
        final int server = client.select(view);
        servers[attempt][slot] = server;
        outstanding[owners[slot]][server]++;
        final long serviceNs = serviceTimesNs[attempt][slot];
        workNs += serviceNs;
        busyUntilNs[server] = Math.max(busyUntilNs[server], nowNs) + serviceNs;
        expectedNs[slot] = Math.min(expectedNs[slot], busyUntilNs[server]);
        dispatcher.send(server, 2 * request + attempt, client.isTied(), serviceNs);
        return true;
    }

    private void refreshObservedCounts(final long nowNs) {
        if (maxStalenessNs > 0 && nowNs - lastRefreshNs >= maxStalenessNs) {
            for (int client = 0; client < outstanding.length; client++) {
                System.arraycopy(outstanding[client], 0, observedOutstanding[client], 0, isUp.length);
            }
            lastRefreshNs = nowNs;
        }
    }

    /** Handles the start of a tied request: cancels the other attempt, or prevents it from being sent. */
    void onStarted(final long attemptId) {
        final int slot = (int) (attemptId >> 1) & MASK;
        final int otherServer = servers[1 - (int) (attemptId & 1)][slot];
        if (otherServer != UNASSIGNED) {
            dispatcher.cancel(otherServer, attemptId ^ 1);
        } else {
            duplicateDeadlinesNs[slot] = ServerSelector.NEVER;
        }
    }

    /** Handles a server's confirmation that it has cancelled an attempt. */
    void onCancelled(final long attemptId) {
        final int slot = (int) (attemptId >> 1) & MASK;
        workNs -= serviceTimesNs[(int) (attemptId & 1)][slot];
        isPredictionValid = false;
        release(attemptId);
    }

    /** Handles a server's response to an attempt. */
    void onResponse(final long attemptId, final long nowNs) {
        final int slot = (int) (attemptId >> 1) & MASK;
        if (!release(attemptId)) {
            return; // from a server that was marked down
        }
        if (!isCompleted[slot]) {
            isCompleted[slot] = true;
            latencies.recordConcurrent(intendedTimesNs[slot], nowNs);
            expectedSumNs += (double) expectedNs[slot] - intendedTimesNs[slot];
            clients.get(owners[slot]).onResponse(nowNs - sentNs[slot]);
            dispatcher.onCompleted(attemptId >> 1);
        }
    }

    private boolean release(final long attemptId) {
        final int slot = (int) (attemptId >> 1) & MASK;
        final int[] assignments = servers[(int) (attemptId & 1)];
        if (assignments[slot] == UNASSIGNED) {
            return false;
        }
        outstanding[owners[slot]][assignments[slot]]--;
        assignments[slot] = UNASSIGNED;
        return true;
    }

    /** Marks a server as down and reroutes its requests. */
    void onDown(final int server, final long nowNs) {
        isUp[server] = false;
        isPredictionValid = false;
        for (long request = Math.max(0, nextRequest - MAX_OUTSTANDING); request < nextRequest; request++) {
            final int slot = (int) request & MASK;
            for (int attempt = 0; attempt < 2; attempt++) {
                if (servers[attempt][slot] == server) {
                    release(2 * request + attempt);
                    if (!isCompleted[slot] && servers[1 - attempt][slot] == UNASSIGNED) {
                        if (send(request, attempt, nowNs)) {
                            rerouted++;
                        } else {
                            isCompleted[slot] = true;
                            lost++;
                        }
                    }
                }
            }
        }
    }

    /** Marks a server as up. */
    void onUp(final int server) {
        isUp[server] = true;
    }

    /** Returns whether any attempt is outstanding. */
    boolean hasOutstandingRequests() {
        return Arrays.stream(outstanding).flatMapToInt(Arrays::stream).anyMatch(count -> count > 0);
    }

    /** Returns the outcomes and raw latencies of the requests since the previous call. */
    BalancingResult drainResults() {
        final double expectedNs = isPredictionValid ? expectedSumNs / requests : Double.NaN;
        final BalancingResult outcome =
                new BalancingResult(latencies.drain(), requests, duplicates, rerouted, lost, workNs, expectedNs);
        isPredictionValid = true;
        requests = 0;
        duplicates = 0;
        rerouted = 0;
        lost = 0;
        workNs = 0;
        expectedSumNs = 0;
        return outcome;
    }

    /** One client's view of the servers. */
    private final class ClientView implements ServerView {
        private int client;
        private int otherServer;

        boolean isAnyUpFor(final int newClient, final int newOtherServer) {
            client = newClient;
            otherServer = newOtherServer;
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
            return isUp[server] && server != otherServer;
        }

        @Override
        public int outstanding(final int server) {
            return observedOutstanding[client][server];
        }
    }
}
