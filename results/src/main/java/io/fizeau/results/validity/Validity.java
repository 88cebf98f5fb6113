package io.fizeau.results.validity;

import io.fizeau.results.document.Fields;
import io.fizeau.results.run.Row;
import io.fizeau.results.run.Run;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The findings about a row. An invalid row keeps its values and is shown with its reasons, but is excluded from
 * comparisons.
 *
 * @param findings the most fundamental first.
 */
public record Validity(List<Finding> findings) {
    /** Copies the list. */
    public Validity {
        findings = List.copyOf(findings);
    }

    /** Applies all rules to a row of the run. Accepts any run that could be read, however incomplete. */
    public static Validity of(final Run run, final Row row) {
        return new Validity(ValidityRules.findings(run, row));
    }

    /** Returns the findings of several rows. */
    public static Validity merge(final Stream<Validity> validities) {
        return new Validity(
                validities.flatMap(validity -> validity.findings.stream()).toList());
    }

    /** Returns whether no finding invalidates the row. */
    public boolean isValid() {
        return firstReason().isEmpty();
    }

    /** Returns the most fundamental reason why the row is invalid, or empty if it is valid. */
    public Optional<Finding> firstReason() {
        return findings.stream().filter(Finding::invalidates).findFirst();
    }

    /** Returns whether there is a finding of this kind, of any severity. */
    public boolean has(final FindingKind kind) {
        return findings.stream().anyMatch(finding -> finding.kind().equals(kind));
    }

    /**
     * Returns the validity of a verdict on the row's rate and latency. Overload invalidates the latencies, but it is the evidence for a
     * verdict that the row fails.
     */
    public Validity ofVerdict(final boolean isFailure) {
        return new Validity(findings.stream()
                .filter(finding ->
                        !isFailure || !finding.invalidates() || finding.kind().category() != FindingCategory.DELIVERY)
                .toList());
    }

    /** Returns the findings about the transport and the JVMs, which hold at every rate, or else the others. */
    public Validity ofSetup(final boolean isSetup) {
        return new Validity(findings.stream()
                .filter(finding -> isSetup == (finding.kind().category() == FindingCategory.SETUP))
                .distinct()
                .toList());
    }

    /** Returns the texts of the findings that invalidate the row. */
    public List<String> reasons() {
        return texts(FindingSeverity.INVALID);
    }

    /** Returns the texts of the warnings. */
    public List<String> warnings() {
        return texts(FindingSeverity.WARNING);
    }

    /** Returns the distinct kinds of the findings. */
    public List<FindingKind> kinds() {
        return findings.stream().map(Finding::kind).distinct().toList();
    }

    /** Returns the JSON fields {@code valid} and {@code findings}. */
    public Fields fields() {
        return new Fields()
                .with("valid", isValid())
                .with("findings", findings.stream().map(Finding::fields).toList());
    }

    /** Returns the CSV columns {@code valid}, {@code findings} (the kinds), {@code reasons} and {@code warnings}. */
    public Fields columns() {
        return new Fields()
                .with("valid", isValid())
                .with("findings", kinds().stream().map(FindingKind::name).toList())
                .with("reasons", reasons())
                .with("warnings", warnings());
    }

    private List<String> texts(final FindingSeverity severity) {
        return findings.stream()
                .filter(finding -> finding.severity() == severity)
                .map(Finding::text)
                .toList();
    }
}
