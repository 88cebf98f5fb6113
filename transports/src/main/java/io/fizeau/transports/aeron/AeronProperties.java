package io.fizeau.transports.aeron;

import io.aeron.Aeron;
import io.aeron.CommonContext;
import io.aeron.driver.Configuration;
import java.util.Map;
import java.util.Optional;

/** The Aeron system properties that are ignored because the transports override them in Aeron's contexts. */
public final class AeronProperties {
    private static final String HARD_CODED = "";

    private static final Map<String, String> OPTION_BY_PROPERTY = Map.ofEntries(
            Map.entry(Configuration.MTU_LENGTH_PROP_NAME, "mtu"),
            Map.entry(Configuration.IPC_MTU_LENGTH_PROP_NAME, "mtu"),
            Map.entry(Configuration.THREADING_MODE_PROP_NAME, "driverThreading"),
            Map.entry(Configuration.TERM_BUFFER_LENGTH_PROP_NAME, "termLength"),
            Map.entry(Configuration.IPC_TERM_BUFFER_LENGTH_PROP_NAME, "termLength"),
            Map.entry(Configuration.INITIAL_WINDOW_LENGTH_PROP_NAME, "windowBytes"),
            Map.entry(Configuration.SOCKET_RCVBUF_LENGTH_PROP_NAME, "receiveBuffer"),
            Map.entry(Configuration.SOCKET_SNDBUF_LENGTH_PROP_NAME, "sendBuffer"),
            Map.entry(Configuration.CONDUCTOR_IDLE_STRATEGY_PROP_NAME, "driverIdle"),
            Map.entry(Configuration.SENDER_IDLE_STRATEGY_PROP_NAME, "driverIdle"),
            Map.entry(Configuration.RECEIVER_IDLE_STRATEGY_PROP_NAME, "driverIdle"),
            Map.entry(Configuration.SHARED_IDLE_STRATEGY_PROP_NAME, "driverIdle"),
            Map.entry(Configuration.SHARED_NETWORK_IDLE_STRATEGY_PROP_NAME, "driverIdle"),
            Map.entry(Configuration.IMAGE_LIVENESS_TIMEOUT_PROP_NAME, "liveness"),
            Map.entry(Configuration.PUBLICATION_CONNECTION_TIMEOUT_PROP_NAME, "liveness"),
            Map.entry(CommonContext.AERON_DIR_PROP_NAME, "dir"),
            Map.entry(Configuration.CLIENT_LIVENESS_TIMEOUT_PROP_NAME, HARD_CODED),
            Map.entry(Configuration.PUBLICATION_UNBLOCK_TIMEOUT_PROP_NAME, HARD_CODED),
            Map.entry(Configuration.PUBLICATION_LINGER_PROP_NAME, HARD_CODED),
            Map.entry(Configuration.TIMER_INTERVAL_PROP_NAME, HARD_CODED),
            Map.entry(Configuration.TERM_BUFFER_SPARSE_FILE_PROP_NAME, HARD_CODED),
            Map.entry(Configuration.PERFORM_STORAGE_CHECKS_PROP_NAME, HARD_CODED),
            Map.entry(Configuration.COUNTERS_VALUES_BUFFER_LENGTH_PROP_NAME, HARD_CODED),
            Map.entry(Aeron.Configuration.PRE_TOUCH_MAPPED_MEMORY_PROP_NAME, HARD_CODED));

    private AeronProperties() {}

    /**
     * Returns why a system property is ignored and what to use instead, or empty if the transports do not override it.
     */
    public static Optional<String> reasonIgnored(final String property) {
        return Optional.ofNullable(OPTION_BY_PROPERTY.get(property))
                .map(option -> option.equals(HARD_CODED)
                        ? "the Aeron transports hard-code this value"
                        : "use the transport's option, as in aeron-udp?" + option + "=VALUE");
    }
}
