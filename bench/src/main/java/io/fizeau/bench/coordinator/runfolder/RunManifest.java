package io.fizeau.bench.coordinator.runfolder;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.fizeau.results.run.ManifestHost;
import io.fizeau.results.run.ManifestPath;
import io.fizeau.results.run.ManifestScenario;
import io.fizeau.results.run.ManifestTransport;
import io.fizeau.results.run.ProjectCommit;
import io.fizeau.results.run.RoundCounts;
import io.fizeau.results.run.RunChecks;
import io.fizeau.results.run.SkippedTransport;
import io.fizeau.results.run.StoppingStatus;
import io.fizeau.results.run.Variant;
import io.fizeau.results.suite.SuiteDescriptor;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The content of {@code manifest.json}: the host, the build, the requested experiment and the outcome of each fork. The
 * record components are the JSON keys. {@code results} reads it into a {@link io.fizeau.results.run.Manifest},
 * which shares the records of its parts. Immutable.
 *
 * @param schema {@link io.fizeau.results.run.Manifest#SCHEMA}.
 * @param label the user's name for the run.
 * @param complete false if the run was interrupted.
 * @param incompleteReason the reason, or empty.
 * @param startedAt the start time, as ISO 8601 in UTC.
 * @param endedAt the end time, or the time of this snapshot.
 * @param preset the name of the preset.
 * @param topology {@code LOOPBACK}, or {@code NETWORK} if the server is on another host.
 * @param commandLine the command-line arguments.
 * @param build the build that ran.
 * @param host the host metadata; see {@link io.fizeau.bench.common.host.HostManifest}.
 * @param jvm the JVM metadata that all forks of the first variant share.
 * @param server the same for their server processes, or the reason why it is unknown.
 * @param impairment the emulated impairments, or {@code none}.
 * @param rounds the round counts and the seed of their order.
 * @param transports the measured transports and their guarantees.
 * @param skipped the skipped transports, with reasons.
 * @param hosts the hosts of {@code --hosts}, the client's first; absent for a single-host run.
 * @param networkPath the real path to the server; null if it is unknown, emulated or loopback.
 * @param project the commit of the measured jar or plug-in; null if there is none, or it is not in a git working tree.
 * @param scenarios the scenarios of the stages that have begun or are certain; absent for a sweep.
 * @param forks all forks in execution order.
 * @param stopping how a sequential run chose its number of rounds; null if that was fixed.
 * @param sweep the settings and results of a sweep; null for other runs.
 * @param baseline the variant or value that the user selected as the baseline; empty if none was selected.
 * @param checks the options that decide the verdicts and the exit status.
 * @param variants the compared variants; absent if the run compares the values of a suite's parameter.
 * @param order the planned values of each parameter that has more than one value.
 * @param selectedParams the names of the parameters that the user set, which the headings show.
 * @param suites the descriptors of the benchmarks; none for a user's jar.
 */
public record RunManifest(
        String schema,
        String label,
        boolean complete,
        String incompleteReason,
        String startedAt,
        String endedAt,
        String preset,
        String topology,
        List<String> commandLine,
        BuildInfo build,
        Map<String, String> host,
        Map<String, String> jvm,
        Map<String, String> server,
        String impairment,
        RoundCounts rounds,
        List<ManifestTransport> transports,
        List<SkippedTransport> skipped,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) List<ManifestHost> hosts,
        @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable ManifestPath networkPath,
        @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable ProjectCommit project,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) List<ManifestScenario> scenarios,
        List<ManifestForkEntry> forks,
        @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable StoppingStatus stopping,
        @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable SweepEntry sweep,
        String baseline,
        RunChecks checks,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) List<Variant> variants,
        Map<String, List<String>> order,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) List<String> selectedParams,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) List<SuiteDescriptor> suites) {}
