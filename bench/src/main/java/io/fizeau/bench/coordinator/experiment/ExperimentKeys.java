package io.fizeau.bench.coordinator.experiment;

import io.fizeau.bench.common.settings.BenchmarkJvm;
import io.fizeau.bench.fork.fixture.NetworkPath;
import io.fizeau.bench.fork.fixture.PathSyntax;
import io.fizeau.bench.fork.fixture.TrialSettings;
import io.fizeau.bench.fork.load.Arrivals;
import io.fizeau.bench.protocol.ServiceTime;
import io.fizeau.bench.protocol.WorkerPool;
import io.fizeau.core.address.PortRange;
import io.fizeau.core.settings.RequestOptions;
import io.fizeau.results.run.Thresholds;
import io.fizeau.results.slo.SloLimit;
import io.fizeau.transports.http.HttpClientOptions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The keys of an experiment. Each is declared only here: the options of {@code run} and {@code sweep}, their help, and the
 * YAML reader and writer derive from this table. A key without a default is empty, false or zero until it is set. A percentage
 * is held as a fraction. Thread-safe.
 */
public final class ExperimentKeys {
    /** The maximum measurement time of a sweep's fork. A step that needs more samples stays inconclusive. */
    public static final Duration MAX_STEP_TIME = Duration.ofSeconds(12);

    /** The time for which a tail under load is measured by default. It covers several pauses that are seconds apart. */
    public static final Duration TAIL_DURATION = Duration.ofSeconds(30);

    /** The rate at which a sweep starts, if the user names none. */
    public static final String DEFAULT_INITIAL_RATE = "1k";

    private static final Set<ExperimentKind> FOR_ALL = Set.of(ExperimentKind.values());
    private static final Set<ExperimentKind> FOR_TRANSPORTS = Set.of(ExperimentKind.SUITES, ExperimentKind.SWEEP);
    private static final Set<ExperimentKind> FOR_RUN = Set.of(ExperimentKind.SUITES, ExperimentKind.JAR);
    private static final Set<ExperimentKind> FOR_SUITES = Set.of(ExperimentKind.SUITES);
    private static final Set<ExperimentKind> FOR_JAR = Set.of(ExperimentKind.JAR);
    private static final Set<ExperimentKind> FOR_SWEEP = Set.of(ExperimentKind.SWEEP);
    private static final List<ExperimentKey<?>> REGISTERED = new ArrayList<>();

    public static final ExperimentKey<List<String>> TRANSPORTS = register(
            "transports",
            FOR_TRANSPORTS,
            OptionGroup.TRANSPORTS,
            ValueType.LIST,
            "SPEC",
            "the transports to measure, such as tcp-nio,aeron-udp?mtu=8192; default: the plug-in's transports,"
                    + " otherwise the preset's");

    /** The URLs of HTTP servers. */
    public static final ExperimentKey<List<String>> URL = register(
            "url",
            FOR_TRANSPORTS,
            OptionGroup.SERVERS,
            ValueType.TEXTS,
            "URL",
            "an HTTP server to measure, or a unary method as in grpc://HOST:PORT/pkg.Orders/Get; repeat it to compare servers; with --command, as in http://{host}:{port}/items");

    /** The request headers, as {@code NAME: VALUE}. */
    public static final ExperimentKey<List<String>> HEADER = register(
            "header",
            FOR_TRANSPORTS,
            OptionGroup.SERVERS,
            ValueType.TEXTS,
            "'NAME: VALUE'",
            "a request header for --url; repeatable; the run does not store its value");

    /** The request method. */
    public static final ExperimentKey<String> METHOD = register(
            "method",
            FOR_TRANSPORTS,
            OptionGroup.SERVERS,
            ValueType.TEXT,
            "METHOD",
            HttpClientOptions.METHOD.description());

    /** The file with the request body. */
    public static final ExperimentKey<String> BODY = register(
            "body",
            FOR_TRANSPORTS,
            OptionGroup.SERVERS,
            ValueType.TEXT.asPath(),
            "FILE",
            HttpClientOptions.BODY.description());

    /** Whether to use HTTP/2. */
    public static final ExperimentKey<Boolean> HTTP2 = register(
            "http2", FOR_TRANSPORTS, OptionGroup.SERVERS, ValueType.FLAG, "", HttpClientOptions.HTTP2.description());

    /** The concurrent streams of a connection. */
    public static final ExperimentKey<String> STREAMS = register(
            "streams",
            FOR_TRANSPORTS,
            OptionGroup.SERVERS,
            ValueType.TEXT.withDefault(RequestOptions.STREAMS.defaultText()),
            "N",
            RequestOptions.STREAMS.description());

    /** The statuses of a successful response. */
    public static final ExperimentKey<String> EXPECT_STATUS = register(
            "expectStatus",
            FOR_TRANSPORTS,
            OptionGroup.SERVERS,
            ValueType.TEXT.withDefault(HttpClientOptions.EXPECT_STATUS.defaultText()),
            "LIST",
            HttpClientOptions.EXPECT_STATUS.description());

    /** A text in each response. */
    public static final ExperimentKey<String> EXPECT_BODY = register(
            "expectBody",
            FOR_TRANSPORTS,
            OptionGroup.SERVERS,
            ValueType.TEXT,
            "TEXT",
            HttpClientOptions.EXPECT_BODY.description());

    /** The timeout of a request. */
    public static final ExperimentKey<String> REQUEST_TIMEOUT = register(
            "requestTimeout",
            FOR_TRANSPORTS,
            OptionGroup.SERVERS,
            ValueType.TEXT.withDefault(RequestOptions.TIMEOUT.defaultText()),
            "TIME",
            RequestOptions.TIMEOUT.description());

    /** The certificates to trust. */
    public static final ExperimentKey<String> CA_FILE = register(
            "caFile",
            FOR_TRANSPORTS,
            OptionGroup.SERVERS,
            ValueType.TEXT.asPath(),
            "FILE",
            HttpClientOptions.CA_FILE.description());

    /** The command of the managed process. */
    public static final ExperimentKey<String> COMMAND = register(
            "command",
            FOR_TRANSPORTS,
            OptionGroup.SERVERS,
            ValueType.TEXT,
            "COMMAND",
            "the shell command that starts the server of --url, or a plug-in's server or broker, on {host} and {port}");

    /** The configuration file of the managed process. */
    public static final ExperimentKey<String> CONFIG = register(
            "config",
            FOR_TRANSPORTS,
            OptionGroup.SERVERS,
            ValueType.TEXT.asPath(),
            "FILE",
            "a configuration file with {host}, {port} and {tmp}; --command names its rendered copy as {config}");

    /** The directory of the file that has set {@link #COMMAND}. Not registered, so a user cannot set it. */
    static final ExperimentKey<String> DIRECTORY =
            new ExperimentKey<>("directory", FOR_TRANSPORTS, OptionGroup.FILE_ONLY, ValueType.TEXT, "", "");

    public static final ExperimentKey<List<String>> SIZES = register(
            "sizes",
            FOR_TRANSPORTS,
            OptionGroup.WORKLOAD,
            ValueType.LIST,
            "SIZE",
            "the message sizes in bytes: 256, REQUEST/RESPONSE as in 200/4KiB, a range as in"
                    + " 200/1KiB-16KiB, or a mix as in 64@90%+64KiB@10%");
    public static final ExperimentKey<String> REPLAY = register(
            "replay",
            FOR_TRANSPORTS,
            OptionGroup.WORKLOAD,
            ValueType.TEXT.asPath(),
            "FILE",
            "replay a CSV trace with the columns time (s), request size and response size");
    public static final ExperimentKey<List<String>> SPEED = register(
            "speed",
            FOR_TRANSPORTS,
            OptionGroup.WORKLOAD,
            ValueType.LIST,
            "FACTOR",
            "the speeds of --replay, such as 1,10; default: 1, the recorded speed");
    public static final ExperimentKey<Boolean> SPREAD = register(
            "spread",
            FOR_TRANSPORTS,
            OptionGroup.WORKLOAD,
            ValueType.FLAG,
            "",
            "spread the rows of --replay that have equal times evenly over the resolution of its timestamps");
    public static final ExperimentKey<List<String>> PAYLOAD = register(
            "payload",
            FOR_TRANSPORTS,
            OptionGroup.WORKLOAD,
            ValueType.LIST.asPath(),
            "PATH",
            "sample files or directories whose content fills the messages; default: random bytes");
    public static final ExperimentKey<List<String>> IMPAIR = register(
            "impair",
            FOR_TRANSPORTS,
            OptionGroup.NETWORK,
            ValueType.impairments(),
            "IMPAIRMENT",
            "the network impairments to emulate, such as loss=1%:delay=2ms,rate=50mbit:aqm=codel,up.rate=@lte.trace");
    public static final ExperimentKey<String> LINK = register(
            "link",
            FOR_TRANSPORTS,
            OptionGroup.NETWORK,
            ValueType.TEXT,
            "KIND",
            "the network emulator: tun, nft or udp-proxy; default: the first available");
    public static final ExperimentKey<Boolean> PCAP = register(
            "pcap",
            FOR_TRANSPORTS,
            OptionGroup.DIAGNOSIS,
            ValueType.FLAG,
            "",
            "store the packets of the emulated link for Wireshark, for the first fork of each row");
    public static final ExperimentKey<List<String>> AGAINST = register(
            "against",
            FOR_ALL,
            OptionGroup.BUILDS,
            ValueType.TEXTS.asBuild(),
            "BASELINE",
            "compare with a baseline: another jar or class path, a git revision, another version of the plug-in (repeatable), other versions of libraries"
                    + " (GROUP:ARTIFACT:VERSION,...), or 'self' for an A/A test");
    public static final ExperimentKey<List<String>> PLUGIN = register(
            "plugin",
            FOR_TRANSPORTS,
            OptionGroup.TRANSPORTS,
            ValueType.TEXTS.asPath(),
            "PATH",
            "your transport, layer or suite: a jar, a directory of jars, or a built Maven project; repeatable");
    public static final ExperimentKey<String> JAVA = register(
            "java",
            FOR_ALL,
            OptionGroup.BUILDS,
            ValueType.TEXT.asPathIf((text, file) -> !JdkLocator.isVersion(text)),
            "JDK",
            "the JDK of all measured processes: a path, or a version such as 25; default: that of JAVA_HOME or the PATH");
    public static final ExperimentKey<List<String>> JVM_ARGS = register(
            "jvmArgs",
            FOR_ALL,
            OptionGroup.BUILDS,
            ValueType.TEXTS,
            "OPTIONS",
            "JVM options of all measured processes, quoted as in a shell; a collector or heap size replaces a JAR's annotation, or the suites' default ("
                    + BenchmarkJvm.COLLECTOR + ' ' + BenchmarkJvm.HEAP_MIN + ' ' + BenchmarkJvm.HEAP_MAX + ')');
    public static final ExperimentKey<String> SERVER = register(
            "server",
            FOR_TRANSPORTS,
            OptionGroup.HOSTS,
            ValueType.TEXT.withDefault(TrialSettings.PROCESS),
            "LOCATION",
            "where the server runs: process, thread, or the address of a running 'fizeau serve'");
    public static final ExperimentKey<String> SERVER_MANIFEST = register(
            "serverManifest",
            FOR_TRANSPORTS,
            OptionGroup.HOSTS,
            ValueType.TEXT.asPath(),
            "FILE",
            "the manifest written by 'fizeau serve --manifest'; it is stored with the run");
    public static final ExperimentKey<List<String>> HOSTS = register(
            "hosts",
            FOR_TRANSPORTS,
            OptionGroup.HOSTS,
            ValueType.LIST,
            "HOST",
            "the ssh host names of the client and the server, such as localhost,box2; HOST=ADDRESS"
                    + " selects the IP address to use on that host");
    public static final ExperimentKey<Optional<NetworkPath>> PATH = register(
            "path",
            FOR_TRANSPORTS,
            OptionGroup.HOSTS,
            ValueType.<Optional<NetworkPath>>single(
                    Optional.empty(),
                    (name, text) -> Optional.of(PathSyntax.parse(text)),
                    path -> PathSyntax.format(path.orElseThrow())),
            "PATH",
            "the network path to the server, such as delay=10ms:rate=100mbit, with the one-way delay; default: probed with --hosts or --slurm");
    public static final ExperimentKey<String> VIA = register(
            "via",
            FOR_TRANSPORTS,
            OptionGroup.HOSTS,
            ValueType.oneOf("ssh", "srun"),
            "LAUNCHER",
            "how to run commands on the hosts: ssh (default), or srun inside a Slurm job");
    public static final ExperimentKey<PortRange> PORTS = register(
            "ports",
            FOR_TRANSPORTS,
            OptionGroup.HOSTS,
            ValueType.single(PortRange.ANY, (name, text) -> PortRange.parse(text), PortRange::toString),
            "FIRST-LAST",
            "the TCP and UDP ports that the firewalls of all hosts allow, such as 9000-9099; default: ephemeral ports");

    public static final ExperimentKey<Integer> SLURM = register(
            "slurm",
            FOR_ALL,
            OptionGroup.HOSTS,
            ValueType.count(1, Integer.MAX_VALUE),
            "N",
            "submit a Slurm job array of N parts (array tasks); each part runs all rounds on its own nodes, for a JAR with a subset of its benchmarks");
    public static final ExperimentKey<Integer> NODES = register(
            "nodes",
            FOR_TRANSPORTS,
            OptionGroup.HOSTS,
            ValueType.count(2, Integer.MAX_VALUE).withDefault(2),
            "N",
            "the number of nodes for each Slurm part; always 1 for a JAR");
    public static final ExperimentKey<List<String>> SBATCH = register(
            "sbatch",
            FOR_ALL,
            OptionGroup.HOSTS,
            ValueType.TEXTS,
            "OPTION",
            "an option for sbatch, such as --sbatch=--partition=net; repeatable");
    public static final ExperimentKey<Long> SEED = register(
            "seed",
            FOR_ALL,
            OptionGroup.SCHEDULE,
            ValueType.LONG,
            "N",
            "the random seed for the fork order; default: the current time");
    public static final ExperimentKey<Boolean> SKIP_TCK = register(
            "skipTck",
            FOR_TRANSPORTS,
            OptionGroup.TRANSPORTS,
            ValueType.FLAG,
            "",
            "do not run the conformance tests (TCK) on your plug-in or another library version; its results are marked invalid");
    public static final ExperimentKey<String> LABEL = register(
            "label",
            FOR_ALL,
            OptionGroup.GENERAL,
            ValueType.single("", (name, text) -> OptionValues.validateLabel(text), text -> text),
            "LABEL",
            "the suffix of the run folder's name");
    public static final ExperimentKey<Boolean> REDACT = register(
            "redact",
            FOR_ALL,
            OptionGroup.GENERAL,
            ValueType.FLAG,
            "",
            "redact host names, addresses, user names, paths, query values, JVM properties and servers' commands in the run folder");
    public static final ExperimentKey<List<String>> SUITES = register(
            "suites",
            FOR_SUITES,
            OptionGroup.TRANSPORTS,
            ValueType.LIST,
            "SUITE",
            "the suites to run, as 'fizeau list' names them, or Class.method of a benchmark; default: the preset's suites that support the workload");
    public static final ExperimentKey<String> BASELINE = register(
            "baseline",
            FOR_RUN,
            OptionGroup.VERDICT,
            ValueType.TEXT,
            "NAME",
            "the variant, transport, policy or codec with which the others are compared, or a method or parameter value of a single jar; default: the first");
    public static final ExperimentKey<List<String>> RATES = register(
            "rates",
            FOR_TRANSPORTS,
            OptionGroup.WORKLOAD,
            ValueType.LIST,
            "RATE",
            "offered rates per second, such as 10k,100k, or steps that repeat, such as '1k/9s;4k/1s'; a sweep decides for each constant rate");
    public static final ExperimentKey<List<String>> ARRIVALS = register(
            "arrivals",
            FOR_TRANSPORTS,
            OptionGroup.WORKLOAD,
            ValueType.listOf(text -> Arrivals.parse(text, Arrivals.MAX_RATE_PER_SECOND, 0)),
            "PROCESS",
            "the arrival processes of an open loop: constant, poisson, or burst:N for N messages at once; default: constant");
    public static final ExperimentKey<List<String>> CONNECTIONS = register(
            "connections",
            FOR_TRANSPORTS,
            OptionGroup.WORKLOAD,
            ValueType.LIST.rewriting("(?<=\\d)[kK]$", "000"), // as in wrk
            "N",
            "the numbers of connections; default: 1 in an open loop. For --url, their maximum; default: 10 for throughput, and up to "
                    + RequestOptions.CONNECTIONS.defaultText() + " for an open loop");
    public static final ExperimentKey<List<String>> SERVICE = register(
            "service",
            FOR_TRANSPORTS,
            OptionGroup.WORKLOAD,
            ValueType.listOf(ServiceTime::parse),
            "TIME",
            "the service times of the server's handler, such as constant:100us for computing, or sleep:2ms for blocking; default: none");
    public static final ExperimentKey<List<String>> WORKERS = register(
            "workers",
            FOR_TRANSPORTS,
            OptionGroup.WORKLOAD,
            ValueType.listOf(WorkerPool::parse),
            "N",
            "the sizes of the thread pool that runs the server's handler; default: 0, for the thread that delivers the message");
    public static final ExperimentKey<Optional<Preset>> PRESET = register(
            "preset",
            FOR_SUITES,
            OptionGroup.TRANSPORTS,
            ValueType.<Optional<Preset>>single(
                            Optional.empty(),
                            (name, text) -> Optional.of(Presets.read(text)),
                            preset -> Presets.toYaml(preset.orElseThrow()))
                    .asPathIf((text, file) -> !Presets.BUILT_IN.contains(text)),
            "PRESET",
            "the defaults for rounds, times, suites and transports: one of " + String.join(", ", Presets.BUILT_IN)
                    + " (the files"
                    + " in config/presets), or a file; default: overview if nothing or a plug-in is selected, otherwise quick");
    public static final ExperimentKey<Integer> ROUNDS = register(
            "rounds",
            FOR_RUN,
            OptionGroup.SCHEDULE,
            ValueType.count(1, 1_000),
            "N",
            "a fixed number of forks for each row; default: set by the preset, or with variants or --against,"
                    + " as many as a verdict needs");
    public static final ExperimentKey<Duration> DURATION = register(
            "duration",
            FOR_SUITES,
            OptionGroup.SCHEDULE,
            ValueType.duration(Duration.ofMillis(1), Duration.ofDays(2)).withUnitSeconds(),
            "TIME",
            "the measured time of each row, divided among the planned rounds; default: the preset's time, raised to "
                    + TAIL_DURATION.toSeconds() + "s for openloop. Random loss can extend it");
    public static final ExperimentKey<Double> PRECISION = register(
            "precision",
            FOR_RUN,
            OptionGroup.SCHEDULE,
            ValueType.percentage(0.1, 100),
            "PERCENT",
            "add rounds until the half-width of each confidence interval is at most this percentage, such as 1%");
    public static final ExperimentKey<Duration> TIME_LIMIT = register(
            "timeLimit",
            FOR_RUN,
            OptionGroup.SCHEDULE,
            ValueType.duration(Duration.ofSeconds(1), Duration.ofDays(2)),
            "TIME",
            "the maximum time to add rounds for a verdict or --precision, such as 5m; default: that of the preset, or more for many benchmarks");
    public static final ExperimentKey<Boolean> NO_SLICES = register(
            "noSlices",
            FOR_RUN,
            OptionGroup.SCHEDULE,
            ValueType.FLAG,
            "",
            "run one fork at a time instead of alternating in time slices; less precise, but needed to"
                    + " compare the tail latency of different transports in a closed loop, and p99.9 or beyond");
    public static final ExperimentKey<Boolean> FAIL_ON_REGRESSION = register(
            "failOnRegression",
            FOR_RUN,
            OptionGroup.VERDICT,
            ValueType.FLAG,
            "",
            "exit with 1 on a regression beyond --threshold or a failed fork, and with 3 unless such a regression is excluded");
    public static final ExperimentKey<List<String>> METRIC = register(
            "metric",
            FOR_RUN,
            OptionGroup.VERDICT,
            ValueType.LIST,
            "ID",
            "the metrics to compare, such as p99.9, or COUNTER=higher|lower|ignore for a jar's @AuxCounters; default: the primary metrics of each suite");
    public static final ExperimentKey<Thresholds> THRESHOLD = register(
            "threshold",
            FOR_RUN,
            OptionGroup.VERDICT,
            ValueType.of(
                    ValueArity.COMMA_SEPARATED,
                    Thresholds.DEFAULT,
                    (name, texts) -> OptionValues.parseThresholds(texts),
                    OptionValues::thresholdsText),
            "[PATTERN=]PERCENT",
            "the regression that the gate tolerates or, without a gate, the equivalence margin, such as 2%, or Parser=20% for the benchmarks that match; default: 10% for the gate and for tails, otherwise 3%");
    public static final ExperimentKey<Boolean> STRICT =
            register("strict", FOR_RUN, OptionGroup.VERDICT, ValueType.FLAG, "", "exit with 3 if a row is invalid");
    public static final ExperimentKey<Boolean> FLAMEGRAPH = register(
            "flamegraph",
            FOR_RUN,
            OptionGroup.DIAGNOSIS,
            ValueType.FLAG,
            "",
            "profile in extra forks, name the frames that grew, and add flame graphs to the report");
    public static final ExperimentKey<Boolean> WHY = register(
            "why",
            FOR_SUITES,
            OptionGroup.DIAGNOSIS,
            ValueType.FLAG,
            "",
            "explain the bottleneck of each row, and test it by changing the setting that should relieve it");
    public static final ExperimentKey<Boolean> ADAPTIVE = register(
            "adaptive",
            FOR_JAR,
            OptionGroup.SCHEDULE,
            ValueType.FLAG,
            "",
            "ignore the iterations that the annotations of JAR declare: warm up until the score is steady, and measure for 1.5 s");
    public static final ExperimentKey<Boolean> AFFECTED = register(
            "affected",
            FOR_JAR,
            OptionGroup.SCHEDULE,
            ValueType.FLAG,
            "",
            "run each benchmark of JAR briefly, and measure only those that load a changed class or reference a changed file (test impact analysis)");

    public static final ExperimentKey<String> BUILD_COMMAND = register(
            "buildCommand",
            FOR_JAR,
            OptionGroup.BUILDS,
            ValueType.TEXT,
            "COMMAND",
            "the shell command that builds a git revision of JAR in the repository's root; default: Maven's package or Gradle's jmhJar");
    public static final ExperimentKey<Duration> WARMUP = register(
            "warmup",
            FOR_SUITES,
            OptionGroup.FILE_ONLY,
            ValueType.duration(Duration.ofMillis(1), Duration.ofDays(2)),
            "TIME",
            "the fixed part of a fork's warm-up");

    public static final ExperimentKey<List<String>> SWEEP_SUITES = register(
            "suites",
            FOR_SWEEP,
            OptionGroup.TRANSPORTS,
            ValueType.LIST,
            "SUITE",
            "the open-loop suite whose rate is raised; default: openloop");
    public static final ExperimentKey<List<SloLimit>> SLO = register(
            "slo",
            FOR_TRANSPORTS,
            OptionGroup.VERDICT,
            ValueType.of(
                    ValueArity.COMMA_SEPARATED,
                    List.of(),
                    (name, texts) -> SloLimit.parse(texts),
                    limits -> limits.stream().map(SloLimit::text).toList()),
            "LIMIT",
            "the latency limits (SLOs), such as p50=20us,p99.9=1ms; each applies to p50, p90, p99, p99.9, p99.99 or max");
    public static final ExperimentKey<List<String>> NEEDS = register(
            "needs",
            FOR_TRANSPORTS,
            OptionGroup.VERDICT,
            ValueType.LIST,
            "GUARANTEE",
            "the required guarantees, such as encrypted,ordered; 'fizeau list' shows them");
    public static final ExperimentKey<String> SWEEP_FROM = register(
            "from",
            FOR_SWEEP,
            OptionGroup.WORKLOAD,
            ValueType.TEXT,
            "RATE",
            "the initial rate per second; default: the lowest of --rates, otherwise " + DEFAULT_INITIAL_RATE);
    public static final ExperimentKey<Double> SWEEP_PRECISION = register(
            "precision",
            FOR_SWEEP,
            OptionGroup.SCHEDULE,
            ValueType.percentage(1, 50).withDefault(0.05),
            "PERCENT",
            "continue the search until the maximum rate is known to within this percentage, which is 10% with --rates");
    public static final ExperimentKey<Integer> SWEEP_ROUNDS = register(
            "rounds",
            FOR_SWEEP,
            OptionGroup.SCHEDULE,
            ValueType.count(1, 20).withDefault(3),
            "N",
            "the number of forks that must agree on a rate near the limit, which is 2 with --rates");
    public static final ExperimentKey<Duration> SWEEP_TIME = register(
            "time",
            FOR_SWEEP,
            OptionGroup.SCHEDULE,
            ValueType.duration(Duration.ofSeconds(1), MAX_STEP_TIME).withDefault(Duration.ofSeconds(1)),
            "TIME",
            "the measurement time of each fork, which grows if a percentile needs more samples; unless it is set, at least 50 RTTs");
    public static final ExperimentKey<Duration> SWEEP_DURATION = register(
            "duration",
            FOR_SWEEP,
            OptionGroup.SCHEDULE,
            ValueType.duration(Duration.ofSeconds(4), Duration.ofMinutes(10))
                    .withUnitSeconds()
                    .withDefault(TAIL_DURATION),
            "TIME",
            "the measured time of each row at each of --rates, and at its maximum rate if --slo limits p90 or beyond");

    /** The keys that set the benchmark parameters of the same names, as JMH's {@code -p} does. */
    public static final List<ExperimentKey<List<String>>> PARAMETERS = List.of(ARRIVALS, CONNECTIONS, SERVICE, WORKERS);

    private ExperimentKeys() {}

    /** Returns the keys of the command that runs a kind of experiment, in the order of its help. Their names are unique. */
    public static List<ExperimentKey<?>> ofCommand(final ExperimentKind kind) {
        final Set<ExperimentKind> kinds = kind == ExperimentKind.SWEEP ? FOR_SWEEP : FOR_RUN;
        return REGISTERED.stream()
                .filter(key -> kinds.stream().anyMatch(key::appliesTo))
                .toList();
    }

    private static <T> ExperimentKey<T> register(
            final String name,
            final Set<ExperimentKind> kinds,
            final OptionGroup group,
            final ValueType<T> type,
            final String label,
            final String description) {
        final ExperimentKey<T> key = new ExperimentKey<>(name, kinds, group, type, label, description);
        REGISTERED.add(key);
        return key;
    }
}
