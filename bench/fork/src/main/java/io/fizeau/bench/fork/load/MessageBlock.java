package io.fizeau.bench.fork.load;

import io.fizeau.bench.common.workload.MessageSource;
import io.fizeau.bench.protocol.LoadSettings;
import io.fizeau.bench.protocol.MessageCheck;
import io.fizeau.core.message.BenchmarkFrame;
import io.fizeau.core.message.MessageContent;
import io.fizeau.core.transport.Connection;
import java.nio.ByteOrder;
import java.nio.LongBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.openjdk.jmh.annotations.CompilerControl;

/**
 * The next messages of a stream, back to back in one buffer, so that {@link Connection#fillBatch} can take them in one call. A
 * block has up to 4 KiB of random messages, or one message. Confined to the sending thread.
 */
final class MessageBlock {
    private static final int MAX_BYTES = 4 << 10;

    /** Rewriting the payload of a longer message costs more than writing its header field by field. */
    private static final int MAX_STEPPED_BYTES = 128;

    private final MessageContent content = new MessageContent();
    private final MessageSource source;
    private final int runId;
    private final int messageBytes;
    private final int count;

    // The block as 64-bit words, and their differences from the previous block. Empty unless the messages are short and
    // aligned.
    private final long[] words;
    private final long[] steps;
    private final LongBuffer wordView;

    // Written by begin and write.
    private UnsafeBuffer buffer;
    private int phase;
    private boolean isVerifiable;
    private long endSequence;

    @SuppressWarnings("UnusedVariable") // prevents dead-code elimination
    private long checksum;

    /** Creates a block of one message. */
    MessageBlock(final MessageSource source, final int runId, final int messageBytes) {
        this(source, runId, messageBytes, 1);
    }

    private MessageBlock(final MessageSource source, final int runId, final int messageBytes, final int count) {
        this.source = source;
        this.runId = runId;
        this.messageBytes = messageBytes;
        this.count = count;
        this.buffer = source.next(count * messageBytes);
        final boolean isStepped = count > 1 && messageBytes <= MAX_STEPPED_BYTES && messageBytes % Long.BYTES == 0;
        this.words = new long[isStepped ? count * messageBytes / Long.BYTES : 0];
        this.steps = new long[words.length];
        this.wordView = isStepped
                ? buffer.byteBuffer().duplicate().order(ByteOrder.LITTLE_ENDIAN).asLongBuffer()
                : LongBuffer.allocate(0);
    }

    /** Returns a block with the payload of a workload. */
    static MessageBlock of(final LoadSettings settings, final int runId) {
        final int messageBytes = settings.messageBytes();
        final int count = settings.workload().samples().isEmpty() ? Math.max(1, MAX_BYTES / messageBytes) : 1;
        return new MessageBlock(settings.newRequestSource(count), runId, messageBytes, count);
    }

    /** Starts a phase at sequence number 0. */
    void begin(final int newPhase, final MessageCheck check) {
        source.restart();
        phase = newPhase;
        isVerifiable = check == MessageCheck.CONTENT;
        endSequence = 0;
    }

    /** Returns the offset of a message in the {@link #buffer}. The sequence number is at most {@link #endSequence}, and never falls. */
    int offsetOf(final long sequence) {
        if (sequence == endSequence) {
            write();
        }
        return (int) (sequence + count - endSequence) * messageBytes;
    }

    UnsafeBuffer buffer() {
        return buffer;
    }

    /** Returns the sequence number that follows the block's last message. */
    long endSequence() {
        return endSequence;
    }

    @CompilerControl(CompilerControl.Mode.DONT_INLINE) // the stream and timeOwnLoopNs must run the same compiled code
    private void write() {
        if (words.length > 0 && !isVerifiable && endSequence > count) {
            step();
        } else {
            writeEach();
        }
        endSequence += count;
    }

    /**
     * Headers are linear in the sequence number, so a block follows from the previous two. C2 vectorises that, which saves a
     * fifth of the sender's time over shared memory. A payload that changed between those two keeps changing.
     */
    private void step() {
        for (int i = 0; i < words.length; i++) {
            words[i] += steps[i];
        }
        wordView.put(0, words);
    }

    private void writeEach() {
        if (endSequence > 0) {
            source.onSent(count * messageBytes);
        }
        buffer = source.next(count * messageBytes);
        for (int i = 0; i < count; i++) {
            BenchmarkFrame.writeHeader(buffer, i * messageBytes, runId, phase, endSequence + i, 0, messageBytes);
            if (isVerifiable) {
                content.fill(buffer, i * messageBytes);
            }
        }
        for (int i = 0; i < words.length; i++) {
            steps[i] = wordView.get(i) - words[i];
            words[i] += steps[i];
        }
    }

    /**
     * Writes and checks at least the given number of messages as client and server do, without sending them, and returns the time
     * for one. Call it between phases.
     */
    double timeOwnLoopNs(final int minCount) {
        isVerifiable = false;
        final long startSequence = endSequence;
        final long startNs = System.nanoTime();
        while (endSequence - startSequence < minCount) {
            write();
            check();
        }
        return (double) (System.nanoTime() - startNs) / (double) (endSequence - startSequence);
    }

    @CompilerControl(CompilerControl.Mode.DONT_INLINE) // its code must not depend on when its caller is compiled
    private void check() {
        final UnsafeBuffer messages = buffer;
        final int length = messageBytes;
        long sum = 0;
        for (int offset = 0, end = count * length; offset < end; offset += length) {
            sum += BenchmarkFrame.runAndPhase(messages, offset)
                    + BenchmarkFrame.messageBytes(messages, offset)
                    + BenchmarkFrame.sequence(messages, offset);
        }
        checksum = sum;
    }
}
