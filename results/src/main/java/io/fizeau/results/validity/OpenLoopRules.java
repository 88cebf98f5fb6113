package io.fizeau.results.validity;

import io.fizeau.results.document.Figures;
import io.fizeau.results.metric.ForkMetrics;
import io.fizeau.results.metric.OpenLoopMetrics;
import io.fizeau.results.metric.StallMetrics;
import io.fizeau.results.run.ForkResult;
import io.fizeau.results.run.Row;
import io.fizeau.results.run.Run;
import io.fizeau.results.suite.Suites;
import io.fizeau.results.validity.Validity.Finding;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Stream;

/**
 * When a row of an open loop is invalid. What one fork in four or fewer shows is more likely an episode of the machine, which the
 * rounds are there to absorb, and is only remarked. Stateless.
 */
final class OpenLoopRules {
    private static final double NS_PER_US = 1_000;

    private OpenLoopRules() {}

    /** A transport that does not take what it is offered has no latency at that rate: its queue grows for as long as one looks. */
    static Stream<Finding> rate(final Run run, final Row row) {
        if (!OpenLoopMetrics.isOpenLoop(row)) {
            return Stream.empty();
        }
        final List<ForkResult> below = row.okForks().stream()
                .filter(fork -> !OpenLoopMetrics.isRateReached(fork))
                .toList();
        if (below.isEmpty()) {
            return Stream.empty();
        }
        final double least =
                below.stream().mapToDouble(OpenLoopMetrics::inTimeShare).min().orElse(0);
        return Stream.of(new Finding(
                isMany(below, row),
                String.format(
                        Locale.ROOT,
                        "the rate was not reached: in %d of %d forks fewer than %.1f %% of the messages that fell due were"
                                + " accepted in time, at the least %.1f %%; no latency is claimed",
                        below.size(),
                        row.okForks().size(),
                        OpenLoopMetrics.LEAST_ACCEPTED * 100,
                        least * 100)));
    }

    /** A generator that is late measures itself, in those percentiles that are then uncertain. */
    static Stream<Finding> generator(final Run run, final Row row) {
        // Host stalls explain the schedule lag of a row that records them, and are reported separately.
        if (!OpenLoopMetrics.isOpenLoop(row) || recordsStalls(row)) {
            return Stream.empty();
        }
        final List<OpenLoopMetrics.Lateness> late = row.okForks().stream()
                .flatMap(fork -> OpenLoopMetrics.spoilingLateness(fork).stream())
                .toList();
        if (late.isEmpty()) {
            return Stream.empty();
        }
        return Stream.of(new Finding(
                false,
                String.format(
                        Locale.ROOT,
                        "generator late: in %d of %d forks the sending thread itself was later than %.0f %% of the response"
                                + " time%s (and than %.0f us), by up to %.0f us; it is not the transport's fault",
                        late.size(),
                        row.okForks().size(),
                        OpenLoopMetrics.MOST_LATENESS * 100,
                        at(late),
                        OpenLoopMetrics.HARMLESS_LATENESS_NS / NS_PER_US,
                        late.stream()
                                        .mapToDouble(OpenLoopMetrics.Lateness::ns)
                                        .max()
                                        .orElse(0)
                                / NS_PER_US)));
    }

    private static String at(final List<OpenLoopMetrics.Lateness> late) {
        final long byMax = late.stream().filter(OpenLoopMetrics.Lateness::isMax).count();
        if (byMax == 0) {
            return " at p99";
        }
        return (byMax == late.size() ? " at max" : " at p99 or at max") + ", there being too few messages to tell p99";
    }

    /** What must not happen to a message of a transport that promises to deliver each once, in order and intact. */
    static Stream<Finding> ledger(final Run run, final Row row) {
        if (!OpenLoopMetrics.isOpenLoop(row)) {
            return Stream.empty();
        }
        final List<String> promises =
                run.transport(row.key()).map(entry -> entry.guarantees()).orElse(List.of());
        final boolean isReliable = promises.contains("reliable");
        // Over a bad link a message may need more repairs than the deadline has time for: then it is late, not lost.
        final boolean isInTime = isReliable && !LinkRules.isImpaired(row);
        return Stream.of(
                        finding(row, "lost", "not back within the deadline", isInTime, "promised reliable"),
                        finding(row, "corrupt", "corrupt", true, "no transport may alter a message"),
                        finding(row, "duplicated", "delivered twice", isReliable, "promised reliable"),
                        finding(row, "reordered", "out of order", promises.contains("ordered"), "promised ordered"))
                .flatMap(findings -> findings);
    }

    private static Stream<Finding> finding(
            final Row row, final String kind, final String what, final boolean isPromised, final String promise) {
        final long count = Math.round(row.okForks().stream()
                .mapToDouble(fork -> OpenLoopMetrics.count(fork, kind))
                .sum());
        if (count == 0) {
            return Stream.empty();
        }
        return Stream.of(new Finding(
                isPromised, Figures.counted(count, "message") + ' ' + what + (isPromised ? ", " + promise : "")));
    }

    private static boolean recordsStalls(final Row row) {
        return ForkMetrics.over(row, StallMetrics::fraction).isPresent();
    }

    private static boolean isMany(final List<?> forks, final Row row) {
        return forks.size() > ValidityRules.MANY_FORKS * row.okForks().size();
    }

    /** When a bad link did something else than it was asked to, a row that was measured over it is invalid. Stateless. */
    static final class LinkRules {
        private static final String NONE = "none";

        private LinkRules() {}

        /** {@return whether any fork of a row sent through a link that impaired it on purpose} */
        static boolean isImpaired(final Row row) {
            return row.forks().stream().anyMatch(fork -> !Set.of("", NONE).contains(fork.note("impairment")));
        }

        /**
         * Packets that vanished and that nobody had scheduled, a delay that is off, a link that broke: each fork counts, because a run
         * is repeated more easily than such a number is explained. And an impairment that was asked for and not applied.
         */
        static Stream<Finding> verdict(final Run run, final Row row) {
            final List<ForkResult> linked = row.okForks().stream()
                    .filter(fork -> fork.entry().notes().containsKey("link"))
                    .toList();
            final Stream<Finding> wrong = linked.stream()
                    .map(fork -> fork.entry().notes().getOrDefault("link.verdict", "it left no verdict"))
                    .filter(verdict -> !verdict.equals("ok"))
                    .distinct()
                    // Host stalls also delay the emulator. They are part of a raw latency, and the row reports them.
                    .map(verdict -> new Finding(
                            !(verdict.startsWith("the delay ") && recordsStalls(row)), "the link: " + verdict));
            final Stream<Finding> remarks = Stream.concat(
                    remark(
                            linked,
                            "link.receiverOverruns",
                            "\\d*[1-9]\\d*",
                            "a receiver's socket buffer had no room for datagrams that the link delivered"),
                    remark(
                            linked,
                            "link.realisedDelay",
                            "not measured.*",
                            "the link does not measure the delay it gave"));
            final String asked = row.key().params().getOrDefault("impair", NONE);
            final Stream<Finding> findings =
                    Stream.of(wrong, remarks, unsizedWindow(row, linked)).flatMap(found -> found);
            return linked.size() < row.okForks().size() && !asked.equals(NONE)
                    ? Stream.concat(findings, Stream.of(Finding.invalid("measured without the impairment " + asked)))
                    : findings;
        }

        /** Without a rate limit there is no bandwidth-delay product, and Aeron keeps its default window. */
        private static Stream<Finding> unsizedWindow(final Row row, final List<ForkResult> linked) {
            final boolean isUnsized = linked.stream()
                    .filter(fork -> !fork.note("clientDriver").isEmpty())
                    .filter(fork -> fork.note("impairment").contains("delay="))
                    .anyMatch(fork -> List.of(fork.note("clientSettings").split("[?&+]", -1))
                            .containsAll(List.of("pathBytes=0", "window=131072")));
            final boolean isRate = Suites.ONE_WAY.holds(row.key().benchmark())
                    || linked.stream()
                            .anyMatch(fork -> fork.secondary("goodput").isPresent());
            return isUnsized && isRate
                    ? Stream.of(new Finding(
                            false,
                            "Aeron's default window of 128 KiB per RTT may limit this rate: add rate= to the impairment,"
                                    + " or set the option window"))
                    : Stream.empty();
        }

        private static Stream<Finding> remark(
                final List<ForkResult> linked, final String note, final String pattern, final String text) {
            final long count = linked.stream()
                    .filter(fork -> fork.note(note).matches(pattern))
                    .count();
            return count == 0
                    ? Stream.empty()
                    : Stream.of(new Finding(
                            false, text + " in " + count + " of " + Figures.counted(linked.size(), "fork")));
        }
    }
}
