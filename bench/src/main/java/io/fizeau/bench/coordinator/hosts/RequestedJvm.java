package io.fizeau.bench.coordinator.hosts;

import java.util.List;

/**
 * A JDK with the user's JVM options.
 *
 * @param java the executable, a wrapper or the JDK's directory, at the same path on every host; empty for each host's default.
 * @param options all JVM options that the user gave, including those given through JMH.
 */
public record RequestedJvm(String java, List<String> options) {
    /** Each host's default JDK, without additional options. */
    public static final RequestedJvm DEFAULT = new RequestedJvm("", List.of());

    /** Copies the options. */
    public RequestedJvm {
        options = List.copyOf(options);
    }
}
