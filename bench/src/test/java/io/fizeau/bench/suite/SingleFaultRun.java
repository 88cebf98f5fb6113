package io.fizeau.bench.suite;

import io.fizeau.bench.fork.load.FaultPlanter;
import io.fizeau.bench.fork.load.SingleFault;
import io.fizeau.core.settings.Settings;
import io.fizeau.core.transport.Guarantees;
import io.fizeau.core.transport.Layer;
import io.fizeau.core.transport.Node;
import io.fizeau.core.transport.NodeContext;
import io.fizeau.transports.link.Link;
import io.fizeau.transports.link.LinkControlServer;
import io.fizeau.transports.link.Links;
import io.fizeau.transports.link.impair.Impairment;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import org.openjdk.jmh.runner.Runner;
import org.openjdk.jmh.runner.RunnerException;
import org.openjdk.jmh.runner.options.ChainedOptionsBuilder;
import org.openjdk.jmh.runner.options.Options;
import org.openjdk.jmh.runner.options.OptionsBuilder;
import org.openjdk.jmh.runner.options.TimeValue;

/** A fork, and the layer that plants one fault once JMH's timed loop runs. A server process shares its environment and marker files. */
public final class SingleFaultRun implements Layer {

    static final int PASSED = 0;
    static final int FAILED = 10;
    static final int NOT_PLANTED = 11;

    private static final SingleFault FAULT = SingleFault.valueOf(System.getenv().getOrDefault("SINGLE_FAULT", "LOSS"));
    private static final Set<Thread> NODE_OWNERS = ConcurrentHashMap.newKeySet();
    private static final Path MEASURING = Path.of(System.getenv().getOrDefault("SINGLE_MARKERS", ""), "measuring");
    private static final Path PLANTED = MEASURING.resolveSibling("planted");
    private static final FaultPlanter PLANTER =
            new FaultPlanter(FAULT, () -> Files.exists(MEASURING), () -> create(PLANTED));

    /** Takes the benchmark, the iteration time in milliseconds, whether to open a link, and pairs of parameter and value. */
    public static void main(String[] args) throws IOException {
        Files.deleteIfExists(MEASURING);
        Thread watcher = new Thread(SingleFaultRun::markMeasurement);
        watcher.setDaemon(true);
        watcher.start();
        ChainedOptionsBuilder builder = new OptionsBuilder()
                .include(args[0] + '$')
                .forks(0)
                .operationsPerInvocation(1)
                .warmupIterations(0)
                .measurementIterations(1)
                .measurementTime(TimeValue.milliseconds(Long.parseLong(args[1])))
                .shouldFailOnError(true);
        for (int i = 3; i < args.length; i += 2) {
            builder.param(args[i], args[i + 1]);
        }
        Options options = builder.build();
        System.exit(Boolean.parseBoolean(args[2]) ? runOverLink(options) : run(options));
    }

    private static int runOverLink(Options options) {
        try (Link link = Links.named("tun").open();
                LinkControlServer control = LinkControlServer.serve(link, Throwable::printStackTrace)) {
            link.apply(Impairment.parse(
                    options.getParameter("impair").get().iterator().next()));
            System.setProperty(LinkControlServer.PROPERTY, control.path().toString());
            return run(options);
        }
    }

    private static int run(Options options) {
        try {
            new Runner(options).run();
            return Files.exists(PLANTED) ? PASSED : NOT_PLANTED;
        } catch (RunnerException e) {
            return Files.exists(PLANTED) ? FAILED : NOT_PLANTED; // JMH has printed the cause
        }
    }

    private static void markMeasurement() {
        awaitMeasuring(true);
        create(MEASURING);
        awaitMeasuring(false);
        try {
            Files.delete(MEASURING);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static void awaitMeasuring(boolean expected) {
        while (isMeasuring() != expected) {
            LockSupport.parkNanos(5_000_000);
        }
    }

    private static void create(Path marker) {
        try {
            Files.createFile(marker);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static boolean isMeasuring() {
        return NODE_OWNERS.stream()
                .flatMap(thread -> Stream.of(thread.getStackTrace()))
                .anyMatch(frame -> frame.getMethodName().endsWith("_jmhStub"));
    }

    @Override
    public String name() {
        return "single";
    }

    @Override
    public String description() {
        return "loses, duplicates or swaps one message, for tests";
    }

    @Override
    public Guarantees guarantees(Settings settings, Guarantees below) {
        return Boolean.parseBoolean(System.getenv("SINGLE_ALLOWED")) ? below.without(FAULT.violated()) : below;
    }

    @Override
    public Node wrap(Settings settings, Guarantees below, Node node, NodeContext context) {
        NODE_OWNERS.add(Thread.currentThread());
        return PLANTER.wrap(node, Boolean.parseBoolean(System.getenv("SINGLE_AT_SERVER")));
    }
}
