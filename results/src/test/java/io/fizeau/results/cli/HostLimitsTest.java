package io.fizeau.results.cli;

import static io.fizeau.results.cli.RunCommands.execute;
import static org.assertj.core.api.Assertions.assertThat;

import io.fizeau.results.StoredSuites;
import io.fizeau.results.SuiteRunBuilder;
import io.fizeau.results.diagnosis.Counter;
import io.fizeau.results.metric.StallMetrics;
import io.fizeau.results.run.Notes;
import io.fizeau.results.suite.Metric;
import io.fizeau.results.suite.Metrics;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What a result says about the limits of its host. */
class HostLimitsTest {
    @TempDir
    Path folder;

    @ParameterizedTest
    @CsvSource({
        "the window is full, true, 160000, 0, 0, 0.3, true",
        "loss closes the window, true, 70000, 0.01, 0, 0.1, true",
        "nothing else explains the rate, true, 20000, 0, 0, 0.1, true",
        "the socket overflows, false, 70000, 0, 0.01, 0.1, true",
        "the window is the transport's own, false, 160000, 0, 0, 0.3, false",
        "the link is full, true, 160000, 0, 0, 0.95, false"
    })
    void shouldWithholdTheVerdictOnlyIfACappedBufferIsTheBottleneck(
            String name,
            String setsWindow,
            double bytesPerRtt,
            double linkDrops,
            double socketDrops,
            double utilization,
            boolean isWithheld) {
        Map<Metric, Double> counters = new HashMap<>();
        Map.of(
                        Counter.CLIENT_BUSY,
                        0.1,
                        Counter.SERVER_BUSY,
                        0.1,
                        Counter.CONNECTIONS,
                        1.0,
                        Counter.RTT,
                        4e7,
                        Counter.MESSAGE_INTERVAL,
                        1e5,
                        Counter.WINDOW,
                        212_992.0,
                        Counter.BYTES_PER_RTT,
                        bytesPerRtt,
                        Counter.LINK_DROPS,
                        linkDrops,
                        Counter.SOCKET_DROPS,
                        socketDrops,
                        Counter.LINK_UTILIZATION,
                        utilization)
                .forEach((counter, value) -> counters.put(counter.metric(), value));
        SuiteRunBuilder run = new SuiteRunBuilder(folder.resolve("run"))
                .counters(counters)
                .row(StoredSuites.ONE_WAY, Map.of(), 3)
                .row(StoredSuites.ONE_WAY, Map.of("transport", "aeron-udp"), 1);
        run.folder()
                .note("serverBufferCap", "1 instead of 2")
                .note("serverBufferCapsWindow", setsWindow)
                .note("serverBufferRemedy", "REMEDY");

        String out = execute("show", run.write()).out();

        if (isWithheld) {
            assertThat(out).as(name).contains("buffer capped", "REMEDY").doesNotContain("slower", "faster");
        } else {
            assertThat(out).as(name).contains("x slower").doesNotContain("REMEDY");
        }
    }

    @ParameterizedTest
    @CsvSource({
        "the default window is full, windowBytes, 110000, 0.4, true",
        "the user has set the window, '', 110000, 0.4, false",
        "the link is full, windowBytes, 110000, 0.95, false"
    })
    void shouldWithholdTheVerdictIfADefaultWindowIsTheBottleneck(
            String name, String unsetOptions, double bytesPerRtt, double utilization, boolean isWithheld) {
        SuiteRunBuilder run = new SuiteRunBuilder(folder.resolve("run"))
                .counters(Map.of(
                        Counter.CLIENT_BUSY.metric(), 0.1,
                        Counter.CONNECTIONS.metric(), 1.0,
                        Counter.RTT.metric(), 2e7,
                        Counter.WINDOW.metric(), 131_072.0,
                        Counter.BYTES_PER_RTT.metric(), bytesPerRtt,
                        Counter.LINK_UTILIZATION.metric(), utilization))
                .row(StoredSuites.ONE_WAY, Map.of(), 3)
                .row(StoredSuites.ONE_WAY, Map.of("transport", "aeron-udp"), 1);
        run.folder().note(Notes.UNSET_WINDOW_OPTIONS.name(), unsetOptions);

        String out = execute("show", run.write()).out().replaceAll("\\s+", " ");

        if (isWithheld) {
            assertThat(out)
                    .as(name)
                    .contains("default window", "set windowBytes")
                    .doesNotContain("slower", "faster");
        } else {
            assertThat(out).as(name).contains("x slower").doesNotContain("default window");
        }
    }

    @ParameterizedTest
    @CsvSource({"0, false", "0.05, true"})
    void shouldSayThatACappedWindowDelaysTheTailWhateverLimitsTheMedian(double stalls, boolean isSaid) {
        SuiteRunBuilder run = new SuiteRunBuilder(folder.resolve("run"))
                .counters(Map.of(
                        Counter.CLIENT_BUSY.metric(),
                        0.1,
                        Counter.RTT.metric(),
                        990.0,
                        Counter.WINDOW_STALLS.metric(),
                        stalls))
                .row(StoredSuites.ROUND_TRIP, Map.of(), 1);
        run.folder().note("clientBufferCap", "1 instead of 2").note("clientBufferCapsWindow", "true");

        assertThat(execute("show", run.write()).out().contains("capped")).isEqualTo(isSaid);
    }

    @ParameterizedTest
    @CsvSource({"0, false", "0.4, true"})
    void shouldSayThatARowWasThrottled(double fraction, boolean isSaid) {
        Path run = new SuiteRunBuilder(folder.resolve("run"))
                .counters(Map.of(Metrics.fraction(StallMetrics.THROTTLED), fraction))
                .row(StoredSuites.ROUND_TRIP, Map.of(), 1)
                .write();

        assertThat(execute("show", run).out().contains("throttled in")).isEqualTo(isSaid);
    }

    @Test
    void shouldNameDifferentWaitStrategiesOfTwoRuns() {
        Path spinning = waiting("a", "spin");

        assertThat(execute("compare", spinning, waiting("b", "sleep")).out().replaceAll("\\s+", " "))
                .contains("the wait strategies differ: client=spin in the baseline, client=sleep in the candidate");
        assertThat(execute("compare", spinning, waiting("c", "spin")).out()).doesNotContain("wait strategies");
    }

    private Path waiting(String name, String strategy) {
        return new SuiteRunBuilder(folder.resolve(name))
                .row(StoredSuites.ROUND_TRIP, Map.of(), 1)
                .folder()
                .note("clientWaits", strategy)
                .write();
    }
}
