package io.fizeau.bench.coordinator.plan;

import io.fizeau.bench.common.workload.ReplayTrace;
import io.fizeau.bench.common.workload.SizeDistribution;
import io.fizeau.bench.coordinator.experiment.Params;
import io.fizeau.bench.engine.PlannedRow;
import io.fizeau.bench.fork.fixture.TrialImpairment;
import io.fizeau.bench.fork.load.Arrivals;
import io.fizeau.bench.suite.Suite;
import io.fizeau.bench.suite.Suites;
import io.fizeau.core.error.TransportException;
import io.fizeau.core.transport.Availability;
import io.fizeau.results.document.NumberFormats;
import io.fizeau.results.run.LinkParameter;
import io.fizeau.results.run.WorkloadLabel;
import io.fizeau.transports.link.LinkKind;
import io.fizeau.transports.link.Links;
import io.fizeau.transports.link.impair.CapacityTraces;
import io.fizeau.transports.link.impair.Impairment;
import io.fizeau.transports.link.impair.LinkDirection;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * The network emulation that the rows of a plan require. Immutable.
 *
 * @param rows all rows of the plan.
 * @param isCaptured whether the run stores the packets of its links.
 */
public record LinkRequirements(List<PlannedRow> rows, boolean isCaptured) {
    /** A user-space forwarding thread reaches about 0.4 Gbit/s. Kernel emulators reach more. */
    private static final long MAX_USER_SPACE_BITS_PER_SECOND = 300_000_000;

    /** The payload of a 1500-byte packet, leaving room for the headers of any transport. */
    private static final int PAYLOAD_BYTES = 1400;

    private static final int SAMPLED_MESSAGES = 10_000;

    /** Copies the list. */
    public LinkRequirements {
        rows = List.copyOf(rows);
    }

    /** Returns the impairment and the TCP settings of a row, before the round's seed is applied. */
    public TrialImpairment trialImpairment(final PlannedRow row) {
        return TrialImpairment.of(row.params(), Impairment.NONE);
    }

    /** Returns the impairment of a row, before the round's seed is applied. */
    public Impairment impairment(final PlannedRow row) {
        return trialImpairment(row).impairment();
    }

    /**
     * Returns whether a row is measured over an emulated link. This includes the unimpaired row of a benchmark that
     * takes the impairment as a parameter.
     */
    public boolean usesLink(final PlannedRow row) {
        return TrialImpairment.hasImpairmentParameter(row.params())
                || trialImpairment(row).needsLink()
                || Suites.forPlanning(row.benchmark()).needsLink(row.params());
    }

    /**
     * Returns whether TCP restarts slow start after an idle RTO (RFC 5681, section 4.1), as Linux does by default.
     *
     * @throws TransportException if the parameter is invalid.
     */
    public static boolean hasSlowStartAfterIdle(final PlannedRow row) {
        final String value = row.params().getOrDefault(LinkParameter.SLOW_START_AFTER_IDLE, "on");
        if (!List.of("on", "off").contains(value)) {
            throw TransportException.badRequest(
                    LinkParameter.SLOW_START_AFTER_IDLE + '=' + value + " is invalid: expected on or off");
        }
        return value.equals("on");
    }

    /** Returns the packets per second of a row's requests and responses at its peak rate, without acknowledgements; 0 without a rate. */
    public static double offeredPacketsPerSecond(final PlannedRow row) {
        final Map<String, String> params = row.params();
        if (!params.containsKey(Params.RATE)) {
            return 0;
        }
        final double packetsPerMessage;
        if (!WorkloadLabel.hasWorkload(params)) {
            packetsPerMessage = 2 * packets(Integer.parseInt(params.getOrDefault(Params.MESSAGE_BYTES, "0")));
        } else if (WorkloadLabel.isRequest(params)
                || ReplayTrace.rowCountOf(params).isPresent()) {
            packetsPerMessage = 2;
        } else {
            final SizeDistribution sizes = SizeDistribution.parse(Objects.requireNonNull(params.get(Params.WORKLOAD)));
            packetsPerMessage = LongStream.range(0, SAMPLED_MESSAGES)
                    .mapToDouble(i -> packets(sizes.requestBytes(i)) + packets(sizes.responseBytes(i)))
                    .average()
                    .orElseThrow();
        }
        return Arrivals.parseOffered(params.get(Params.RATE)).peakPerSecond() * packetsPerMessage;
    }

    private static double packets(final int messageBytes) {
        return Math.max(1, Math.ceilDiv(messageBytes, PAYLOAD_BYTES));
    }

    /** Returns a note of the plan if the offered load is more than an emulator forwards on most hosts. */
    List<String> loadNotes(final LinkKind kind) {
        final double packetsPerSecond = rows.stream()
                .filter(this::usesLink)
                .mapToDouble(LinkRequirements::offeredPacketsPerSecond)
                .max()
                .orElse(0);
        final double maxPacketsPerSecond = (double) MAX_USER_SPACE_BITS_PER_SECOND / Byte.SIZE / PAYLOAD_BYTES;
        return kind.hasUserSpaceRelay() && packetsPerSecond > maxPacketsPerSecond
                ? List.of(
                        "the load needs " + NumberFormats.count(packetsPerSecond) + " packets/s, and beyond about "
                                + NumberFormats.count(maxPacketsPerSecond) + " the emulator " + kind.name()
                                + " may make a row invalid: lower the rate, or use --hosts. 'fizeau doctor' measures its limit.")
                : List.of();
    }

    /** Returns whether any row needs an emulated link. */
    public boolean needsLink() {
        return rows.stream().anyMatch(this::usesLink);
    }

    /** Returns the distinct impairments, in row order. */
    public Set<Impairment> impairments() {
        return rows.stream()
                .filter(this::usesLink)
                .map(this::impairment)
                .collect(Collectors.toCollection(LinkedHashSet::new));
    }

    /** Returns the content of the capacity traces, by stored name. */
    public Map<String, String> traces() {
        final Map<String, String> traces = new TreeMap<>();
        impairments().forEach(impairment -> traces.putAll(CapacityTraces.contents(impairment)));
        return traces;
    }

    /** Returns the impairments and the link name for the manifest, or {@code none} if there is no link. */
    public String describe(final Optional<LinkKind> link) {
        return link.map(kind -> String.join(
                                ", ",
                                impairments().stream().map(Impairment::text).toList())
                        + " over " + kind.name())
                .orElse(Impairment.NONE.text());
    }

    /**
     * Selects the named link, or else the first available one that supports all rows.
     *
     * @param name the link that the user selected, or empty.
     * @param linkAvailability see {@link HostCapabilities#linkAvailability()}.
     * @return the link kind; empty if no row needs a link.
     * @throws TransportException if no link qualifies. The message gives the reason for each.
     */
    public Optional<LinkKind> choose(final String name, final Function<LinkKind, Availability> linkAvailability) {
        if (!needsLink()) {
            if (isCaptured) {
                throw TransportException.badRequest(
                        "--pcap captures the emulated link, and this run has none: add --impair, such as --impair delay=1ms");
            }
            if (!name.isEmpty()) {
                throw TransportException.badRequest(
                        "--link " + name + " requires --impair, such as --impair" + " loss=1%:delay=2ms");
            }
            return Optional.empty();
        }
        if (isCaptured && rows.stream().anyMatch(TransportRows::isCluster)) {
            throw TransportException.badRequest("--pcap captures one client and one server, not a cluster");
        }
        rows.forEach(LinkRequirements::hasSlowStartAfterIdle);
        final List<String> reasons = new ArrayList<>();
        for (final LinkKind kind : candidates(name)) {
            final Optional<String> reason = unsupportedReason(kind, linkAvailability);
            if (reason.isEmpty()) {
                return Optional.of(kind);
            }
            reasons.add(kind.name() + ": " + reason.get());
        }
        throw TransportException.badRequest(
                name.isEmpty()
                        ? "no link supports this impairment on this host: " + String.join("; ", reasons)
                        : "--link " + reasons.get(0) + " (fizeau doctor lists the links)");
    }

    /** Returns whether {@link #choose} has a link that supports all rows. */
    boolean isSatisfiable(final String name, final Function<LinkKind, Availability> linkAvailability) {
        return candidates(name).stream()
                .anyMatch(kind -> unsupportedReason(kind, linkAvailability).isEmpty());
    }

    private List<LinkKind> candidates(final String name) {
        return name.isEmpty() ? linksByPreference() : List.of(Links.named(name));
    }

    private List<LinkKind> linksByPreference() {
        final boolean isHighRate = impairments().stream()
                .flatMap(impairment -> Stream.of(LinkDirection.values()).map(impairment::direction))
                .anyMatch(direction -> direction.peakBitsPerSecond() > MAX_USER_SPACE_BITS_PER_SECOND);
        return isHighRate
                ? Links.all().stream()
                        .sorted(Comparator.comparing(LinkKind::hasUserSpaceRelay))
                        .toList()
                : Links.all();
    }

    private Optional<String> unsupportedReason(
            final LinkKind kind, final Function<LinkKind, Availability> linkAvailability) {
        if (!kind.connectsClusters() && rows.stream().anyMatch(row -> TransportRows.isCluster(row) && usesLink(row))) {
            return Optional.of("it cannot connect the nodes of a cluster");
        }
        if (isCaptured && !kind.forwardsIpPackets()) {
            return Optional.of("it cannot capture packets for --pcap");
        }
        for (final PlannedRow row : rows) {
            final Suite suite = Suites.forPlanning(row.benchmark());
            if (usesLink(row) && !suite.supportsLink(kind, row.params())) {
                return Optional.of("it does not support suite " + suite.label()
                        + (suite.supportsLink(kind, Map.of()) ? " with these parameters: use --link tun" : ""));
            }
        }
        final Optional<String> rowReason = rows.stream()
                .filter(this::usesLink)
                .map(row -> Map.entry(impairment(row), TransportRows.transport(row)))
                .distinct()
                .flatMap(use -> kind.unsupportedReason(use.getKey(), use.getValue()).stream())
                .findFirst();
        if (rowReason.isPresent()) {
            return rowReason;
        }
        final Availability availability = linkAvailability.apply(kind);
        return availability.isAvailable() ? Optional.empty() : Optional.of(availability.reason());
    }
}
