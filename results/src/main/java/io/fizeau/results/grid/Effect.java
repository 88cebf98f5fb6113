package io.fizeau.results.grid;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What one factor of a grid changes. Immutable.
 *
 * @param best the value with the best mean.
 * @param losses each other value compared with it, the worst first; at least one.
 * @param interaction the strongest evidence that, at one setting of another factor, a value is better than one of the {@link #choices}.
 */
public record Effect(String factor, String best, List<Contrast> losses, Optional<Contrast> interaction) {
    /** Returns the comparison of the worst value with the best. */
    public Contrast size() {
        return losses.stream()
                .filter(loss -> loss.verdict().isDifference())
                .findFirst()
                .orElse(losses.get(0));
    }

    /** Returns whether a value is shown to be worse than another. */
    public boolean matters() {
        return size().verdict().isDifference();
    }

    /** Returns the best value, and those that are not shown to be worse. */
    public List<String> choices() {
        return Stream.concat(
                        Stream.of(best),
                        losses.stream()
                                .filter(loss -> !loss.verdict().isDifference())
                                .map(Contrast::value)
                                .sorted())
                .toList();
    }

    /** Returns the losses, and then the interaction. */
    public Stream<Contrast> contrasts() {
        return Stream.concat(losses.stream(), interaction.stream());
    }
}
