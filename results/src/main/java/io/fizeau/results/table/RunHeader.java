package io.fizeau.results.table;

import io.fizeau.results.diagnosis.HostStalls;
import io.fizeau.results.document.LabeledText;
import io.fizeau.results.document.NumberFormats;
import io.fizeau.results.document.Phrases;
import io.fizeau.results.metric.ForkMetrics;
import io.fizeau.results.metric.RecordedStalls;
import io.fizeau.results.run.ForkResult;
import io.fizeau.results.run.ForkSide;
import io.fizeau.results.run.HostDescription;
import io.fizeau.results.run.JmhResult;
import io.fizeau.results.run.Manifest;
import io.fizeau.results.run.ManifestHost;
import io.fizeau.results.run.Notes;
import io.fizeau.results.run.ProjectCommit;
import io.fizeau.results.run.RoundCounts;
import io.fizeau.results.run.Row;
import io.fizeau.results.run.Run;
import io.fizeau.results.run.Variant;
import io.fizeau.results.suite.SuiteDescriptor;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The header of a run's output: title, time, host, network and stalls. */
final class RunHeader {
    private static final DateTimeFormatter TIMESTAMP_FORMAT = DateTimeFormatter.ofPattern(
                    "yyyy-MM-dd HH:mm:ss 'UTC'", Locale.ROOT)
            .withZone(ZoneOffset.UTC);

    private static final String NOT_PINNED = "not pinned";

    private final Run run;
    private final Manifest manifest;

    RunHeader(final Run run) {
        this.run = run;
        this.manifest = run.manifest();
    }

    /** Returns the first line of the default output: the machine, the JVM, the network and the duration. */
    String headline() {
        return environment() + '.' + (duration().isEmpty() ? "" : ' ' + duration() + '.');
    }

    /** Returns the machine, the JVM and the network, and says if the run is incomplete. */
    String environment() {
        if (!run.hasManifest()) {
            return incompletePrefix(manifest.incompleteReason()) + Phrases.joinNonEmpty(", ", "JMH results", jdks());
        }
        final HostDescription host = HostDescription.of(manifest.host());
        final String cpus = Phrases.joinNonEmpty(
                " ",
                host.cpuCount().isEmpty() ? "" : "on " + host.cpuCount(),
                host.cpu().isEmpty() ? "" : '(' + host.cpu() + ')');
        final String jvm = JvmSummary.sharedText(run);
        final RoundCounts rounds = manifest.rounds();
        return incompletePrefix(Phrases.joinNonEmpty(
                        ", ", manifest.incompleteReason(), manifest.sweep().isPresent() ? "" : roundCounts(rounds)))
                + Phrases.joinNonEmpty(
                        ", ",
                        Phrases.joinNonEmpty(" ", "Fizeau", valueOrEmpty(manifest.build(), "version"), cpus),
                        jvm.isEmpty() || JvmSummary.variantsDiffer(run) ? jdks() : jvm,
                        manifest.isJarRun() ? "" : topology().toLowerCase(Locale.ROOT),
                        isUnpinned() ? "threads " + NOT_PINNED : "");
    }

    /** Returns whether the forks have reported their CPU affinity, and none has any, as on macOS. */
    private boolean isUnpinned() {
        return run.rows().stream()
                .flatMap(row -> row.successfulForks().stream())
                .filter(fork -> !fork.note(Notes.CPU.client()).isEmpty())
                .map(RunHeader::affinity)
                .collect(Collectors.toSet())
                .equals(Set.of(NOT_PINNED));
    }

    /** Returns what the forks' messages crossed: the hosts' own network, an emulated link, or both in turn. */
    String topology() {
        final String topology = run.rows().stream()
                .flatMap(row -> row.forks().stream())
                .map(fork -> !fork.note(Notes.LINK).isEmpty())
                .distinct()
                .sorted()
                .map(isEmulated -> isEmulated ? "EMULATED LINK" : manifest.topology())
                .collect(Collectors.joining(" and "));
        return topology.isEmpty() ? manifest.topology() : topology;
    }

    private String roundCounts(final RoundCounts rounds) {
        return rounds.finished() + " of " + NumberFormats.pluralize(rounds.planned(), "round")
                + (manifest.forks().stream().anyMatch(run.inFirstRounds(0)) ? " of the last suite" : "");
    }

    /** Returns the title of the full output. */
    String title() {
        final String label = manifest.label().isEmpty() ? "(no label)" : manifest.label();
        if (!run.hasManifest()) {
            return incompletePrefix(manifest.incompleteReason()) + label + ": JMH results without a manifest";
        }
        final RoundCounts rounds = manifest.rounds();
        final String roundCounts = roundCounts(rounds);
        final String reason = manifest.incompleteReason();
        return incompletePrefix((reason.isEmpty() ? "" : reason + ", ") + roundCounts)
                + label + ": "
                + Phrases.joinNonEmpty(
                        ", ",
                        topology().isEmpty() ? "topology unknown" : topology(),
                        manifest.preset().isEmpty() ? "" : "preset " + manifest.preset(),
                        manifest.complete() ? "complete, " + measuredRounds() : "");
    }

    /**
     * Describes the number of rounds from the actual fork counts, because a preset runs some suites in only some of
     * its rounds.
     */
    private String measuredRounds() {
        final Map<String, Integer> forksBySuite = new TreeMap<>();
        run.rows()
                .forEach(row -> forksBySuite.merge(
                        row.suite().map(SuiteDescriptor::label).orElse(row.key().simpleName()),
                        row.forks().size(),
                        Math::max));
        final int maxRounds = forksBySuite.values().stream().reduce(0, Math::max);
        final String suitesWithFewerRounds = forksBySuite.entrySet().stream()
                .filter(suite -> suite.getValue() < maxRounds)
                .map(suite -> suite.getKey() + ": " + suite.getValue())
                .collect(Collectors.joining(", "));
        return NumberFormats.pluralize(maxRounds, "round")
                + (suitesWithFewerRounds.isEmpty() ? "" : " (" + suitesWithFewerRounds + ')');
    }

    /** Returns the marker that precedes the title of an incomplete run. */
    private String incompletePrefix(final String reason) {
        return manifest.complete() ? "" : "*** INCOMPLETE: " + reason + " *** ";
    }

    /** Returns the non-empty header lines. */
    List<LabeledText> lines() {
        return Stream.of(
                        new LabeledText("when", Phrases.joinNonEmpty("; ", startAndDuration(), build())),
                        new LabeledText("machine", machine()),
                        new LabeledText("network", network()),
                        new LabeledText("path", path()),
                        new LabeledText("link", manifest.impairment().equals("none") ? "" : manifest.impairment()),
                        new LabeledText("threads", threads()),
                        new LabeledText("stalls", stalls()))
                .filter(line -> !line.text().isEmpty())
                .toList();
    }

    private String startAndDuration() {
        try {
            return Phrases.joinNonEmpty(", ", TIMESTAMP_FORMAT.format(Instant.parse(manifest.startedAt())), duration());
        } catch (final DateTimeException ignored) {
            return manifest.startedAt();
        }
    }

    private String duration() {
        try {
            return NumberFormats.estimate(
                    Duration.between(Instant.parse(manifest.startedAt()), Instant.parse(manifest.endedAt())));
        } catch (final DateTimeException stillRunning) {
            return "";
        }
    }

    private String build() {
        final String version = valueOrEmpty(manifest.build(), "version");
        final String commit = valueOrEmpty(manifest.build(), "gitCommit");
        final String modifiedSuffix = valueOrEmpty(manifest.build(), "gitDirty").equals("true") ? " (modified)" : "";
        return Phrases.joinNonEmpty(
                ", ",
                version.isEmpty() ? "" : "fizeau " + version,
                commit.isEmpty() ? "" : "commit " + shortHash(commit) + modifiedSuffix,
                manifest.project().map(RunHeader::describe).orElse(""));
    }

    private static String describe(final ProjectCommit project) {
        return "measuring commit " + shortHash(project.commit()) + " of "
                + project.date().split("T", -1)[0] + (project.dirty() ? " (modified)" : "");
    }

    private static String shortHash(final String commit) {
        return commit.substring(0, Math.min(10, commit.length()));
    }

    String machine() {
        final HostDescription host = HostDescription.of(manifest.host());
        return Phrases.joinNonEmpty(
                ", ", valueOrEmpty(manifest.host(), "cpuModel"), host.cpuCount(), host.kernel(), jdks());
    }

    private String jdks() {
        final Stream<String> declared = Stream.concat(
                        Stream.of(manifest.jvm()),
                        manifest.comparison().variants().stream().map(Variant::jvm))
                .map(jvm -> valueOrEmpty(jvm, "javaVersion"));
        final Stream<String> measured = forks().stream()
                .flatMap(fork -> fork.result().stream())
                .map(JmhResult::jdkVersion)
                .sorted();
        final String jdk = Stream.concat(declared, measured)
                .filter(version -> !version.isEmpty())
                .distinct()
                .collect(Collectors.joining(" and "));
        return jdk.isEmpty() ? "" : "JDK " + jdk;
    }

    /** Returns the hosts; empty for a single-host run. */
    String network() {
        return manifest.hosts().stream()
                .map(host -> host.role() + ' ' + host.name() + ' ' + host.address() + ", " + host.description())
                .collect(Collectors.joining("; "));
    }

    /** Returns the real path to the server, and how the run knew it; empty if it did not. */
    String path() {
        return manifest.networkPath()
                .map(path -> path.description() + (path.probed() ? " (probed)" : " (from --path)"))
                .orElse("");
    }

    /** Returns each CPU affinity that forks reported, with their wait strategies, and their suites if there are several. */
    private String threads() {
        final Map<String, Set<String>> waits = new TreeMap<>();
        final Map<String, Set<String>> suites = new TreeMap<>();
        for (final Row row : run.rows()) {
            for (final ForkResult fork : row.successfulForks()) {
                if (!fork.waitStrategy().isEmpty()) {
                    waits.computeIfAbsent(affinity(fork), any -> new TreeSet<>())
                            .add(fork.waitStrategy());
                    suites.computeIfAbsent(affinity(fork), any -> new TreeSet<>())
                            .add(row.suite()
                                    .map(SuiteDescriptor::label)
                                    .orElse(row.key().simpleName()));
                }
            }
        }
        return waits.entrySet().stream()
                .map(entry -> entry.getKey() + ", wait " + String.join(" or ", entry.getValue())
                        + (waits.size() > 1
                                ? " (" + String.join(", ", suites.getOrDefault(entry.getKey(), Set.of())) + ')'
                                : ""))
                .collect(Collectors.joining("; "));
    }

    private static String affinity(final ForkResult fork) {
        final String pinned = Stream.of(ForkSide.values())
                .filter(side -> fork.note(Notes.CPU.of(side)).matches("\\d+"))
                .map(side -> side.label() + " on CPU " + fork.note(Notes.CPU.of(side)))
                .collect(Collectors.joining(", "));
        return pinned.isEmpty() ? NOT_PINNED : pinned;
    }

    /** Returns a note if the hosts are not separate machines; otherwise empty. */
    String sharedKernel() {
        return manifest.hosts().stream().anyMatch(ManifestHost::sharesKernel)
                ? "The hosts share one kernel, as two containers on a node do, so they compete for its CPUs, and their path may lack a NIC."
                : "";
    }

    /** Returns the mean fraction of time for which the host stalled the forks; NaN if none recorded stalls. */
    double stalledFraction() {
        return mean(HostStalls::fraction);
    }

    private double mean(final ToDoubleFunction<ForkResult> metric) {
        return forks().stream()
                .mapToDouble(metric)
                .filter(Double::isFinite)
                .average()
                .orElse(Double.NaN);
    }

    private List<ForkResult> forks() {
        return run.rows().stream()
                .flatMap(row -> row.successfulForks().stream())
                .toList();
    }

    /** Returns the mean stalled fraction and the longest stall, or an empty string if no fork recorded stalls. */
    String stalls() {
        final double fraction = stalledFraction();
        final double ownFraction = mean(RecordedStalls::fraction) - fraction;
        final double maxNs =
                ForkMetrics.summarize(forks(), RecordedStalls::maxStallNs).max();
        return Double.isNaN(fraction)
                ? ""
                : "host stalls: " + NumberFormats.percent(fraction) + " of run time"
                        + (ownFraction > 0 ? ", the JVMs' own threads: " + NumberFormats.percent(ownFraction) : "")
                        + (Double.isNaN(maxNs) ? "" : "; longest: " + NumberFormats.duration(maxNs));
    }

    static String valueOrEmpty(final Map<String, String> metadata, final String name) {
        final String value = metadata.getOrDefault(name, "").strip();
        return value.startsWith("unavailable") ? "" : value;
    }
}
