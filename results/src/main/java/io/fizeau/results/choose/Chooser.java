package io.fizeau.results.choose;

import io.fizeau.results.choose.Assessment.Reason;
import io.fizeau.results.choose.Candidate.Subject;
import io.fizeau.results.document.Figures;
import io.fizeau.results.run.JvmDescription;
import io.fizeau.results.run.Network;
import io.fizeau.results.run.ResultsException;
import io.fizeau.results.run.Row;
import io.fizeau.results.run.Run;
import io.fizeau.results.run.TransportEntry;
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
public final class Chooser {
    private final Requirements needs;
    private final List<String> hosts;
    private final List<Extract> runs = new ArrayList<>();

    /** Variants of different runs are the same if their definitions are, whatever their names. */
    private record SubjectKey(String spec, String definition) {}

    /** The part of a run that stays in memory. */
    private record Extract(
            String name,
            String startedAt,
            String jdk,
            Network network,
            Map<SubjectKey, Subject> subjects,
            Map<SubjectKey, List<Evidence>> evidence,
            List<Compression> compressions) {}

    /**
     * Creates a chooser without runs.
     *
     * @param hosts selects the runs between these hosts, each as {@code NAME} or {@code NAME=ADDRESS}. If empty, loopback
     *     runs are used, or else the network of the newest run.
     * @throws ResultsException if both hosts and an emulated network are required.
     */
    public Chooser(final Requirements needs, final List<String> hosts) {
        if (!hosts.isEmpty() && needs.isImpaired()) {
            throw new ResultsException(
                    "--hosts cannot be combined with --rtt or --loss: the network between the hosts is the link");
        }
        this.needs = needs;
        this.hosts = List.copyOf(hosts);
    }

    /** Adds a run that has a manifest. If this throws, the run contributes nothing. */
    public void add(final Run run) {
        final String startedAt = run.manifest().startedAt();
        final List<String> jvmArgs = JvmDescription.runOptions(run.manifest());
        final Map<SubjectKey, Subject> subjects = new LinkedHashMap<>();
        final Map<SubjectKey, List<Evidence>> evidence = new LinkedHashMap<>();
        final List<Compression> compressions = new ArrayList<>();
        for (final Row row : run.rows()) {
            final Optional<Variant> variant =
                    run.manifest().comparison().variant(row.key().variant());
            final SubjectKey key = new SubjectKey(
                    row.key().transport(), variant.map(Variant::definition).orElse(String.join(" ", jvmArgs)));
            final Optional<Variant> distinct =
                    variant.filter(any -> !key.definition().isEmpty());
            run.transport(row.key()).filter(TransportEntry::competes).ifPresent(transport -> {
                subjects.putIfAbsent(
                        key,
                        new Subject(
                                transport, distinct, variant.isPresent() ? List.of() : NextRun.plugins(run), jvmArgs));
                Evidence.of(run, row, needs).ifPresent(evidence.computeIfAbsent(key, any -> new ArrayList<>())::add);
                Compression.of(row, needs.data()).ifPresent(compressions::add);
            });
        }
        runs.add(new Extract(
                run.name(),
                startedAt,
                JvmDescription.of(run.manifest().jvm()).version(),
                Network.of(run.manifest()),
                subjects,
                evidence,
                compressions));
    }

    /** Returns the ranking from the runs so far. It has no candidates if no run was made in the selected network. */
    public Choice choice() {
        runs.sort(Comparator.comparing(Extract::startedAt).reversed());
        final Network network = network();
        final List<Extract> used =
                runs.stream().filter(run -> run.network().equals(network)).toList();
        // Compression is measured on one host, and does not depend on the network.
        final Map<String, Compression> compressions = new TreeMap<>();
        runs.forEach(run -> run.compressions().forEach(found -> compressions.putIfAbsent(found.spec(), found)));
        final Map<SubjectKey, Subject> subjects = new LinkedHashMap<>();
        used.forEach(run -> run.subjects().forEach(subjects::putIfAbsent));
        final List<Candidate> candidates = new ArrayList<>();
        subjects.forEach((key, subject) -> {
            final List<Evidence> rows = used.stream()
                    .flatMap(run -> run.evidence().getOrDefault(key, List.of()).stream())
                    .toList();
            excluded(subject.transport(), Optional.ofNullable(compressions.get(key.spec())))
                    .map(why -> Stream.of(new Candidate(subject, "", why, Optional.empty(), Double.NaN)))
                    .orElseGet(() -> candidates(subject, rows))
                    .forEach(candidates::add);
        });
        candidates.sort(Candidate.RANKING);
        return new Choice(
                needs,
                network,
                used.stream().map(Extract::name).toList(),
                candidates,
                List.copyOf(compressions.values()));
    }

    /** Returns a line for each network whose runs the last {@link #choice} skipped, and one if it mixed JDKs. */
    public List<String> notices() {
        final Network network = network();
        final Set<String> jdks = runs.stream()
                .filter(run -> run.network().equals(network) && !run.jdk().isEmpty())
                .map(Extract::jdk)
                .collect(Collectors.toCollection(TreeSet::new));
        final Stream<String> mixed = jdks.size() < 2
                ? Stream.empty()
                : Stream.of("the runs use different JDKs (" + String.join(", ", jdks)
                        + "); name the runs of one to rank it alone");
        final Stream<String> skipped = runs.stream()
                .map(Extract::network)
                .filter(other -> !other.equals(network) && !other.hosts().isEmpty())
                .collect(Collectors.groupingBy(Function.identity(), LinkedHashMap::new, Collectors.counting()))
                .entrySet()
                .stream()
                .map(other -> "skipped " + Figures.counted(other.getValue(), "run")
                        + " in another network; select it with --hosts " + other.getKey()
                        + (needs.isImpaired() ? " instead of --rtt and --loss" : ""));
        return Stream.concat(skipped, mixed).toList();
    }

    private Network network() {
        final List<Network> networks = runs.stream().map(Extract::network).toList();
        if (hosts.isEmpty()) {
            return needs.isImpaired() || networks.isEmpty() || networks.contains(Network.LOOPBACK)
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
                                .collect(Collectors.joining("; ", "; the runs have: ", ""))));
    }

    /** Returns a candidate for each setting that was measured over the required link, or else over a worse one. */
    private static Stream<Candidate> candidates(final Subject subject, final List<Evidence> rows) {
        final Demand link = rows.stream().anyMatch(row -> row.link() == Demand.SAME) ? Demand.SAME : Demand.HARDER;
        final List<String> settings = rows.stream()
                .filter(row -> row.link() == link)
                .map(Evidence::qualifiers)
                .distinct()
                .toList();
        return (settings.isEmpty() ? List.of("") : settings)
                .stream()
                        .map(qualifiers -> Candidate.of(
                                subject,
                                qualifiers,
                                rows.stream()
                                        .filter(row -> row.qualifiers().equals(qualifiers))
                                        .toList()));
    }

    /** Returns why no measurement can make a transport meet the requirements. */
    private Optional<Assessment> excluded(final TransportEntry transport, final Optional<Compression> compression) {
        final List<String> missing = needs.guarantees().stream()
                .filter(guarantee -> !transport.guarantees().contains(guarantee))
                .toList();
        if (!missing.isEmpty()) {
            return Optional.of(new Assessment(Reason.MISSING_GUARANTEE, String.join(", ", missing)));
        }
        if (transport.maxMessageBytes() > 0 && transport.maxMessageBytes() < needs.sizeBytes()) {
            return Optional.of(new Assessment(Reason.MESSAGE_TOO_LONG, "max " + transport.maxMessageBytes() + " B"));
        }
        final double goodputMbit = needs.bandwidthMbit()
                * Math.max(
                        1,
                        compression
                                .map(found -> found.gain(needs.bandwidthMbit()))
                                .orElse(1.0));
        if (needs.neededMbit() > goodputMbit) {
            return Optional.of(new Assessment(
                    Reason.LINK_TOO_SLOW,
                    Figures.significant(goodputMbit) + " of " + Figures.significant(needs.neededMbit()) + " Mbit/s"));
        }
        return transport.available()
                ? Optional.empty()
                : Optional.of(new Assessment(Reason.UNAVAILABLE, transport.reason()));
    }
}
