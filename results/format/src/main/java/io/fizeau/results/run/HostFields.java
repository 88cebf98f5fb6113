package io.fizeau.results.run;

/** The names of the fields of a manifest's host that a result depends on. Stateless. */
public final class HostFields {
    /** The step of the clock, in nanoseconds. */
    public static final String CLOCK_RESOLUTION = "clockResolutionNs";

    private HostFields() {}
}
