package io.fizeau.bench.coordinator.runner;

import io.fizeau.bench.common.latency.LatencyDistribution;
import io.fizeau.bench.jmh.LatencyResult;
import io.fizeau.core.cluster.ConfiguredCluster;
import io.fizeau.core.error.TransportException;
import io.fizeau.core.registry.ConfiguredTransport;
import io.fizeau.core.registry.Transports;
import io.fizeau.core.tck.TckReport;
import io.fizeau.core.tck.TckRunner;
import io.fizeau.core.tck.TckTestStatus;
import io.fizeau.core.transport.Availability;
import io.fizeau.core.transport.Guarantee;
import io.fizeau.core.transport.Guarantees;
import io.fizeau.results.document.Json;
import java.io.IOException;
import java.io.ObjectStreamClass;
import java.io.PrintStream;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Responds to a {@link BuildQuery} with the properties of this build: the guarantees of its transports, their TCK
 * results, and the serialized form of its fork results. To inspect another build, the coordinator runs that build's
 * {@link #main} in a separate process. Stateless.
 */
public final class BuildQueryMain {
    /** The name of the query for transport metadata. Its arguments are transport specs. */
    public static final String TRANSPORTS_QUERY = "transports";

    /** The name of the query for a TCK result. Its argument is a transport spec. */
    public static final String TCK_QUERY = "tck";

    /** The prefix of the last line of a response. A JSON object follows it. */
    public static final String RESPONSE_PREFIX = "fizeau-response ";

    /** The prefix of a line that names a finished TCK test. */
    public static final String TEST_PREFIX = "fizeau-test ";

    private BuildQueryMain() {}

    /**
     * Runs one query and prints the response to standard output.
     *
     * @param args {@link #TRANSPORTS_QUERY} or {@link #TCK_QUERY}, followed by specs.
     * @throws IOException if the response cannot be written.
     */
    public static void main(final String[] args) throws IOException {
        // The transports under test may also write to standard output, so each response line has a prefix.
        final PrintStream out = System.out;
        final List<String> specs = Arrays.asList(args).subList(1, args.length);
        final Map<String, Object> response;
        if (args[0].equals(TCK_QUERY)) {
            response = runTck(
                    specs.get(0),
                    Thread.currentThread().getContextClassLoader(),
                    test -> out.println(TEST_PREFIX + test));
        } else {
            response = new LinkedHashMap<>();
            response.put("form", serialForm());
            final Map<String, Object> transports = new LinkedHashMap<>();
            final Transports registry = Transports.installed();
            for (final String spec : specs) {
                transports.put(spec, transportOrError(registry, spec));
            }
            response.put(TRANSPORTS_QUERY, transports);
        }
        out.println(RESPONSE_PREFIX + Json.MAPPER.writeValueAsString(response));
        out.flush();
        // Exits explicitly, because a transport may have left a non-daemon thread running.
        System.exit(0);
    }

    /** Returns the serialVersionUID and fields of each custom result class that a fork serialises, by class name. */
    public static Map<String, Object> serialForm() {
        final Map<String, Object> forms = new LinkedHashMap<>();
        forms.put("LatencyResult", serialForm(ObjectStreamClass.lookup(LatencyResult.class)));
        forms.put("LatencyDistribution", serialForm(ObjectStreamClass.lookup(LatencyDistribution.class)));
        return forms;
    }

    /**
     * Returns the fields of a {@link io.fizeau.results.run.ManifestTransport}, except for the TCK
     * result.
     */
    public static Map<String, Object> transport(final ConfiguredTransport transport) {
        final Guarantees guarantees = transport.guarantees();
        final Availability availability = transport.availability();
        final Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("spec", transport.spec().text());
        fields.put("name", transport.transport().name());
        fields.put("guarantees", guarantees.all().stream().map(Guarantee::label).toList());
        fields.put("waitStrategy", ConfiguredCluster.of(transport).isPresent() ? "polling" : waitStrategy(guarantees));
        fields.put("available", availability.isAvailable());
        fields.put("reason", availability.reason());
        return fields;
    }

    /**
     * Runs the TCK for a transport.
     *
     * @param loader the class loader that finds the transport.
     * @param onTest receives the name of each finished test.
     * @return the fields of {@link io.fizeau.results.run.TckOutcome}.
     * @throws TransportException if the TCK cannot run.
     */
    static Map<String, Object> runTck(final String spec, final ClassLoader loader, final Consumer<String> onTest) {
        return tckFields(TckRunner.run(spec, loader, outcome -> onTest.accept(outcome.name())));
    }

    static Map<String, Object> tckFields(final TckReport report) {
        final Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("verdict", report.isPassed() ? "PASSED" : "FAILED");
        fields.put("passed", report.count(TckTestStatus.PASSED));
        fields.put("failed", report.count(TckTestStatus.FAILED));
        fields.put("skipped", report.count(TckTestStatus.SKIPPED));
        fields.put(
                "detail",
                Stream.of(TckTestStatus.FAILED, TckTestStatus.WARNING)
                        .flatMap(result -> report.withStatus(result).stream())
                        .findFirst()
                        .map(failure -> failure.name() + ": " + failure.reason())
                        .orElse(""));
        return fields;
    }

    private static String waitStrategy(final Guarantees guarantees) {
        return guarantees.ioModel().blocksInPoll()
                ? "blocking"
                : guarantees.ioModel().hasLibraryThreads() ? "library threads" : "spinning";
    }

    private static Map<String, Object> transportOrError(final Transports registry, final String spec) {
        try {
            return transport(registry.resolve(spec));
        } catch (final TransportException e) {
            return Map.of("error", String.valueOf(e.getMessage()));
        }
    }

    private static String serialForm(final ObjectStreamClass type) {
        return type.getSerialVersionUID() + " " + Arrays.toString(type.getFields());
    }
}
