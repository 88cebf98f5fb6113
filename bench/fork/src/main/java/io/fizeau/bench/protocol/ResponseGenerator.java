package io.fizeau.bench.protocol;

import io.fizeau.bench.common.workload.MessageSource;
import io.fizeau.bench.common.workload.Workload;
import io.fizeau.core.memory.MemoryAccount;
import io.fizeau.core.message.BenchmarkFrame;
import io.fizeau.core.message.MessageContent;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Generates the responses of one connection whose length differs from that of the request. The client chooses the size
 * of the buffer, so it counts against the server's memory budget. Confined to the thread that drives the connection.
 */
final class ResponseGenerator implements AutoCloseable {
    private final MemoryAccount memory = new MemoryAccount();
    private final int maxResponseBytes;
    private final String payload;
    private final MessageSource source;
    private final MessageContent content = new MessageContent();

    /**
     * Allocates the response buffer.
     *
     * @param payload the ID of the samples, or {@link Workload#RANDOM_PAYLOAD}.
     * @throws io.fizeau.core.error.TransportException if this JVM lacks the samples.
     * @throws io.fizeau.core.memory.MemoryBudgetExceededException if the buffer exceeds the budget.
     */
    ResponseGenerator(final int maxResponseBytes, final String payload) {
        final Workload workload = Workload.ofParams(Workload.NO_SIZES, payload);
        memory.reserve(maxResponseBytes, maxResponseBytes);
        this.maxResponseBytes = maxResponseBytes;
        this.payload = payload;
        this.source = workload.newSource(maxResponseBytes);
    }

    /** Returns whether a phase with these settings can reuse this generator. */
    boolean matches(final int otherMaxResponseBytes, final String otherPayload) {
        return maxResponseBytes == otherMaxResponseBytes && payload.equals(otherPayload);
    }

    /** Returns whether the response that a request asks for fits the buffer. */
    boolean canRespondTo(final DirectBuffer request, final int offset) {
        final int responseBytes = SizeTag.responseBytes(BenchmarkFrame.tag(request, offset));
        return responseBytes >= BenchmarkFrame.HEADER_BYTES && responseBytes <= maxResponseBytes;
    }

    /**
     * Returns a buffer with the response at offset 0. Its header is that of the request, except for the length.
     *
     * @param isVerifiable true to write the payload that {@link MessageContent} verifies.
     */
    DirectBuffer write(
            final DirectBuffer request, final int offset, final int responseBytes, final boolean isVerifiable) {
        final UnsafeBuffer response = source.next(responseBytes);
        response.putBytes(0, request, offset, BenchmarkFrame.HEADER_BYTES);
        BenchmarkFrame.writeLengthAndTag(response, 0, responseBytes, BenchmarkFrame.tag(request, offset));
        if (isVerifiable) {
            content.fillPayload(response, 0);
        }
        return response;
    }

    /** Starts a phase with the first payload. */
    void restart() {
        source.restart();
    }

    /** Consumes the payload of a response that the transport has accepted. */
    void onSent(final int responseBytes) {
        source.onSent(responseBytes);
    }

    @Override
    public void close() {
        memory.close();
    }
}
