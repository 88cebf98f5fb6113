package io.fizeau.results.metric;

import io.fizeau.results.document.Fields;
import io.fizeau.results.run.ForkResult;
import java.util.Locale;

/**
 * Something that a fork contributes one number to.
 *
 * @param name as the user writes it after {@code --metric}: {@code p99}, {@code rate}, {@code client:alloc.norm}.
 * @param unit of the number: {@code ns}, {@code 1/s}, or as JMH wrote it.
 * @param better which way is better.
 * @param ofFork the number of one fork, NaN where it has none.
 */
public record Measure(String name, String unit, Direction better, ForkMetric ofFork) {
    /**
     * {@return the number of one fork, in {@link #unit()}; NaN where it has none, or failed}
     *
     * @param fork of the row that this measure came from, or of the same row of another run.
     */
    public double of(final ForkResult fork) {
        return ofFork.applyAsDouble(fork);
    }

    /**
     * {@return the value for a ratio} Less than one byte per message comes from something in the background, not from the message's
     * path, so it counts as one byte.
     */
    public double counted(final double value) {
        return unit.equals("B/op") && value < 1 ? 1 : value;
    }

    /** Returns whether this metric includes host stalls. */
    public Basis basis() {
        return Basis.of(name);
    }

    /** {@return its name, its basis, its unit and which way is better, as answers have them} */
    public Fields fields() {
        return new Fields()
                .with("metric", name)
                .with("basis", basis().label())
                .with("unit", unit)
                .with("better", better.name().toLowerCase(Locale.ROOT));
    }

    /** Which way a measure is better. */
    public enum Direction {
        /** Less is better: a time, a cost, a loss. */
        LESS,
        /** More is better: a rate, a goodput. */
        MORE,
        /** Neither: it describes what happened. No verdict is given about it. */
        NEITHER
    }
}
