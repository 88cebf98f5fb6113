package io.fizeau.results.run;

/** One of the two ends of a fork's connection. */
public enum ForkSide {
    CLIENT("client"),
    SERVER("server");

    private final String label;

    ForkSide(final String label) {
        this.label = label;
    }

    /** Returns the side's name in texts and in the names of notes. */
    public String label() {
        return label;
    }
}
