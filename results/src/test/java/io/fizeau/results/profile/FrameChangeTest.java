package io.fizeau.results.profile;

import static org.assertj.core.api.Assertions.assertThat;

import io.fizeau.results.run.RowKey;
import io.fizeau.results.run.StoredProfile;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class FrameChangeTest {
    private static final double NS_PER_SAMPLE = 10;

    /** Returns three forks with sampling noise, on a host whose speed varies by up to 30%. */
    private static SideProfile profile(Random random, double plantedNs) {
        List<StoredProfile> forks = new ArrayList<>();
        for (int fork = 0; fork < 3; fork++) {
            double slowdown = 1 + 0.3 * random.nextDouble();
            Map<List<String>, Double> workNs = new HashMap<>();
            for (int i = 1; i <= 40; i++) {
                workNs.put(List.of("a.B.m" + i + "_[j]", "write"), sampled(random, slowdown * 4_000 / (i * i)));
            }
            workNs.put(
                    List.of("a.B.planted_[j]", "java.lang.System.nanoTime_[j]", "clock_gettime"),
                    sampled(random, plantedNs));
            forks.add(new StoredProfile(
                    new RowKey("a.B.c", Map.of()), "server", "", "", NS_PER_SAMPLE, 0, 0, workNs, Map.of()));
        }
        return new SideProfile(forks);
    }

    private static double sampled(Random random, double meanNs) {
        int count = 0;
        for (double time = random.nextExponential(); time < meanNs / NS_PER_SAMPLE; time += random.nextExponential()) {
            count++;
        }
        return count * NS_PER_SAMPLE;
    }

    @Test
    void shouldRarelyNameAFrameInAnAaTest() {
        Random random = new Random(1);

        assertThat(IntStream.range(0, 200)
                        .filter(i -> !FrameChange.between(profile(random, 0), profile(random, 0))
                                .isEmpty())
                        .count())
                .isLessThanOrEqualTo(4);
    }

    @Test
    void shouldNameThePlantedMethodFirstAlthoughALargerFrameVariesMore() {
        Random random = new Random(2);

        for (int i = 0; i < 100; i++) {
            assertThat(FrameChange.between(profile(random, 0), profile(random, 650))
                            .get(0)
                            .frame())
                    .isEqualTo("a.B.planted_[j]");
        }
    }
}
