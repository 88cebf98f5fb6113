package io.fizeau.bench.coordinator.cli;

import io.fizeau.bench.common.settings.BenchmarkJvm;
import io.fizeau.bench.common.settings.LaunchSettings;
import io.fizeau.bench.coordinator.hosts.SlurmJob;
import io.fizeau.bench.coordinator.plan.ExperimentException;
import io.fizeau.bench.coordinator.plan.ServerLocation;
import io.fizeau.bench.coordinator.runfolder.RunFolder;
import io.fizeau.transports.link.LinkClient;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The options that {@code run} and {@code sweep} share. Written by picocli and by {@link ExperimentFile}. */
final class ExperimentOptions {
    /** The transport with which a plug-in is compared by default. */
    static final String DEFAULT_TRANSPORT = "tcp-nio";

    @Option(
            names = "--transports",
            split = ",",
            paramLabel = "SPEC",
            description =
                    "the transports to measure, such as tcp-nio,aeron-udp?mtu=8192; default: the plug-in's transports,"
                            + " otherwise the preset's")
    List<String> transports = new ArrayList<>();

    @Mixin
    final WorkloadOptions workloadOptions = new WorkloadOptions();

    @Option(
            names = "--impair",
            split = ",",
            paramLabel = "IMPAIRMENT",
            description = "the network impairments to emulate, such as loss=1%%:delay=2ms,loss=1%%:burst=4:rate=50mbit")
    List<String> impairments = new ArrayList<>();

    @Option(
            names = "--link",
            order = 1,
            paramLabel = "KIND",
            description = "the network emulator: tun, nft or udp-proxy; default: the first available")
    String link = "";

    @Option(
            names = "--pcap",
            order = 1,
            description = "store the packets of the emulated link for Wireshark, for the first fork of each row")
    boolean isCaptured;

    @Option(
            names = "--against",
            paramLabel = "BASELINE",
            description =
                    "compare with a baseline: another jar, a git revision, another version of the plug-in (repeatable), other versions of libraries"
                            + " (GROUP:ARTIFACT:VERSION,...), or 'self' for an A/A test")
    List<String> baselines = new ArrayList<>();

    @Option(
            names = "--plugin",
            paramLabel = "PATH",
            description =
                    "your transport, layer or suite: a jar, a directory of jars, or a built Maven project; repeatable")
    List<String> plugins = new ArrayList<>();

    @Option(
            names = "--java",
            paramLabel = "JDK",
            description =
                    "the JDK of all measured processes: a path, or a version such as 25; default: the JDK that runs Fizeau")
    String java = "";

    @Option(
            names = "--jvm-args",
            hideParamSyntax = true,
            paramLabel = "OPTIONS",
            description =
                    "JVM options of all measured processes, quoted as in a shell; a collector or heap size replaces a JAR's annotation, or the suites' default ("
                            + BenchmarkJvm.COLLECTOR + ' ' + BenchmarkJvm.HEAP_MIN + ' ' + BenchmarkJvm.HEAP_MAX + ')')
    List<String> jvmArgs = new ArrayList<>();

    @Option(
            names = "--server",
            order = 1,
            paramLabel = "LOCATION",
            description =
                    "where the server runs: process (default), thread, or the address of a running 'fizeau serve'")
    String server = "process";

    @Option(
            names = "--server-manifest",
            order = 1,
            paramLabel = "FILE",
            description = "the manifest written by 'fizeau serve --manifest'; it is stored with the run")
    String serverManifest = "";

    @Mixin
    final HostsOption hostsOption = new HostsOption();

    @Option(
            names = "--slurm",
            order = 1,
            paramLabel = "N",
            description =
                    "submit a Slurm job array of N parts (array tasks); each part runs all rounds on its own nodes, for a JAR with a subset of its benchmarks")
    @Nullable
    Integer slurmParts;

    @Option(
            names = "--nodes",
            order = 1,
            paramLabel = "N",
            description = "the number of nodes for each Slurm part; default: 2, and always 1 for a JAR")
    @Nullable
    Integer nodes;

    @Option(
            names = "--sbatch",
            order = 1,
            paramLabel = "OPTION",
            description = "an option for sbatch, such as --sbatch=--partition=net; repeatable")
    List<String> sbatchOptions = new ArrayList<>();

    @Option(
            names = "--seed",
            order = 1,
            paramLabel = "N",
            description = "the random seed for the fork order; default: the current time")
    @Nullable
    Long seed;

    @Option(
            names = "--skip-tck",
            order = 1,
            description =
                    "do not run the conformance tests (TCK); the results of untested transports are marked invalid")
    boolean skipTck;

    @Option(names = "--label", order = 1, paramLabel = "LABEL", description = "the suffix of the run folder's name")
    String label = "";

    @Option(
            names = "--redact",
            order = 1,
            description = "redact host names, addresses, user names and paths in the run folder")
    boolean redact;

    @Option(
            names = "--out",
            order = 1,
            paramLabel = "DIR",
            description = "the parent directory of the run folder; default: results/runs")
    @Nullable
    Path outputDirectory;

    @Option(
            names = "--dry-run",
            order = 1,
            description = "validate the experiment and print the plan and its estimated duration, without measuring")
    boolean isDryRun;

    @Mixin
    final LockOption lockOption = new LockOption();

    /** The path of the coordinator's control socket. Set only for the client of a multi-host run. */
    @Option(names = "--control-socket", hidden = true)
    @Nullable
    Path controlSocket;

    /**
     * The file with the experiment as the coordinator resolved it. The run folder stores it instead of the client's
     * copy.
     */
    @Option(names = "--resolved-experiment", hidden = true)
    @Nullable
    Path resolvedExperiment;

    /** The zero-based number of this Slurm part of a jar, and the number of parts. */
    @Option(names = "--part", hidden = true, split = "/")
    @Nullable
    List<Integer> part;

    @Option(names = "--heartbeat", hidden = true)
    boolean expectsHeartbeat;

    /** Returns whether the run uses {@code --hosts} or {@code --slurm}. */
    boolean isRemote() {
        return slurmParts != null
                || !ExperimentException.attributeTo("via", hostsOption::names).isEmpty();
    }

    /** Returns whether client and server run on other hosts, or this process is the client of such a run. */
    boolean usesHosts() {
        return isRemote() || controlSocket != null;
    }

    /** Returns whether an option selects transports, messages, a baseline, a link or a server. */
    boolean selectsAnything() {
        return !Stream.of(transports, impairments, baselines, plugins).allMatch(List::isEmpty)
                || workloadOptions.selectsAnything()
                || usesHosts()
                || !server.equals("process");
    }

    ServerLocation serverLocation() {
        return ExperimentException.attributeTo(
                "server",
                () -> new ServerLocation(
                        server, controlSocket == null ? List.of() : new LinkClient(controlSocket).hosts()));
    }

    /** Validates the dependencies and conflicts between options. */
    void validate() {
        final int hostCount =
                ExperimentException.attributeTo("via", hostsOption::names).size();
        if (hostCount == 1) {
            throw new ExperimentException(
                    "hosts", "--hosts takes the client's and the server's host, such as --hosts localhost,box2");
        }
        if (slurmParts == null && (nodes != null || !sbatchOptions.isEmpty())) {
            final String key = nodes != null ? "nodes" : "sbatch";
            throw new ExperimentException(
                    key,
                    "--" + key + " has no effect without --slurm"
                            + (nodes != null ? "; for the size of a cluster, use -- -p nodes=N" : ""));
        }
        if (slurmParts != null && (slurmParts < 1 || nodeCount() < 2)) {
            throw new ExperimentException("slurm", "--slurm must be at least 1, and --nodes at least 2");
        }
        if (part != null && (part.size() != 2 || part.get(0) < 0 || part.get(0) >= part.get(1))) {
            throw new ExperimentException("slurm", "--part takes I/N, with I from 0 to N - 1");
        }
        if (slurmParts != null && hostCount > 0) {
            throw new ExperimentException("hosts", "--hosts cannot be combined with --slurm, which selects the hosts");
        }
        if (isRemote() && !link.isEmpty()) {
            throw new ExperimentException(
                    "link", "--link cannot be combined with --hosts or --slurm: links are emulated on one host only");
        }
        if (isCaptured && usesHosts()) {
            throw new ExperimentException(
                    "pcap", "--pcap cannot be combined with --hosts or --slurm: it captures the emulated link");
        }
        if (isCaptured && redact) {
            throw new ExperimentException(
                    "pcap", "--pcap cannot be combined with --redact: packets cannot be redacted");
        }
        if (!serverManifest.isEmpty() && !serverLocation().isExternal()) {
            throw new ExperimentException(
                    "serverManifest", "--server-manifest has no effect without --server HOST:PORT");
        }
        ExperimentException.attributeTo("label", () -> RunFolder.validateLabel(label));
    }

    int nodeCount() {
        return Objects.requireNonNullElse(nodes, 2);
    }

    /** Returns the job of {@code --slurm}. Each part of a jar's job has one node. */
    SlurmJob slurmJob(final String command, final Optional<Path> jar, final LaunchSettings settings) {
        return new SlurmJob(
                command,
                jar,
                label,
                Objects.requireNonNull(slurmParts),
                jar.isPresent() ? 1 : nodeCount(),
                sbatchOptions,
                Objects.requireNonNull(seed),
                Objects.requireNonNullElse(outputDirectory, settings.runsDirectory())
                        .toAbsolutePath()
                        .resolve(RunFolder.name(Instant.now(), label)),
                settings.home());
    }
}
