package io.fizeau.bench.coordinator.link;

import io.fizeau.bench.coordinator.plan.LinkRequirements;
import io.fizeau.bench.engine.PlannedRow;
import io.fizeau.bench.fork.fixture.TrialImpairment;
import io.fizeau.bench.fork.load.Arrivals;
import io.fizeau.core.error.TransportException;
import io.fizeau.core.random.SplitMix64;
import io.fizeau.results.run.Note;
import io.fizeau.results.run.Notes;
import io.fizeau.results.run.WorkloadLabel;
import io.fizeau.transports.link.Link;
import io.fizeau.transports.link.LinkControlServer;
import io.fizeau.transports.link.LinkKind;
import io.fizeau.transports.link.LinkSpeed;
import io.fizeau.transports.link.TcpRoute;
import io.fizeau.transports.link.impair.Impairment;
import io.fizeau.transports.link.namespace.NetworkNamespace;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import org.agrona.ErrorHandler;

/**
 * The emulated link of a run. It lives in the coordinator's JVM, which is otherwise idle while forks measure. The
 * impairment is reset for each fork, with a seed derived from the configured seed and the round. All transports of a
 * round thus see the same loss schedule, and no result depends on a single schedule. Used by one thread.
 */
public final class EmulatedRunLink implements RunLink {
    private final LinkRequirements requirements;
    private final String linkName;
    private final Link link;
    private final LinkControlServer controlServer;
    private final OptionalLong packetsPerSecond;
    private boolean isConfigured; // Whether the link is configured for the current fork.

    /**
     * Takes ownership of a link.
     *
     * @param link an open link. The caller must still close it if this constructor throws.
     * @param errorHandler receives the errors that occur while serving requests from forks.
     * @throws TransportException if a row's offered rate exceeds the capacity of the link.
     */
    public EmulatedRunLink(
            final LinkRequirements requirements,
            final LinkKind kind,
            final Link link,
            final ErrorHandler errorHandler) {
        this.requirements = requirements;
        this.link = link;
        this.linkName = kind.name();
        // Detects an unsupported congestion control algorithm before any measurement.
        requirements.rows().stream()
                .filter(requirements::usesLink)
                .map(row -> route(requirements.trialImpairment(row)))
                .distinct()
                .forEach(link::configureTcp);
        this.packetsPerSecond = LinkCapacity.check(
                kind,
                link,
                requirements.rows().stream().filter(requirements::usesLink).toList());
        link.release();
        this.controlServer = LinkControlServer.serve(link, errorHandler);
        requirements.traces().forEach(controlServer::share);
    }

    /**
     * Opens an emulator, which the caller must close. Its later errors go to standard error.
     *
     * @throws TransportException if it fails to start, or a row's offered rate exceeds its capacity.
     */
    public static EmulatedRunLink open(final LinkRequirements requirements, final LinkKind kind) {
        final Link link = kind.open();
        try {
            return new EmulatedRunLink(
                    requirements, kind, link, error -> System.err.println("fizeau: link error: " + error));
        } catch (final RuntimeException | Error e) {
            link.close();
            throw e;
        }
    }

    /**
     * Derives the seed of a round. The seeds of different rounds are uncorrelated, and even the first round's seed
     * differs from {@code seed}.
     *
     * @param seed the seed of the impairment.
     * @param round the zero-based round.
     */
    static long roundSeed(final long seed, final int round) {
        return SplitMix64.mix(SplitMix64.mix(seed) + round);
    }

    @Override
    public List<String> jvmArguments(final PlannedRow row) {
        if (!requirements.usesLink(row)) {
            return List.of();
        }
        return List.of("-D" + LinkControlServer.PROPERTY + '=' + controlServer.path());
    }

    @Override
    public void beforeFork(final PlannedRow row, final int round) {
        final TrialImpairment trialImpairment = requirements.trialImpairment(row);
        final Impairment impairment = trialImpairment.impairment();
        isConfigured = requirements.usesLink(row);
        if (!isConfigured) {
            return;
        }
        link.configureTcp(route(trialImpairment));
        NetworkNamespace.setSlowStartAfterIdle(LinkRequirements.hasSlowStartAfterIdle(row));
        link.apply(impairment.isNone() ? impairment : impairment.withSeed(roundSeed(impairment.seed(), round)));
    }

    @Override
    public Map<Note, String> afterFork() {
        if (!isConfigured) {
            return Map.of();
        }
        isConfigured = false;
        final Map<Note, String> notes = new LinkedHashMap<>();
        packetsPerSecond.ifPresent(speed -> notes.put(Notes.LINK_PACKETS_PER_SECOND, Long.toString(speed)));
        try {
            notes.putAll(Note.decode(link.report().notes()));
        } catch (final TransportException e) {
            // Keep the measurement, and record the link failure in its notes.
            notes.put(Notes.LINK, linkName);
            notes.put(Notes.LINK_VERDICT, String.valueOf(e.getMessage()));
        }
        link.release();
        return notes;
    }

    @Override
    public Optional<byte[]> capture(final PlannedRow row) {
        return requirements.isCaptured() && requirements.usesLink(row) ? Optional.of(link.capture()) : Optional.empty();
    }

    private static TcpRoute route(final TrialImpairment trialImpairment) {
        return TcpRoute.of(
                trialImpairment.congestion().equals(TrialImpairment.HOST_DEFAULT) ? "" : trialImpairment.congestion(),
                trialImpairment.minRto().orElse(Duration.ZERO),
                false);
    }

    @Override
    public void close() {
        controlServer.close();
        link.close();
    }

    /** A check that no row's offered rate exceeds the packet rate of a user-space link. Stateless. */
    static final class LinkCapacity {
        private static final Duration CALIBRATION_DURATION = Duration.ofMillis(900);
        private static final String RATE = "rate";

        private LinkCapacity() {}

        /**
         * Measures the capacity of the link if any row has an offered rate.
         *
         * @return packets per second; empty if the measurement yields no result.
         * @throws TransportException if a row exceeds the capacity.
         */
        static OptionalLong check(final LinkKind kind, final Link link, final List<PlannedRow> rows) {
            final boolean hasRate = rows.stream().anyMatch(row -> row.params().containsKey(RATE));
            if (!hasRate || !kind.hasUserSpaceRelay()) {
                return OptionalLong.empty();
            }
            final long packetsPerSecond =
                    LinkSpeed.measure(link, CALIBRATION_DURATION).packetsPerSecond();
            rows.forEach(row -> check(kind.name(), packetsPerSecond, row));
            return OptionalLong.of(packetsPerSecond);
        }

        static void check(final String linkName, final long packetsPerSecond, final PlannedRow row) {
            final double requiredPacketsPerSecond = LinkRequirements.offeredPacketsPerSecond(row);
            if (requiredPacketsPerSecond > packetsPerSecond) {
                throw TransportException.badRequest(String.format(
                        Locale.ROOT,
                        "rate=%s with %s needs %,.0f packets/s, but link %s reaches %,d on this machine:"
                                + " offer at most %d msg/s",
                        row.params().get(RATE),
                        WorkloadLabel.of(row.params()),
                        requiredPacketsPerSecond,
                        linkName,
                        packetsPerSecond,
                        (long) (Arrivals.parseOffered(Objects.requireNonNull(
                                                row.params().get(RATE)))
                                        .peakPerSecond()
                                * packetsPerSecond
                                / requiredPacketsPerSecond)));
            }
        }
    }
}
