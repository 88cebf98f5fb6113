package io.fizeau.results.slo;

import java.util.Locale;

/** Whether a fork, a row or a run meets the user's requirements. */
public enum SloVerdict {
    /** The measurements support every requirement. */
    MEETS,
    /** A requirement is violated. */
    FAILS,
    /** The measurements support neither verdict. */
    UNDECIDED;

    /** Returns the verdict as tables print it. */
    public String label() {
        return name().toLowerCase(Locale.ROOT);
    }
}
