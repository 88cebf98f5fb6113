package io.fizeau.bench.coordinator.runfolder;

/**
 * A skipped transport in the run manifest.
 *
 * @param spec the spec string.
 * @param reason a one-line explanation.
 */
public record SkippedEntry(String spec, String reason) {}
