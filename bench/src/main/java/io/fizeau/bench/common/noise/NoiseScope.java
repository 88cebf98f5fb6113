package io.fizeau.bench.common.noise;

/** The scope of a noise metric. */
public enum NoiseScope {
    /** Per process: client and server have separate values. */
    PROCESS,
    /** Per host: shared by all its processes. */
    HOST
}
