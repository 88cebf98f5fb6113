package io.fizeau.bench.fork.load;

/**
 * A credit of a stream. Two of them give a rate that the delay of the credits cannot distort. Immutable.
 *
 * @param received the messages of the phase that the server has received.
 * @param nextSequence the highest sequence number among them, plus 1.
 * @param backPressured the rejected send attempts of the phase.
 * @param serverTimeNs when the server sent the credit, by its own clock.
 */
public record StreamPosition(long received, long nextSequence, long backPressured, long serverTimeNs) {
    /** Returns the counters of the messages that have arrived or were lost since an earlier position. */
    public PhaseCounts since(final StreamPosition start) {
        return new PhaseCounts(
                nextSequence - start.nextSequence, received - start.received, 0, backPressured - start.backPressured);
    }
}
