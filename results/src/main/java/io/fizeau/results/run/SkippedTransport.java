package io.fizeau.results.run;

/** A transport that was not measured, with the reason. */
public record SkippedTransport(String spec, String reason) {}
