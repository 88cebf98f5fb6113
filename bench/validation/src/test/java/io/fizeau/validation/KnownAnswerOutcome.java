package io.fizeau.validation;

import java.util.Locale;

/**
 * The comparison of one expectation with its measurement. Immutable.
 *
 * @param text the metric, and its expected and measured values.
 * @param explainingStalledFraction the host's stalled fraction above which noise can explain a miss; 1 if it cannot.
 */
record KnownAnswerOutcome(String text, KnownAnswerVerdict verdict, double explainingStalledFraction) {
    boolean isFailed() {
        return verdict == KnownAnswerVerdict.FAILED;
    }

    /** Returns whether this is a miss that enough host stalls would explain. */
    boolean canBeHostNoise() {
        return isFailed() && explainingStalledFraction < StallSensitivity.NEVER;
    }

    /** Returns this outcome in the light of the stalled fraction that a {@link HostNoiseMeter} measured. */
    KnownAnswerOutcome givenHostStalls(final double stalledFraction) {
        if (!canBeHostNoise()) {
            return this;
        }
        return withVerdict(
                stalledFraction > explainingStalledFraction ? KnownAnswerVerdict.HOST_TOO_NOISY : verdict,
                String.format(
                        Locale.ROOT,
                        "without the harness, the host stalls for %.1f%% of the time",
                        100 * stalledFraction));
    }

    /** Returns a copy with the given verdict, and the reason appended to the text. */
    KnownAnswerOutcome withVerdict(final KnownAnswerVerdict newVerdict, final String reason) {
        return new KnownAnswerOutcome(text + "; " + reason, newVerdict, explainingStalledFraction);
    }

    @Override
    public String toString() {
        return verdict + " " + text;
    }
}
