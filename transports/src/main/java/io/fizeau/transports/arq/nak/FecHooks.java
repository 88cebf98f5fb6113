package io.fizeau.transports.arq.nak;

/** Hooks through which forward error correction extends the NAK sender and receiver. The default methods do nothing. */
final class FecHooks {
    private FecHooks() {}
}
