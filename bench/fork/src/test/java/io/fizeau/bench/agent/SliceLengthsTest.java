package io.fizeau.bench.agent;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.TimeUnit;
import java.util.function.IntToLongFunction;
import org.junit.jupiter.api.Test;
import org.openjdk.jmh.infra.IterationParams;
import org.openjdk.jmh.runner.IterationType;
import org.openjdk.jmh.runner.options.TimeValue;

class SliceLengthsTest {
    private static final long SLICE = 50;
    private static final int COUNT = 20;

    @Test
    void shouldOverrunAnIterationOnlyByItsLastSlice() {
        assertThat(iterationTime(new SliceLengths(SLICE, COUNT), slice -> 2)).isEqualTo(1002);
        assertThat(iterationTime(new SliceLengths(SLICE, COUNT), slice -> slice == 7 ? 68 : 0))
                .isEqualTo(1000);
    }

    @Test
    void shouldGiveEachIterationItsWholeTime() {
        SliceLengths lengths = new SliceLengths(SLICE, COUNT);

        assertThat(iterationTime(lengths, slice -> slice == COUNT - 1 ? 400 : 0))
                .isEqualTo(1400);
        assertThat(iterationTime(lengths, slice -> 0)).isEqualTo(1000);
    }

    @Test
    void shouldKeepHalfOfASlice() {
        assertThat(new SliceLengths(SLICE, COUNT).nextNs(10_000)).isEqualTo(SLICE / 2);
    }

    @Test
    void shouldReachTheFieldsOfJmh() {
        IterationParams iterations = new IterationParams(IterationType.MEASUREMENT, 5, TimeValue.seconds(1), 1);

        IterationFields.setTimeNs(iterations, 7);
        IterationFields.setCount(iterations, 3);

        assertThat(iterations.getTime().convertTo(TimeUnit.NANOSECONDS)).isEqualTo(7);
        assertThat(iterations.getCount()).isEqualTo(3);
    }

    private static long iterationTime(SliceLengths lengths, IntToLongFunction overrunOfSlice) {
        long total = 0;
        long next = SLICE;
        for (int slice = 0; slice < COUNT; slice++) {
            long took = next + overrunOfSlice.applyAsLong(slice);
            total += took;
            next = lengths.nextNs(took);
        }
        assertThat(next).as("the first slice of the next iteration").isEqualTo(SLICE);
        return total;
    }
}
