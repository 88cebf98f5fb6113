package io.fizeau.results.run;

/**
 * The TCK result of a transport.
 *
 * @param verdict {@code PASSED}, {@code FAILED}, {@code NOT_RUN} or {@code NOT_APPLICABLE}.
 * @param detail the failure, the reason for skipping, or a warning; may be empty.
 */
public record TckOutcome(String verdict, String detail) {}
