package io.fizeau.results.choose;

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
record NextRunPlanner(Requirements requirements, Network network) {
    private static final int ROUNDS = 6;
    private static final int ROUNDS_IF_FORKS_DISAGREE = 12;

    /**
     * The number of samples required above a percentile. Ten independent samples are needed; twice as many allow for
     * correlation.
     */
    private static final double TAIL_SAMPLES = 20;
    /** The factor for the measurement time if the samples were still too few, as with losses in bursts. */
    private static final int DURATION_FACTOR = 4;
    /** An upper estimate of a round trip without an emulated link. */
    private static final double ROUND_TRIP_NS = 100_000;

    /** The default deadlines of the open-loop benchmarks. A slower message counts as lost. */
    private static final double DEADLINE_NS = 1e9;

    private static final double IMPAIRED_DEADLINE_NS = 10e9;
    private static final double NS_PER_SECOND = 1e9;

    private static final String EXPERIMENT_FILE = "fizeau-next.yaml";
    private static final String PLUGIN_OPTION = "--plugin";

    /** Returns the plug-ins on the command line of a run. */
    static List<String> plugins(final Run run) {
        final List<String> arguments = run.manifest().commandLine();
        final List<String> plugins = new ArrayList<>();
        for (int i = 0; i < arguments.size(); i++) {
            if (i > 0 && arguments.get(i - 1).equals(PLUGIN_OPTION)) {
                plugins.add(arguments.get(i));
            } else if (arguments.get(i).startsWith(PLUGIN_OPTION + '=')) {
                plugins.add(arguments.get(i).substring(PLUGIN_OPTION.length() + 1));
            }
        }
        return plugins;
    }

    /**
     * Returns the commands. The list is empty if all candidates are decided, or if the runs used a server that the user
     * started.
     */
    List<String> commands(final List<TransportCandidate> candidates) {
        if (!network.isLoopback() && network.hosts().isEmpty()) {
            return List.of();
        }
        final Map<String, List<TransportCandidate>> byPrefix = candidates.stream()
                .filter(candidate -> candidate.verdict() == AssessmentVerdict.UNKNOWN)
                .collect(Collectors.groupingBy(
                        candidate -> commandPrefix(candidate.subject()), LinkedHashMap::new, Collectors.toList()));
        return byPrefix.entrySet().stream()
                .map(group -> group.getKey() + ' ' + options(group.getValue()))
                .toList();
    }

    /**
     * Returns the start of the command, which selects the subject's variant. Only an experiment file can declare a
     * variant. A new file is written, because the original run's file may have keys that conflict with the required
     * scenario.
     */
    private static String commandPrefix(final TransportVariant subject) {
        if (subject.variant().isEmpty()) {
            final String jvmArgs =
                    subject.jvmArgs().isEmpty() ? "" : " --jvm-args=" + shellQuote(String.join(" ", subject.jvmArgs()));
            return subject.plugins().stream()
                    .map(plugin -> ' ' + PLUGIN_OPTION + ' ' + shellQuote(plugin))
                    .collect(Collectors.joining("", "./fizeau run", jvmArgs));
        }
        final Variant variant = subject.variant().get();
        final Map<String, Object> variantFields = new LinkedHashMap<>();
        variantFields.put("build", variant.against());
        variantFields.put("plugin", variant.plugins());
        variantFields.put("java", variant.java());
        variantFields.put("jvmArgs", variant.jvmArgs());
        variantFields.values().removeAll(List.of("", List.of()));
        final Fields experiment = new Fields().with("variants", Map.of(variant.name(), variantFields));
        return "printf %s " + shellQuote(experiment.toString()) + " > " + EXPERIMENT_FILE + " && ./fizeau run "
                + EXPERIMENT_FILE;
    }

    private String options(final List<TransportCandidate> undecided) {
        final List<String> arguments = new ArrayList<>(List.of("--transports"));
        arguments.add(undecided.stream()
                .map(candidate -> candidate.subject().transport().spec())
                .distinct()
                .sorted()
                .collect(Collectors.joining(",")));
        arguments.addAll(List.of("--sizes", Integer.toString(requirements.sizeBytes()), "--suites", suite()));
        requirements.ratePerSecond().ifPresent(rate -> arguments.addAll(List.of("--rates", formatDecimal(rate))));
        if (requirements.isImpaired()) {
            arguments.addAll(List.of("--impair", impairment()));
        }
        if (!network.isLoopback()) {
            arguments.addAll(List.of("--hosts", network.toString()));
        }
        arguments.add("--rounds");
        arguments.add(Integer.toString(
                hasReason(undecided, AssessmentReason.FORKS_DISAGREE) ? ROUNDS_IF_FORKS_DISAGREE : ROUNDS));
        final List<String> jmhArguments =
                jmhOptions(hasReason(undecided, AssessmentReason.UNCERTAIN) ? DURATION_FACTOR : 1);
        if (!jmhArguments.isEmpty()) {
            arguments.add("--");
            arguments.addAll(jmhArguments);
        }
        return arguments.stream().map(NextRunPlanner::shellQuote).collect(Collectors.joining(" "));
    }

    private static boolean hasReason(final List<TransportCandidate> candidates, final AssessmentReason reason) {
        return candidates.stream().anyMatch(candidate -> candidate.assessment().reason() == reason);
    }

    private String suite() {
        if (requirements.ratePerSecond().isPresent()) {
            return requirements.isImpaired() ? "LossRecoveryBenchmark.offered" : "openloop";
        }
        return requirements.isImpaired() ? "LossRecoveryBenchmark.closed" : "roundtrip";
    }

    private List<String> jmhOptions(final int durationFactor) {
        final double rate =
                requirements.ratePerSecond().orElse(NS_PER_SECOND / Math.max(ROUND_TRIP_NS, requirements.rttNs()));
        final List<MetricLimit> limits =
                requirements.limits().stream().filter(MetricLimit::isPercentile).toList();
        final double seconds = limits.stream()
                .filter(limit -> limit.tailFraction() > 0)
                .mapToDouble(limit -> durationFactor * TAIL_SAMPLES / limit.tailFraction() / rate)
                .max()
                .orElse(0);
        final double maxLimitNs =
                limits.stream().mapToDouble(MetricLimit::limitNs).max().orElse(0);
        final List<String> options = new ArrayList<>();
        if (seconds > 1) {
            options.addAll(List.of("-r", (long) Math.ceil(seconds - 1e-6) + "s"));
        }
        if (requirements.ratePerSecond().isPresent()
                && maxLimitNs >= (requirements.isImpaired() ? IMPAIRED_DEADLINE_NS : DEADLINE_NS)) {
            options.addAll(List.of("-p", "deadline=" + (long) Math.ceil(2 * maxLimitNs / NS_PER_SECOND) + "s"));
        }
        return options;
    }

    /** Returns the impairment for the required loss and RTT. The link delays each direction by half of the RTT. */
    private String impairment() {
        final List<String> settings = new ArrayList<>();
        if (requirements.lossFraction() > 0) {
            settings.add("loss=" + formatDecimal(100 * requirements.lossFraction()) + '%');
        }
        if (requirements.rttNs() > 0) {
            final long delayNs = Math.round(requirements.rttNs() / 2);
            settings.add("delay="
                    + (delayNs % 1_000_000 == 0
                            ? delayNs / 1_000_000 + "ms"
                            : delayNs % 1_000 == 0 ? delayNs / 1_000 + "us" : delayNs + "ns"));
        }
        return String.join(":", settings);
    }

    private static String formatDecimal(final double value) {
        return BigDecimal.valueOf(value)
                .setScale(4, RoundingMode.HALF_UP)
                .stripTrailingZeros()
                .toPlainString();
    }

    private static String shellQuote(final String argument) {
        return argument.matches("[\\w@%+=:,./-]+") ? argument : '\'' + argument.replace("'", "'\\''") + '\'';
    }
}
