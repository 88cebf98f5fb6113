package io.fizeau.bench.fork.load;

import io.fizeau.bench.common.workload.MessageSizes;
import io.fizeau.bench.common.workload.MessageSource;
import io.fizeau.bench.protocol.LoadSettings;
import io.fizeau.bench.protocol.MessageCheck;
import io.fizeau.bench.protocol.SizeTag;
import io.fizeau.core.message.BenchmarkFrame;
import io.fizeau.core.message.MessageContent;
import org.agrona.concurrent.UnsafeBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Writes the requests of a workload. It draws the sizes of a request while the previous one is in flight. Does not
 * allocate per message. Confined to the sending thread.
 */
final class RequestWriter {
    private final int runId;
    private final MessageSource source;
    private final @Nullable MessageSizes sizes;
    private final MessageContent content = new MessageContent();

    // Written by begin and onSent.
    private int phase;
    private boolean isVerifiable;
    private int requestBytes;
    private int tag;

    RequestWriter(final LoadSettings settings, final int runId) {
        this.runId = runId;
        this.source = settings.newRequestSource(1);
        this.sizes = settings.workload().sizes().orElse(null);
        this.requestBytes = settings.messageBytes();
    }

    /** Starts a phase at sequence number 0. A verification phase starts with the largest request and response. */
    void begin(final int newPhase, final MessageCheck check) {
        phase = newPhase;
        source.restart();
        isVerifiable = check == MessageCheck.CONTENT;
        if (sizes != null && isVerifiable) {
            setSizes(sizes.bounds().maxRequestBytes(), sizes.bounds().maxResponseBytes());
        } else if (sizes != null) {
            setSizes(sizes.requestBytes(0), sizes.responseBytes(0));
        }
    }

    /** Returns the length of the request that {@link #write} writes. */
    int requestBytes() {
        return requestBytes;
    }

    /** Returns the {@link SizeTag} of that request; 0 if all messages have one length. */
    int tag() {
        return tag;
    }

    /** Returns a buffer with the next request at offset 0. May be called again after back pressure. */
    UnsafeBuffer write(final long sequence, final long intendedNs) {
        final UnsafeBuffer request = source.next(requestBytes);
        BenchmarkFrame.writeHeader(request, 0, runId, phase, sequence, intendedNs, requestBytes);
        if (sizes != null) {
            BenchmarkFrame.writeLengthAndTag(request, 0, requestBytes, tag);
        }
        if (isVerifiable) {
            writeVerifiableContent(request);
        }
        return request;
    }

    /** Prepares the next request, after the transport has accepted the one with the given sequence number. */
    void onSent(final long sequence) {
        source.onSent(requestBytes);
        select(sequence + 1);
    }

    /** Prepares the request with the given sequence number. */
    void select(final long sequence) {
        if (sizes != null) {
            setSizes(sizes.requestBytes(sequence), sizes.responseBytes(sequence));
        }
    }

    private void writeVerifiableContent(final UnsafeBuffer request) {
        if (sizes == null) {
            content.fill(request, 0);
        } else {
            content.fillPayload(request, 0);
        }
    }

    private void setSizes(final int newRequestBytes, final int responseBytes) {
        requestBytes = newRequestBytes;
        tag = SizeTag.of(newRequestBytes, responseBytes);
    }
}
