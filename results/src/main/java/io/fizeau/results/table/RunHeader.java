package io.fizeau.results.table;

import io.fizeau.results.document.Document;
import io.fizeau.results.document.Document.Fact;
import io.fizeau.results.document.Figures;
import io.fizeau.results.metric.ForkMetrics;
import io.fizeau.results.metric.StallMetrics;
import io.fizeau.results.run.ForkResult;
import io.fizeau.results.run.Manifest;
import io.fizeau.results.run.Run;
import io.fizeau.results.run.Slices;
import io.fizeau.results.run.Variant;
import io.fizeau.results.suite.Suite;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.DoubleStream;
import java.util.stream.Stream;

/** What stands above the table: which run, which machine, what the machine itself costs, what could be told apart. */
final class RunHeader {
    private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm:ss 'UTC'", Locale.ROOT)
            .withZone(ZoneOffset.UTC);

    /** Cross-core traffic of a quiet guest varies by up to 1.5; beyond it the machine is in another state. */
    private static final double STATE_FACTOR = 1.5;

    private static final String NETWORK = "network.";
    private static final double MOVED = 2;
    /** One fork in so many may be an outlier at either end. */
    private static final int FEW_FORKS = 10;

    private final Run run;
    private final Manifest manifest;

    RunHeader(final Run run) {
        this.run = run;
        this.manifest = run.manifest();
    }

    /** The run in one line. */
    String title() {
        final String label = manifest.label().isEmpty() ? "(no label)" : manifest.label();
        if (!run.hasManifest()) {
            return incomplete(manifest.incompleteReason()) + label + ": JMH results without a manifest";
        }
        final Manifest.Rounds rounds = manifest.rounds();
        final String ofRounds = rounds.finished() + " of " + Figures.counted(rounds.planned(), "round");
        final String reason = manifest.incompleteReason();
        return incomplete((reason.isEmpty() ? "" : reason + ", ") + ofRounds)
                + label + ": "
                + Document.joined(
                        ", ",
                        manifest.topology().isEmpty() ? "topology unknown" : manifest.topology(),
                        manifest.profile().isEmpty() ? "" : "profile " + manifest.profile(),
                        manifest.complete() ? "complete, " + measuredRounds() : "");
    }

    /** Counts the actual forks, because a profile runs some suites in only a part of its rounds. */
    private String measuredRounds() {
        final Map<String, Integer> forksBySuite = new TreeMap<>();
        run.rows()
                .forEach(row -> forksBySuite.merge(
                        run.suite(row.key()).map(Suite::label).orElse(row.key().simpleName()),
                        row.forks().size(),
                        Math::max));
        final int max = forksBySuite.values().stream().reduce(0, Math::max);
        final String fewer = forksBySuite.entrySet().stream()
                .filter(suite -> suite.getValue() < max)
                .map(suite -> suite.getKey() + ": " + suite.getValue())
                .collect(Collectors.joining(", "));
        return Figures.counted(max, "round") + (fewer.isEmpty() ? "" : " (" + fewer + ')');
    }

    /** Stands before everything else: nobody should take the rest for a whole run. */
    private String incomplete(final String why) {
        return manifest.complete() ? "" : "*** INCOMPLETE: " + why + " *** ";
    }

    /** What is known of the run, the machine and the precision. */
    List<Fact> facts() {
        return Stream.of(
                        new Fact("when", Document.joined("; ", when(), build())),
                        new Fact("machine", machine()),
                        new Fact("network", network()),
                        new Fact("stalls", Document.joined("; ", stalls(), distance())),
                        new Fact("probes", noiseFloor()))
                .filter(fact -> !fact.text().isEmpty())
                .toList();
    }

    private String when() {
        try {
            final Instant started = Instant.parse(manifest.startedAt());
            final String text = TIME.format(started);
            if (manifest.endedAt().isEmpty()) {
                return text;
            }
            final long seconds =
                    Duration.between(started, Instant.parse(manifest.endedAt())).toSeconds();
            return text + ", " + (seconds < 180 ? seconds + " s" : (seconds + 30) / 60 + " min");
        } catch (final DateTimeException ignored) {
            return manifest.startedAt();
        }
    }

    private String build() {
        final String version = known(manifest.build(), "version");
        final String commit = known(manifest.build(), "gitCommit");
        final String modified = known(manifest.build(), "gitDirty").equals("true") ? " (modified)" : "";
        return Document.joined(
                ", ",
                version.isEmpty() ? "" : "fizeau " + version,
                commit.isEmpty() ? "" : "commit " + commit.substring(0, Math.min(10, commit.length())) + modified);
    }

    String machine() {
        final String processors = known(manifest.host(), "availableProcessors");
        final String kernel = known(manifest.host(), "kernel").replaceFirst("^Linux version (\\S+).*$", "Linux $1");
        final String ofManifest = Stream.concat(
                        Stream.of(manifest.jvm()),
                        manifest.comparison().variants().stream().map(Variant::jvm))
                .map(jvm -> known(jvm, "javaVersion"))
                .filter(version -> !version.isEmpty())
                .distinct()
                .collect(Collectors.joining(" and "));
        final String jdk = ofManifest.isEmpty()
                ? run.rows().stream()
                        .flatMap(row -> row.forks().stream())
                        .flatMap(fork -> fork.result().stream())
                        .map(result -> result.jdkVersion())
                        .filter(version -> !version.isEmpty())
                        .distinct()
                        .collect(Collectors.joining(" and "))
                : ofManifest;
        return Document.joined(
                ", ",
                known(manifest.host(), "cpuModel"),
                processors.isEmpty() ? "" : processors + (processors.equals("1") ? " CPU" : " CPUs"),
                kernel.lines().findFirst().orElse(""),
                jdk.isEmpty() ? "" : "JDK " + jdk);
    }

    /** What the wire costs, and what is at its ends; empty if all was on one host. */
    String network() {
        final Manifest.Probes probes = manifest.probes();
        final String hosts = probes.notes().entrySet().stream()
                .filter(note -> note.getKey().startsWith(NETWORK))
                .map(note -> note.getKey().substring(NETWORK.length()) + ' ' + note.getValue())
                .collect(Collectors.joining("; "));
        final String connect = Double.isNaN(probes.connectNsBefore())
                ? probes.notes().getOrDefault("connectNsBefore", "")
                : "a TCP connect, which is a round trip of the kernels, takes "
                        + Figures.duration(probes.connectNsBefore())
                        + (Double.isNaN(probes.connectNsAfter())
                                ? ""
                                : " before and " + Figures.duration(probes.connectNsAfter()) + " after");
        return Document.joined("; ", connect, hosts);
    }

    /** Returns the mean stalled fraction and the longest stall, or an empty string if no fork recorded stalls. */
    String stalls() {
        final List<ForkResult> forks =
                run.rows().stream().flatMap(row -> row.okForks().stream()).toList();
        final double fraction = forks.stream()
                .mapToDouble(StallMetrics::fraction)
                .filter(Double::isFinite)
                .average()
                .orElse(Double.NaN);
        final double maxNs = ForkMetrics.over(forks, StallMetrics::maxNs).max();
        return Double.isNaN(fraction)
                ? ""
                : "host stalls: " + Figures.percent(fraction) + " of run time"
                        + (Double.isNaN(maxNs) ? "" : " (max " + Figures.duration(maxNs) + ')');
    }

    /** Whether the hypervisor moved the processors of both ends, which changes how long every message takes between them. */
    String distance() {
        final double[] apartNs = run.rows().stream()
                .flatMap(row -> row.okForks().stream())
                .flatMapToDouble(fork -> DoubleStream.concat(
                        Stream.of(fork.note("processorsApartNs"))
                                .filter(text -> text.matches("\\d{1,9}"))
                                .mapToDouble(Double::parseDouble),
                        DoubleStream.of(Slices.values(fork, Slices.CORE_TO_CORE))
                                .filter(ns -> ns > 0)))
                .sorted()
                .toArray();
        if (apartNs.length < FEW_FORKS) {
            return "";
        }
        final double nearNs = apartNs[apartNs.length / FEW_FORKS];
        final double farNs = apartNs[apartNs.length - 1 - apartNs.length / FEW_FORKS];
        return farNs < MOVED * nearNs
                ? ""
                : "core-to-core latency varied from " + Figures.duration(nearNs) + " to " + Figures.duration(farNs)
                        + ", which affects sub-microsecond results";
    }

    static String known(final Map<String, String> facts, final String name) {
        final String value = facts.getOrDefault(name, "").strip();
        return value.startsWith("unavailable") ? "" : value;
    }

    private String noiseFloor() {
        final String probes = Document.joined("; ", clock(), unixSocket());
        return probes.isEmpty() ? "" : "noise floor: " + probes;
    }

    private String clock() {
        final Manifest.Probes probes = manifest.probes();
        if (Double.isNaN(probes.clockCostNs())) {
            return "";
        }
        return "clock " + Figures.duration(probes.clockCostNs()) + " per call"
                + (Double.isNaN(probes.clockTickNs()) ? "" : ", resolution " + tick(probes.clockTickNs()));
    }

    private static String tick(final double ns) {
        return ns == Math.rint(ns) && ns < 1000 ? Math.round(ns) + " ns" : Figures.duration(ns);
    }

    private String unixSocket() {
        final double before = manifest.probes().unixSocketRttNsBefore();
        final double after = manifest.probes().unixSocketRttNsAfter();
        if (Double.isNaN(before) && Double.isNaN(after)) {
            final String why = manifest.probes().notes().getOrDefault("unixSocketRttNsBefore", "");
            return why.isEmpty() ? "" : "Unix socket not probed: " + why;
        }
        final double change = Math.max(before / after, after / before);
        return "Unix socket " + Figures.duration(before) + " before, " + Figures.duration(after) + " after"
                + (change > STATE_FACTOR ? " (the machine changed in between)" : "");
    }
}
