package io.fizeau.results.run;

import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;

/** The two parts of a run that tunes the options of a transport. A row names its part in a parameter. */
public enum TuningStage {
    /** All combinations of the options, in few rounds. They have no baseline. */
    SCREENING,
    /** The best of them and the spec with the defaults of those options, in new rounds. */
    CONFIRMATION;

    /** The name of that parameter. */
    public static final String PARAMETER = "tuning";

    /** Returns the value of that parameter. */
    public String label() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** Returns whether the row with these parameters belongs to this part. */
    public boolean includes(final Map<String, String> params) {
        return label().equals(params.get(PARAMETER));
    }

    /** Returns a copy of a row's parameters for this part. */
    public Map<String, String> applyTo(final Map<String, String> params) {
        final Map<String, String> copy = new LinkedHashMap<>(params);
        copy.put(PARAMETER, label());
        return copy;
    }
}
