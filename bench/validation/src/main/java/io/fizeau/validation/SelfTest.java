package io.fizeau.validation;

import java.time.Duration;
import java.util.List;

/** An experiment with a known result, which verifies the harness. A study adds its own through {@code ServiceLoader}. Stateless. */
public abstract class SelfTest {
    private final String name;
    private final String description;
    private final Duration plannedTime;

    /**
     * Creates a self-test.
     *
     * @param name the command-line name, in lower case with dashes.
     * @param description a short phrase.
     * @param plannedTime the estimated duration.
     */
    protected SelfTest(final String name, final String description, final Duration plannedTime) {
        this.name = name;
        this.description = description;
        this.plannedTime = plannedTime;
    }

    /** Returns the command-line name. */
    public final String name() {
        return name;
    }

    /** Returns a short description. */
    public final String description() {
        return description;
    }

    /** Returns the estimated duration. */
    public final Duration plannedTime() {
        return plannedTime;
    }

    /**
     * Runs the self-test, and stops everything that it starts.
     *
     * @return at least one outcome.
     * @throws io.fizeau.core.error.TransportException if nothing can be measured.
     */
    public abstract List<SelfTestOutcome> run(SelfTestRunner runner);
}
