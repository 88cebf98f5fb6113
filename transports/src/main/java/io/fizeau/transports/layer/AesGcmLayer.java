package io.fizeau.transports.layer;

/** The {@code aes-gcm} layer, which encrypts messages with AES-256-GCM. */
public final class AesGcmLayer extends AeadLayer {
    /** For the service loader. */
    public AesGcmLayer() {
        this(AeadLimits.DEFAULT);
    }

    AesGcmLayer(final AeadLimits limits) {
        super(
                "aes-gcm",
                "encrypts each message with AES-256-GCM and a pre-shared key; fast on CPUs with AES instructions",
                AeadCipherSuite.AES_GCM,
                limits);
    }
}
