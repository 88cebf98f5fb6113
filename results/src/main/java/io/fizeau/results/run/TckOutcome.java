package io.fizeau.results.run;

/**
 * The TCK result of a transport.
 *
 * @param verdict {@code PASSED}, {@code FAILED} or {@code NOT_RUN}.
 * @param detail the failure, the reason for skipping, or a warning; may be empty.
 */
public record TckOutcome(String verdict, String detail) {}
