package io.fizeau.bench.coordinator.cli;

import io.fizeau.bench.common.settings.BenchmarkJvm;
import io.fizeau.bench.coordinator.plan.ExperimentException;
import io.fizeau.bench.coordinator.plan.ServerLocation;
import io.fizeau.bench.coordinator.runfolder.RunFolder;
import io.fizeau.transports.link.LinkClient;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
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
            description = "such as tcp-nio,aeron-udp?mtu=8192; default: those of --plugin, the four of the overview,"
                    + " or all that fit the time budget")
    List<String> transports = new ArrayList<>();

    @Option(names = "--sizes", split = ",", paramLabel = "BYTES", description = "message sizes")
    List<Integer> sizes = new ArrayList<>();

    @Option(
            names = "--impair",
            split = ",",
            paramLabel = "LINK",
            description = "emulated links, such as loss=1%%:delay=2ms,loss=1%%:burst=4:rate=50mbit")
    List<String> impair = new ArrayList<>();

    @Option(
            names = "--link",
            order = 1,
            paramLabel = "KIND",
            description = "the network emulator: tun, nft or udp-proxy; default: the first that works here")
    String link = "";

    @Option(
            names = "--against",
            paramLabel = "OTHER",
            description = "compare with a baseline: a benchmarks.jar, a git revision, another version of the plug-in"
                    + " (repeatable), or 'self' for an A/A test")
    List<String> against = new ArrayList<>();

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
                    "the JDK of client and server: a path, or a version such as 25; default: the one that runs Fizeau")
    String java = "";

    @Option(
            names = "--jvm-args",
            split = ExperimentFile.JVM_OPTION_SEPARATOR,
            hideParamSyntax = true,
            paramLabel = "OPTIONS",
            description = "JVM options of client and server; a collector or heap size replaces the default ("
                    + BenchmarkJvm.COLLECTOR + ' ' + BenchmarkJvm.HEAP_MIN + ' ' + BenchmarkJvm.HEAP_MAX + ')')
    List<String> jvmArgs = new ArrayList<>();

    @Option(
            names = "--server",
            order = 1,
            paramLabel = "WHERE",
            description = "process (default), thread, or the address of a running 'fizeau serve'")
    String server = "process";

    @Option(
            names = "--server-manifest",
            order = 1,
            paramLabel = "FILE",
            description = "the file of 'fizeau serve --manifest', to store with the run")
    String serverManifest = "";

    @Mixin
    final HostsOption hosts = new HostsOption();

    @Option(
            names = "--slurm",
            order = 1,
            paramLabel = "PARTS",
            description = "submit a Slurm job array; each part runs all rounds on its own nodes")
    @Nullable
    Integer slurmParts;

    @Option(names = "--nodes", order = 1, paramLabel = "N", description = "the nodes of each Slurm part; default: 2")
    @Nullable
    Integer nodes;

    @Option(
            names = "--sbatch",
            order = 1,
            paramLabel = "OPTION",
            description = "an option for sbatch, such as --sbatch=--partition=net; repeatable")
    List<String> sbatch = new ArrayList<>();

    @Option(
            names = "--seed",
            order = 1,
            paramLabel = "N",
            description = "determines the order of forks; default: the time")
    @Nullable
    Long seed;

    @Option(
            names = "--skip-tck",
            order = 1,
            description = "do not run the conformance tests; untested transports are invalid")
    boolean skipsTck;

    @Option(names = "--label", order = 1, paramLabel = "LABEL", description = "the suffix of the run folder's name")
    String label = "";

    @Option(
            names = "--redact",
            order = 1,
            description = "redact host names, addresses, user names and paths in the run folder")
    boolean isRedacting;

    @Option(
            names = "--out",
            order = 1,
            paramLabel = "DIR",
            description = "the parent of the run folder; default: results/runs")
    @Nullable
    Path out;

    @Option(
            names = "--dry-run",
            order = 1,
            description = "validate, print the plan and its estimated duration, and measure nothing")
    boolean isDryRun;

    @Mixin
    final LockOption lock = new LockOption();

    /** The coordinator's control socket, in the client's process of a run between hosts. */
    @Option(names = "--network", hidden = true)
    @Nullable
    Path network;

    /** The experiment as the coordinator resolved it, to store in place of the client's copy. */
    @Option(names = "--origin", hidden = true)
    @Nullable
    Path origin;

    @Option(names = "--lifeline", hidden = true)
    boolean hasLifeline;

    /** Returns whether other hosts measure. */
    boolean isRemote() {
        return slurmParts != null
                || !ExperimentException.at("via", hosts::names).isEmpty();
    }

    ServerLocation serverPlace() {
        return ExperimentException.at(
                "server",
                () -> new ServerLocation(server, network == null ? List.of() : new LinkClient(network).hosts()));
    }

    /** Rejects the options that depend on another one that is missing, or that contradict each other. */
    void check() {
        final int hostCount = ExperimentException.at("via", hosts::names).size();
        if (hostCount == 1) {
            throw new ExperimentException(
                    "hosts", "--hosts takes the client's and the server's host, such as --hosts localhost,box2");
        }
        if (slurmParts == null && (nodes != null || !sbatch.isEmpty())) {
            final String key = nodes != null ? "nodes" : "sbatch";
            throw new ExperimentException(key, "--" + key + " has no effect without --slurm");
        }
        if (slurmParts != null && (slurmParts < 1 || nodeCount() < 2)) {
            throw new ExperimentException("slurm", "--slurm must be at least 1, and --nodes at least 2");
        }
        if (slurmParts != null && hostCount > 0) {
            throw new ExperimentException("hosts", "--hosts cannot be combined with --slurm, which selects the hosts");
        }
        if (isRemote() && !link.isEmpty()) {
            throw new ExperimentException(
                    "link", "--link cannot be combined with --hosts or --slurm: links are emulated on one host only");
        }
        if (!serverManifest.isEmpty() && !serverPlace().isAddress()) {
            throw new ExperimentException(
                    "serverManifest", "--server-manifest has no effect without --server HOST:PORT");
        }
        ExperimentException.at("label", () -> RunFolder.checkedLabel(label));
    }

    int nodeCount() {
        return Objects.requireNonNullElse(nodes, 2);
    }
}
