package io.fizeau.core.host;

import io.fizeau.core.address.PortRange;
import java.util.List;

/** The ports that this host's firewall allows. The runner passes them to each measured process. Thread-safe. */
public final class AllowedPorts {
    /** The system property with the range. */
    public static final String PROPERTY = "fizeau.ports";

    private AllowedPorts() {}

    /** Returns the range in which this process must open all of its listening ports. */
    public static PortRange range() {
        return PortRange.parse(System.getProperty(PROPERTY, PortRange.ANY.toString()));
    }

    /** Returns the JVM options that give another process a range; none for {@link PortRange#ANY}. */
    public static List<String> jvmOptions(final PortRange range) {
        return range.isAny() ? List.of() : List.of("-D" + PROPERTY + '=' + range);
    }
}
