package io.fizeau.bench.plan;

import io.fizeau.bench.load.Arrivals;
import io.fizeau.bench.plan.Row.Params;
import io.fizeau.core.error.TransportException;
import io.fizeau.core.host.OpenFiles;
import io.fizeau.core.registry.ConfiguredTransport;
import io.fizeau.core.registry.TransportSpec;
import io.fizeau.core.registry.Transports;
import io.fizeau.core.transport.Guarantee;
import io.fizeau.results.suite.Suite;
import io.fizeau.results.suite.Suites;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** Turns what a user asks for into rows. */
public final class RunPlanner {
    /** What a fork needs beside its iterations: a JVM, a server, the untimed passes. A guess, for machines that nothing is known of. */
    public static final Duration FORK_START = Duration.ofMillis(2_200);

    /** The same in starts of a JVM up to its plan. Measured. */
    private static final double STARTS_IN_FORK_START = 4.5;

    private static final long LONGEST_START_MS = 10_000;

    /** With this start of a fork, three transports fit into the time of the quick profile. */
    private static final Duration MOST_COUNTED = Duration.ofMillis(2_700);

    private static final double MS_PER_SECOND = 1e3;
    private final BenchmarkCatalog catalog;
    private final Transports registry;
    private final Duration forkStart;

    /**
     * Creates a planner.
     *
     * @param catalog the benchmarks there are.
     * @param registry the transports there are.
     */
    public RunPlanner(final BenchmarkCatalog catalog, final Transports registry) {
        this(catalog, registry, FORK_START);
    }

    private RunPlanner(final BenchmarkCatalog catalog, final Transports registry, final Duration forkStart) {
        this.catalog = catalog;
        this.registry = registry;
        this.forkStart = forkStart;
    }

    /**
     * The same for this machine. A fork starts two JVMs, so its time follows from how long this one took.
     *
     * @param startMs how long this JVM took from its start to its plan, in ms. More than ten seconds tell nothing: it has done other things.
     * @return a planner whose plans have fewer transports and take longer where JVMs start slowly.
     */
    public RunPlanner startedIn(final long startMs) {
        return startMs > LONGEST_START_MS
                ? this
                : new RunPlanner(catalog, registry, Duration.ofMillis((long) (STARTS_IN_FORK_START * startMs)));
    }

    /**
     * Makes the plan.
     *
     * @param request what a user asks for.
     * @return the plan, with at least one row.
     * @throws TransportException if the request names what is not there, or nothing of it can run here.
     */
    public RunPlan plan(final RunRequest request) {
        final Map<String, Suite> benchmarks = benchmarks(request);
        if (request.server().isAddress() && benchmarks.values().stream().anyMatch(RunPlanner::isPaired)) {
            throw TransportException.badRequest("--server " + request.server().text()
                    + " is a server of one transport, and the suite security measures two beside each other:"
                    + " leave it out");
        }
        checkParams(request, benchmarks.keySet());
        final TransportChoice choice =
                TransportChoice.of(registry, request.transports(), ofSuites(request, benchmarks));
        final Duration budget = request.profile().budget(benchmarks.values());
        final long budgetNs = request.transports().isEmpty() ? budget.toNanos() : Long.MAX_VALUE;
        // A suite with a grid of its own is measured as a whole, on a slow machine too.
        final Duration start = budget.equals(request.profile().budget()) ? countedForkStart() : FORK_START;
        final Map<String, String> leftOut = new LinkedHashMap<>(choice.leftOut());
        final Map<String, ConfiguredTransport> kept = new LinkedHashMap<>();
        final Set<Row> rows = new LinkedHashSet<>();
        long plannedNs = 0;
        for (final ConfiguredTransport transport : choice.chosen()) {
            final Map<Row, ConfiguredTransport> more = rowsOf(request, benchmarks, transport, leftOut);
            more.keySet().removeAll(rows);
            final long neededNs = more.keySet().stream()
                    .mapToLong(row ->
                            row.rounds() * forkTime(request, row).plus(start).toNanos())
                    .sum();
            if (plannedNs + neededNs > budgetNs && !kept.isEmpty()) {
                leftOut.put(
                        transport.spec().text(),
                        "no time for it in the " + budgetNs / 1_000_000_000 + " s of the profile "
                                + request.profile().label() + ": name it in --transports");
            } else if (!more.isEmpty()) {
                plannedNs += neededNs;
                more.values().forEach(of -> kept.putIfAbsent(of.spec().text(), of));
                rows.addAll(more.keySet());
            }
        }
        if (rows.isEmpty()) {
            throw TransportException.badRequest("nothing is left to measure: " + leftOut);
        }
        return new RunPlan(
                List.copyOf(rows),
                request.effectiveRounds(),
                request.seed(),
                List.copyOf(kept.values()),
                leftOut,
                meanForkTime(request, rows).plus(forkStart));
    }

    /** However slowly this JVM started, there is time for three transports, because a run is there to compare. */
    private Duration countedForkStart() {
        return forkStart.compareTo(MOST_COUNTED) < 0 ? forkStart : MOST_COUNTED;
    }

    /**
     * Returns the transports that a multi-host run can serve, including their baselines without security or layers.
     * Ignores availability and time budgets, which depend on the client's host.
     *
     * @param selected the specs of {@code --transports}; empty for the defaults of all suites.
     * @throws TransportException if a spec is invalid.
     */
    public List<TransportSpec> networkTransports(final List<String> selected) {
        final Set<String> specs = new LinkedHashSet<>(selected);
        if (selected.isEmpty()) {
            specs.addAll(registry.transports().keySet());
            specs.addAll(TransportChoice.VARIANTS);
            Suites.installed().stream()
                    .filter(suite -> suite.plan().hasOwnTransports())
                    .flatMap(suite -> catalog.find(suite.label()).stream())
                    .forEach(benchmark ->
                            specs.addAll(catalog.params(benchmark).getOrDefault(Params.TRANSPORT, List.of())));
        }
        return specs.stream()
                .map(registry::resolve)
                .flatMap(transport -> Stream.concat(Stream.of(transport), registry.bare(transport).stream()))
                .filter(transport -> transport.guarantees().has(Guarantee.CROSSES_HOSTS))
                .map(ConfiguredTransport::spec)
                .distinct()
                .toList();
    }

    /** Whether each transport is measured beside itself without security. */
    private static boolean isPaired(final Suite suite) {
        return suite.reference() == Suite.Reference.BARE;
    }

    private static Duration forkTime(final RunRequest request, final Row row) {
        final Duration planned = request.jmh().forkTime(request.profile(), Suites.plannedAs(row.benchmark()));
        final String rate = row.params().get(Params.RATE);
        if (rate == null) {
            return planned;
        }
        // An iteration ends with a message, however long its time is over.
        final double messages = Math.max(Arrivals.MIN_RATE_PER_SECOND, Arrivals.parseRate(rate));
        final int iterations = request.jmh().iterations(Suites.plannedAs(row.benchmark()));
        final Duration least = Duration.ofMillis((long) (iterations * MS_PER_SECOND / messages));
        return planned.compareTo(least) > 0 ? planned : least;
    }

    private static Duration meanForkTime(final RunRequest request, final Set<Row> rows) {
        long ns = 0;
        long forks = 0;
        for (final Row row : rows) {
            ns += row.rounds() * forkTime(request, row).toNanos();
            forks += row.rounds();
        }
        return Duration.ofNanos(ns / forks);
    }

    private Map<String, Suite> benchmarks(final RunRequest request) {
        final Map<String, Suite> benchmarks = new LinkedHashMap<>();
        for (final String name : request.effectiveSuites()) {
            for (final String benchmark : catalog.find(name)) {
                benchmarks.put(benchmark, Suites.plannedAs(benchmark));
            }
        }
        return benchmarks;
    }

    private void checkParams(final RunRequest request, final Set<String> benchmarks) {
        final Set<String> known = new LinkedHashSet<>();
        benchmarks.forEach(benchmark -> known.addAll(catalog.params(benchmark).keySet()));
        known.removeAll(Params.OPTIONS.keySet());
        for (final String name : request.jmh().paramNames()) {
            if (!known.contains(name)) {
                throw TransportException.badRequest(
                        "-p " + name + "=... names no parameter of these suites: the known ones are "
                                + (known.isEmpty() ? "none" : String.join(", ", known)));
            }
        }
    }

    /** Transports that suites name by themselves, beside those that every suite may take. */
    private List<String> ofSuites(final RunRequest request, final Map<String, Suite> benchmarks) {
        final Set<String> specs = new LinkedHashSet<>();
        benchmarks.forEach((benchmark, suite) -> {
            if (request.transports().isEmpty() && suite.plan().hasOwnTransports()) {
                specs.addAll(catalog.params(benchmark).getOrDefault(Params.TRANSPORT, List.of()));
            }
        });
        return List.copyOf(specs);
    }

    /** The rows that a transport brings, each with what it measures: the transport, or what it is compared with. */
    private Map<Row, ConfiguredTransport> rowsOf(
            final RunRequest request,
            final Map<String, Suite> benchmarks,
            final ConfiguredTransport transport,
            final Map<String, String> leftOut) {
        final Map<Row, ConfiguredTransport> rows = new LinkedHashMap<>();
        benchmarks.forEach((benchmark, suite) -> {
            final Candidate candidate =
                    new Candidate(request, benchmark, suite, catalog.params(benchmark), transport, leftOut);
            if (!candidate.isMeant()) {
                return;
            }
            if (isPaired(suite)) {
                TransportChoice.comparand(registry, transport, leftOut).ifPresent(bare -> {
                    candidate.with(bare).addRows(rows);
                    candidate.addRows(rows);
                });
            } else {
                candidate.addRows(rows);
            }
        });
        return rows;
    }

    /**
     * A transport that a benchmark may measure.
     *
     * @param request what the user asks for.
     * @param benchmark its full name.
     * @param suite what it belongs to.
     * @param params its parameters, each with its default values.
     * @param transport what is measured.
     * @param leftOut gets what is not measured of it, and why.
     */
    private record Candidate(
            RunRequest request,
            String benchmark,
            Suite suite,
            Map<String, List<String>> params,
            ConfiguredTransport transport,
            Map<String, String> leftOut) {
        private static final Set<String> NEED_A_LINK = Set.of(Suites.BLACKOUT, Suites.COMPRESSION);
        private static final String FANNED_OUT = ".fannedOut";
        private static final int FLOOR_ROUNDS = 2;
        private static final int MOST_SHARED_CONNECTIONS = 1_000;

        Candidate with(final ConfiguredTransport other) {
            return new Candidate(request, benchmark, suite, params, other, leftOut);
        }

        private boolean has(final Guarantee guarantee) {
            return transport.guarantees().has(guarantee);
        }

        /** {@return false} Notes why it is left out. */
        private boolean leaveOut(final String why) {
            leftOut.put(transport.spec().text(), why);
            return false;
        }

        /** A link has two ends; and where nobody names transports, a suite may name its own. */
        boolean isMeant() {
            final String spec = transport.spec().text();
            final List<String> usual = params.getOrDefault(Params.TRANSPORT, List.of());
            final boolean isNamed = !request.transports().isEmpty();
            final boolean isOfSuite = !isNamed && suite.plan().hasOwnTransports();
            if (isOfSuite && usual.stream().allMatch(name -> name.contains("+"))) {
                return usual.contains(spec); // it is about layers, and nobody misses the others
            }
            final boolean isBetweenHosts = !request.server().hosts().isEmpty();
            if (isBetweenHosts && !has(Guarantee.CROSSES_HOSTS)) {
                return leaveOut("its messages stay on one host");
            }
            if (isBetweenHosts && suite.label().equals("baseline")) {
                leftOut.put(suite.label(), "it measures loopback only: run it without --hosts");
                return false;
            }
            if (isBetweenHosts && NEED_A_LINK.contains(suite.label())) {
                return leaveOut("no " + suite.label() + ": nobody can change the network between hosts");
            }
            if (suite.plan().isOverLink() && !has(Guarantee.CROSSES_HOSTS)) {
                return leaveOut("its messages never cross a network, so no link can lose them");
            }
            if (!isNamed
                    && !TransportChoice.competes(transport)
                    && !suite.equals(Suites.ROUND_TRIP)
                    && !suite.equals(Suites.OPEN_LOOP)
                    && !(isOfSuite && usual.contains(spec))) {
                return false; // the noise floor applies only to latency
            }
            if (!isOfSuite) {
                return (isNamed || TransportChoice.isUsual(spec)) && canDo();
            }
            if (suite.plan().isOverLink() && !usual.contains(spec)) {
                return leaveOut("over a bad link " + String.join(" and ", usual)
                        + " are measured unless others are named: name it in --transports");
            }
            return usual.contains(spec);
        }

        private boolean canDo() {
            if (suite.label().equals(Suites.CONNECTIONS) && !has(Guarantee.RELIABLE)) {
                return leaveOut("many connections are measured over transports that promise to deliver");
            }
            return !benchmark.endsWith(FANNED_OUT)
                    || has(Guarantee.DUPLEX)
                    || leaveOut("no " + FANNED_OUT.substring(1) + ": its server does not speak unless it is asked");
        }

        void addRows(final Map<Row, ConfiguredTransport> rows) {
            final boolean isOverLink = suite.plan().isOverLink();
            List<Map<String, String>> combinations =
                    isOverLink ? ImpairedGrid.cells(request, benchmark, transport) : List.of(Map.of());
            for (final Map.Entry<String, List<String>> param : params.entrySet()) {
                if (!isOverLink || !ImpairedGrid.PARAMS.contains(param.getKey())) {
                    combinations = multiply(combinations, param.getKey(), values(param.getKey(), param.getValue()));
                }
            }
            if (suite.label().equals(Suites.CONNECTIONS)) {
                combinations = withSharedConnections(combinations);
            }
            combinations.stream()
                    .map(this::inOrder)
                    .forEach(row -> rows.put(new Row(benchmark, row, measure(row), rounds()), transport));
        }

        /** A number that the user gives holds for every row. The floor is compared with nothing, so two forks tell enough. */
        private int rounds() {
            if (request.rounds() > 0) {
                return request.rounds();
            }
            final int usual = request.profile().roundsOf(suite, request.effectiveRounds());
            return request.transports().isEmpty() && !TransportChoice.competes(transport)
                    ? Math.min(FLOOR_ROUNDS, usual)
                    : usual;
        }

        /** The parameters in the benchmark's own order, whatever order they were decided in. */
        private Map<String, String> inOrder(final Map<String, String> combination) {
            final Map<String, String> row = new LinkedHashMap<>();
            for (final String param : params.keySet()) {
                final String value = combination.get(param);
                if (value != null) {
                    row.put(param, value);
                }
            }
            return row;
        }

        private List<String> values(final String param, final List<String> defaults) {
            final boolean hasOwn = suite.plan().hasOwnTransports();
            return switch (param) {
                case Params.TRANSPORT -> List.of(transport.spec().text());
                case Params.MESSAGE_BYTES ->
                    fitting(
                            hasOwn && request.sizesBytes().isEmpty()
                                    ? defaults
                                    : request.effectiveSizesBytes().stream()
                                            .map(String::valueOf)
                                            .toList());
                case Params.SERVER -> List.of(request.server().text());
                case Params.RATE -> request.rates().isEmpty() ? defaults : request.rates();
                case Params.SENDS ->
                    given(param, hasOwn ? defaults : request.profile().sends());
                case Params.CONNECTIONS ->
                    given(param, suite.label().equals(Suites.CONNECTIONS) ? possible(defaults) : defaults);
                default -> given(param, defaults);
            };
        }

        private List<String> fitting(final List<String> sizes) {
            final int maxBytes = transport.guarantees().maxMessageBytes();
            return sizes.stream()
                    .filter(size -> Integer.parseInt(size) <= maxBytes
                            || leaveOut(size + " B is longer than its longest message of " + maxBytes + " B"))
                    .toList();
        }

        private List<String> possible(final List<String> connections) {
            return request.profile().connections(connections).stream()
                    .filter(count -> OpenFiles.hindrance(
                                    Long.parseLong(count), request.server().endsHere())
                            .map(this::leaveOut)
                            .orElse(true))
                    .toList();
        }

        private List<String> given(final String param, final List<String> otherwise) {
            final List<String> given = List.copyOf(request.jmh().param(param));
            return given.isEmpty() ? otherwise : given;
        }

        /** The method's name, and the parameters that somebody chose: the rest are as the benchmark has them for every row. */
        private String measure(final Map<String, String> row) {
            final StringBuilder text = new StringBuilder(benchmark.substring(benchmark.lastIndexOf('.') + 1));
            row.forEach((name, value) -> {
                final List<String> defaults = params.getOrDefault(name, List.of());
                final boolean isChosen =
                        defaults.size() > 1 || request.jmh().paramNames().contains(name);
                if (name.equals(Params.MESSAGE_BYTES)) {
                    text.append(' ').append(value).append(" B");
                } else if (name.equals(Params.RATE)) {
                    text.append(' ').append(value).append("/s");
                } else if (ImpairedGrid.PARAMS.contains(name)) {
                    text.append(ImpairedGrid.isUsual(value) ? "" : ' ' + value);
                } else if (name.equals(Params.CLIENT_THREADS) && !defaults.contains(value)) {
                    text.append(' ').append(value).append(" threads");
                } else if (isChosen && !Params.OPTIONS.containsKey(name)) {
                    text.append(' ').append(value);
                }
            });
            return text.toString();
        }

        private static List<Map<String, String>> multiply(
                final List<Map<String, String>> combinations, final String param, final List<String> values) {
            return combinations.stream()
                    .flatMap(combination -> values.stream().map(value -> with(combination, param, value)))
                    .toList();
        }

        private static Map<String, String> with(
                final Map<String, String> combination, final String param, final String value) {
            final Map<String, String> more = new LinkedHashMap<>(combination);
            more.put(param, value);
            return more;
        }

        /**
         * Adds the row in which two client threads share the connections, the most that there are up to a thousand. All numbers of connections
         * with all numbers of threads would be twice as many rows, and one connection cannot be shared. Who chooses one of the two numbers gets
         * the rows of these numbers alone. Connections that are each polled by a thread of their own share nothing.
         */
        private List<Map<String, String>> withSharedConnections(final List<Map<String, String>> combinations) {
            final List<String> given = request.jmh().paramNames();
            if (given.contains(Params.CLIENT_THREADS)
                    || given.contains(Params.CONNECTIONS)
                    || has(Guarantee.POLLED_PER_CONNECTION)) {
                return combinations;
            }
            final int most = combinations.stream()
                    .filter(row -> row.containsKey(Params.CLIENT_THREADS))
                    .mapToInt(Params::connections)
                    .filter(connections -> connections > 1 && connections <= MOST_SHARED_CONNECTIONS)
                    .max()
                    .orElse(-1);
            final List<Map<String, String>> more = new ArrayList<>(combinations);
            combinations.stream()
                    .filter(row -> Params.connections(row) == most)
                    .forEach(row -> more.add(with(row, Params.CLIENT_THREADS, "2")));
            return more;
        }
    }
}
