package io.fizeau.bench.coordinator.experiment;

/** How many values a key takes. */
public enum ValueArity {
    /** True or false. On the command line, the option alone means true. */
    FLAG,
    SINGLE,
    /** A list whose elements may contain commas. */
    REPEATED,
    /** A list whose elements may also be separated by commas. */
    COMMA_SEPARATED
}
