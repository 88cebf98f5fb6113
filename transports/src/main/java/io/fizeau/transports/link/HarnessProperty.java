package io.fizeau.transports.link;

import io.fizeau.core.host.AllowedPorts;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The settings that the harness gives a fork, and which processes inherit them. None is a JVM option of the measurement, so no result
 * lists it, and no other host inherits it. They are system properties, because {@code --against} starts the forks of earlier builds.
 */
public enum HarnessProperty {
    /** The file for the fork's report. It comes first, and so marks the end of the user's options. */
    NOTES("fizeau.notes", false),
    /** The time limit of the adaptive warm-up, which requires at least two warm-up iterations. */
    WARM_UP_LIMIT_MS("fizeau.warmUpLimitMs", false),
    /** The time by which an open loop prolongs its last warm-up iteration. */
    WINDOW_OFFSET_MS("fizeau.windowOffsetMs", false),
    /** The zero-based round, which decides the draws of an open loop, and the order of competing flows. */
    ROUND("fizeau.round", false),
    /** The network path to a server on another host, in the syntax of {@code --path}. */
    PATH("fizeau.path", false),
    /** The free bytes in {@code /dev/shm} of the server's host, if that is another one. */
    SERVER_SHM("fizeau.serverShm", false),
    /** The file with the values of the request headers. */
    SECRETS("fizeau.secrets", false),
    /** The directory in which a sweep requests the steps of a warm fork. */
    STEPS("fizeau.steps", false),
    /** The time slices. */
    SLICES("fizeau.slices", true),
    /** The converted trace that a fork replays. */
    REPLAY("fizeau.replay", true),
    /** The sample payload. */
    PAYLOAD("fizeau.payload", true),
    /** The control socket of the emulated link. */
    LINK(LinkControlServer.PROPERTY, true),
    /** The allowed ports. */
    PORTS(AllowedPorts.PROPERTY, true);

    private final String key;
    private final boolean isInherited;

    HarnessProperty(final String key, final boolean isInherited) {
        this.key = key;
        this.isInherited = isInherited;
    }

    /** Returns the property that a JVM option sets, if it is one of these. */
    public static Optional<HarnessProperty> of(final String jvmOption) {
        return Stream.of(values())
                .filter(property -> jvmOption.startsWith(property.option("")))
                .findFirst();
    }

    /** Returns the name of the system property. */
    public String key() {
        return key;
    }

    /** Returns the JVM option that sets it. */
    public String option(final Object value) {
        return "-D" + key + '=' + value;
    }

    /** Returns whether the servers on the fork's host get it too. */
    boolean isInherited() {
        return isInherited;
    }
}
