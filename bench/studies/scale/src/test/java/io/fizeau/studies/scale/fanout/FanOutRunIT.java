package io.fizeau.studies.scale.fanout;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import io.fizeau.bench.coordinator.cli.FizeauProcess;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/**
 * Known answers for the fan-out, through the command line only. The publisher sends 1,000 msg/s for one second, and the
 * slow subscriber consumes half of that. The expected times follow from these rates, not from the host's speed.
 */
@Tag("alone")
@Tag("release")
class FanOutRunIT {
    /** These buffers hold about ten messages of 8 KiB. */
    private static final String SMALL_BUFFERS = "?sendBuffer=32768&receiveBuffer=32768";

    private static final String ONE_ROUND = "--rounds 1";

    @TempDir
    Path home;

    private List<JsonNode> records = List.of();

    @Test
    void shouldThrottleTheOthersOnlyIfTheServerWaitsForTheSlowSubscriber() throws Exception {
        run("tcp-nio" + SMALL_BUFFERS, 8192, "--rounds 2", "500,500:drop");

        assertThat(value("none", "fanout:delivered")).isCloseTo(1_000, withinPercentage(20));

        // Message n is sent at n/1000 s and delivered at n/500 s, so the median message waits for half a second.
        JsonNode waiting = find("500", "p50");
        assertThat(waiting.path("value").asDouble()).isCloseTo(500e6, withinPercentage(25));
        assertThat(value("500", "fanout:delivered")).isCloseTo(500, withinPercentage(25));
        assertThat(value("500", "bad:lost")).isZero();
        assertThat(waiting.path("valid").asBoolean()).isTrue();
        assertThat(waiting.path("lower_bound").asBoolean()).isTrue();
        assertThat(waiting.path("findings").toString()).contains("HELD_BACK");
        assertThat(waiting.path("baseline_value").asDouble()).isEqualTo(value("none", "p50"));
        assertThat(waiting.path("ratio").asDouble())
                .isGreaterThan(10)
                .isBetween(
                        waiting.path("ratio_low").asDouble(),
                        waiting.path("ratio_high").asDouble());

        assertThat(value("500:drop", "fanout:delivered")).isCloseTo(1_000, withinPercentage(20));
        assertThat(value("500:drop", "missing")).isZero();
        assertThat(value("500:drop", "p50")).isLessThan(waiting.path("value").asDouble() / 10);
        assertThat(value("500:drop", "bad:rate")).isCloseTo(500, withinPercentage(25));
        // The count is the sum over both forks.
        assertThat(value("500:drop", "bad:lost")).isCloseTo(2 * 500, withinPercentage(30));
    }

    @Test
    void shouldEndAForkWhosePublisherIsBlockedInASend() throws Exception {
        // At 1 msg/s, the slow subscriber would need more than 15 minutes.
        run("tcp-blocking" + SMALL_BUFFERS, 8192, ONE_ROUND, "1");

        JsonNode p50 = find("1", "p50");
        assertThat(p50.path("value").asDouble()).isCloseTo(1e9, withinPercentage(1));
        assertThat(p50.path("lower_bound").asBoolean()).isTrue();
        assertThat(p50.path("findings").toString()).contains("HELD_BACK").doesNotContain("SATURATED");
        assertThat(value("1", "missing")).isGreaterThan(900);
    }

    @Test
    void shouldWarnIfBuffersHideTheSlowSubscriber() throws Exception {
        run("tcp-nio", 32, ONE_ROUND, "500");

        assertThat(find("500", "p50").path("findings").toString()).contains("SLOW_SUBSCRIBER_HIDDEN");
        assertThat(find("500", "p50").path("lower_bound").asBoolean()).isTrue();
        assertThat(value("500", "bad:backlog")).isCloseTo(500, withinPercentage(30));
        assertThat(find("none", "p50").path("lower_bound").asBoolean()).isFalse();
    }

    private void run(String transport, int messageBytes, String options, String slowSubscriber) throws Exception {
        Path runs = home.resolve("runs");
        String arguments = "run --suites fanout --rates 1k --transports " + transport + " --sizes " + messageBytes
                + " " + options + " --label fanout --out " + runs + " -- -wi 0 -i 1 -r 1s -p subscribers=2"
                + " -p slowSubscriber=" + slowSubscriber;
        try (FizeauProcess process = FizeauProcess.start(home, arguments.split(" "))) {
            assertThat(process.exitStatus()).as(process.out() + process.err()).isZero();
        }
        try (FizeauProcess show =
                FizeauProcess.start(home, "show", "fanout", "--runs", runs.toString(), "--format", "json")) {
            assertThat(show.exitStatus()).as(show.err()).isZero();
            records = new ObjectMapper()
                    .readTree(show.out())
                    .path("records")
                    .valueStream()
                    .toList();
        }
    }

    private double value(String slowSubscriber, String metric) {
        return find(slowSubscriber, metric).path("value").asDouble(Double.NaN);
    }

    private JsonNode find(String slowSubscriber, String metric) {
        return records.stream()
                .filter(entry -> entry.path("metric").asString().equals(metric))
                .filter(record ->
                        record.path("params").path("slowSubscriber").asString().equals(slowSubscriber))
                .findFirst()
                .orElseThrow(() -> new AssertionError("no " + metric + " for " + slowSubscriber + " in " + records));
    }
}
