package io.fizeau.bench.coordinator.experiment;

/** The task that a key serves. The help lists the options by group, in this order. */
public enum OptionGroup {
    /** Which transports and suites run. */
    TRANSPORTS("Transports"),
    /** What is sent. */
    WORKLOAD("Workload"),
    /** The emulated link. */
    NETWORK("Network"),
    /** The servers of {@code --url}, their requests, and managed processes. */
    SERVERS("Servers"),
    /** The code and the JVM that are measured. */
    BUILDS("Builds"),
    /** What is compared, and what fails the command. */
    VERDICT("Verdict"),
    /** For how long, and in which order, the rows run. */
    SCHEDULE("Schedule"),
    /** The search for a result's cause. */
    DIAGNOSIS("Diagnosis"),
    /** Where client and server run. */
    HOSTS("Hosts"),
    /** All other options. */
    GENERAL("General"),
    /** No option: only a file can set the key. */
    FILE_ONLY("");

    private final String heading;

    OptionGroup(final String heading) {
        this.heading = heading;
    }

    /** Returns the heading in the help. */
    public String heading() {
        return heading;
    }
}
