package io.fizeau.transports.layer;

import io.fizeau.transports.layer.SealLayer.SealLimits;

/** The layer {@code chacha20}: messages sealed with ChaCha20-Poly1305. */
public final class ChaCha20Layer extends SealLayer {
    /** Found by the service loader. */
    public ChaCha20Layer() {
        this(SealLimits.DEFAULT);
    }

    ChaCha20Layer(final SealLimits limits) {
        super("chacha20", "each message sealed with ChaCha20-Poly1305, with a pre-shared key", Suite.CHACHA20, limits);
    }
}
