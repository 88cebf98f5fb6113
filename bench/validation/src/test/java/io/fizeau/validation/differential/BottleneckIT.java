package io.fizeau.validation.differential;

import static org.assertj.core.api.Assertions.assertThat;

import io.fizeau.bench.common.pin.CpuAffinity;
import io.fizeau.bench.common.pin.CpuSet;
import io.fizeau.results.diagnosis.Bottleneck;
import io.fizeau.results.diagnosis.Diagnosis;
import io.fizeau.results.metric.StallMetrics;
import io.fizeau.results.run.Row;
import io.fizeau.results.suite.Metrics;
import io.fizeau.validation.fault.FullGcAgent;
import io.fizeau.validation.fault.PauseFile;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.function.Executable;

/** Plants one bottleneck per case, and compares it with the diagnosis, which sees only counters. A case that ends in {@code unknown} is refused. */
@Tag("bottleneck")
class BottleneckIT extends DifferentialCases {
    private static final String PLUGIN = PluginJars.TEMPLATE;

    private static final String SHORT = " -- -r 1s";
    private static final String ON_LINK = " -- -w 2s -r 3s";

    @Override
    Map<String, Executable> fixedCases() {
        return Map.of(
                "bypass",
                () -> checkBypass(""),
                "slow-bypass",
                () -> checkBypass(" --jvm-args=-XX:TieredStopAtLevel=1"),
                "callbacks",
                () -> check(
                        Bottleneck.RECEIVER,
                        "throughput",
                        "netty?threading=internal+fault?receiver=true&us=10",
                        256,
                        SHORT),
                "size-mix",
                this::checkSizeMix,
                "server-gc",
                this::checkServerGc,
                "stalling-service",
                this::checkStallingService,
                "send-buffer",
                this::checkSendBuffer,
                "slow-reader",
                () -> check(
                        Bottleneck.RECEIVER,
                        "throughput",
                        "tcp-blocking+fault?receiver=true&action=sleep&us=300",
                        8192,
                        " --impair delay=1ms" + ON_LINK),
                "window-under-loss",
                () -> check(
                        Bottleneck.WINDOW,
                        "throughput",
                        "arq-selective?cc=fixed&cwndDatagrams=16",
                        1024,
                        " --impair delay=10ms:loss=1%:rate=100mbit:queue=1m" + ON_LINK),
                "http2-window",
                () -> check(
                        Bottleneck.WINDOW,
                        "throughput",
                        "grpc?windowBytes=64k",
                        4096,
                        " --impair delay=20ms:rate=100mbit" + ON_LINK));
    }

    @Override
    int drawnCaseCount() {
        return 40;
    }

    @Override
    int maxRefusedCount() {
        return 10;
    }

    @Override
    void checkDrawn(SplittableRandom random, int number) throws Exception {
        String transport = oneOf(random, "tcp-nio", "tcp-blocking", "netty", "aeron-udp", "arq-selective", PLUGIN);
        long bytes = draw(random, 64, 1300);
        switch (random.nextInt(10)) {
            case 0 ->
                check(
                        Bottleneck.LINK_RATE,
                        "throughput",
                        transport,
                        4 * bytes,
                        " --impair " + DrawnLink.draw(random, 40, 50, 2) + ON_LINK);
            case 1 ->
                check(
                        Bottleneck.LINK_DELAY,
                        oneOf(random, "roundtrip", "openloop --rates 200"),
                        transport,
                        bytes,
                        " --impair delay=" + draw(random, 1, 40) + "ms" + SHORT);
            case 2 -> checkLoss(random, transport, bytes);
            case 3 -> checkWindow(random, 4 * bytes);
            case 4 -> checkSlowSide(random, Bottleneck.SENDER, transport, bytes);
            case 5 -> checkSlowSide(random, Bottleneck.RECEIVER, transport, bytes);
            case 6 ->
                check(
                        Bottleneck.WAKE_UPS,
                        "roundtrip",
                        oneOf(random, "tcp-blocking", "tcp-nio?wait=select", "netty?wait=select"),
                        bytes,
                        SHORT);
            case 7 ->
                check(
                        Bottleneck.SYSTEM_CALLS,
                        "throughput",
                        oneOf(random, "tcp-nio", "tcp-blocking", "netty", PLUGIN),
                        bytes,
                        SHORT + " -p sends=each");
            case 8 -> checkCpuShortage(oneOf(random, "tcp-nio", "aeron-udp", "aeron-ipc", PLUGIN), bytes);
            default ->
                check(Bottleneck.OFFERED_RATE, "openloop --rates " + draw(random, 500, 5000), transport, bytes, SHORT);
        }
    }

    /** Without C2, the harness is as slow as on a much slower host. */
    private void checkBypass(String options) throws Exception {
        Diagnosis diagnosis = fizeau(
                        "run --suites throughput --transports inproc+bypass --sizes 32 --plugin %s%s",
                        PluginJars.faults(home), options)
                .diagnosis();
        System.out.println("  " + diagnosis.text());
        assertThat(diagnosis.bottleneck()).isEqualTo(Bottleneck.HARNESS);
    }

    private void checkSizeMix() throws Exception {
        Diagnosis diagnosis = openLoop(
                        "--rates 200 --sizes 64@95%+64KiB@5% --impair delay=1ms:rate=20mbit:queue=1m -- -w 2s -r 8s")
                .diagnosis();
        assertThat(diagnosis.bottleneck()).isEqualTo(Bottleneck.LINK_RATE);
    }

    private void checkServerGc() throws Exception {
        Path log = home.resolve("pauses.txt");
        CommandResult result = openLoop("--jvm-args=" + FullGcAgent.jvmOption(140, 2_000, log) + " -- -r 12s");
        assertThat(result.text()).containsPattern("limited by GC pauses: p99: \\d GC pauses in the server, up to");
        long[] pausesNs = PauseFile.read(log);
        System.out.println("  pauses in ns: " + Arrays.toString(pausesNs));
        double expectedNs = TailsIT.impliedP99Ns(pausesNs, 2_000);
        assertBetween(result.value("p99"), 0.7 * expectedNs, 1.3 * expectedNs);
        assertThat(result.secondary(StallMetrics.MAX)).isLessThan(expectedNs / 2);
    }

    /** No counter shows why the server stops for 5 ms. */
    private void checkStallingService() throws Exception {
        Diagnosis diagnosis =
                openLoop("--rates 10k -- -r 5s -p service=stall:5ms/100ms").diagnosis();
        assertThat(diagnosis.bottleneck()).isEqualTo(Bottleneck.UNKNOWN);
    }

    private CommandResult openLoop(String options) throws Exception {
        CommandResult result = fizeau("run --suites openloop --transports tcp-nio %s", options);
        System.out.println("  " + result.diagnosis().text());
        return result;
    }

    private void checkLoss(SplittableRandom random, String transport, long bytes) throws Exception {
        String link = " --impair loss=" + draw(random, 2, 5) + "%:delay=" + draw(random, 3, 20)
                + "ms:rate=200mbit:queue=2m" + ON_LINK;
        check(Bottleneck.LOSS, oneOf(random, "throughput", "openloop --rates 500"), transport, bytes, link);
    }

    private void checkWindow(SplittableRandom random, long bytes) throws Exception {
        String option = oneOf(
                random,
                "aeron-udp?windowBytes=%dk",
                "tcp-nio?receiveBuffer=%dk",
                "tcp-blocking?sendBuffer=%dk",
                "netty?sendBuffer=%dk",
                "grpc?windowBytes=%dk",
                "arq-selective?windowDatagrams=%d");
        check(
                Bottleneck.WINDOW,
                "throughput",
                option.formatted(draw(random, 32, 96)),
                bytes,
                " --impair delay=" + draw(random, 10, 50) + "ms:rate=200mbit:queue=2m" + ON_LINK);
    }

    private void checkSlowSide(SplittableRandom random, Bottleneck side, String transport, long bytes)
            throws Exception {
        String spec = transport + "+fault?receiver=" + (side == Bottleneck.RECEIVER) + "&us=";
        switch (random.nextInt(3)) {
            case 0 -> check(side, "roundtrip", spec + draw(random, 200, 2000), bytes, SHORT);
            case 1 -> check(side, "throughput", spec + draw(random, 5, 30), bytes, SHORT);
            default ->
                check(
                        side,
                        "throughput",
                        spec + draw(random, 150, 400),
                        1000 + bytes,
                        " --impair delay=" + draw(random, 1, 10) + "ms:rate=250mbit:queue=2m" + ON_LINK);
        }
    }

    /** Runs a stream beside one busy thread per CPU. */
    private void checkCpuShortage(String transport, long bytes) throws Exception {
        int cpus = Runtime.getRuntime().availableProcessors();
        ExecutorService competitors = Executors.newFixedThreadPool(cpus);
        try {
            for (int cpu = 0; cpu < cpus; cpu++) {
                CpuSet affinity = CpuSet.of(cpu);
                competitors.execute(() -> {
                    CpuAffinity.set(affinity);
                    while (!Thread.currentThread().isInterrupted()) {
                        Thread.onSpinWait();
                    }
                });
            }
            check(Bottleneck.CPU_SHORTAGE, "throughput", transport, bytes, SHORT);
        } finally {
            competitors.shutdownNow();
        }
    }

    private void check(Bottleneck planted, String suite, String spec, long bytes, String options) throws Exception {
        String plugins = (spec.startsWith(PLUGIN) ? " --plugin " + PluginJars.template(home) : "")
                + (spec.contains("+fault") ? " --plugin " + PluginJars.faults(home) : "");
        Row row = fizeau("run --suites %s --transports %s --sizes %s%s%s", suite, spec, bytes, plugins, options)
                .row();
        // Only loss is planted in the tail. The other tails are those of this host.
        Diagnosis diagnosis = Diagnosis.of(row, planted == Bottleneck.LOSS ? Metrics.P99 : Metrics.P50)
                .orElseThrow();
        System.out.println("  planted " + planted.label() + "; " + diagnosis.text());
        if (diagnosis.bottleneck() == Bottleneck.UNKNOWN) {
            CommandResult.refuse("unknown");
        }
        assertThat(diagnosis.bottleneck()).isEqualTo(planted);
    }

    /** TCP_INFO counts little of this wait, so the diagnosis needs the size of the buffer. */
    private void checkSendBuffer() throws Exception {
        CommandResult result = fizeau(
                "run --suites throughput --transports tcp-blocking?sendBuffer=80k --sizes 2992 --impair %s%s",
                "delay=16ms:rate=200mbit:queue=2m", ON_LINK);
        assertThat(result.diagnosis().bottleneck()).isEqualTo(Bottleneck.WINDOW);
    }

    private static long draw(SplittableRandom random, double min, double max) {
        return Math.round(logUniform(random, min, max));
    }
}
