package io.fizeau.validation.peer;

/** What a reference and Fizeau both do. */
public enum PeerLoad {
    ROUND_TRIP,
    BATCHED,
    UNBATCHED;

    /** Returns the bytes per write; 0 for one message. */
    public int batchBytes() {
        return this == BATCHED ? 8 << 10 : 0;
    }
}
