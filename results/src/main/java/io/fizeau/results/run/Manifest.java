package io.fizeau.results.run;

import com.fasterxml.jackson.annotation.JsonAutoDetect;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyOrder;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.fizeau.results.suite.SuiteDescriptor;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import tools.jackson.databind.annotation.JsonSerialize;

/**
 * The content of {@code manifest.json}, schema {@value #SCHEMA}, as it is written and read. Only the schema is mandatory; an absent field is an
 * empty string, an empty collection or NaN.
 *
 * @param label the user-defined name of the run.
 * @param complete false if the run was interrupted or had a failure.
 * @param incompleteReason the reason why the run is incomplete; empty for a complete run.
 * @param startedAt the start time in ISO 8601, UTC.
 * @param endedAt the end time in ISO 8601, UTC.
 * @param preset the name of the preset, for example {@code quick}.
 * @param topology {@code LOOPBACK} if client and server ran on one host.
 * @param commandLine the arguments of the command.
 * @param build the version, commit, dirty flag, jar hash and {@linkplain BuildFields libraries}; an unreadable value is
 *     {@code unavailable: REASON}.
 * @param host the host metadata, in the same form as {@code build}.
 * @param jvm the JVM metadata that all rows of the first variant share, in the same form as {@code build}. A row's
 *     options, collector and heap are in {@link Row#jvm()}.
 * @param rounds the planned and finished rounds.
 * @param transports the requested transports.
 * @param skipped the transports that were skipped, with the reason.
 * @param hosts the hosts of a multi-host run, the client's first; otherwise empty.
 * @param networkPath the real path to the server; empty if it is unknown, emulated or loopback.
 * @param project the commit of the measured jar or plug-in; empty if there is none, or it is not in a git working tree.
 * @param scenarios the scenarios of the stages that have begun or are certain; none for a sweep.
 * @param forks the forks in execution order.
 * @param stopping the stopping rule of a sequential run; empty for a fixed number of rounds.
 * @param sweep the goal and result of a sweep; empty for any other run.
 * @param suites the descriptors of the benchmarks, in display order.
 * @param server the server's JVM, in the same form as {@code jvm}.
 * @param impairment the emulated links and the emulation method; {@code none} or empty if there were none.
 * @param comparison the baseline and the variants that the run compares.
 */
@JsonPropertyOrder("schema")
@JsonAutoDetect(isGetterVisibility = JsonAutoDetect.Visibility.NONE)
public record Manifest(
        String label,
        boolean complete,
        String incompleteReason,
        String startedAt,
        String endedAt,
        String preset,
        String topology,
        List<String> commandLine,
        @JsonSerialize(converter = BuildFields.class) Map<String, String> build,
        Map<String, String> host,
        Map<String, String> jvm,
        RoundCounts rounds,
        List<ManifestTransport> transports,
        List<SkippedTransport> skipped,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) List<ManifestHost> hosts,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) Optional<ManifestPath> networkPath,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) Optional<ProjectCommit> project,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) List<ManifestScenario> scenarios,
        List<ForkEntry> forks,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) Optional<StoppingStatus> stopping,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) Optional<SweepResult> sweep,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) List<SuiteDescriptor> suites,
        Map<String, String> server,
        String impairment,
        @JsonUnwrapped ComparisonPlan comparison) {
    /** The schema that this release writes. {@code RunMigration} converts the earlier ones. */
    public static final String SCHEMA = "fizeau.manifest/9";

    @JsonProperty
    String schema() {
        return SCHEMA;
    }

    /**
     * Returns the commit of a run's or a variant's build, with the suffix {@code -dirty} if the build had local
     * changes.
     */
    public static String commit(final Map<String, String> build) {
        return build.getOrDefault("gitCommit", "")
                + (build.getOrDefault("gitDirty", "").equals("true") ? "-dirty" : "");
    }

    /** Returns whether planned rounds are missing, because the run is still going on or was stopped. A sweep plans none. */
    public boolean lacksRounds() {
        return !complete && sweep.isEmpty() && rounds.finished() < rounds.planned();
    }

    /** Returns the entry of a transport spec, if the manifest lists it. */
    public Optional<ManifestTransport> transport(final String spec) {
        return transports.stream().filter(t -> t.spec().equals(spec)).findFirst();
    }

    /** Returns the server options that the run's transports declare. */
    public DeclaredServerOptions serverOptions() {
        return new DeclaredServerOptions(transports.stream()
                .filter(transport -> !transport.serverOptions().isEmpty())
                .collect(Collectors.toMap(
                        ManifestTransport::name, ManifestTransport::serverOptions, (first, other) -> first)));
    }

    /** Returns whether the run compared the benchmarks of a user's jars, none of which belongs to a suite. */
    public boolean isJarRun() {
        return topology.equals(JarRows.TOPOLOGY);
    }

    /** Returns the benchmarks of a jar that the plan has excluded; none for any other run. */
    public List<SkippedTransport> unmeasuredBenchmarks() {
        // A row that was abandoned is listed by the name of its variant.
        return skipped.stream()
                .filter(entry -> isJarRun() && comparison.variant(entry.spec()).isEmpty())
                .toList();
    }

    /** Returns the descriptor of a row's benchmark; empty for a benchmark of another project. */
    public Optional<SuiteDescriptor> suite(final RowKey key) {
        return suites.stream()
                .filter(suite -> suite.containsBenchmark(key.benchmark()))
                .findFirst();
    }
}
