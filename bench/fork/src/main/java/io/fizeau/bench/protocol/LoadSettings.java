package io.fizeau.bench.protocol;

import io.fizeau.bench.common.workload.MessageSource;
import io.fizeau.bench.common.workload.RandomMessage;
import io.fizeau.bench.common.workload.Workload;
import io.fizeau.core.error.TransportException;
import io.fizeau.core.message.BenchmarkFrame;
import io.fizeau.core.settings.IdleMode;
import io.fizeau.core.transport.Guarantee;
import io.fizeau.core.transport.Guarantees;
import java.util.concurrent.TimeUnit;

/**
 * The settings common to all load generators.
 *
 * @param messageBytes the message length, including the header; at least {@link BenchmarkFrame#HEADER_BYTES}.
 * @param guarantees the transport's guarantees. A lost message is counted if the transport is unreliable, and fails the
 *     benchmark otherwise.
 * @param idleMode the idle mode after an empty poll.
 * @param timeoutNs the time without a response after which the benchmark fails.
 * @param workload the sizes and payloads. If it has several sizes, {@code messageBytes} is the largest.
 */
public record LoadSettings(
        int messageBytes, Guarantees guarantees, IdleMode idleMode, long timeoutNs, Workload workload) {
    /** Checks the length against the transport's limit. */
    public LoadSettings {
        final int maxMessageBytes = guarantees.maxMessageBytes();
        if (messageBytes < BenchmarkFrame.HEADER_BYTES || messageBytes > maxMessageBytes) {
            throw TransportException.badRequest(
                    "messageBytes=" + messageBytes + " must be from " + BenchmarkFrame.HEADER_BYTES
                            + " (the header) to " + maxMessageBytes + " (the transport's max message length)");
        }
        if (maxMessageBytes < ControlFrame.FRAME_BYTES) {
            throw TransportException.badRequest("the transport's max message length is " + maxMessageBytes
                    + " bytes, but the suites need " + ControlFrame.FRAME_BYTES + " for control frames");
        }
        if (timeoutNs < TimeUnit.MILLISECONDS.toNanos(1)) {
            throw TransportException.badRequest("timeoutNs=" + timeoutNs + " must be at least 1000000");
        }
    }

    /** Creates settings for echoed, incompressible messages of one length. */
    public LoadSettings(
            final int messageBytes, final Guarantees guarantees, final IdleMode idleMode, final long timeoutNs) {
        this(messageBytes, guarantees, idleMode, timeoutNs, Workload.DEFAULT);
    }

    /**
     * Returns a new source of requests. A random payload is repeated if the transport cannot gain from that.
     *
     * @param count the number of requests that its buffer holds.
     */
    public MessageSource newRequestSource(final int count) {
        return workload.samples().isEmpty()
                        && (guarantees.has(Guarantee.UNCOMPRESSED) || maxRequestBytes() == BenchmarkFrame.HEADER_BYTES)
                ? new RandomMessage(count * maxRequestBytes(), BenchmarkFrame.HEADER_BYTES).repeating()
                : workload.newSource(count * maxRequestBytes());
    }

    /** Returns the length of the largest request. */
    public int maxRequestBytes() {
        return workload.sizes().map(sizes -> sizes.bounds().maxRequestBytes()).orElse(messageBytes);
    }
}
