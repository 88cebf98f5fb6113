package io.fizeau.results.suite;

import java.util.Objects;
import java.util.stream.Stream;

/**
 * A metric whose sum over all forks of a run is stated in a sentence, unless a fork saw a violation. Immutable.
 *
 * @param label the word before the sentence.
 * @param sentence the text, with {@code {}} in place of the sum.
 */
public record SuiteTotal(String label, Metric metric, String sentence) {

    /** Rejects null components. */
    public SuiteTotal {
        Stream.of(label, metric, sentence).forEach(Objects::requireNonNull);
    }
}
