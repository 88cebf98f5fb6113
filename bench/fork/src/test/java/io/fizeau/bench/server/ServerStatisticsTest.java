package io.fizeau.bench.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.fizeau.bench.common.usage.Usage;
import org.junit.jupiter.api.Test;

class ServerStatisticsTest {
    @Test
    void shouldRoundTripThroughText() {
        final ServerStatistics statistics = new ServerStatistics(1, 2, 3, 4, 5, 6, 7, 8, Usage.of(counter -> 9));
        assertThat(ServerStatistics.parse(statistics.format())).isEqualTo(statistics);
        assertThat(ServerStatistics.parse("messages=1 news=2").messages()).isEqualTo(1);
        assertThat(statistics.since(new ServerStatistics(1, 1, 1, 1, 1, 1, 1, 1, Usage.of(counter -> 1))))
                .isEqualTo(new ServerStatistics(0, 1, 2, 3, 4, 5, 6, 7, Usage.of(counter -> 8)));
    }

    @Test
    void shouldAccumulatePollCounts() {
        final PollCounter counter = new PollCounter();
        counter.add(1024, 3);
        counter.add(1, 1);
        assertThat(counter.polls()).isEqualTo(1025);
        assertThat(counter.usefulPolls()).isEqualTo(4);
    }
}
