package io.fizeau.studies.balancing;

/** What happens to the first server of a pool. */
enum ServerFault {
    /** Nothing. */
    NONE(1),
    /** Its service time triples. */
    SLOW(3),
    /** It closes its connection halfway through each iteration. */
    DIES(1);

    /** The factor of its service time. */
    final double slowdown;

    ServerFault(final double slowdown) {
        this.slowdown = slowdown;
    }
}
