package io.fizeau.results.suite;

/** The baseline of a row if the user selects none. */
public enum DefaultBaseline {
    /** The first value of the compared parameter. */
    FIRST,
    /** The same transport without its layers and without security. */
    WITHOUT_LAYERS,
    /**
     * The same transport with all qualifiers set to {@link SuiteDescriptor#NONE}, which shows their effect. The rows without
     * qualifiers are compared as with {@link #FIRST}.
     */
    WITHOUT_QUALIFIERS
}
