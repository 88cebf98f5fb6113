package io.fizeau.validation.handwritten;

import io.aeron.ExclusivePublication;
import io.aeron.Image;
import org.agrona.concurrent.AgentInvoker;
import org.jspecify.annotations.Nullable;

/** The publication to the peer, the image from the peer, and the agents to invoke. Not thread-safe. */
final class AeronHandWrittenStreams {
    /** The client conductor must run occasionally, and one cycle costs as much as several polls. */
    private static final int CYCLES_PER_CONDUCTOR_CYCLE = 1 << 12;

    final ExclusivePublication publication;
    final Image image;
    private final @Nullable AgentInvoker driverInvoker;
    private final AgentInvoker conductorInvoker;
    private int dutyCycleCount;

    AeronHandWrittenStreams(
            final ExclusivePublication publication,
            final Image image,
            final @Nullable AgentInvoker driverInvoker,
            final AgentInvoker conductorInvoker) {
        this.publication = publication;
        this.image = image;
        this.driverInvoker = driverInvoker;
        this.conductorInvoker = conductorInvoker;
    }

    /**
     * Runs one duty cycle of the driver, if it has no thread, and occasionally a duty cycle of the client conductor.
     */
    void doWork() {
        if (driverInvoker != null) {
            driverInvoker.invoke();
        }
        if (++dutyCycleCount % CYCLES_PER_CONDUCTOR_CYCLE == 0) {
            conductorInvoker.invoke();
        }
    }
}
