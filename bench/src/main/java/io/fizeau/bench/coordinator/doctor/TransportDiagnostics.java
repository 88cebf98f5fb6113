package io.fizeau.bench.coordinator.doctor;

import io.fizeau.bench.common.host.OpenFiles;
import io.fizeau.core.registry.ConfiguredTransport;
import io.fizeau.core.registry.TransportSpec;
import io.fizeau.core.registry.Transports;
import io.fizeau.core.settings.Settings;
import io.fizeau.core.transport.Availability;
import io.fizeau.transports.keys.KeyDirectory;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * Checks of the host requirements of transports, layers and optional features, and of the open file limit. Stateless.
 */
final class TransportDiagnostics {
    /** The number of connections that the {@code connections} suite opens on each side, plus a margin. */
    private static final long MIN_OPEN_FILES = 10_200;

    /** An option value that not every host supports, with its display name. */
    private record OptionalFeature(String subject, String option, String value) {}

    private static final List<OptionalFeature> OPTIONAL_FEATURES = List.of(
            new OptionalFeature("virtual threads", "threads", "virtual"),
            new OptionalFeature("Conscrypt", "provider", "conscrypt"));

    private TransportDiagnostics() {}

    static List<DiagnosticFinding> findings() {
        return findings(
                Transports.installed(),
                OpenFiles.hardLimit(),
                KeyDirectory.availability(Settings.of("keys", List.of(KeyDirectory.KEYS), Map.of())));
    }

    static List<DiagnosticFinding> findings(
            final Transports registry, final OptionalLong openFileLimit, final Availability keyAvailability) {
        final List<DiagnosticFinding> findings = new ArrayList<>();
        findings.add(openFilesFinding(openFileLimit));
        findings.add(
                keyAvailability.isAvailable()
                        ? DiagnosticFinding.ok("keys", "owner-only, created on first use")
                        : DiagnosticFinding.warn("keys", "unusable for TLS", keyAvailability.reason()));
        OPTIONAL_FEATURES.forEach(feature -> firstTransportWith(registry, feature)
                .ifPresent(transport -> findings.add(featureFinding(feature, transport))));
        // Groups by reason, so that each reason is printed once.
        final Map<String, List<String>> namesByReason = new LinkedHashMap<>();
        registry.transports()
                .keySet()
                .forEach(name -> addIfUnavailable(
                        namesByReason, name, registry.resolve(name).availability()));
        registry.layers()
                .forEach((name, layer) -> addIfUnavailable(
                        namesByReason, '+' + name, layer.availability(Settings.of(name, layer.options(), Map.of()))));
        findings.add(
                namesByReason.isEmpty()
                        ? DiagnosticFinding.ok("transports", "all transports and layers are available")
                        : DiagnosticFinding.ok("transports", "all are available except the following"));
        namesByReason.forEach((reason, names) ->
                findings.add(DiagnosticFinding.warn(String.join(", ", names), "cannot run here", reason)));
        return findings;
    }

    private static void addIfUnavailable(
            final Map<String, List<String>> namesByReason, final String name, final Availability availability) {
        if (!availability.isAvailable()) {
            namesByReason
                    .computeIfAbsent(availability.reason(), reason -> new ArrayList<>())
                    .add(name);
        }
    }

    private static DiagnosticFinding openFilesFinding(final OptionalLong limit) {
        if (limit.isEmpty()) {
            return DiagnosticFinding.ok("open files", "limit unknown");
        }
        final String text = "per-process limit " + limit.getAsLong();
        return DiagnosticFinding.warnIf(
                limit.getAsLong() < MIN_OPEN_FILES,
                "open files",
                text,
                "10000 connections need " + MIN_OPEN_FILES
                        + " on each side: ulimit -Hn 20000 as root, or nofile in"
                        + " /etc/security/limits.conf (docker: --ulimit nofile=20000)");
    }

    private static Optional<ConfiguredTransport> firstTransportWith(
            final Transports registry, final OptionalFeature feature) {
        return registry.transports().values().stream()
                .filter(transport -> transport.options().stream()
                        .anyMatch(option -> option.name().equals(feature.option)
                                && option.choices().contains(feature.value)))
                .findFirst()
                .map(transport ->
                        registry.resolve(TransportSpec.parse(transport.name()).with(feature.option, feature.value)));
    }

    private static DiagnosticFinding featureFinding(
            final OptionalFeature feature, final ConfiguredTransport transport) {
        final Availability availability = transport.availability();
        return availability.isAvailable()
                ? DiagnosticFinding.ok(feature.subject, "available: " + transport)
                : DiagnosticFinding.warn(feature.subject, "unavailable in " + transport, availability.reason());
    }
}
