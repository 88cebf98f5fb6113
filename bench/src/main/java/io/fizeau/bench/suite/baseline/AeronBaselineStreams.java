package io.fizeau.bench.suite.baseline;

import io.aeron.ExclusivePublication;
import io.aeron.Image;
import org.agrona.concurrent.AgentInvoker;
import org.jspecify.annotations.Nullable;

/** The publication to the peer, the image from it, and the agents to invoke. Not thread-safe. */
final class AeronBaselineStreams {
    /** The client conductor must run occasionally, and one cycle costs as much as several polls. */
    private static final int CYCLES_PER_CONDUCTOR_CYCLE = 1 << 12;

    final ExclusivePublication publication;
    final Image image;
    private final @Nullable AgentInvoker driver;
    private final AgentInvoker client;
    private int dutyCycles;

    AeronBaselineStreams(
            final ExclusivePublication publication,
            final Image image,
            final @Nullable AgentInvoker driver,
            final AgentInvoker client) {
        this.publication = publication;
        this.image = image;
        this.driver = driver;
        this.client = client;
    }

    /** Runs one duty cycle of the driver, if it has no thread, and occasionally one of the client conductor. */
    void doWork() {
        if (driver != null) {
            driver.invoke();
        }
        if (++dutyCycles % CYCLES_PER_CONDUCTOR_CYCLE == 0) {
            client.invoke();
        }
    }
}
