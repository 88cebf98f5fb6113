package io.fizeau.bench.coordinator.doctor;

/** The severity of a doctor finding. */
public enum DiagnosticLevel {
    /** No problem. */
    OK,
    /** The host does not expose the property. */
    UNKNOWN,
    /** Results will be noisier or less representative. */
    WARN,
    /** Results would be meaningless. */
    BAD
}
