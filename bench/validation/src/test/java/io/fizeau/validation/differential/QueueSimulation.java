package io.fizeau.validation.differential;

import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.PriorityQueue;
import java.util.SplittableRandom;
import java.util.stream.Stream;

/** A discrete-event simulation of ten FIFO servers with Poisson arrivals and exponential service times, whose mean is the time unit. */
final class QueueSimulation {
    static final int SERVERS = 10;

    private static final int REQUESTS = 2_000_000;

    private final SplittableRandom random = new SplittableRandom(1);
    private final PriorityQueue<Event> events = new PriorityQueue<>(Comparator.comparingDouble(Event::time));
    private final List<Deque<Request>> queues =
            Stream.<Deque<Request>>generate(ArrayDeque::new).limit(SERVERS).toList();
    private final double[] recentLatencies = new double[1_000];
    private final String policy;
    private final double load;
    private double now;
    private double p95 = 3;
    private double latencySum;
    private int arrivedCount;
    private int completedCount;
    private int hedgeCount;

    private record Event(double time, Runnable action) {}

    private final class Request {
        final double arrival = now;
        boolean hasStarted;
        boolean isComplete;
    }

    QueueSimulation(String policy, double load) {
        this.policy = policy;
        this.load = load;
    }

    double meanLatency() {
        arrive();
        while (completedCount < REQUESTS) {
            Event event = events.remove();
            now = event.time();
            event.action().run();
        }
        return latencySum / completedCount;
    }

    private void after(double delay, Runnable action) {
        events.add(new Event(now + delay, action));
    }

    private void arrive() {
        after(random.nextExponential() / load / SERVERS, this::arrive);
        arrivedCount++;
        Request request = new Request();
        int first = random.nextInt(SERVERS);
        Deque<Request> one = queues.get(first);
        Deque<Request> other = queues.get((first + random.nextInt(1, SERVERS)) % SERVERS);
        switch (policy) {
            case "round-robin" -> enqueue(queues.get(arrivedCount % SERVERS), request);
            case "least-outstanding" ->
                enqueue(
                        queues.stream()
                                .min(Comparator.comparingInt(Deque::size))
                                .orElseThrow(),
                        request);
            case "two-choices" -> enqueue(other.size() < one.size() ? other : one, request);
            case "tied" -> {
                enqueue(one, request);
                enqueue(other, request);
            }
            case "hedged" -> {
                enqueue(one, request);
                after(p95, () -> {
                    if (!request.isComplete && 10 * hedgeCount < arrivedCount) {
                        hedgeCount++;
                        enqueue(other, request);
                    }
                });
            }
            default -> throw new IllegalArgumentException(policy);
        }
    }

    private void enqueue(Deque<Request> queue, Request request) {
        queue.add(request);
        if (queue.size() == 1) {
            serve(queue);
        }
    }

    private void serve(Deque<Request> queue) {
        while (!queue.isEmpty() && (policy.equals("tied") ? queue.element().hasStarted : queue.element().isComplete)) {
            queue.remove();
        }
        if (!queue.isEmpty()) {
            queue.element().hasStarted = true;
            after(random.nextExponential(), () -> {
                complete(queue.remove());
                serve(queue);
            });
        }
    }

    private void complete(Request request) {
        if (!request.isComplete) {
            request.isComplete = true;
            latencySum += now - request.arrival;
            recentLatencies[completedCount++ % recentLatencies.length] = now - request.arrival;
            if (completedCount % recentLatencies.length == 0) {
                Arrays.sort(recentLatencies);
                p95 = recentLatencies[recentLatencies.length * 95 / 100];
            }
        }
    }
}
