package io.fizeau.results.validity;

import io.fizeau.results.diagnosis.Bottleneck;
import io.fizeau.results.diagnosis.Counter;
import io.fizeau.results.diagnosis.Diagnosis;
import io.fizeau.results.metric.ForkMetrics;
import io.fizeau.results.metric.LinkLoad;
import io.fizeau.results.metric.RecordedStalls;
import io.fizeau.results.metric.RowMetrics;
import io.fizeau.results.run.ForkResult;
import io.fizeau.results.run.Notes;
import io.fizeau.results.run.Row;
import io.fizeau.results.run.Run;
import io.fizeau.results.suite.Metrics;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Checks that an emulated link applied its impairment and nothing else. One faulty fork invalidates the row. */
final class LinkRules {
    private static final int FORKS_PER_OUTLIER = 4;

    private static final Set<String> NO_IMPAIRMENT = Set.of("", "none");

    private LinkRules() {}

    /** Returns whether any fork of the row ran over an impaired link, or over a network that lost packets. */
    static boolean isImpaired(final Row row) {
        return row.forks().stream().anyMatch(fork -> !NO_IMPAIRMENT.contains(fork.note(Notes.IMPAIRMENT)))
                || !NO_IMPAIRMENT.contains(row.key().param("impair"))
                || RowMetrics.value(row, Counter.NETWORK_DROPS.metric()).forks().max() > 0;
    }

    static Stream<Finding> findings(final Run run, final Row row) {
        final List<ForkResult> emulatedForks = row.successfulForks().stream()
                .filter(fork -> fork.entry().notes().containsKey(Notes.LINK))
                .toList();
        final String impairment = row.key().param("impair");
        final long overrunCount = emulatedForks.stream()
                .filter(fork -> fork.note(Notes.LINK_RECEIVER_OVERRUNS).matches("0*[1-9]\\d*"))
                .count();
        final Stream.Builder<Finding> findings = Stream.builder();
        emulatedForks.stream().flatMap(fork -> fault(row, fork)).distinct().forEach(findings);
        if (overrunCount > 0
                && Diagnosis.of(row)
                        .filter(diagnosis -> diagnosis.bottleneck() == Bottleneck.LOSS)
                        .isEmpty()) {
            findings.add(Finding.warning(
                    FindingKind.LINK_FAULT,
                    "a socket receive buffer overflowed in {affected} of {forks:fork}, which adds to the link's loss: lower the rate, or enlarge the buffer (receiveBuffer, in built-in transports)",
                    overrunCount,
                    emulatedForks.size()));
        }
        final boolean isLatency = row.suite()
                .filter(suite -> suite.messageLatency() || suite.metrics().contains(Metrics.P99))
                .isPresent();
        slowEmulator(
                        emulatedForks,
                        LinkLoad::isRelayLimited,
                        "the link emulator was the bottleneck in {affected} of {forks:fork}: give the impairment a"
                                + " rate that this host can forward, such as rate=100mbit")
                .or(() -> slowEmulator(
                        emulatedForks,
                        load -> isLatency && load.distorts(RowMetrics.largeMessageLatencyNs(row)),
                        "the link emulator added over 10% to the latency of the largest messages in {affected} of {forks:fork}: give the"
                                + " impairment a lower rate or a longer delay"))
                .ifPresent(findings);

        if (emulatedForks.size() < row.successfulForks().size() && !NO_IMPAIRMENT.contains(impairment)) {
            findings.add(Finding.invalid(
                    FindingKind.LINK_FAULT,
                    "impairment not applied",
                    "measured without the impairment {impairment}",
                    impairment));
        }
        return findings.build();
    }

    private static Optional<Finding> slowEmulator(
            final List<ForkResult> forks, final Predicate<LinkLoad> isTooSlow, final String template) {
        final long count =
                forks.stream().map(ForkMetrics::linkLoad).filter(isTooSlow).count();
        return count == 0
                ? Optional.empty()
                : Optional.of(Finding.of(
                        FindingKind.LINK_EMULATOR_LIMITED,
                        count > Finding.MAX_AFFECTED_FRACTION * forks.size(),
                        "emulator too slow",
                        template,
                        count,
                        forks.size()));
    }

    private static Stream<Finding> fault(final Row row, final ForkResult fork) {
        final String detail = fork.entry().notes().getOrDefault(Notes.LINK_VERDICT, "no report");
        return switch (fork.note(Notes.LINK_STATUS)) {
            case "OK" -> Stream.empty();
            // Host stalls also delay the emulator. They are part of the latency, and the row reports them.
            case "DELAY_INACCURATE" ->
                Stream.of(Finding.of(
                        FindingKind.LINK_EMULATOR_LIMITED,
                        !RecordedStalls.isRecorded(row) && !isRarelyInaccurate(row),
                        "link delay inaccurate",
                        "emulated link: {detail}",
                        detail));
            default ->
                Stream.of(Finding.invalid(FindingKind.LINK_FAULT, "link fault", "emulated link: {detail}", detail));
        };
    }

    /** One stall can dominate the mean delay of a fork with few packets. Such a fork widens the interval, like any outlier. */
    private static boolean isRarelyInaccurate(final Row row) {
        return FORKS_PER_OUTLIER
                        * row.successfulForks().stream()
                                .filter(fork -> fork.note(Notes.LINK_STATUS).equals("DELAY_INACCURATE"))
                                .count()
                <= row.successfulForks().size();
    }
}
