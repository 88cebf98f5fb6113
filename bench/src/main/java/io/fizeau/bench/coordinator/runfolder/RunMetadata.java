package io.fizeau.bench.coordinator.runfolder;

import io.fizeau.results.run.ManifestPath;
import io.fizeau.results.run.ManifestTransport;
import io.fizeau.results.run.ProjectCommit;
import io.fizeau.results.run.RunChecks;
import io.fizeau.results.run.Variant;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The content of a run's manifest other than its forks.
 *
 * @param label the user's name for the run.
 * @param startedAt the start time.
 * @param preset the name of the preset.
 * @param topology {@code LOOPBACK} or {@code NETWORK}.
 * @param impairment the emulated impairments and the link name, or {@code none}.
 * @param commandLine the command-line arguments.
 * @param build the running build.
 * @param host the host metadata.
 * @param transports the measured transports, with their TCK results.
 * @param hostManifests the manifests of the hosts of {@code --hosts}, the client's first; empty for a single-host run.
 * @param networkPath the real path to the server, if it is known.
 * @param project the commit of the measured jar or plug-in, if it is in a git working tree.
 * @param variants the compared variants, without their JVM metadata; empty if there are none.
 * @param checks the options that decide the verdicts and the exit status.
 */
public record RunMetadata(
        String label,
        Instant startedAt,
        String preset,
        String topology,
        String impairment,
        List<String> commandLine,
        BuildInfo build,
        Map<String, String> host,
        List<ManifestTransport> transports,
        List<String> hostManifests,
        Optional<ManifestPath> networkPath,
        Optional<ProjectCommit> project,
        List<Variant> variants,
        RunChecks checks) {
    /** Returns whether a transport of any variant has failed the conformance tests. */
    public boolean hasTckFailure() {
        return Stream.concat(transports.stream(), variants.stream().flatMap(variant -> variant.transports().stream()))
                .anyMatch(transport -> transport.tck().verdict().equals("FAILED"));
    }
}
