package io.fizeau.bench.fork.load;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;

import io.fizeau.core.error.TransportException;
import java.util.Arrays;
import org.assertj.core.data.Percentage;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ArrivalsTest {
    @Test
    void shouldNotDriftWithFractionalInterval() {
        final SendSchedule schedule = Arrivals.parse("constant", 3, 0).newSchedule();
        long offset = 0;
        for (long n = 1; n <= 3_000_000 + 1; n++) {
            offset = schedule.nextOffsetNs();
        }
        assertThat(offset).isCloseTo(1_000_000_333_333_333L, within(1L));
    }

    /** The host's timer interrupts every 4 ms, which is 40 intervals. */
    @Test
    void shouldNotPhaseLockWithHostTimer() {
        final SendSchedule schedule = Arrivals.parse("constant", 10_000, 0).newSchedule();
        final int[] tenths = new int[10];
        long before = 0;
        for (int n = 0; n < 80_000; n++) {
            final long offset = schedule.nextOffsetNs();
            assertThat(offset - before).isBetween(99_899L, 100_101L);
            before = offset;
            if (n % 40 == 0) {
                tenths[(int) (offset % 100_000 / 10_000)]++;
            }
        }
        assertThat(Arrays.stream(tenths).min().orElse(0)).isGreaterThan(150);
    }

    @Test
    void shouldSendABurstAtOnceAndKeepTheMeanRate() {
        final SendSchedule schedule = Arrivals.parse("burst:4", 1_000, 0).newSchedule();
        for (long n = 0; n < 40; n++) {
            assertThat(schedule.nextOffsetNs()).as("message %d", n).isEqualTo((n / 4 * 4 + 1) * 1_000_000);
        }
    }

    @ParameterizedTest
    @CsvSource({"constant, 0.05", "constant, 3", "burst:4, 0.5", "burst:100, 1000"})
    void shouldMatchRateForFewMessages(final String arrivals, final double rate) {
        final Arrivals offered = Arrivals.parse(arrivals, rate, 0);
        final SendSchedule schedule = offered.newSchedule();
        // An iteration ends with the first message after its time has elapsed, which is the first of a burst.
        for (long messages = 1; messages <= 10L * offered.burstSize() + 1; messages++) {
            final double seconds = schedule.nextOffsetNs() / 1e9;
            if (messages % offered.burstSize() == 1 % offered.burstSize()) {
                assertThat(messages / seconds)
                        .as("%d messages", messages)
                        .isCloseTo(rate, Percentage.withPercentage(0.1));
            }
        }
    }

    @ParameterizedTest
    @CsvSource({"constant, 0.05, 20", "burst:10, 0.5, 20", "poisson, 0.5, 40"})
    void shouldBoundSendInterval(final String arrivals, final double rate, final long seconds) {
        final Arrivals offered = Arrivals.parse(arrivals, rate, 7);
        final SendSchedule schedule = offered.newSchedule();
        assertThat(offered.maxIntervalNs()).isCloseTo(seconds * 1_000_000_000, Percentage.withPercentage(0.1));
        long previous = 0;
        for (int n = 0; n < 100_000; n++) {
            final long offset = schedule.nextOffsetNs();
            assertThat(offset - previous).isLessThanOrEqualTo(offered.maxIntervalNs() + 1);
            previous = offset;
        }
    }

    @Test
    void shouldDrawExponentialIntervals() {
        final SendSchedule schedule = Arrivals.parse("poisson", 1_000, 9).newSchedule();
        final int count = 200_000;
        double squares = 0;
        long longerThanTwice = 0;
        long previous = 0;
        for (int n = 0; n < count; n++) {
            final long offset = schedule.nextOffsetNs();
            final double interval = offset - previous;
            assertThat(interval).isGreaterThanOrEqualTo(0);
            squares += interval * interval;
            longerThanTwice += interval > 2_000_000 ? 1 : 0;
            previous = offset;
        }
        assertThat(previous / (double) count).isCloseTo(1_000_000, Percentage.withPercentage(1));
        assertThat(squares / count).as("twice the square of the mean").isCloseTo(2e12, Percentage.withPercentage(3));
        assertThat(longerThanTwice / (double) count).isCloseTo(Math.exp(-2), within(0.003));
    }

    @Test
    void shouldBeReproduciblePerSeedAndPhase() {
        final SendSchedule one = Arrivals.parse("poisson", 1_000, 9).newSchedule();
        final SendSchedule two = Arrivals.parse("poisson", 1_000, 9).newSchedule();
        one.restart(3);
        two.restart(3);
        final long first = one.nextOffsetNs();
        assertThat(two.nextOffsetNs()).isEqualTo(first);
        two.restart(4);
        assertThat(two.nextOffsetNs()).isNotEqualTo(first);
    }

    @ParameterizedTest
    @ValueSource(doubles = {0, -1, 1e-4, Double.NaN, Double.POSITIVE_INFINITY, 1.1e9})
    void shouldRejectOutOfRangeRate(final double rate) {
        assertThatThrownBy(() -> Arrivals.parse("constant", rate, 0))
                .isInstanceOf(TransportException.class)
                .hasMessageContaining("must be from 0.001 to");
    }

    @ParameterizedTest
    @ValueSource(strings = {"uniform", "burst", "burst:x", ""})
    void shouldListTheKnownProcesses(final String arrivals) {
        assertThatThrownBy(() -> Arrivals.parse(arrivals, 1, 0))
                .isInstanceOf(TransportException.class)
                .hasMessageContaining(
                        "arrivals=" + arrivals + " is unknown: the known ones are constant, poisson, burst:N");
    }

    @ParameterizedTest
    @CsvSource({"10000, 10000", "10k, 10000", "1.5M, 1500000", "250, 250"})
    void shouldParseRates(final String text, final double rate) {
        assertThat(Arrivals.parseRate(text)).isEqualTo(rate);
    }

    @Test
    void shouldRejectMalformedRate() {
        assertThatThrownBy(() -> Arrivals.parseRate("fast"))
                .isInstanceOf(TransportException.class)
                .hasMessageContaining("rate=fast is not a rate in messages per second");
    }
}
