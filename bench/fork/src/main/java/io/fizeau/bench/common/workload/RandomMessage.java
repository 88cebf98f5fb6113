package io.fizeau.bench.common.workload;

import io.fizeau.core.random.SplitMix64;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.LongBuffer;
import java.util.SplittableRandom;
import org.agrona.BitUtil;
import org.agrona.BufferUtil;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * A send buffer whose payload is incompressible and never repeats. Load generators call {@link #refresh()} after a
 * send, so that the work is done while the message is in flight and the next send reads from the CPU cache. The
 * alternative, a ring of pre-generated messages, would be slower: to exceed the compression windows, the ring would
 * have to be larger than the L2 cache. Used by one thread at a time.
 */
public final class RandomMessage implements MessageSource {
    private final UnsafeBuffer buffer;
    private final LongBuffer longView;
    private final int firstPayloadWord;
    private final long[] payloadWords;
    private long refreshCount;

    /**
     * Allocates a message with a random payload.
     *
     * @param messageBytes the length, including the header.
     * @param headerBytes the length of the header, which the caller writes before each send.
     */
    public RandomMessage(final int messageBytes, final int headerBytes) {
        final int wordCount = (messageBytes + Long.BYTES - 1) / Long.BYTES;
        final ByteBuffer bytes = BufferUtil.allocateDirectAligned(wordCount * Long.BYTES, BitUtil.CACHE_LINE_LENGTH);
        this.buffer = new UnsafeBuffer(bytes, 0, messageBytes);
        this.longView = bytes.duplicate().order(ByteOrder.nativeOrder()).asLongBuffer();
        this.firstPayloadWord = headerBytes / Long.BYTES;
        this.payloadWords = new SplittableRandom(messageBytes)
                .longs(wordCount - firstPayloadWord)
                .toArray();
        refresh();
    }

    /** Returns the buffer, which is always the same one. The message starts at offset 0. */
    public UnsafeBuffer buffer() {
        return buffer;
    }

    /** Returns a source that repeats the current payload. */
    public MessageSource repeating() {
        return new MessageSource() {
            @Override
            public UnsafeBuffer next(final int messageBytes) {
                return buffer;
            }

            @Override
            public void onSent(final int messageBytes) {}
        };
    }

    /** Replaces the payload. May overwrite the end of an unaligned header. Does not allocate. */
    public void refresh() {
        refreshWords(payloadWords.length);
    }

    @Override
    public UnsafeBuffer next(final int messageBytes) {
        return buffer;
    }

    /** Replaces only the bytes that were sent, so a small message does not pay for the size of the buffer. */
    @Override
    public void onSent(final int messageBytes) {
        refreshWords((messageBytes + Long.BYTES - 1) / Long.BYTES - firstPayloadWord);
    }

    private void refreshWords(final int wordCount) {
        if (wordCount == 0) {
            return;
        }
        // C2 vectorises this loop over an array, but not a loop over the buffer.
        final long increment = SplitMix64.mix(refreshCount++);
        for (int i = 0; i < wordCount; i++) {
            payloadWords[i] += increment;
        }
        longView.put(firstPayloadWord, payloadWords, 0, wordCount);
    }
}
