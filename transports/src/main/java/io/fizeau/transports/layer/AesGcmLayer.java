package io.fizeau.transports.layer;

import io.fizeau.transports.layer.SealLayer.SealLimits;

/** The layer {@code aes-gcm}: messages sealed with AES-256-GCM. */
public final class AesGcmLayer extends SealLayer {
    /** Found by the service loader. */
    public AesGcmLayer() {
        this(SealLimits.DEFAULT);
    }

    AesGcmLayer(final SealLimits limits) {
        super(
                "aes-gcm",
                "each message sealed with AES-256-GCM, with a pre-shared key; fast where the processor has AES",
                Suite.AES_GCM,
                limits);
    }
}
