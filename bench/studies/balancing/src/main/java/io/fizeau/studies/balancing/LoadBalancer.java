package io.fizeau.studies.balancing;

import io.fizeau.bench.common.latency.LatencyRecorder;
import io.fizeau.bench.fork.load.StandingQueue;
import java.util.Arrays;
import java.util.List;

/**
 * Routes client requests to servers and tracks the responses. Each client sees only its own requests. Requests
 * outstanding at a failed server are rerouted. Does no I/O and reads no clock, so simulations and measurements share
 * this code.
 *
 * <p>A request has up to two attempts: the original and a duplicate. The attempt ID is {@code 2 * requestId + attempt}.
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

    private final List<ServerSelector> selectors;
    private final RequestDispatcher dispatcher;
    private final long maxStalenessNs;
    private final LatencyRecorder latencies = LatencyRecorder.withEpisodes();

    private final boolean[] isUp;
    private final int[][] outstanding; // indexed by client and server
    private final int[][] observedOutstanding; // the clients' possibly stale view of the outstanding counts
    private final ClientView view = new ClientView();
    private final StandingQueue[] standingQueues; // by server, because the others would hide one that is overloaded
    private long lastRefreshNs;
    private long firstRecordedNs = Long.MIN_VALUE;

    // Indexed by request. Each of a request's two attempts has its own server.
    private final long[] intendedTimesNs = new long[MAX_OUTSTANDING];
    private final long[] sentNs = new long[MAX_OUTSTANDING];
    private final long[][] serviceTimesNs = {new long[MAX_OUTSTANDING], new long[MAX_OUTSTANDING]};
    private final long[] duplicateDeadlinesNs = new long[MAX_OUTSTANDING];
    private final int[] clientIndices = new int[MAX_OUTSTANDING];
    private final int[][] assignedServers = {newUnassignedSlots(), newUnassignedSlots()};
    private final boolean[] isCompleted = new boolean[MAX_OUTSTANDING];
    private final long[] expectedCompletionTimesNs = new long[MAX_OUTSTANDING];
    private long nextRequestId;
    private long nextDuplicateCandidate;

    private final long[] busyUntilNs; // the queue model of each server
    private final long[] requestsByServer;
    private double expectedSumNs;
    private boolean isPredictionValid = true;
    private long requestCount;
    private long duplicateCount;
    private long reroutedCount;
    private long lostCount;
    private long workNs;

    /**
     * Creates a balancer with all servers up.
     *
     * @param selectors one selector per client.
     * @param serverCount the number of servers.
     * @param maxStalenessNs the maximum age of a client's outstanding-request counts; 0 for exact counts.
     */
    LoadBalancer(
            final List<ServerSelector> selectors,
            final int serverCount,
            final long maxStalenessNs,
            final RequestDispatcher dispatcher) {
        this.selectors = List.copyOf(selectors);
        this.dispatcher = dispatcher;
        this.maxStalenessNs = maxStalenessNs;
        this.isUp = new boolean[serverCount];
        this.outstanding = new int[selectors.size()][serverCount];
        this.observedOutstanding = maxStalenessNs == 0 ? outstanding : new int[selectors.size()][serverCount];
        this.requestsByServer = new long[serverCount];
        this.busyUntilNs = new long[serverCount];
        this.standingQueues = new StandingQueue[serverCount];
        Arrays.setAll(standingQueues, server -> new StandingQueue());
        Arrays.fill(isUp, true);
    }

    /** Excludes the requests with an earlier intended send time from the latencies, and from the counts of requests and duplicates. */
    void recordFrom(final long intendedNs) {
        firstRecordedNs = intendedNs;
    }

    /** Returns whether a request has been outstanding for so long that no further one can be sent. */
    boolean isFull() {
        final int slot = (int) nextRequestId & MASK;
        return assignedServers[0][slot] != UNASSIGNED || assignedServers[1][slot] != UNASSIGNED;
    }

    private void record(final long intendedNs, final long expectedNs, final long nowNs) {
        if (intendedNs >= firstRecordedNs) {
            requestCount++;
            latencies.recordConcurrent(intendedNs, nowNs);
            expectedSumNs += (double) expectedNs - intendedNs;
        }
    }

    private static int[] newUnassignedSlots() {
        final int[] slots = new int[MAX_OUTSTANDING];
        Arrays.fill(slots, UNASSIGNED);
        return slots;
    }

    /**
     * Sends a request. The balancer must not be {@linkplain #isFull full}.
     *
     * @param intendedNs the intended send time.
     * @param serviceNs the service time of the original.
     * @param duplicateServiceNs the service time of a duplicate.
     * @return the zero-based request number, or {@link #NO_SERVER} if the request is lost.
     */
    long sendRequest(
            final int client,
            final long intendedNs,
            final long serviceNs,
            final long duplicateServiceNs,
            final long nowNs) {
        final int slot = (int) nextRequestId & MASK;
        intendedTimesNs[slot] = intendedNs;
        serviceTimesNs[0][slot] = serviceNs;
        serviceTimesNs[1][slot] = duplicateServiceNs;
        clientIndices[slot] = client;
        isCompleted[slot] = false;
        expectedCompletionTimesNs[slot] = Long.MAX_VALUE;
        nextRequestId++;
        refreshObservedCounts(nowNs);
        sentNs[slot] = nowNs;
        final long delayNs = selectors.get(client).duplicateDelayNs();
        duplicateDeadlinesNs[slot] = delayNs == ServerSelector.NEVER ? ServerSelector.NEVER : nowNs + delayNs;
        if (!send(nextRequestId - 1, 0, nowNs)) {
            isCompleted[slot] = true;
            lostCount++;
            return NO_SERVER;
        }
        sendExpiredDuplicates(nowNs);
        return nextRequestId - 1;
    }

    /** Records a request that the client served from its cache. */
    void recordCacheHit(final long intendedNs, final long nowNs) {
        record(intendedNs, nowNs, nowNs);
    }

    /** Sends the duplicates whose delay has expired. */
    void sendExpiredDuplicates(final long nowNs) {
        for (; nextDuplicateCandidate < nextRequestId; nextDuplicateCandidate++) {
            final int slot = (int) nextDuplicateCandidate & MASK;
            if (!isCompleted[slot] && duplicateDeadlinesNs[slot] != ServerSelector.NEVER) {
                if (duplicateDeadlinesNs[slot] > nowNs) {
                    return; // later requests have nearly the same delay, so it has not expired for them either
                }
                if (selectors.get(clientIndices[slot]).tryAcquireDuplicate()
                        && send(nextDuplicateCandidate, 1, nowNs)) {
                    duplicateCount += intendedTimesNs[slot] >= firstRecordedNs ? 1 : 0;
                }
            }
        }
    }

    private boolean send(final long requestId, final int attempt, final long nowNs) {
        final int slot = (int) requestId & MASK;
        final int otherServer = assignedServers[1 - attempt][slot];
        if (!view.isAnyUpFor(clientIndices[slot], otherServer)) {
            return false;
        }
        final ServerSelector selector = selectors.get(clientIndices[slot]);
        final int server = selector.select(view);
        assignedServers[attempt][slot] = server;
        outstanding[clientIndices[slot]][server]++;
        final long serviceNs = serviceTimesNs[attempt][slot];
        workNs += serviceNs;
        requestsByServer[server] += 1 - attempt;
        busyUntilNs[server] = Math.max(busyUntilNs[server], nowNs) + serviceNs;
        expectedCompletionTimesNs[slot] = Math.min(expectedCompletionTimesNs[slot], busyUntilNs[server]);
        dispatcher.send(server, 2 * requestId + attempt, selector.isTied(), serviceNs);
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

    /** Cancels the other attempt of a request, or prevents it from being sent. A tied request does that when it starts. */
    void cancelOther(final long attemptId) {
        final int slot = (int) (attemptId >> 1) & MASK;
        final int otherServer = assignedServers[1 - (int) (attemptId & 1)][slot];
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
        final int server = assignedServers[(int) (attemptId & 1)][slot];
        if (!release(attemptId)) {
            return; // the response is from a server that was marked down
        }
        if (!isCompleted[slot]) {
            isCompleted[slot] = true;
            record(intendedTimesNs[slot], expectedCompletionTimesNs[slot], nowNs);
            standingQueues[server].record(intendedTimesNs[slot], nowNs);
            final ServerSelector selector = selectors.get(clientIndices[slot]);
            selector.onResponse(nowNs - sentNs[slot]);
            if (!selector.isTied()) {
                cancelOther(attemptId);
            }
            dispatcher.onCompleted(attemptId >> 1);
        }
    }

    private boolean release(final long attemptId) {
        final int slot = (int) (attemptId >> 1) & MASK;
        final int[] assignments = assignedServers[(int) (attemptId & 1)];
        if (assignments[slot] == UNASSIGNED) {
            return false;
        }
        outstanding[clientIndices[slot]][assignments[slot]]--;
        assignments[slot] = UNASSIGNED;
        return true;
    }

    /** Marks a server as down and reroutes its requests. */
    void onDown(final int server, final long nowNs) {
        isUp[server] = false;
        isPredictionValid = false;
        for (long requestId = Math.max(0, nextRequestId - MAX_OUTSTANDING); requestId < nextRequestId; requestId++) {
            final int slot = (int) requestId & MASK;
            for (int attempt = 0; attempt < 2; attempt++) {
                if (assignedServers[attempt][slot] == server) {
                    release(2 * requestId + attempt);
                    if (!isCompleted[slot] && assignedServers[1 - attempt][slot] == UNASSIGNED) {
                        if (send(requestId, attempt, nowNs)) {
                            reroutedCount++;
                        } else {
                            isCompleted[slot] = true;
                            lostCount++;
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

    /**
     * Returns the outcomes and latencies of the requests since the previous call.
     *
     * @param transientDelayNs the queueing delay that is no sign of an overload.
     */
    BalancingResult drainResults(final long transientDelayNs) {
        double standingFraction = 0;
        for (final StandingQueue queue : standingQueues) {
            standingFraction = Math.max(standingFraction, queue.fractionOfArrived(transientDelayNs));
            queue.reset();
        }
        final double expectedNs = isPredictionValid ? expectedSumNs / requestCount : Double.NaN;
        final BalancingResult result = new BalancingResult(
                latencies.drain(),
                requestCount,
                duplicateCount,
                reroutedCount,
                lostCount,
                workNs,
                expectedNs,
                standingFraction,
                Arrays.stream(requestsByServer).boxed().toList());
        Arrays.fill(requestsByServer, 0);
        isPredictionValid = true;
        requestCount = 0;
        duplicateCount = 0;
        reroutedCount = 0;
        lostCount = 0;
        workNs = 0;
        expectedSumNs = 0;
        return result;
    }

    /** One client's view of the servers. */
    private final class ClientView implements ServerView {
        private int client;
        private int otherServer;

        /**
         * Switches this view to a client, hiding the server of the other attempt, and returns whether any server can be
         * selected.
         */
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
