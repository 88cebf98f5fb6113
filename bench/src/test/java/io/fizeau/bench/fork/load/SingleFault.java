package io.fizeau.bench.fork.load;

import io.fizeau.core.transport.Guarantee;

/** What happens to one message. */
public enum SingleFault {
    LOSS(Guarantee.RELIABLE, "lost 1 message"),
    DUPLICATE(Guarantee.RELIABLE, "duplicated 1 message"),
    SWAP(Guarantee.ORDERED, "reordered 1 message");

    private final Guarantee violated;
    private final String description;

    SingleFault(Guarantee violated, String description) {
        this.violated = violated;
        this.description = description;
    }

    public Guarantee violated() {
        return violated;
    }

    public String description() {
        return description;
    }
}
