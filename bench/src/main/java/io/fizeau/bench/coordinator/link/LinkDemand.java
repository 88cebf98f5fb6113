package io.fizeau.bench.coordinator.link;

import io.fizeau.bench.coordinator.plan.Row;
import io.fizeau.bench.fork.fixture.TrialImpairment;
import io.fizeau.core.error.TransportException;
import io.fizeau.core.transport.Availability;
import io.fizeau.transports.link.LinkKind;
import io.fizeau.transports.link.Links;
import io.fizeau.transports.link.impair.Direction;
import io.fizeau.transports.link.impair.Impairment;
import io.fizeau.transports.link.namespace.Namespace;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What the rows of a plan ask of a link. Immutable.
 *
 * @param rows all rows.
 */
public record LinkDemand(List<Row> rows) {
    /** Bits per second. A thread that takes each packet carries about 0.4 Gbit/s; the kernel itself carries more. */
    private static final long MOST_BY_PROCESS = 300_000_000;

    /** Copies the list. */
    public LinkDemand {
        rows = List.copyOf(rows);
    }

    /**
     * What happens to packets of a row, before the round's seed, and which TCP sends them.
     *
     * @return the impairment and what is pinned.
     */
    public TrialImpairment asked(final Row row) {
        return TrialImpairment.of(row.params(), Impairment.NONE);
    }

    /** What happens to packets of a row, before the round's seed. */
    public Impairment impairment(final Row row) {
        return asked(row).impairment();
    }

    /**
     * Whether a row is measured over a link: the good row of a grid, too.
     *
     * @return false if all is as the host has it.
     */
    public boolean isLinked(final Row row) {
        return TrialImpairment.isParameter(row.params()) || asked(row).needsLink();
    }

    /**
     * Whether any row needs one.
     *
     * @return false if the run goes over the loopback as it is.
     */
    public boolean needsLink() {
        return rows.stream().anyMatch(this::isLinked);
    }

    /**
     * The impairments of all rows.
     *
     * @return each once, in their order.
     */
    public Set<Impairment> impairments() {
        return rows.stream()
                .filter(this::isLinked)
                .map(this::impairment)
                .collect(Collectors.toCollection(LinkedHashSet::new));
    }

    /**
     * What the manifest says.
     *
     * @param link the link that was chosen.
     * @return the text forms, each once, and the link; or {@code none}.
     */
    public String over(final Optional<LinkKind> link) {
        return link.map(kind -> String.join(
                                ", ",
                                impairments().stream().map(Impairment::text).toList())
                        + " over " + kind.name())
                .orElse(Impairment.NONE.text());
    }

    /**
     * Which link a run takes: the one that was named, or the first that is there and can do all that is asked.
     *
     * @param name the link that the user names, or empty for the strongest there is.
     * @return the kind of link; empty if the rows ask for none.
     * @throws TransportException if none can do it here: why each cannot, and what would help.
     */
    public Optional<LinkKind> choose(final String name) {
        if (!needsLink()) {
            if (!name.isEmpty()) {
                throw TransportException.badRequest("--link " + name
                        + " has nothing to do: say what is to happen with --impair, such as --impair"
                        + " loss=1%:delay=2ms");
            }
            return Optional.empty();
        }
        final List<String> refusals = new ArrayList<>();
        for (final LinkKind kind : name.isEmpty() ? preferred() : List.of(Links.named(name))) {
            final Optional<String> refusal = refusal(kind);
            if (refusal.isEmpty()) {
                return Optional.of(kind);
            }
            refusals.add(kind.name() + ": " + refusal.get());
        }
        throw TransportException.badRequest(
                name.isEmpty()
                        ? "no link can do that here: " + String.join("; ", refusals)
                        : "--link " + refusals.get(0) + " (fizeau doctor lists the links)");
    }

    private List<LinkKind> preferred() {
        final boolean isFast = impairments().stream()
                .flatMap(impairment -> Stream.of(Direction.values()).map(impairment::direction))
                .anyMatch(way -> way.rateBitsPerSecond() > MOST_BY_PROCESS);
        return isFast
                ? Links.all().stream()
                        .sorted(Comparator.comparing(LinkKind::isCarriedByProcess))
                        .toList()
                : Links.all();
    }

    private Optional<String> refusal(final LinkKind kind) {
        final Optional<String> ofRow = rows.stream()
                .filter(this::isLinked)
                .flatMap(row -> kind.refusal(impairment(row), row.transport()).stream())
                .findFirst();
        if (ofRow.isPresent() || Namespace.isInside()) {
            // Whoever made the namespace has asked whether the link is there.
            return ofRow;
        }
        final Availability availability = kind.availability();
        return availability.isAvailable() ? Optional.empty() : Optional.of(availability.reason());
    }
}
