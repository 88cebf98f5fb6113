package io.fizeau.results.suite;

import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * One kind of measurement: its benchmark, what a run plans for it, and the table of its results. Several suites may share a label; then
 * {@code --suites} selects all of them.
 *
 * @param label the name for {@code --suites}.
 * @param benchmark the class, or the class and the method, without the package.
 * @param title names the measurement above a chart; empty for the name of the benchmark.
 * @param reference what each row is compared with.
 * @param columns of the table. Without columns, the rows appear among the other rows.
 * @param legend explains the columns in a sentence or two.
 */
public record Suite(
        String label,
        String benchmark,
        String title,
        Plan plan,
        Reference reference,
        List<Column> columns,
        String legend) {
    /** What a row is compared with. */
    public enum Reference {
        /** With nothing. */
        NONE,
        /** With {@code tcp-nio}, or {@code tcp-blocking}, among the rows of the same parameters. */
        TCP,
        /** With the same transport without its layers and without security. */
        BARE
    }

    /** Copies the list and rejects null components. */
    public Suite {
        Objects.requireNonNull(label, "label");
        Objects.requireNonNull(benchmark, "benchmark");
        Objects.requireNonNull(title, "title");
        Objects.requireNonNull(plan, "plan");
        Objects.requireNonNull(reference, "reference");
        Objects.requireNonNull(legend, "legend");
        columns = List.copyOf(columns);
    }

    /**
     * {@return the same with a table}
     *
     * @param explanation of the columns, in a sentence or two.
     * @param shown the columns.
     */
    public Suite with(final String explanation, final Column... shown) {
        return new Suite(label, benchmark, title, plan, reference, List.of(shown), explanation);
    }

    /**
     * {@return whether a benchmark belongs to this suite}
     *
     * @param fullName package, class and method.
     */
    public boolean holds(final String fullName) {
        return isNamed(fullName, benchmark);
    }

    /** {@return the names of all values that the columns show} */
    public List<String> values() {
        return columns.stream()
                .filter(column -> column.format() != Format.TEXT && column.format() != Format.PARAMETER)
                .flatMap(column -> column.values().stream())
                .distinct()
                .toList();
    }

    /**
     * {@return whether a benchmark is meant by {@code Class} or {@code Class.method}}
     *
     * @param fullName package, class and method.
     */
    public static boolean isNamed(final String fullName, final String name) {
        return fullName.equals(name) || fullName.endsWith('.' + name) || fullName.contains('.' + name + '.');
    }

    @Override
    public String toString() {
        return Stream.of(label, benchmark).distinct().toList().toString();
    }

    /**
     * What {@code fizeau run} plans for a suite. A value of 0 leaves the choice to the profile.
     *
     * @param leastWarmupSeconds of a fork.
     * @param leastMeasuredSeconds of a fork.
     * @param leastMinutes that a run with this suite may take.
     * @param hasOwnTransports whether the benchmark's parameter {@code transport} names the transports to measure by default.
     * @param isOverLink whether the suite measures over an emulated bad link.
     */
    public record Plan(
            int leastWarmupSeconds,
            int leastMeasuredSeconds,
            int leastMinutes,
            boolean hasOwnTransports,
            boolean isOverLink) {
        /** All transports of the run, for as long as the profile says. */
        public static final Plan STANDARD = new Plan(0, 0, 0, false, false);

        /** A bad link loses next to nothing within a second. */
        static final Plan OVER_LINK = new Plan(0, 5, 28, true, true);

        static final Plan CONNECTIONS = new Plan(0, 0, 15, true, false);

        static final Plan CONSENSUS = new Plan(0, 0, 5, true, false);

        static final Plan COMPRESSION = new Plan(0, 0, 8, true, true);

        static final Plan BALANCING = new Plan(0, 5, 6, true, false);

        static final Plan CODECS = new Plan(0, 0, 4, true, false);

        /** Several failures in a row. */
        static final Plan FAILOVER = new Plan(0, 5, 5, true, false);

        /** The JDK's TLS has so much code that most of it is not compiled after a second. */
        static final Plan SECURITY = new Plan(4, 0, 25, true, false);
    }
}
