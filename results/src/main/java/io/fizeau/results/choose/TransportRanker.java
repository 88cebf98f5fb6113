package io.fizeau.results.choose;

import io.fizeau.results.document.NumberFormats;
import io.fizeau.results.run.JvmDescription;
import io.fizeau.results.run.ManifestTransport;
import io.fizeau.results.run.Network;
import io.fizeau.results.run.ResultsException;
import io.fizeau.results.run.Row;
import io.fizeau.results.run.Run;
import io.fizeau.results.run.Variant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Collects runs, then filters and ranks the transports that were measured in one network. Not thread-safe. */
public final class TransportRanker {
    private final Requirements requirements;
    private final List<String> hosts;
    private final List<RunMeasurements> runs = new ArrayList<>();

    /**
     * Identifies a transport and variant across runs. Variants of different runs are the same if their definitions are
     * equal, regardless of their names.
     */
    private record VariantKey(String spec, String definition) {}

    /** The data of a run that is kept in memory for ranking. */
    private record RunMeasurements(
            String name,
            String startedAt,
            String jdk,
            Network network,
            Map<VariantKey, TransportVariant> subjects,
            Map<VariantKey, List<RowEvidence>> evidence,
            List<CompressionEffect> compressions) {}

    /**
     * Creates a ranker without runs.
     *
     * @param hosts selects the runs between these hosts, each as {@code NAME} or {@code NAME=ADDRESS}. If empty,
     *     loopback runs are used, or else the network of the newest run.
     * @throws ResultsException if both hosts and an emulated network are required.
     */
    public TransportRanker(final Requirements requirements, final List<String> hosts) {
        if (!hosts.isEmpty() && requirements.isImpaired()) {
            throw new ResultsException(
                    "--hosts cannot be combined with --rtt or --loss: the network between the hosts is the link");
        }
        this.requirements = requirements;
        this.hosts = List.copyOf(hosts);
    }

    /** Adds a run that has a manifest. If this throws, the run contributes nothing. */
    public void add(final Run run) {
        final String startedAt = run.manifest().startedAt();
        final List<String> jvmArgs = JvmDescription.runOptions(run.manifest());
        final Map<VariantKey, TransportVariant> subjects = new LinkedHashMap<>();
        final Map<VariantKey, List<RowEvidence>> evidence = new LinkedHashMap<>();
        final List<CompressionEffect> compressions = new ArrayList<>();
        for (final Row row : run.rows()) {
            final Optional<Variant> variant =
                    run.manifest().comparison().variant(row.key().variant());
            final VariantKey key = new VariantKey(
                    row.key().transport(), variant.map(Variant::definition).orElse(String.join(" ", jvmArgs)));
            final Optional<Variant> nonDefaultVariant =
                    variant.filter(any -> !key.definition().isEmpty());
            run.transport(row.key()).filter(ManifestTransport::isRanked).ifPresent(transport -> {
                subjects.putIfAbsent(
                        key,
                        new TransportVariant(
                                transport,
                                nonDefaultVariant,
                                variant.isPresent() ? List.of() : NextRunPlanner.plugins(run),
                                jvmArgs));
                RowEvidence.of(run, row, requirements)
                        .ifPresent(evidence.computeIfAbsent(key, any -> new ArrayList<>())::add);
                CompressionEffect.of(row, requirements.dataType()).ifPresent(compressions::add);
            });
        }
        runs.add(new RunMeasurements(
                run.name(),
                startedAt,
                JvmDescription.of(run.manifest().jvm()).version(),
                Network.of(run.manifest()),
                subjects,
                evidence,
                compressions));
    }

    /** Returns the ranking from the runs so far. It has no candidates if no run was made in the selected network. */
    public TransportRanking rank() {
        runs.sort(Comparator.comparing(RunMeasurements::startedAt).reversed());
        final Network network = network();
        final List<RunMeasurements> selectedRuns =
                runs.stream().filter(run -> run.network().equals(network)).toList();
        // Compression is measured on one host, and does not depend on the network.
        final Map<String, CompressionEffect> compressions = new TreeMap<>();
        runs.forEach(run ->
                run.compressions().forEach(compression -> compressions.putIfAbsent(compression.spec(), compression)));
        final Map<VariantKey, TransportVariant> subjects = new LinkedHashMap<>();
        selectedRuns.forEach(run -> run.subjects().forEach(subjects::putIfAbsent));
        final List<TransportCandidate> candidates = new ArrayList<>();
        subjects.forEach((key, subject) -> {
            final List<RowEvidence> rows = selectedRuns.stream()
                    .flatMap(run -> run.evidence().getOrDefault(key, List.of()).stream())
                    .toList();
            exclusionReason(subject.transport(), Optional.ofNullable(compressions.get(key.spec())))
                    .map(assessment ->
                            Stream.of(new TransportCandidate(subject, "", assessment, Optional.empty(), Double.NaN)))
                    .orElseGet(() -> candidates(subject, rows))
                    .forEach(candidates::add);
        });
        candidates.sort(TransportCandidate.RANKING);
        return new TransportRanking(
                requirements,
                network,
                selectedRuns.stream().map(RunMeasurements::name).toList(),
                candidates,
                List.copyOf(compressions.values()));
    }

    /**
     * Returns one notice for each network whose runs the last {@link #rank} skipped, and one notice if the ranked runs
     * used different JDKs.
     */
    public List<String> notices() {
        final Network network = network();
        final Set<String> jdks = runs.stream()
                .filter(run -> run.network().equals(network) && !run.jdk().isEmpty())
                .map(RunMeasurements::jdk)
                .collect(Collectors.toCollection(TreeSet::new));
        final Stream<String> mixedJdkNotices = jdks.size() < 2
                ? Stream.empty()
                : Stream.of("the runs use different JDKs (" + String.join(", ", jdks)
                        + "); to rank one JDK alone, specify only its runs");
        final Stream<String> skippedRunNotices = runs.stream()
                .map(RunMeasurements::network)
                .filter(other -> !other.equals(network) && !other.hosts().isEmpty())
                .collect(Collectors.groupingBy(Function.identity(), LinkedHashMap::new, Collectors.counting()))
                .entrySet()
                .stream()
                .map(other -> "skipped " + NumberFormats.pluralize(other.getValue(), "run")
                        + " in another network; select it with --hosts " + other.getKey()
                        + (requirements.isImpaired() ? " instead of --rtt and --loss" : ""));
        return Stream.concat(skippedRunNotices, mixedJdkNotices).toList();
    }

    private Network network() {
        final List<Network> networks =
                runs.stream().map(RunMeasurements::network).toList();
        if (hosts.isEmpty()) {
            return requirements.isImpaired() || networks.isEmpty() || networks.contains(Network.LOOPBACK)
                    ? Network.LOOPBACK
                    : networks.get(0);
        }
        return networks.stream()
                .filter(network -> network.isBetween(hosts))
                .findFirst()
                .orElseThrow(() -> new ResultsException("no run was made with --hosts " + String.join(",", hosts)
                        + networks.stream()
                                .map(Network::toString)
                                .distinct()
                                .collect(Collectors.joining("; ", "; the available networks are: ", ""))));
    }

    /**
     * Returns a candidate for each setting that was measured over the required link or, if there is none, over a harder
     * link.
     */
    private static Stream<TransportCandidate> candidates(final TransportVariant subject, final List<RowEvidence> rows) {
        final RelativeDifficulty linkDifficulty =
                rows.stream().anyMatch(row -> row.linkDifficulty() == RelativeDifficulty.SAME)
                        ? RelativeDifficulty.SAME
                        : RelativeDifficulty.HARDER;
        final List<String> settings = rows.stream()
                .filter(row -> row.linkDifficulty() == linkDifficulty)
                .map(RowEvidence::qualifiers)
                .distinct()
                .toList();
        return (settings.isEmpty() ? List.of("") : settings)
                .stream()
                        .map(qualifiers -> TransportCandidate.of(
                                subject,
                                qualifiers,
                                rows.stream()
                                        .filter(row -> row.qualifiers().equals(qualifiers))
                                        .toList()));
    }

    /** Returns a failing assessment if the transport cannot meet the requirements regardless of measurements. */
    private Optional<CandidateAssessment> exclusionReason(
            final ManifestTransport transport, final Optional<CompressionEffect> effect) {
        final List<String> missingGuarantees = requirements.guarantees().stream()
                .filter(guarantee -> !transport.guarantees().contains(guarantee))
                .toList();
        if (!missingGuarantees.isEmpty()) {
            return Optional.of(
                    new CandidateAssessment(AssessmentReason.MISSING_GUARANTEE, String.join(", ", missingGuarantees)));
        }
        if (transport.maxMessageBytes() > 0 && transport.maxMessageBytes() < requirements.sizeBytes()) {
            return Optional.of(new CandidateAssessment(
                    AssessmentReason.MESSAGE_TOO_LONG, "max " + transport.maxMessageBytes() + " B"));
        }
        final double goodputMbit = requirements.bandwidthMbit()
                * Math.max(
                        1,
                        effect.map(compression -> compression.goodputFactor(requirements.bandwidthMbit()))
                                .orElse(1.0));
        if (requirements.requiredMbit() > goodputMbit) {
            return Optional.of(new CandidateAssessment(
                    AssessmentReason.LINK_TOO_SLOW,
                    NumberFormats.significant(goodputMbit) + " of "
                            + NumberFormats.significant(requirements.requiredMbit()) + " Mbit/s"));
        }
        return transport.available()
                ? Optional.empty()
                : Optional.of(new CandidateAssessment(AssessmentReason.UNAVAILABLE, transport.reason()));
    }
}
