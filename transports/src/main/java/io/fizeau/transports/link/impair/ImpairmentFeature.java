package io.fizeau.transports.link.impair;

import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What an impairment can ask of a link. Emulators and suites list those that they support, so they reject a new one. */
public enum ImpairmentFeature {
    /** Loss by packet index. */
    LOSS("loss", "burst", "gilbert", "drops"),
    /** Bursts of loss that last for a time. */
    TIMED_BURSTS("timed bursts"),
    /** Scheduled outages. */
    BLACKOUT("blackout"),
    /** Delay, also between the nodes of a cluster, and its jitter. */
    DELAY("delay", "jitter", "pairs"),
    /** Reordering. */
    REORDERING("reorder", "distance", "hold"),
    /** Duplication. */
    DUPLICATION("duplicate"),
    /** Corruption. */
    CORRUPTION("corrupt"),
    /** A constant rate with a drop-tail queue. */
    RATE("rate", "queue"),
    /** Steps of the rate, or a capacity trace. */
    CHANGING_RATE("a changing rate"),
    /** Active queue management. */
    AQM("aqm", "target", "interval"),
    /** A token bucket in place of the queue. */
    POLICER("police");

    @SuppressWarnings("ImmutableEnumChecker") // the list is immutable
    private final List<String> names;

    ImpairmentFeature(final String... names) {
        this.names = List.of(names);
    }

    /** Returns a new set with the features that an impairment uses. */
    public static Set<ImpairmentFeature> of(final Impairment impairment) {
        final Set<ImpairmentFeature> features =
                impairment.pairs().isEmpty() ? EnumSet.noneOf(ImpairmentFeature.class) : EnumSet.of(DELAY);
        for (final PathImpairment path : List.of(impairment.toServer(), impairment.toClient())) {
            for (final String parameter : ImpairmentFormatter.parameters(path).keySet()) {
                features.add(Stream.of(values())
                        .filter(feature -> feature.names.contains(parameter))
                        .findFirst()
                        .orElseThrow());
            }
            if (!path.loss().isIndexBased()) {
                features.add(TIMED_BURSTS);
            }
            if (path.changingRate().isPresent()) {
                features.add(CHANGING_RATE);
            }
        }
        return features;
    }

    /** Returns a phrase such as {@code does not support aqm; it supports loss, a constant rate}; empty if an impairment needs only the given features. */
    public static Optional<String> unsupported(final Impairment impairment, final Set<ImpairmentFeature> supported) {
        final Set<ImpairmentFeature> missing = of(impairment);
        missing.removeAll(supported);
        return missing.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        "does not support " + labels(missing, " or ") + "; it supports " + labels(supported, ", "));
    }

    private static String labels(final Set<ImpairmentFeature> features, final String separator) {
        return features.stream()
                .sorted()
                .map(feature -> feature == RATE ? "a constant rate" : feature.names.get(0))
                .collect(Collectors.joining(separator));
    }
}
