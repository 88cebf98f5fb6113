package io.fizeau.results.choose;

import io.fizeau.results.choose.Assessment.Reason;
import io.fizeau.results.choose.Requirements.Limit;
import io.fizeau.results.document.Fields;
import io.fizeau.results.run.Network;
import io.fizeau.results.run.Run;
import io.fizeau.results.run.Variant;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Builds the command lines that measure the undecided candidates in the required scenario. */
record NextRun(Requirements needs, Network network) {
    private static final int ROUNDS = 6;
    private static final int ROUNDS_IF_FORKS_DISAGREE = 12;

    /** A percentile needs ten independent samples beyond it. Twice as many allow for correlation. */
    private static final double SAMPLES_BEYOND = 20;
    /** The factor for the measurement time if the samples were still too few, as with losses in bursts. */
    private static final int LONGER = 4;
    /** An upper estimate of a round trip without an emulated link. */
    private static final double ROUND_TRIP_NS = 100_000;

    /** The default deadlines of the open-loop benchmarks. A slower message counts as lost. */
    private static final double DEADLINE_NS = 1e9;

    private static final double IMPAIRED_DEADLINE_NS = 10e9;
    private static final double NS_PER_SECOND = 1e9;

    private static final String FILE = "fizeau-next.yaml";
    private static final String PLUGIN = "--plugin";

    /** Returns the plug-ins on the command line of a run. */
    static List<String> plugins(final Run run) {
        final List<String> words = run.manifest().commandLine();
        final List<String> plugins = new ArrayList<>();
        for (int i = 0; i < words.size(); i++) {
            if (i > 0 && words.get(i - 1).equals(PLUGIN)) {
                plugins.add(words.get(i));
            } else if (words.get(i).startsWith(PLUGIN + '=')) {
                plugins.add(words.get(i).substring(PLUGIN.length() + 1));
            }
        }
        return plugins;
    }

    /** Returns no command if all candidates are decided, or if the user started the server. */
    List<String> commands(final List<Candidate> candidates) {
        if (!network.isLoopback() && network.hosts().isEmpty()) {
            return List.of();
        }
        final Map<String, List<Candidate>> byStart = candidates.stream()
                .filter(candidate -> candidate.verdict() == Assessment.Verdict.UNKNOWN)
                .collect(Collectors.groupingBy(
                        candidate -> start(candidate.subject()), LinkedHashMap::new, Collectors.toList()));
        return byStart.entrySet().stream()
                .map(group -> group.getKey() + ' ' + options(group.getValue()))
                .toList();
    }

    /** Only a file can declare a variant. The run's own file may have keys that conflict with the required scenario. */
    private static String start(final Candidate.Subject subject) {
        if (subject.variant().isEmpty()) {
            final String jvmArgs =
                    subject.jvmArgs().isEmpty() ? "" : " --jvm-args=" + quoted(String.join(" ", subject.jvmArgs()));
            return subject.plugins().stream()
                    .map(plugin -> ' ' + PLUGIN + ' ' + quoted(plugin))
                    .collect(Collectors.joining("", "./fizeau run", jvmArgs));
        }
        final Variant variant = subject.variant().get();
        final Map<String, Object> keys = new LinkedHashMap<>();
        keys.put("build", variant.against());
        keys.put("plugin", variant.plugins());
        keys.put("java", variant.java());
        keys.put("jvmArgs", variant.jvmArgs());
        keys.values().removeAll(List.of("", List.of()));
        final Fields experiment = new Fields().with("variants", Map.of(variant.name(), keys));
        return "printf %s " + quoted(experiment.toString()) + " > " + FILE + " && ./fizeau run " + FILE;
    }

    private String options(final List<Candidate> undecided) {
        final List<String> words = new ArrayList<>(List.of("--transports"));
        words.add(undecided.stream()
                .map(candidate -> candidate.subject().transport().spec())
                .distinct()
                .sorted()
                .collect(Collectors.joining(",")));
        words.addAll(List.of("--sizes", Integer.toString(needs.sizeBytes()), "--suites", suite()));
        needs.ratePerSecond().ifPresent(rate -> words.addAll(List.of("--rates", plain(rate))));
        if (needs.isImpaired()) {
            words.addAll(List.of("--impair", impairment()));
        }
        if (!network.isLoopback()) {
            words.addAll(List.of("--hosts", network.toString()));
        }
        words.add("--rounds");
        words.add(Integer.toString(has(undecided, Reason.FORKS_DISAGREE) ? ROUNDS_IF_FORKS_DISAGREE : ROUNDS));
        final List<String> jmh = jmhOptions(has(undecided, Reason.UNCERTAIN) ? LONGER : 1);
        if (!jmh.isEmpty()) {
            words.add("--");
            words.addAll(jmh);
        }
        return words.stream().map(NextRun::quoted).collect(Collectors.joining(" "));
    }

    private static boolean has(final List<Candidate> candidates, final Reason reason) {
        return candidates.stream().anyMatch(candidate -> candidate.assessment().reason() == reason);
    }

    private String suite() {
        if (needs.ratePerSecond().isPresent()) {
            return needs.isImpaired() ? "LossRecoveryBenchmark.offered" : "openloop";
        }
        return needs.isImpaired() ? "LossRecoveryBenchmark.closed" : "roundtrip";
    }

    private List<String> jmhOptions(final int factor) {
        final double rate = needs.ratePerSecond().orElse(NS_PER_SECOND / Math.max(ROUND_TRIP_NS, needs.rttNs()));
        final List<Limit> limits =
                needs.limits().stream().filter(Limit::isPercentile).toList();
        final double seconds = limits.stream()
                .filter(limit -> limit.tailFraction() > 0)
                .mapToDouble(limit -> factor * SAMPLES_BEYOND / limit.tailFraction() / rate)
                .max()
                .orElse(0);
        final double maxLimitNs =
                limits.stream().mapToDouble(Limit::limitNs).max().orElse(0);
        final List<String> options = new ArrayList<>();
        if (seconds > 1) {
            options.addAll(List.of("-r", (long) Math.ceil(seconds - 1e-6) + "s"));
        }
        if (needs.ratePerSecond().isPresent()
                && maxLimitNs >= (needs.isImpaired() ? IMPAIRED_DEADLINE_NS : DEADLINE_NS)) {
            options.addAll(List.of("-p", "deadline=" + (long) Math.ceil(2 * maxLimitNs / NS_PER_SECOND) + "s"));
        }
        return options;
    }

    /** The link delays each direction by half of the RTT. */
    private String impairment() {
        final List<String> settings = new ArrayList<>();
        if (needs.loss() > 0) {
            settings.add("loss=" + plain(100 * needs.loss()) + '%');
        }
        if (needs.rttNs() > 0) {
            final long ns = Math.round(needs.rttNs() / 2);
            settings.add("delay="
                    + (ns % 1_000_000 == 0 ? ns / 1_000_000 + "ms" : ns % 1_000 == 0 ? ns / 1_000 + "us" : ns + "ns"));
        }
        return String.join(":", settings);
    }

    private static String plain(final double value) {
        return BigDecimal.valueOf(value)
                .setScale(4, RoundingMode.HALF_UP)
                .stripTrailingZeros()
                .toPlainString();
    }

    private static String quoted(final String word) {
        return word.matches("[\\w@%+=:,./-]+") ? word : '\'' + word.replace("'", "'\\''") + '\'';
    }
}
