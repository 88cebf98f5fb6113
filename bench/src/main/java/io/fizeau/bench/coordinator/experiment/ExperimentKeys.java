package io.fizeau.bench.coordinator.experiment;

import io.fizeau.bench.common.settings.BenchmarkJvm;
import io.fizeau.bench.fork.fixture.TrialSettings;
import io.fizeau.core.settings.RequestOptions;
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

    private static final Set<ExperimentKind> FOR_ALL = Set.of(ExperimentKind.values());
    private static final Set<ExperimentKind> FOR_TRANSPORTS = Set.of(ExperimentKind.SUITES, ExperimentKind.SWEEP);
    private static final Set<ExperimentKind> FOR_RUN = Set.of(ExperimentKind.SUITES, ExperimentKind.JAR);
    private static final Set<ExperimentKind> FOR_SUITES = Set.of(ExperimentKind.SUITES);
    private static final Set<ExperimentKind> FOR_JAR = Set.of(ExperimentKind.JAR);
    private static final Set<ExperimentKind> FOR_SWEEP = Set.of(ExperimentKind.SWEEP);
    private static final List<ExperimentKey<?>> REGISTERED = new ArrayList<>();

    public static final ExperimentKey<List<String>> TRANSPORTS = common(
            "transports",
            FOR_TRANSPORTS,
            ValueType.LIST,
            "SPEC",
            "the transports to measure, such as tcp-nio,aeron-udp?mtu=8192; default: the plug-in's transports,"
                    + " otherwise the preset's");

    /** The URLs of HTTP servers. */
    public static final ExperimentKey<List<String>> URL = common(
            "url",
            FOR_TRANSPORTS,
            ValueType.TEXTS,
            "URL",
            "an HTTP server to measure; repeat it to compare servers; with --command, as in http://{host}:{port}/items");

    /** The request headers, as {@code NAME: VALUE}. */
    public static final ExperimentKey<List<String>> HEADER = advanced(
            "header",
            FOR_TRANSPORTS,
            ValueType.TEXTS,
            "'NAME: VALUE'",
            "a request header for --url; repeatable; the run does not store its value");

    /** The request method. */
    public static final ExperimentKey<String> METHOD =
            advanced("method", FOR_TRANSPORTS, ValueType.TEXT, "METHOD", HttpClientOptions.METHOD.description());

    /** The file with the request body. */
    public static final ExperimentKey<String> BODY =
            advanced("body", FOR_TRANSPORTS, ValueType.TEXT.asPath(), "FILE", HttpClientOptions.BODY.description());

    /** The size of the connection pool. */
    public static final ExperimentKey<String> CONNECTIONS = advanced(
            "connections",
            FOR_TRANSPORTS,
            ValueType.TEXT.rewriting("(?<=\\d)[kK]$", "000"), // as in wrk
            "N",
            "the maximum number of connections to --url; default: 10 for throughput, and up to "
                    + RequestOptions.CONNECTIONS.defaultText() + " for an open loop");

    /** Whether to use HTTP/2. */
    public static final ExperimentKey<Boolean> HTTP2 =
            advanced("http2", FOR_TRANSPORTS, ValueType.FLAG, "", HttpClientOptions.HTTP2.description());

    /** The concurrent streams of a connection. */
    public static final ExperimentKey<String> STREAMS = advanced(
            "streams",
            FOR_TRANSPORTS,
            ValueType.TEXT.withDefault(RequestOptions.STREAMS.defaultText()),
            "N",
            RequestOptions.STREAMS.description());

    /** The statuses of a successful response. */
    public static final ExperimentKey<String> EXPECT_STATUS = advanced(
            "expectStatus",
            FOR_TRANSPORTS,
            ValueType.TEXT.withDefault(HttpClientOptions.EXPECT_STATUS.defaultText()),
            "LIST",
            HttpClientOptions.EXPECT_STATUS.description());

    /** A text in each response. */
    public static final ExperimentKey<String> EXPECT_BODY =
            advanced("expectBody", FOR_TRANSPORTS, ValueType.TEXT, "TEXT", HttpClientOptions.EXPECT_BODY.description());

    /** The timeout of a request. */
    public static final ExperimentKey<String> REQUEST_TIMEOUT = advanced(
            "requestTimeout",
            FOR_TRANSPORTS,
            ValueType.TEXT.withDefault(RequestOptions.TIMEOUT.defaultText()),
            "TIME",
            RequestOptions.TIMEOUT.description());

    /** The certificates to trust. */
    public static final ExperimentKey<String> CA_FILE = advanced(
            "caFile", FOR_TRANSPORTS, ValueType.TEXT.asPath(), "FILE", HttpClientOptions.CA_FILE.description());

    /** The command of the managed process. */
    public static final ExperimentKey<String> COMMAND = advanced(
            "command",
            FOR_TRANSPORTS,
            ValueType.TEXT,
            "COMMAND",
            "the shell command that starts the server of --url, or a plug-in's server or broker, on {host} and {port}");

    /** The configuration file of the managed process. */
    public static final ExperimentKey<String> CONFIG = advanced(
            "config",
            FOR_TRANSPORTS,
            ValueType.TEXT.asPath(),
            "FILE",
            "a configuration file with {host}, {port} and {tmp}; --command names its rendered copy as {config}");

    /** The directory of the file that has set {@link #COMMAND}. Not registered, so a user cannot set it. */
    static final ExperimentKey<String> DIRECTORY =
            new ExperimentKey<>("directory", FOR_TRANSPORTS, KeyVisibility.FILE_ONLY, ValueType.TEXT, "", "");

    public static final ExperimentKey<List<String>> SIZES = common(
            "sizes",
            FOR_TRANSPORTS,
            ValueType.LIST,
            "SIZE",
            "the message sizes in bytes: 256, REQUEST/RESPONSE as in 200/4KiB, a range as in"
                    + " 200/1KiB-16KiB, or a mix as in 64@90%+64KiB@10%");
    public static final ExperimentKey<String> REPLAY = common(
            "replay",
            FOR_TRANSPORTS,
            ValueType.TEXT.asPath(),
            "FILE",
            "replay a CSV trace with the columns time (s), request size and response size");
    public static final ExperimentKey<List<String>> SPEED = advanced(
            "speed",
            FOR_TRANSPORTS,
            ValueType.LIST,
            "FACTOR",
            "the speeds of --replay, such as 1,10; default: 1, the recorded speed");
    public static final ExperimentKey<Boolean> SPREAD = advanced(
            "spread",
            FOR_TRANSPORTS,
            ValueType.FLAG,
            "",
            "spread the rows of --replay that have equal times evenly over the resolution of its timestamps");
    public static final ExperimentKey<List<String>> PAYLOAD = common(
            "payload",
            FOR_TRANSPORTS,
            ValueType.LIST.asPath(),
            "PATH",
            "sample files or directories whose content fills the messages; default: random bytes");
    public static final ExperimentKey<List<String>> IMPAIR = common(
            "impair",
            FOR_TRANSPORTS,
            ValueType.LIST,
            "IMPAIRMENT",
            "the network impairments to emulate, such as loss=1%:delay=2ms,loss=1%:burst=4:rate=50mbit");
    public static final ExperimentKey<String> LINK = advanced(
            "link",
            FOR_TRANSPORTS,
            ValueType.TEXT,
            "KIND",
            "the network emulator: tun, nft or udp-proxy; default: the first available");
    public static final ExperimentKey<Boolean> PCAP = advanced(
            "pcap",
            FOR_TRANSPORTS,
            ValueType.FLAG,
            "",
            "store the packets of the emulated link for Wireshark, for the first fork of each row");
    public static final ExperimentKey<List<String>> AGAINST = common(
            "against",
            FOR_ALL,
            ValueType.TEXTS.asBuild(),
            "BASELINE",
            "compare with a baseline: another jar or class path, a git revision, another version of the plug-in (repeatable), other versions of libraries"
                    + " (GROUP:ARTIFACT:VERSION,...), or 'self' for an A/A test");
    public static final ExperimentKey<List<String>> PLUGIN = common(
            "plugin",
            FOR_TRANSPORTS,
            ValueType.TEXTS.asPath(),
            "PATH",
            "your transport, layer or suite: a jar, a directory of jars, or a built Maven project; repeatable");
    public static final ExperimentKey<String> JAVA = common(
            "java",
            FOR_ALL,
            ValueType.TEXT.asPathIf((text, file) -> !JdkLocator.isVersion(text)),
            "JDK",
            "the JDK of all measured processes: a path, or a version such as 25; default: the JDK that runs Fizeau");
    public static final ExperimentKey<List<String>> JVM_ARGS = common(
            "jvmArgs",
            FOR_ALL,
            ValueType.TEXTS,
            "OPTIONS",
            "JVM options of all measured processes, quoted as in a shell; a collector or heap size replaces a JAR's annotation, or the suites' default ("
                    + BenchmarkJvm.COLLECTOR + ' ' + BenchmarkJvm.HEAP_MIN + ' ' + BenchmarkJvm.HEAP_MAX + ')');
    public static final ExperimentKey<String> SERVER = advanced(
            "server",
            FOR_TRANSPORTS,
            ValueType.TEXT.withDefault(TrialSettings.PROCESS),
            "LOCATION",
            "where the server runs: process, thread, or the address of a running 'fizeau serve'");
    public static final ExperimentKey<String> SERVER_MANIFEST = advanced(
            "serverManifest",
            FOR_TRANSPORTS,
            ValueType.TEXT.asPath(),
            "FILE",
            "the manifest written by 'fizeau serve --manifest'; it is stored with the run");
    public static final ExperimentKey<List<String>> HOSTS = advanced(
            "hosts",
            FOR_TRANSPORTS,
            ValueType.LIST,
            "HOST",
            "the ssh host names of the client and the server, such as localhost,box2; HOST=ADDRESS"
                    + " selects the IP address to use on that host");
    public static final ExperimentKey<String> VIA = advanced(
            "via",
            FOR_TRANSPORTS,
            ValueType.oneOf("ssh", "srun"),
            "LAUNCHER",
            "how to run commands on the hosts: ssh (default), or srun inside a Slurm job");
    public static final ExperimentKey<Integer> SLURM = advanced(
            "slurm",
            FOR_ALL,
            ValueType.count(1, Integer.MAX_VALUE),
            "N",
            "submit a Slurm job array of N parts (array tasks); each part runs all rounds on its own nodes, for a JAR with a subset of its benchmarks");
    public static final ExperimentKey<Integer> NODES = advanced(
            "nodes",
            FOR_TRANSPORTS,
            ValueType.count(2, Integer.MAX_VALUE).withDefault(2),
            "N",
            "the number of nodes for each Slurm part; always 1 for a JAR");
    public static final ExperimentKey<List<String>> SBATCH = advanced(
            "sbatch",
            FOR_ALL,
            ValueType.TEXTS,
            "OPTION",
            "an option for sbatch, such as --sbatch=--partition=net; repeatable");
    public static final ExperimentKey<Long> SEED = advanced(
            "seed", FOR_ALL, ValueType.LONG, "N", "the random seed for the fork order; default: the current time");
    public static final ExperimentKey<Boolean> SKIP_TCK = advanced(
            "skipTck",
            FOR_TRANSPORTS,
            ValueType.FLAG,
            "",
            "do not run the conformance tests (TCK) on your plug-in or another library version; its results are marked invalid");
    public static final ExperimentKey<String> LABEL = advanced(
            "label",
            FOR_ALL,
            ValueType.single("", (name, text) -> OptionValues.validateLabel(text), text -> text),
            "LABEL",
            "the suffix of the run folder's name");
    public static final ExperimentKey<Boolean> REDACT = advanced(
            "redact",
            FOR_ALL,
            ValueType.FLAG,
            "",
            "redact host names, addresses, user names, paths, query values and servers' commands in the run folder");
    public static final ExperimentKey<List<String>> SUITES = common(
            "suites",
            FOR_SUITES,
            ValueType.LIST,
            "SUITE",
            "the suites to run, as 'fizeau list' names them, or Class.method of a benchmark; default: the preset's suites that support the workload");
    public static final ExperimentKey<String> BASELINE = common(
            "baseline",
            FOR_RUN,
            ValueType.TEXT,
            "NAME",
            "the variant, transport, policy or codec with which the others are compared; default: the first");
    public static final ExperimentKey<List<String>> RATES =
            common("rates", FOR_SUITES, ValueType.LIST, "RATE", "offered rates per second, such as 10k,100k");
    public static final ExperimentKey<Optional<Preset>> PRESET = common(
            "preset",
            FOR_SUITES,
            ValueType.<Optional<Preset>>single(
                            Optional.empty(),
                            (name, text) -> Optional.of(Presets.read(text)),
                            preset -> Presets.toYaml(preset.orElseThrow()))
                    .asPathIf((text, file) -> !Presets.BUILT_IN.contains(text)),
            "PRESET",
            "the defaults for rounds, times, suites and transports: one of " + String.join(", ", Presets.BUILT_IN)
                    + " (the files"
                    + " in config/presets), or a file; default: overview if nothing is selected, otherwise quick");
    public static final ExperimentKey<Integer> ROUNDS = common(
            "rounds",
            FOR_RUN,
            ValueType.count(1, 1_000),
            "N",
            "a fixed number of forks for each row; default: set by the preset, or with variants or --against,"
                    + " as many as a verdict needs");
    public static final ExperimentKey<Duration> DURATION = common(
            "duration",
            FOR_SUITES,
            ValueType.duration(Duration.ofMillis(1), Duration.ofDays(2)).withUnitSeconds(),
            "TIME",
            "the measured time of each row, divided among the planned rounds; default: the preset's time, raised to "
                    + TAIL_DURATION.toSeconds() + "s for openloop");
    public static final ExperimentKey<Double> PRECISION = common(
            "precision",
            FOR_RUN,
            ValueType.percentage(0.1, 100),
            "PERCENT",
            "add rounds until the half-width of each confidence interval is at most this percentage, such as 1%");
    public static final ExperimentKey<Duration> TIME_LIMIT = common(
            "timeLimit",
            FOR_RUN,
            ValueType.duration(Duration.ofSeconds(1), Duration.ofDays(2)),
            "TIME",
            "the maximum time to add rounds for a verdict or --precision, such as 5m; default: that of the preset, or more for many benchmarks");
    public static final ExperimentKey<Boolean> NO_SLICES = common(
            "noSlices",
            FOR_RUN,
            ValueType.FLAG,
            "",
            "run one fork at a time instead of alternating in time slices; less precise, but needed to"
                    + " compare the tail latency of different transports in a closed loop, and p99.9 or beyond");
    public static final ExperimentKey<Boolean> FAIL_ON_REGRESSION = common(
            "failOnRegression",
            FOR_RUN,
            ValueType.FLAG,
            "",
            "exit with 1 on a regression beyond --threshold or a failed fork, and with 3 unless such a regression is excluded");
    public static final ExperimentKey<List<String>> METRIC = common(
            "metric",
            FOR_RUN,
            ValueType.LIST,
            "ID",
            "the metrics to compare, such as p99.9, or COUNTER=higher|lower|ignore for a jar's @AuxCounters; default: the primary metrics of each suite");
    public static final ExperimentKey<Double> THRESHOLD = common(
            "threshold",
            FOR_RUN,
            ValueType.single(0.0, (name, text) -> OptionValues.parseThreshold(text), OptionValues::percentText),
            "PERCENT",
            "the regression that the gate tolerates or, without a gate, the equivalence margin, such as 2%; default: 10% for the gate and for tails, otherwise 3%");
    public static final ExperimentKey<Boolean> STRICT =
            common("strict", FOR_RUN, ValueType.FLAG, "", "exit with 3 if a row is invalid");
    public static final ExperimentKey<Boolean> FLAMEGRAPH = common(
            "flamegraph",
            FOR_RUN,
            ValueType.FLAG,
            "",
            "profile in extra forks, name the frames that grew, and add flame graphs to the report");
    public static final ExperimentKey<Boolean> WHY = common(
            "why",
            FOR_SUITES,
            ValueType.FLAG,
            "",
            "explain the bottleneck of each row, and test it by changing the setting that should relieve it");
    public static final ExperimentKey<Boolean> ADAPTIVE = advanced(
            "adaptive",
            FOR_JAR,
            ValueType.FLAG,
            "",
            "ignore the iterations that the annotations of JAR declare: warm up until the score is steady, and measure for 1.5 s");
    public static final ExperimentKey<String> BUILD_COMMAND = advanced(
            "buildCommand",
            FOR_JAR,
            ValueType.TEXT,
            "COMMAND",
            "the shell command that builds a git revision of JAR in the repository's root; default: Maven's package or Gradle's jmhJar");
    public static final ExperimentKey<Duration> WARMUP = register(new ExperimentKey<>(
            "warmup",
            FOR_SUITES,
            KeyVisibility.FILE_ONLY,
            ValueType.duration(Duration.ofMillis(1), Duration.ofDays(2)),
            "TIME",
            "the fixed part of a fork's warm-up"));

    public static final ExperimentKey<List<String>> SWEEP_SUITES = common(
            "suites",
            FOR_SWEEP,
            ValueType.LIST,
            "SUITE",
            "the open-loop suite whose rate is raised; default: openloop");
    public static final ExperimentKey<List<SloLimit>> SWEEP_SLO = common(
            "slo",
            FOR_SWEEP,
            ValueType.of(
                    ValueArity.COMMA_SEPARATED,
                    List.of(),
                    (name, texts) -> SloLimit.parse(texts),
                    limits -> limits.stream().map(SloLimit::text).toList()),
            "LIMIT",
            "the latency limits (SLOs), such as p50=20us,p99.9=1ms; each applies to p50, p90, p99, p99.9, p99.99 or max");
    public static final ExperimentKey<String> SWEEP_FROM =
            common("from", FOR_SWEEP, ValueType.TEXT.withDefault("1k"), "RATE", "the initial rate per second");
    public static final ExperimentKey<String> SWEEP_ARRIVALS = common(
            "arrivals",
            FOR_SWEEP,
            ValueType.TEXT.withDefault("constant"),
            "PROCESS",
            "the arrival process: constant, poisson or burst:N");
    public static final ExperimentKey<Double> SWEEP_PRECISION = common(
            "precision",
            FOR_SWEEP,
            ValueType.percentage(1, 50).withDefault(0.05),
            "PERCENT",
            "the relative width of the search interval at which the search stops");
    public static final ExperimentKey<Integer> SWEEP_ROUNDS = common(
            "rounds",
            FOR_SWEEP,
            ValueType.count(1, 20).withDefault(3),
            "N",
            "the number of forks that must agree on a rate near the limit");
    public static final ExperimentKey<Duration> SWEEP_TIME = common(
            "time",
            FOR_SWEEP,
            ValueType.duration(Duration.ofSeconds(1), MAX_STEP_TIME).withDefault(Duration.ofSeconds(1)),
            "TIME",
            "the measurement time of each fork, extended if a percentile needs more samples; by default at least 50 RTTs");
    public static final ExperimentKey<Duration> SWEEP_DURATION = common(
            "duration",
            FOR_SWEEP,
            ValueType.duration(Duration.ofSeconds(4), Duration.ofMinutes(10))
                    .withUnitSeconds()
                    .withDefault(TAIL_DURATION),
            "TIME",
            "the measured time that confirms the result, if --slo limits p90 or beyond");

    private ExperimentKeys() {}

    /** Returns the keys of the command that runs a kind of experiment, in the order of its help. Their names are unique. */
    public static List<ExperimentKey<?>> ofCommand(final ExperimentKind kind) {
        final Set<ExperimentKind> kinds = kind == ExperimentKind.SWEEP ? FOR_SWEEP : FOR_RUN;
        return REGISTERED.stream()
                .filter(key -> kinds.stream().anyMatch(key::appliesTo))
                .toList();
    }

    private static <T> ExperimentKey<T> common(
            final String name,
            final Set<ExperimentKind> kinds,
            final ValueType<T> type,
            final String label,
            final String description) {
        return register(new ExperimentKey<>(name, kinds, KeyVisibility.COMMON, type, label, description));
    }

    private static <T> ExperimentKey<T> advanced(
            final String name,
            final Set<ExperimentKind> kinds,
            final ValueType<T> type,
            final String label,
            final String description) {
        return register(new ExperimentKey<>(name, kinds, KeyVisibility.ADVANCED, type, label, description));
    }

    private static <T> ExperimentKey<T> register(final ExperimentKey<T> key) {
        REGISTERED.add(key);
        return key;
    }
}
