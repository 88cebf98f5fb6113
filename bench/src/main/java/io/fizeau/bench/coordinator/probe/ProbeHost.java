package io.fizeau.bench.coordinator.probe;

import io.fizeau.bench.common.pin.PinnedThreads;
import io.fizeau.core.error.TransportException;
import io.fizeau.results.document.ControlCharacters;
import io.fizeau.transports.link.HeartbeatInputStream;
import io.fizeau.transports.link.LineLimitInputStream;
import java.io.BufferedReader;
import java.io.IOException;
import java.math.BigInteger;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.LongConsumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.agrona.CloseHelper;

/** The coordinator's handle of the {@link ProbeAgent} on one host, whose output it does not trust. Thread-safe. */
public final class ProbeHost implements AutoCloseable {
    /** The JVM options of an agent. C2 would take longer than the probe, and compete with it for the CPUs. */
    public static final List<String> JVM_OPTIONS =
            List.of("-XX:TieredStopAtLevel=1", "-D" + HeartbeatInputStream.PROPERTY + "=true");

    private static final Pattern RESPONSE = Pattern.compile(ProbeAgent.RESPONSE_PREFIX + "(\\d{1,9}) (.*)");
    private static final Pattern NUMBERS = Pattern.compile("-?\\d{1,19}( -?\\d{1,19}){0,3}");
    private static final int MAX_FIELDS = 4;
    private static final int MAX_LINE_BYTES = 1 << 16;
    /** Exceeds the time limit of a flow at the longest RTT that a ping accepts. */
    private static final long RESPONSE_TIMEOUT_NS = TimeUnit.SECONDS.toNanos(200);

    private static final int EXIT_TIMEOUT_S = 2;

    private final String name;
    private final String address;
    private final Process agent;
    private final AtomicInteger nextId = new AtomicInteger();
    private final Map<Integer, CompletableFuture<String>> pending = new ConcurrentHashMap<>();
    private final CompletableFuture<String> ended = new CompletableFuture<>();
    private final AtomicInteger waitingReports = new AtomicInteger();
    private volatile LongConsumer waitingListener = seconds -> {}; // written by awaitStart

    /**
     * Takes ownership of an agent's process.
     *
     * @param name the host's name in messages.
     * @param address the host's IP address on the path.
     * @param agent runs {@link ProbeAgent} with {@link #JVM_OPTIONS}, and with its standard error in its output.
     */
    public ProbeHost(final String name, final String address, final Process agent) {
        this.name = name;
        this.address = address;
        this.agent = agent;
        HeartbeatInputStream.startHeartbeats(agent);
        PinnedThreads.newDaemon("probe-responses", this::readResponses).start();
    }

    /**
     * Blocks until the agent has started, and has the lock that its {@link LockMode} asks for.
     *
     * @param onWaiting gets the seconds for which it has waited for the lock, about once per second.
     * @throws TransportException if the agent ends or does not respond.
     */
    public void awaitStart(final LongConsumer onWaiting) {
        waitingListener = onWaiting;
        request(ProbeCommand.START).value();
    }

    String name() {
        return name;
    }

    String address() {
        return address;
    }

    private void readResponses() {
        String lastLine = "its process ended";
        try (BufferedReader output = LineLimitInputStream.reader(agent.getInputStream(), MAX_LINE_BYTES)) {
            for (String line = output.readLine(); line != null; line = output.readLine()) {
                final Matcher matcher = RESPONSE.matcher(line);
                final CompletableFuture<String> response =
                        matcher.find() ? pending.remove(Integer.valueOf(matcher.group(1))) : null;
                if (response != null) {
                    response.complete(matcher.group(2));
                } else if (line.matches(ProbeAgent.WAITING_PREFIX + "\\d{1,9}")) {
                    waitingReports.incrementAndGet();
                    waitingListener.accept(Long.parseLong(line.substring(ProbeAgent.WAITING_PREFIX.length())));
                } else if (!line.isBlank()) {
                    lastLine = line;
                }
            }
        } catch (final IOException e) {
            lastLine = String.valueOf(e.getMessage());
        }
        ended.complete(ProbeAgent.ERROR + lastLine);
    }

    /** Sends a command without waiting. Commands of different protocols run concurrently. */
    Response request(final ProbeCommand command, final Object... arguments) {
        final int id = nextId.getAndIncrement();
        final CompletableFuture<String> response = new CompletableFuture<>();
        pending.put(id, response);
        try {
            HeartbeatInputStream.sendLine(
                    agent,
                    Stream.concat(Stream.of(id, command), Stream.of(arguments))
                            .map(Object::toString)
                            .collect(Collectors.joining(" ")));
        } catch (final IOException e) {
            CloseHelper.quietClose(agent.getOutputStream()); // the end of its output has the reason
        }
        final CompletableFuture<String> text = response.applyToEither(ended, first -> first);
        return () -> parse(await(text));
    }

    private String await(final CompletableFuture<String> response) {
        try {
            return response.get(RESPONSE_TIMEOUT_NS, TimeUnit.NANOSECONDS);
        } catch (final TimeoutException | ExecutionException e) {
            return waitingReports.getAndSet(0) > 0 ? await(response) : ProbeAgent.ERROR + "it does not respond";
        } catch (final InterruptedException e) {
            throw TransportException.interrupted(e);
        }
    }

    private long[] parse(final String response) {
        if (!NUMBERS.matcher(response).matches()) {
            throw TransportException.badRequest("the path probe failed on " + name + ": "
                    + ControlCharacters.escape(response.replaceFirst('^' + ProbeAgent.ERROR, "")));
        }
        return Arrays.copyOf(
                Stream.of(response.split(" ", -1))
                        .mapToLong(number -> new BigInteger(number).longValue())
                        .toArray(),
                MAX_FIELDS);
    }

    /** Ends the agent, which frees its ports. */
    @Override
    public void close() {
        CloseHelper.quietClose(agent.getOutputStream());
        agent.onExit()
                .completeOnTimeout(agent, EXIT_TIMEOUT_S, TimeUnit.SECONDS)
                .join()
                .destroy();
    }

    /** A response that may still be in flight. */
    interface Response {
        /** Blocks for the numbers, and pads them with zeros. Throws a {@link TransportException} if the command failed. */
        long[] fields();

        /** Returns the first of the {@link #fields()}. */
        default long value() {
            return fields()[0];
        }
    }
}
