package io.fizeau.results.choose;

import io.fizeau.results.choose.Choice.Candidate;
import io.fizeau.results.choose.Choice.ChoiceVerdict;
import io.fizeau.results.choose.Choice.Evidence;
import io.fizeau.results.choose.MeasuredLink.LinkMatch;
import io.fizeau.results.choose.Requirements.Limit;
import io.fizeau.results.choose.Selector.Decision;
import io.fizeau.results.document.Document;
import io.fizeau.results.document.Figures;
import io.fizeau.results.run.Manifest;
import io.fizeau.results.run.Row;
import io.fizeau.results.run.RowKey;
import io.fizeau.results.run.Run;
import io.fizeau.results.run.TransportEntry;
import java.io.IOException;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.Set;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** Takes what each run says about a user's needs, and ranks the transports when all have been read. One thread. */
public final class Choosing {
    private static final String HOST = "host";

    private final Requirements needs;
    private final Map<String, Known> transports = new LinkedHashMap<>();
    private final List<Evidence> evidence = new ArrayList<>();
    private final Map<String, Compressed> compressed = new TreeMap<>();
    private final List<String> used = new ArrayList<>();
    private final Set<String> machines = new TreeSet<>();
    private final Set<String> plugins = new TreeSet<>();

    /**
     * Begins.
     *
     * @param needs of the user.
     */
    public Choosing(final Requirements needs) {
        this.needs = needs;
    }

    /**
     * Takes a run. What has no manifest promises nothing and is not taken.
     *
     * @param run any run.
     * @return whether it was taken.
     */
    public boolean add(final Run run) {
        if (!run.hasManifest()) {
            return false;
        }
        final Manifest manifest = run.manifest();
        // Evaluated before any state changes, so that a run that fails contributes nothing.
        final List<Evidence> readings = new ArrayList<>();
        final List<Compressed> compressions = new ArrayList<>();
        for (final Row row : run.rows()) {
            RowReading.of(run, row, needs).ifPresent(readings::add);
            Compressed.of(run, row, needs.data()).ifPresent(compressions::add);
        }
        used.add(run.name());
        machines.add(Machines.text(manifest));
        for (final TransportEntry entry : manifest.transports()) {
            if (entry.competes()) {
                transports.merge(
                        entry.spec(),
                        new Known(manifest.startedAt(), entry),
                        (a, b) -> a.startedAt.compareTo(b.startedAt) >= 0 ? a : b);
            }
        }
        evidence.addAll(readings);
        compressions.forEach(found ->
                compressed.merge(found.spec(), found, (a, b) -> a.startedAt().compareTo(b.startedAt()) >= 0 ? a : b));
        final List<String> command = manifest.commandLine();
        for (int i = 0; i + 1 < command.size(); i++) {
            if (command.get(i).equals("--plugin")) {
                plugins.add(command.get(i + 1));
            }
        }
        return true;
    }

    /** {@return the answer from the runs so far} */
    public Choice choice() {
        final List<Candidate> candidates = new ArrayList<>();
        for (final Known known : transports.values()) {
            final List<Evidence> ofSpec = evidence.stream()
                    .filter(e -> e.row().transport().equals(known.entry.spec()))
                    .toList();
            for (final String variant : variants(ofSpec)) {
                candidates.add(candidate(
                        known.entry,
                        variant,
                        ofSpec.stream()
                                .filter(e -> variant(e.row()).equals(variant))
                                .toList()));
            }
        }
        candidates.sort(Comparator.comparing(Candidate::verdict)
                .thenComparing(Candidate::headroom, Choosing::moreFirst)
                .thenComparing(Candidate::rateHeadroom, Choosing::moreFirst)
                .thenComparing(Candidate::title));
        return new Choice(
                needs,
                machines.size() == 1 ? machines.iterator().next() : machines.size() + " machines",
                candidates,
                List.copyOf(compressed.values()),
                List.copyOf(used),
                new NextRun(needs, plugins).command(candidates));
    }

    private Candidate candidate(final TransportEntry entry, final String variant, final List<Evidence> rows) {
        final Decision ruling = whyNever(entry)
                .map(why -> new Decision(ChoiceVerdict.FAILS, Optional.empty(), why, List.of(), false))
                .orElseGet(() -> Selector.rule(needs, rows));
        final List<String> notes = new ArrayList<>(ruling.notes());
        ruling.evidence()
                .filter(e -> e.lostShare() > 0 && !entry.guarantees().contains("reliable"))
                .ifPresent(e -> notes.add(
                        "lost " + Figures.percent(e.lostShare()) + " of the messages, and does not promise otherwise"));
        ruling.evidence().flatMap(Evidence::warmUpWarning).ifPresent(notes::add);
        return new Candidate(
                entry.spec(),
                variant,
                entry.regime(),
                ruling.verdict(),
                ruling.evidence(),
                ruling.meets() ? rateHeadroom(rows, ruling) : Double.NaN,
                ruling.meets() ? "" : ruling.why(),
                notes);
    }

    /** What no measurement changes. */
    private Optional<String> whyNever(final TransportEntry entry) {
        final List<String> lacking = needs.guarantees().stream()
                .filter(guarantee -> !entry.guarantees().contains(guarantee))
                .toList();
        if (!lacking.isEmpty()) {
            return Optional.of("lacks " + String.join(", ", lacking));
        }
        if (entry.maxMessageBytes() > 0 && entry.maxMessageBytes() < needs.sizeBytes()) {
            return Optional.of("its longest message is " + entry.maxMessageBytes() + " B");
        }
        final Compressed layers = compressed.get(entry.spec());
        final double carriedMbit =
                needs.bandwidthMbit() * (layers == null ? 1 : Math.max(1, layers.gain(needs.bandwidthMbit())));
        if (needs.neededMbit() > carriedMbit) {
            return Optional.of("the link is too slow: it carries " + Figures.significant(carriedMbit)
                    + " Mbit/s of the " + Figures.significant(needs.neededMbit()) + " needed");
        }
        return entry.available() ? Optional.empty() : Optional.of("cannot run here: " + entry.reason());
    }

    /** The highest rate at the size that decided, over such a link or a worse one. */
    private double rateHeadroom(final List<Evidence> rows, final Decision ruling) {
        if (needs.ratePerSecond().isEmpty()) {
            return Double.NaN;
        }
        final int sizeBytes = ruling.evidence().orElseThrow().sizeBytes();
        final OptionalDouble most = rows.stream()
                .filter(e -> e.meets()
                        && e.sizeBytes() == sizeBytes
                        && (e.link() == LinkMatch.SAME || e.link() == LinkMatch.WORSE))
                .mapToDouble(Evidence::ratePerSecond)
                .filter(rate -> !Double.isNaN(rate))
                .max();
        return most.orElse(Double.NaN) / needs.ratePerSecond().getAsDouble() - 1;
    }

    /** Rows over a link pin a TCP; where there are such, the host's own TCP without a link is no candidate beside them. */
    private Set<String> variants(final List<Evidence> rows) {
        final Set<String> all = rows.stream()
                .filter(e -> e.link() == LinkMatch.SAME || e.link() == LinkMatch.WORSE)
                .map(e -> variant(e.row()))
                .collect(Collectors.toCollection(TreeSet::new));
        if (!needs.isImpaired()) {
            all.removeIf(variant -> !variant.isEmpty());
        }
        return all.isEmpty() ? Set.of("") : all;
    }

    private static String variant(final RowKey row) {
        final String congestion = row.params().getOrDefault("congestion", HOST);
        final String floor = row.params().getOrDefault("rtoMin", HOST);
        return ((congestion.equals(HOST) ? "" : congestion) + (floor.equals(HOST) ? "" : ' ' + floor)).strip();
    }

    private static int moreFirst(final Double one, final Double other) {
        return Double.compare(key(other), key(one));
    }

    /** What has no such figure comes last. */
    private static double key(final double share) {
        return Double.isNaN(share) ? Double.NEGATIVE_INFINITY : share;
    }

    private record Known(String startedAt, TransportEntry entry) {}

    /** Tells machines apart, by their processor and how many there are of it. Stateless. */
    public static final class Machines {
        private static final Path CPU_FACTS = Path.of("/proc/cpuinfo");

        private Machines() {}

        /** {@return the processor of this machine as a manifest writes it; empty where the system does not tell} */
        public static Optional<String> here() {
            try {
                return Files.readAllLines(CPU_FACTS, StandardCharsets.UTF_8).stream()
                        .filter(line -> line.startsWith("model name") && line.indexOf(':') > 0)
                        .map(line -> line.substring(line.indexOf(':') + 1).strip() + ", "
                                + Runtime.getRuntime().availableProcessors() + " processors")
                        .findFirst();
            } catch (final IOException ignored) {
                // Not every system has this file, and none has to.
                return Optional.empty();
            }
        }

        /**
         * {@return the machine of a run, in the same form}
         *
         * @param manifest of the run.
         */
        public static String text(final Manifest manifest) {
            return manifest.host().getOrDefault("cpuModel", "unknown") + ", "
                    + manifest.host().getOrDefault("availableProcessors", "?") + " processors";
        }
    }

    /** Writes the command that measures what was asked, in the words of {@code fizeau run}. Immutable. */
    static final class NextRun {
        private static final int ROUNDS = 6;
        /** Where forks disagreed, more of them tell how often. */
        private static final int MORE_ROUNDS = 12;
        /** A percentile is told from ten messages beyond it on, in as many episodes; twice as many allow for some that come together. */
        private static final double MESSAGES_BEYOND = 20;
        /** Where that did not do: messages that a loss hits come in bunches. */
        private static final int LONGER = 4;
        /** One at a time without a link: a round trip is shorter than this as a rule. */
        private static final double CLOSED_NS = 100_000;

        /** What the open loops have, without a link and over one; a message that takes longer counts as lost. */
        private static final double DEADLINE_NS = 1e9;

        private static final double DEADLINE_OVER_LINK_NS = 10e9;
        private static final double NS_PER_SECOND = 1e9;

        private final Requirements needs;
        private final List<String> plugins;

        NextRun(final Requirements needs, final Collection<String> plugins) {
            this.needs = needs;
            this.plugins = List.copyOf(plugins);
        }

        /** The command for all of which it cannot be told; empty if there are none. */
        String command(final List<Candidate> candidates) {
            final List<Candidate> open = candidates.stream()
                    .filter(candidate -> candidate.verdict() == ChoiceVerdict.CANNOT_TELL)
                    .toList();
            final List<String> specs =
                    open.stream().map(Candidate::spec).distinct().sorted().toList();
            if (specs.isEmpty()) {
                return "";
            }
            final boolean isRepeated = open.stream()
                    .anyMatch(candidate -> candidate.why().startsWith("straddles")
                            || candidate.why().startsWith("the rate was held in"));
            final StringJoiner words = new StringJoiner(" ").add("./fizeau run");
            plugins.forEach(plugin -> words.add("--plugin " + quoted(plugin)));
            words.add("--transports " + quoted(String.join(",", specs)));
            words.add("--sizes " + needs.sizeBytes());
            final boolean isOpenLoop = needs.ratePerSecond().isPresent();
            words.add("--suites " + suite(isOpenLoop));
            if (isOpenLoop) {
                final double rate = needs.ratePerSecond().getAsDouble();
                words.add("--rates "
                        + BigDecimal.valueOf(rate).stripTrailingZeros().toPlainString());
            }
            if (needs.isImpaired()) {
                words.add("--impair " + impairment());
            }
            words.add("--rounds " + (isRepeated ? MORE_ROUNDS : ROUNDS));
            final boolean isLonger =
                    open.stream().anyMatch(candidate -> candidate.why().startsWith("too few messages"));
            final String jmh = jmh(isOpenLoop, isLonger ? LONGER : 1);
            return words + (jmh.isEmpty() ? "" : " -- " + jmh);
        }

        private String suite(final boolean isOpenLoop) {
            if (needs.isImpaired()) {
                return isOpenLoop ? "LossRecoveryBenchmark.offered" : "LossRecoveryBenchmark.closed";
            }
            return isOpenLoop ? "openloop" : "roundtrip";
        }

        private String jmh(final boolean isOpenLoop, final int times) {
            final double rate = isOpenLoop
                    ? needs.ratePerSecond().getAsDouble()
                    : NS_PER_SECOND / Math.max(CLOSED_NS, needs.rttNs());
            final double seconds = needs.limits().stream()
                    .filter(limit -> limit.beyond() > 0)
                    .mapToDouble(limit -> times * MESSAGES_BEYOND / limit.beyond() / rate)
                    .max()
                    .orElse(0);
            final String duration = seconds > 1 ? "-r " + (long) Math.ceil(seconds - 1e-6) + "s" : "";
            final double longestNs =
                    needs.limits().stream().mapToDouble(Limit::limitNs).max().orElse(0);
            final boolean isLate =
                    isOpenLoop && longestNs >= (needs.isImpaired() ? DEADLINE_OVER_LINK_NS : DEADLINE_NS);
            return Document.joined(
                    " ",
                    duration,
                    isLate ? "-p deadline=" + (long) Math.ceil(2 * longestNs / NS_PER_SECOND) + "s" : "");
        }

        /** Half of the round trip each way. */
        private String impairment() {
            final List<String> parts = new ArrayList<>();
            if (needs.loss() > 0) {
                parts.add("loss="
                        + BigDecimal.valueOf(needs.loss())
                                .movePointRight(2)
                                .setScale(4, RoundingMode.HALF_UP)
                                .stripTrailingZeros()
                                .toPlainString()
                        + '%');
            }
            if (needs.rttNs() > 0) {
                final long ns = Math.round(needs.rttNs() / 2);
                parts.add("delay="
                        + (ns % 1_000_000 == 0
                                ? ns / 1_000_000 + "ms"
                                : ns % 1_000 == 0 ? ns / 1_000 + "us" : ns + "ns"));
            }
            return String.join(":", parts);
        }

        /** For a shell. */
        private static String quoted(final String text) {
            return text.matches("[\\w@%+=:,./-]+") ? text : '\'' + text.replace("'", "'\\''") + '\'';
        }
    }
}
