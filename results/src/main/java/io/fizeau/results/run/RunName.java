package io.fizeau.results.run;

/**
 * The names of one of several runs; see {@link RunNames}. Both may contain untrusted text from the run.
 *
 * @param run the display name, which no other run has.
 * @param side the name of the run's side; equal to {@code run} if the side has only this run.
 */
public record RunName(String run, String side) {}
