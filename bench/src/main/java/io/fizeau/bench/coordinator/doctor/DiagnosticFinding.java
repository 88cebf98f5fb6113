package io.fizeau.bench.coordinator.doctor;

/**
 * The result of one doctor check.
 *
 * @param level the severity.
 * @param subject a short name for what was checked.
 * @param text the observation.
 * @param advice the remedy, or empty.
 */
public record DiagnosticFinding(DiagnosticLevel level, String subject, String text, String advice) {

    /** The observation of a property that could not be read. */
    static final String UNKNOWN = "unknown";

    /** Returns a finding without a problem. Its level is UNKNOWN if the observation ends with {@link #UNKNOWN}. */
    static DiagnosticFinding ok(final String subject, final String text) {
        return new DiagnosticFinding(
                text.endsWith(UNKNOWN) ? DiagnosticLevel.UNKNOWN : DiagnosticLevel.OK, subject, text, "");
    }

    static DiagnosticFinding warn(final String subject, final String text, final String advice) {
        return new DiagnosticFinding(DiagnosticLevel.WARN, subject, text, advice);
    }

    static DiagnosticFinding warnIf(
            final boolean condition, final String subject, final String text, final String advice) {
        return condition ? warn(subject, text, advice) : ok(subject, text);
    }

    static DiagnosticFinding bad(final String subject, final String text, final String advice) {
        return new DiagnosticFinding(DiagnosticLevel.BAD, subject, text, advice);
    }
}
