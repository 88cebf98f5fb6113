package io.fizeau.transports.layer;

/** The {@code chacha20} layer, which encrypts messages with ChaCha20-Poly1305. */
public final class ChaCha20Layer extends AeadLayer {
    /** For the service loader. */
    public ChaCha20Layer() {
        this(AeadLimits.DEFAULT);
    }

    ChaCha20Layer(final AeadLimits limits) {
        super(
                "chacha20",
                "encrypts each message with ChaCha20-Poly1305 and a pre-shared key",
                AeadCipherSuite.CHACHA20,
                limits);
    }
}
