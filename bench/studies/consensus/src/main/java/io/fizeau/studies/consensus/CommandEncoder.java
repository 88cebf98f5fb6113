package io.fizeau.studies.consensus;

import java.util.SplittableRandom;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Encodes the commands of the {@link KeyValueStore}. Their padding comes from a pool of random bytes, so that a compression layer
 * cannot remove it from a batch. Allocates nothing per command. Not thread-safe.
 */
final class CommandEncoder {
    private static final int POOL_BYTES = 1 << 20;

    private final byte[] pool = new byte[POOL_BYTES];
    private final UnsafeBuffer command = new UnsafeBuffer(pool);
    private final int commandBytes;
    private int offset;

    CommandEncoder(final int commandBytes) {
        this.commandBytes = commandBytes;
        new SplittableRandom(commandBytes).nextBytes(pool);
    }

    /** Returns a read, which fills the buffer and is valid until the next call. */
    DirectBuffer get(final int key) {
        KeyValueStore.encodeGet(next(), key);
        return command;
    }

    /** Returns a write, which fills the buffer and is valid until the next call. */
    DirectBuffer put(final int key, final long value) {
        KeyValueStore.encodePut(next(), key, value);
        return command;
    }

    private UnsafeBuffer next() {
        offset = offset + 2 * commandBytes <= POOL_BYTES ? offset + commandBytes : 0;
        command.wrap(pool, offset, commandBytes);
        return command;
    }
}
