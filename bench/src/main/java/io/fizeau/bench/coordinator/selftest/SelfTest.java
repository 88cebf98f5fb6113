package io.fizeau.bench.coordinator.selftest;

import java.time.Duration;
import java.util.List;

/** An experiment whose answer is known beforehand. Stateless. */
public abstract class SelfTest {
    private final String name;
    private final String description;
    private final Duration plannedTime;

    /**
     * For subclasses.
     *
     * @param name what it is called on the command line: lower case, with dashes.
     * @param description what is done, in one phrase.
     * @param plannedTime how long it takes; a guess.
     */
    SelfTest(final String name, final String description, final Duration plannedTime) {
        this.name = name;
        this.description = description;
        this.plannedTime = plannedTime;
    }

    /** {@return what it is called on the command line} */
    public final String name() {
        return name;
    }

    /** {@return what is done, in one phrase} */
    public final String description() {
        return description;
    }

    /** {@return how long it takes, as a guess} */
    public final Duration plannedTime() {
        return plannedTime;
    }

    /**
     * Does it. Ends whatever it starts.
     *
     * @param runner where it is done.
     * @return at least one outcome.
     * @throws io.fizeau.core.error.TransportException if nothing can be measured; the message says why.
     */
    public abstract List<Outcome> run(SelfTestRunner runner);
}
