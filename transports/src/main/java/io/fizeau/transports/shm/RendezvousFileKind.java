package io.fizeau.transports.shm;

/** The kind of memory that a rendezvous file advertises. */
enum RendezvousFileKind {
    /** A listener's doorbell page. */
    LISTENER(0x4c5f4d48_535f5a46L),
    /** A connection's state words and rings. */
    CONNECTION(0x435f4d48_535f5a46L);

    final long magic;

    RendezvousFileKind(final long magic) {
        this.magic = magic;
    }
}
