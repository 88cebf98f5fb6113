package io.fizeau.bench.fork.load;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.SplittableRandom;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class InFlightTimerTest {
    /** A single server that never idles with a backlog is busy exactly while a message is in flight. */
    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3})
    void shouldSumTheBusyPeriodsOfAQueue(long seed) {
        SplittableRandom random = new SplittableRandom(seed);
        InFlightTimer timer = new InFlightTimer();
        long arrivalNs = random.nextLong(-1_000_000, 0);
        long departureNs = arrivalNs;
        long workNs = 0;
        timer.reset(arrivalNs);
        for (int message = 0; message < 1000; message++) {
            arrivalNs += random.nextLong(2000);
            if (departureNs <= arrivalNs) {
                timer.onDrained(departureNs);
            }
            timer.onSend(arrivalNs);
            long serviceNs = random.nextLong(1400);
            workNs += serviceNs;
            departureNs = Math.max(departureNs, arrivalNs) + serviceNs;
        }
        timer.onDrained(departureNs);

        assertThat(timer.totalNs()).isEqualTo(workNs);
    }
}
