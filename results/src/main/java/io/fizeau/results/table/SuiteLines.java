package io.fizeau.results.table;

import io.fizeau.results.compare.TransportComparisons;
import io.fizeau.results.compare.TransportComparisons.Comparison;
import io.fizeau.results.compare.Verdict;
import io.fizeau.results.document.Document;
import io.fizeau.results.metric.Basis;
import io.fizeau.results.metric.CorrectedLatency;
import io.fizeau.results.metric.ForkMetric;
import io.fizeau.results.metric.ForkMetrics;
import io.fizeau.results.metric.OpenLoopMetrics;
import io.fizeau.results.run.Row;
import io.fizeau.results.run.RowKey;
import io.fizeau.results.run.Run;
import io.fizeau.results.run.TransportEntry;
import io.fizeau.results.stats.PairedRatio;
import io.fizeau.results.stats.Summary;
import io.fizeau.results.suite.Format;
import io.fizeau.results.suite.Suite;
import io.fizeau.results.suite.Suites;
import io.fizeau.results.validity.Validity;
import io.fizeau.results.validity.Validity.ValidityRule;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Makes the lines of a run's tables. One thread. */
final class SuiteLines {
    static final String TRANSPORT = "transport";
    static final String MESSAGE_BYTES = "messageBytes";
    private static final String SENDS = "sends";
    private static final String HOST = "host";
    private static final double NS_PER_SECOND = 1e9;
    private static final double FAR_BEYOND_NS = 1e15;

    private final Run run;
    private final List<Suite> suites;
    private final List<ValidityRule> rules;
    private final Map<RowKey, Comparison> comparisons;
    private final List<String> transports;

    SuiteLines(final Run run, final List<Suite> suites, final List<ValidityRule> rules) {
        this.run = run;
        this.suites = suites;
        this.rules = rules;
        this.comparisons = TransportComparisons.of(run, rules);
        this.transports =
                run.manifest().transports().stream().map(TransportEntry::spec).toList();
    }

    /** {@return the suite whose table shows a row; empty if the row belongs to the other rows} */
    Optional<Suite> suite(final Row row) {
        return suites.stream()
                .filter(suite -> suite.holds(row.key().benchmark()))
                // JMH files of other projects have no manifest, and no transports to compare.
                .filter(suite ->
                        isJoined(row) ? run.hasManifest() : !suite.columns().isEmpty())
                .findFirst();
    }

    /** Round trips and one-way rows of the same transport and size share a line. */
    private static boolean isJoined(final Row row) {
        return isClosed(row) || Suites.ONE_WAY.holds(row.key().benchmark());
    }

    /** {@return the lines of all suites that have a table, in the order of the tables} */
    List<SuiteLine> lines() {
        final Map<Map<String, String>, List<Row>> joined = new LinkedHashMap<>();
        final List<SuiteLine> lines = new ArrayList<>();
        final Map<Suite, Set<String>> variants = new LinkedHashMap<>();
        for (final Row row : run.rows()) {
            suite(row).ifPresent(suite -> {
                if (isJoined(row)) {
                    joined.computeIfAbsent(joinedParams(row), params -> new ArrayList<>())
                            .add(row);
                } else {
                    lines.add(line(suite, row, variants.computeIfAbsent(suite, this::variants)));
                }
            });
        }
        final Set<String> differing = differing(
                joined.keySet().stream().filter(params -> !isFloor(params)).toList(), Set.of());
        joined.forEach((params, rows) -> lines.add(joinedLine(params, rows, differing)));
        return lines.stream().sorted(order()).toList();
    }

    /** As the tables show them: by what the heading says, then by the parameters in the columns, then by transport. */
    private Comparator<SuiteLine> order() {
        return Comparator.comparingInt((SuiteLine line) -> suites.indexOf(line.suite()))
                .thenComparing(line -> line.key().param("impair"), SuiteLines::byNumbers)
                .thenComparingDouble(line -> line.key().number(MESSAGE_BYTES))
                .thenComparing(line -> isRoundTrip(line.suite()) ? others(line.key()) : "")
                .thenComparing(
                        line -> line.suite().plan().isOverLink() ? "" : line.waiting(), Comparator.reverseOrder())
                .thenComparing(SuiteLines::parameters, Arrays::compare)
                .thenComparing(line -> parameters(line.suite())
                        .map(line.key()::param)
                        .filter(text -> text.chars().noneMatch(Character::isDigit))
                        .collect(Collectors.joining()))
                .thenComparing(line -> line.suite().plan().isOverLink() ? "" : line.variant())
                .thenComparingInt(line -> transports.contains(line.transport())
                        ? transports.indexOf(line.transport())
                        : transports.size())
                .thenComparing(SuiteLine::variant);
    }

    /** The values in the columns of parameters. */
    private static double[] parameters(final SuiteLine line) {
        return parameters(line.suite()).mapToDouble(line.key()::number).toArray();
    }

    private static Stream<String> parameters(final Suite suite) {
        return suite.columns().stream()
                .filter(column -> column.format() == Format.PARAMETER)
                .flatMap(column -> column.values().stream());
    }

    static boolean isRoundTrip(final Suite suite) {
        return suite.reference() == Suite.Reference.TCP;
    }

    /** The values of the parameters beside the transport and the size. */
    private static String others(final RowKey key) {
        final Map<String, String> others = joinedParams(key.params());
        others.keySet().removeAll(Set.of(TRANSPORT, MESSAGE_BYTES));
        return others.toString();
    }

    /** 0.1% before 1% before 20%: as the numbers in the text, then as the text. */
    static int byNumbers(final String a, final String b) {
        final String[] left = a.split("(?<=\\D)(?=\\d)|(?<=[\\d.])(?=[^\\d.])", -1);
        final String[] right = b.split("(?<=\\D)(?=\\d)|(?<=[\\d.])(?=[^\\d.])", -1);
        for (int i = 0; i < Math.min(left.length, right.length); i++) {
            final int order = left[i].matches("\\d+(\\.\\d+)?") && right[i].matches("\\d+(\\.\\d+)?")
                    ? Double.compare(Double.parseDouble(left[i]), Double.parseDouble(right[i]))
                    : left[i].compareTo(right[i]);
            if (order != 0) {
                return order;
            }
        }
        return Integer.compare(left.length, right.length);
    }

    private SuiteLine line(final Suite suite, final Row row, final Set<String> differing) {
        final Validity validity = Validity.of(run, row, rules);
        final List<String> reasons = new ArrayList<>(validity.reasons());
        final Map<String, Summary> values = new LinkedHashMap<>();
        suite.values().forEach(name -> values.put(name, SuiteValues.of(row, name)));
        Optional<Comparison> comparison = Optional.ofNullable(comparisons.get(row.key()));
        final Optional<Row> bare = suite.reference() == Suite.Reference.BARE ? bare(row) : Optional.empty();
        if (bare.isPresent()) {
            final Row without = bare.get();
            Validity.of(run, without, rules)
                    .reasons()
                    .forEach(reason -> reasons.add(without.key().transport() + ": " + reason));
            final boolean isRate = suite.values().contains("perSecond");
            final ForkMetric measured = isRate ? ForkMetrics::perSecond : SuiteValues.latency(row, "p50");
            final double[][] pairs = ForkMetrics.byRound(row, measured, without, measured);
            values.put("addedNs", added(pairs, isRate));
            comparison = Optional.of(new Comparison(
                    row.key(),
                    without.key(),
                    Basis.RAW,
                    Stream.of(row, without)
                            .anyMatch(side -> ForkMetrics.over(side, measured).isMedianUncertain()),
                    PairedRatio.of(pairs[1], pairs[0]),
                    1,
                    Double.NaN,
                    Verdict.NO_VERDICT));
        }
        final String heading = suite.plan().isOverLink()
                ? (suite.title().contains(", ") ? suite.title().replaceFirst(".*, ", "") + ", " : "")
                        + row.key().param("impair")
                : (row.key().param(MESSAGE_BYTES) + " B, ").replaceAll("^ B, ", "")
                        + waiting(row.key().params());
        return new SuiteLine(
                suite,
                row.key(),
                row.key().transport(),
                waiting(row.key().params()),
                heading,
                suite.plan().isOverLink()
                        ? tcp(row.key())
                        : named(differing, row.key().params(), " "),
                values,
                CorrectedLatency.of(row, "p99"),
                SuiteValues.formula(row).replaceFirst("^extra\\.", ""),
                lowerBounds(suite, row),
                comparison,
                reasons.stream().distinct().toList(),
                validity.remarks());
    }

    /** Congestion control and least time-out of TCP, as far as the row pins them. */
    private static String tcp(final RowKey key) {
        return Stream.of("congestion", "rtoMin")
                .map(name -> key.params().getOrDefault(name, HOST))
                .filter(value -> !value.equals(HOST))
                .collect(Collectors.joining(" "));
    }

    /** The median over forks is a lower bound if it would be higher with higher lower bounds of the forks. */
    private static Set<String> lowerBounds(final Suite suite, final Row row) {
        final Set<String> bounds = new LinkedHashSet<>();
        if (suite.values().contains("missing")) {
            if (row.okForks().stream().anyMatch(SuiteValues.latency(row, "max")::isCensored)) {
                bounds.add("maxNs");
            }
            Map.of("p50Ns", "p50", "p99Ns", "p99", "p999Ns", "p99.9").forEach((name, point) -> {
                final ForkMetric latency = SuiteValues.latency(row, point);
                final Summary ifHigher = ForkMetrics.over(
                        row,
                        fork -> latency.applyAsDouble(fork)
                                + (OpenLoopMetrics.isBound(fork, point) ? FAR_BEYOND_NS : 0));
                if (ifHigher.median() > ForkMetrics.over(row, latency).median()) {
                    bounds.add(name);
                }
            });
        }
        return bounds;
    }

    /** {@return the row of the same transport without its layers and security} */
    private Optional<Row> bare(final Row row) {
        return run.transport(row.key()).map(TransportEntry::bare).flatMap(spec -> {
            final Map<String, String> params = new TreeMap<>(row.key().params());
            params.put(TRANSPORT, spec);
            return run.row(new RowKey(row.key().benchmark(), params));
        });
    }

    /** The time that is added to a message; from rates, to each of many messages. */
    private static Summary added(final double[][] pairs, final boolean isRate) {
        final double[] added = new double[pairs[0].length];
        for (int i = 0; i < added.length; i++) {
            added[i] = isRate ? NS_PER_SECOND / pairs[0][i] - NS_PER_SECOND / pairs[1][i] : pairs[0][i] - pairs[1][i];
        }
        return Summary.of(added);
    }

    private SuiteLine joinedLine(final Map<String, String> params, final List<Row> rows, final Set<String> differing) {
        final Optional<Row> closed = rows.stream().filter(SuiteLines::isClosed).findFirst();
        final Suite suite =
                suites.stream().filter(SuiteLines::isRoundTrip).findFirst().orElse(Suites.ROUND_TRIP);
        final Map<String, Summary> values = new LinkedHashMap<>();
        suite.values().forEach(name -> values.put(name, joinedValue(rows, name)));
        final Map<String, Validity> validity = new LinkedHashMap<>();
        rows.forEach(row -> validity.put(rowName(row), Validity.of(run, row, rules)));
        final String heading = Document.joined(
                ", ",
                params.containsKey(MESSAGE_BYTES) ? params.get(MESSAGE_BYTES) + " B" : "",
                waiting(params),
                named(differing, params, ", "));
        return new SuiteLine(
                suite,
                new RowKey(rows.get(0).key().benchmark(), params),
                params.getOrDefault(TRANSPORT, "(no transport)"),
                waiting(params),
                isFloor(params) ? "" : heading,
                "",
                values,
                closed.flatMap(row -> CorrectedLatency.of(row, "p99")),
                "",
                Set.of(),
                closed.map(row -> comparisons.get(row.key())),
                texts(validity, Validity::reasons),
                texts(validity, Validity::remarks));
    }

    private static Map<String, String> joinedParams(final Row row) {
        return joinedParams(row.key().params());
    }

    private static Map<String, String> joinedParams(final Map<String, String> params) {
        final Map<String, String> joined = new TreeMap<>(params);
        joined.remove(SENDS);
        // Only the round trip has this parameter. Its default must not separate it from the one-way row.
        joined.remove("service", "none");
        return joined;
    }

    private static boolean isClosed(final Row row) {
        return Suites.ROUND_TRIP.holds(row.key().benchmark());
    }

    /** Of the round trip if it has the value; otherwise of the one-way rows. */
    private static Summary joinedValue(final List<Row> rows, final String name) {
        final Summary gathered = rate(rows, "perSecond", false);
        return switch (name) {
            case "gatheredPerSecond" -> gathered;
            case TransportSettings.BATCH_BYTES -> rate(rows, name, false);
            case "eachPerSecond" -> rate(rows, "perSecond", true);
            case "megabytesPerSecond" -> rate(rows, name, !gathered.isPresent());
            default ->
                rows.stream()
                        .sorted(Comparator.comparing(row -> !isClosed(row)))
                        .map(row -> SuiteValues.of(row, name))
                        .filter(Summary::isPresent)
                        .findFirst()
                        .orElse(Summary.of());
        };
    }

    private static Summary rate(final List<Row> rows, final String name, final boolean each) {
        return rows.stream()
                .filter(row -> !isClosed(row) && row.key().param(SENDS).equals("each") == each)
                .map(row -> SuiteValues.of(row, name))
                .findFirst()
                .orElse(Summary.of());
    }

    private static String rowName(final Row row) {
        final String sends = row.key().param(SENDS);
        return isClosed(row) ? "closed" : "one way" + (sends.isEmpty() ? "" : " (" + sends + ")");
    }

    /** Each text once, with the row's name unless all rows of the line share it. */
    private static List<String> texts(
            final Map<String, Validity> validity, final Function<Validity, List<String>> kind) {
        final Set<String> texts = new LinkedHashSet<>();
        validity.forEach((name, of) -> kind.apply(of)
                .forEach(text -> texts.add(
                        validity.values().stream().allMatch(v -> kind.apply(v).contains(text))
                                ? text
                                : name + ": " + text)));
        return List.copyOf(texts);
    }

    private boolean isFloor(final Map<String, String> params) {
        return !transport(params).map(TransportEntry::competes).orElse(true);
    }

    private String waiting(final Map<String, String> params) {
        return transport(params).map(TransportEntry::regime).orElse("regime unknown");
    }

    private Optional<TransportEntry> transport(final Map<String, String> params) {
        return run.manifest().transport(params.getOrDefault(TRANSPORT, ""));
    }

    private Set<String> variants(final Suite suite) {
        return differing(
                run.rows().stream()
                        .filter(row -> suite.holds(row.key().benchmark()))
                        .map(row -> row.key().params())
                        .toList(),
                parameters(suite).collect(Collectors.toSet()));
    }

    static String named(final Set<String> names, final Map<String, String> params, final String separator) {
        return names.stream()
                .map(name -> name + '=' + params.getOrDefault(name, ""))
                .collect(Collectors.joining(separator));
    }

    /** The parameters that do not have one value in all, apart from those that every line shows. */
    static Set<String> differing(final List<Map<String, String>> lines, final Set<String> shown) {
        final Set<String> names = new TreeSet<>();
        lines.forEach(params -> names.addAll(params.keySet()));
        names.removeAll(Set.of(TRANSPORT, MESSAGE_BYTES));
        names.removeAll(shown);
        names.removeIf(name -> lines.stream()
                        .map(params -> params.getOrDefault(name, ""))
                        .distinct()
                        .count()
                < 2);
        return names;
    }
}
