package io.fizeau.core.settings;

import io.fizeau.core.error.TransportException;
import java.io.IOException;
import java.io.Reader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Properties;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * The options and counters of a transport with {@link io.fizeau.core.transport.Guarantee#FIXED_REQUEST}. Stateless.
 *
 * <p>Such a transport's {@code Connection} is a connection pool. It back-pressures at {@link #maxInFlight} requests, and its
 * {@code flush} does so until no request is in flight. A request that fails is delivered too, and is counted.
 */
public final class RequestOptions {
    /** The counter of the requests that have ended. */
    public static final String REQUESTS = "requests";

    /** The counter of the requests that were sent again, because the server refused them or closed a connection unannounced. Absent if there are none. */
    public static final String UNANSWERED = "unanswered";

    /** The counter with the sum of the times from the send of a request to the head of its response, in nanoseconds. */
    public static final String FIRST_BYTE_NS = "firstByteNs";

    /** The prefix of the counters of failed requests. The kind of failure follows, as a phrase for the user. */
    public static final String FAILED = "failed:";

    private static final int DEFAULT_CLOSED_LOOP_CONNECTIONS = 10;

    /** The size of the pool. It is large by default, because a full pool turns an open loop into a closed one. */
    public static final Option<Integer> CONNECTIONS = Option.integer(
                    "connections",
                    256,
                    1,
                    10_000,
                    "the maximum number of connections, which are opened on demand; unless it is set, throughput uses "
                            + DEFAULT_CLOSED_LOOP_CONNECTIONS)
            .relieving(Relief.WINDOW)
            .describingServer();

    /** The requests in flight on one connection. */
    public static final Option<Integer> STREAMS = Option.integer(
                    "streams", 1, 1, 1_000, "the maximum number of concurrent streams of an HTTP/2 connection")
            .describingServer();

    /** The time from the send to the end of the response. */
    public static final Option<Duration> TIMEOUT = Option.duration(
                    "requestTimeout",
                    Duration.ofSeconds(5),
                    Duration.ofSeconds(1),
                    Duration.ofSeconds(30),
                    "the time after which a request has failed")
            .describingServer();

    /** A properties file with the values that must not appear in a spec, because a run stores its specs. */
    public static final Option<String> SECRETS_FILE =
            Option.text("secretsFile", "", "set by Fizeau: the file with the values of the headers");

    private RequestOptions() {}

    /** Returns the most requests in flight. */
    public static int maxInFlight(final Settings settings) {
        return settings.get(CONNECTIONS) * settings.get(STREAMS);
    }

    /** Returns the settings for a load that keeps the whole pool busy. */
    public static Settings forClosedLoop(final Settings settings) {
        return settings.withDefault(CONNECTIONS, DEFAULT_CLOSED_LOOP_CONNECTIONS);
    }

    /** Returns the counts of failed requests by kind, from the counters of a connection. */
    public static Map<String, Long> failures(final Map<String, Long> counters) {
        final Map<String, Long> failures = new TreeMap<>();
        counters.forEach((name, count) -> {
            if (name.startsWith(FAILED)) {
                failures.put(name.substring(FAILED.length()), count);
            }
        });
        return failures;
    }

    /**
     * Reads the {@link #SECRETS_FILE}; empty if it is not set.
     *
     * @throws TransportException if it cannot be read.
     */
    public static Map<String, String> secrets(final Settings settings) {
        final Properties values = new Properties();
        if (!settings.get(SECRETS_FILE).isEmpty()) {
            try (Reader reader = Files.newBufferedReader(Path.of(settings.get(SECRETS_FILE)))) {
                values.load(reader);
            } catch (final IOException e) {
                throw TransportException.badRequest("cannot read the values of the headers: " + e, e);
            }
        }
        return values.stringPropertyNames().stream().collect(Collectors.toMap(key -> key, values::getProperty));
    }
}
