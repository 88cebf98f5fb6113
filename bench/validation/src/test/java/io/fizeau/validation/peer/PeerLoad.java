package io.fizeau.validation.peer;

import org.agrona.BitUtil;

/** What a reference and Fizeau both do. */
public enum PeerLoad {
    ROUND_TRIP,
    BATCHED,
    UNBATCHED;

    /** Returns the bytes per write that the methodology documents for loopback; 0 for one message. */
    public int batchBytes(int messageBytes) {
        int frameBytes = BitUtil.align(32 + messageBytes, 32);
        int frameCount = Math.min(128, (int) Math.ceil(32_768.0 / frameBytes));
        return this == BATCHED ? frameCount * frameBytes : 0;
    }
}
