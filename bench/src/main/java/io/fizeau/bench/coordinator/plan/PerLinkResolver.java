package io.fizeau.bench.coordinator.plan;

import static io.fizeau.bench.coordinator.experiment.ExperimentKeys.LINK;
import static io.fizeau.bench.coordinator.experiment.ExperimentKeys.PRESET;

import io.fizeau.bench.coordinator.experiment.Experiment;
import io.fizeau.bench.coordinator.experiment.Preset;
import io.fizeau.bench.coordinator.experiment.Presets;
import io.fizeau.bench.coordinator.experiment.SuiteSettings;
import io.fizeau.core.transport.Availability;
import io.fizeau.transports.link.LinkKind;
import io.fizeau.transports.link.Links;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Applies the entry of {@code perLink} for the emulator that {@code --link} names, or else for the one that this host prefers.
 * If the host lacks a listed emulator, only the other listed ones can replace it. Not thread-safe.
 */
public final class PerLinkResolver {
    private final Experiment experiment;
    private final HostCapabilities host;
    private final Map<String, String> notesBySuite = new LinkedHashMap<>();

    PerLinkResolver(final Experiment experiment, final HostCapabilities host) {
        this.experiment = experiment;
        this.host = host;
    }

    /** Returns an experiment whose own settings and preset file have no {@code perLink}. */
    public static Experiment resolveAll(final Experiment experiment, final HostCapabilities host) {
        final PerLinkResolver resolver = new PerLinkResolver(experiment, host);
        final Experiment resolved = experiment.withPerSuite(resolver.resolveEach(experiment.perSuite()));
        final Preset preset = experiment.selectedPreset();
        return Presets.isBuiltIn(preset)
                ? resolved
                : resolved.with(PRESET, Optional.of(preset.withSettings(resolver.resolveEach(preset.settings()))));
    }

    List<SuiteSettings> resolveEach(final List<SuiteSettings> allSettings) {
        return allSettings.stream().map(this::resolve).toList();
    }

    SuiteSettings resolve(final SuiteSettings settings) {
        if (settings.perLink().isEmpty()) {
            return settings;
        }
        final boolean usesHosts = experiment.isRemote() || !host.hostManifests().isEmpty();
        return settings.onLink(
                experiment.isDefault(LINK) && !usesHosts ? preferredLink(settings) : experiment.get(LINK));
    }

    /** Returns a sentence for each resolved suite whose first choice this host lacks. */
    List<String> notes() {
        return List.copyOf(notesBySuite.values());
    }

    private String preferredLink(final SuiteSettings settings) {
        final Map<String, String> reasons = new LinkedHashMap<>();
        for (final LinkKind link : Links.all()) {
            final boolean isListed = settings.perLink().containsKey(link.name());
            if (!isListed && !reasons.isEmpty()) {
                continue;
            }
            final Availability availability = host.linkAvailability().apply(link);
            if (availability.isAvailable()) {
                if (!reasons.isEmpty()) {
                    notesBySuite.put(
                            settings.suite(),
                            note(
                                    settings,
                                    link.name(),
                                    reasons.entrySet().iterator().next()));
                }
                return link.name();
            }
            if (isListed) {
                reasons.put(link.name(), availability.reason());
            }
        }
        return "";
    }

    /** Names the transports that only the first choice would measure, and why this host lacks that emulator. */
    private static String note(
            final SuiteSettings settings, final String usedLink, final Map.Entry<String, String> firstChoice) {
        final List<String> omitted =
                new ArrayList<>(settings.onLink(firstChoice.getKey()).transports());
        omitted.removeAll(settings.onLink(usedLink).transports());
        return settings.suite() + " skips "
                + (omitted.isEmpty() ? "what " + usedLink + " cannot carry" : String.join(", ", omitted))
                + ", because the link " + firstChoice.getKey() + " is unavailable: " + firstChoice.getValue();
    }
}
