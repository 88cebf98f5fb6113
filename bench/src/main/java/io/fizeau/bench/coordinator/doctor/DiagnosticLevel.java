package io.fizeau.bench.coordinator.doctor;

/** The severity of a doctor finding. */
public enum DiagnosticLevel {
    /** No problem, or unknown and harmless. */
    OK,
    /** Results will be noisier or less representative. */
    WARN,
    /** Results would be meaningless. */
    BAD
}
