package io.fizeau.results.validity;

import io.fizeau.results.metric.StallMetrics;
import io.fizeau.results.run.ForkResult;
import io.fizeau.results.run.Row;
import io.fizeau.results.run.Run;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** Checks that an emulated link applied its impairment and nothing else. One faulty fork invalidates the row. */
final class LinkRules {
    private static final int FORKS_PER_OUTLIER = 4;

    private static final Set<String> NO_IMPAIRMENT = Set.of("", "none");

    private LinkRules() {}

    /** Returns whether any fork of the row ran over an impaired link. */
    static boolean isImpaired(final Row row) {
        return row.forks().stream().anyMatch(fork -> !NO_IMPAIRMENT.contains(fork.note("impairment")));
    }

    static Stream<Finding> findings(final Run run, final Row row) {
        final List<ForkResult> emulatedForks = row.successfulForks().stream()
                .filter(fork -> fork.entry().notes().containsKey("link"))
                .toList();
        final String impairment = row.key().param("impair");
        final long overrunCount = emulatedForks.stream()
                .filter(fork -> fork.note("link.receiverOverruns").matches("0*[1-9]\\d*"))
                .count();
        final Stream.Builder<Finding> findings = Stream.builder();
        emulatedForks.stream().flatMap(fork -> fault(row, fork)).distinct().forEach(findings);
        if (overrunCount > 0) {
            findings.add(Finding.warning(FindingKind.RECEIVE_BUFFER_OVERRUN, overrunCount, emulatedForks.size()));
        }
        if (emulatedForks.stream().anyMatch(fork -> hasDefaultWindow(fork) && measuresRate(row, fork))) {
            findings.add(Finding.warning(FindingKind.WINDOW_LIMITED));
        }
        if (emulatedForks.size() < row.successfulForks().size() && !NO_IMPAIRMENT.contains(impairment)) {
            findings.add(Finding.invalid(FindingKind.IMPAIRMENT_NOT_APPLIED, impairment));
        }
        return findings.build();
    }

    private static Stream<Finding> fault(final Row row, final ForkResult fork) {
        final String detail = fork.entry().notes().getOrDefault("link.verdict", "no report");
        return switch (fork.note("link.status")) {
            case "OK" -> Stream.empty();
            // Host stalls also delay the emulator. They are part of the latency, and the row reports them.
            case "DELAY_INACCURATE" ->
                Stream.of(Finding.of(
                        FindingKind.LINK_DELAY_INACCURATE,
                        !StallMetrics.isRecorded(row) && !isRarelyInaccurate(row),
                        detail));
            default -> Stream.of(Finding.invalid(FindingKind.LINK_FAULT, detail));
        };
    }

    /** One stall can dominate the mean delay of a fork with few packets. Such a fork widens the interval, like any outlier. */
    private static boolean isRarelyInaccurate(final Row row) {
        return FORKS_PER_OUTLIER
                        * row.successfulForks().stream()
                                .filter(fork -> fork.note("link.status").equals("DELAY_INACCURATE"))
                                .count()
                <= row.successfulForks().size();
    }

    /** Without a rate limit there is no bandwidth-delay product, and Aeron keeps its default window. */
    private static boolean hasDefaultWindow(final ForkResult fork) {
        return !fork.note("clientDriver").isEmpty()
                && fork.note("impairment").contains("delay=")
                && List.of(fork.note("clientSettings").split("[?&+]", -1))
                        .containsAll(List.of("pathBytes=0", "windowBytes=131072"));
    }

    private static boolean measuresRate(final Row row, final ForkResult fork) {
        return Invariants.isThroughputRow(row) || fork.secondary("goodput").isPresent();
    }
}
