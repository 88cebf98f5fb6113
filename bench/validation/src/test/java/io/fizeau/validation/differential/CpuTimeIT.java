package io.fizeau.validation.differential;

import static org.junit.jupiter.api.Assumptions.abort;

import io.fizeau.bench.coordinator.experiment.JdkLocator;
import io.fizeau.core.error.TransportException;
import io.fizeau.results.diagnosis.Counter;
import io.fizeau.results.suite.Metrics;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.function.Executable;

/** Plants a known amount of work in client and server, and compares it with the CPU time that each is charged. */
@Tag("cpu-time")
class CpuTimeIT extends DifferentialCases {
    private static final String SHORT = " -- -wi 2 -w 1s -r 3s";
    private static final List<String> BLOCKING = List.of(
            "tcp-blocking",
            "tcp-blocking?threading=internal",
            "tcp-nio?wait=select",
            "netty?wait=select",
            "netty?threading=internal&wait=select",
            "tls-blocking");

    @Override
    Map<String, Executable> fixedCases() {
        return Map.of(
                "virtual-threads",
                () -> checkWork("tcp-blocking?threads=virtual", 40, 5000, " --java " + newerJdk()),
                "background-flow",
                () -> checkWork(
                        "tcp-blocking", 50, 2000, " --impair delay=1ms:rate=100mbit:queue=50k", " -p background=cubic"),
                "lost-bursts",
                () -> checkOneCpuEach("udp?receiveBuffer=208k --arrivals burst:1000 --sizes 512", 10_000, 20),
                "internal-threads",
                () -> checkOneCpuEach("tcp-nio?threading=internal&idle=yield", 1000, 1));
    }

    @Override
    int drawnCaseCount() {
        return BLOCKING.size();
    }

    @Override
    void checkDrawn(SplittableRandom random, int number) throws Exception {
        long workUs = Math.round(logUniform(random, 5000, 10_000));
        long rate = Math.round(logUniform(random, 0.05, 0.2) * 1e6 / workUs);
        checkWork(BLOCKING.get(number - 1), rate, workUs, "");
    }

    private void checkWork(String spec, long rate, long workUs, String options) throws Exception {
        checkWork(spec, rate, workUs, options, "");
    }

    /**
     * The work is timed by the wall clock, so a stall shortens it. At these rates the transport's code is interpreted, and can take
     * milliseconds of its own, so the reference is a run with next to no work.
     */
    private void checkWork(String spec, long rate, long workUs, String options, String params) throws Exception {
        CommandResult idle = runWithWork(spec, rate, 1, options, params);
        CommandResult busy = runWithWork(spec, rate, workUs, options, params);
        for (String cpu : List.of(Metrics.CLIENT_CPU.id(), Metrics.SERVER_CPU.id())) {
            // A thread that only waits may not be charged.
            assertBetween(idle.secondary(cpu) / 1e3 / workUs, 0, 0.5);
            assertBetween((busy.secondary(cpu) - idle.secondary(cpu)) / 1e3 / workUs, 0.8, 1.15);
        }
    }

    private CommandResult runWithWork(String spec, long rate, long workUs, String options, String params)
            throws Exception {
        return fizeau(
                "run --suites openloop --transports %s+fault?us=%s --rates %s --plugin %s%s%s -p service=constant:%sus%s",
                spec, workUs, rate, PluginJars.faults(home), options, SHORT, workUs, params);
    }

    /** Each side has one thread that polls without a pause. */
    private void checkOneCpuEach(String selection, long rate, long serviceUs) throws Exception {
        CommandResult result = fizeau(
                "run --suites openloop --transports %s --rates %s%s -p service=constant:%sus",
                selection, rate, SHORT, serviceUs);
        double intervalNs = result.secondary(Counter.MESSAGE_INTERVAL.metric().id());
        assertBetween(result.secondary(Metrics.CLIENT_CPU.id()) / intervalNs, 0.3, 1.05);
        assertBetween(result.secondary(Metrics.SERVER_CPU.id()) / intervalNs, 0.3, 1.05);
    }

    private static String newerJdk() {
        try {
            return JdkLocator.executable(
                    Integer.toString(Math.max(25, Runtime.version().feature())));
        } catch (TransportException e) {
            return abort("refused: " + e.getMessage());
        }
    }
}
