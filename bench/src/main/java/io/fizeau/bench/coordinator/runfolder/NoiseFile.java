package io.fizeau.bench.coordinator.runfolder;

import java.util.List;

/**
 * The content of {@code noise.json}: the noise metrics of each measurement iteration of each fork. The record
 * components are the JSON keys; the reader is in {@code results}. Immutable.
 *
 * @param schema {@link #SCHEMA}.
 * @param forks the forks in execution order.
 */
public record NoiseFile(String schema, List<NoiseForkEntry> forks) {
    /** The format version. It is incremented when a change would break existing readers. */
    public static final String SCHEMA = "fizeau.noise/1";
}
