package io.fizeau.validation.differential;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.function.Executable;

/**
 * Compares the share of BBR beside CUBIC with that of two {@code iperf3} flows over netem. The reference has its own, longer times,
 * so it exposes a warm-up that is too short. Both average the two start orders. One guest runs an order for all cases,
 * because that takes minutes.
 */
@Tag("bbr-share")
class BbrShareIT extends DifferentialCases {
    private static final String DEEP_QUEUE = "deep-queue";
    private static final DrawnLink DEEP_LINK = new DrawnLink(20_000, 10_000, 1600 << 10, 0);
    private static final double TOLERANCE_POINTS = 12;

    /** The cases take these ranges of the queue's size in turn, in BDP. */
    private static final double[] QUEUE_LIMITS = {0.5, 1.5, 4, 12, 32};

    private final Map<String, Double> referenceShares = new LinkedHashMap<>();

    @Override
    Map<String, Executable> fixedCases() {
        return Map.of(DEEP_QUEUE, () -> check(DEEP_QUEUE));
    }

    @Override
    int drawnCaseCount() {
        return IS_SMOKE ? 1 : QUEUE_LIMITS.length - 1; // a deep queue takes minutes
    }

    @Override
    void checkDrawn(SplittableRandom random, int number) throws Exception {
        check("" + number);
    }

    private void check(String name) throws Exception {
        if (referenceShares.isEmpty()) {
            runReferences("bbr", "cubic");
            runReferences("cubic", "bbr");
        }
        CommandResult result = CommandResult.of(
                home,
                "run --rounds 2 --suites competing --transports tcp-nio --impair " + link(name)
                        + " -- -p congestion=bbr");
        result.finding("SHARE_NOT_CONVERGED").ifPresent(CommandResult::refuse);
        assertThat(result.finding("TOO_SHORT")).isEmpty();
        double reference = referenceShares.get(name);
        assertBetween(
                100 * result.value("competing:share"), reference - TOLERANCE_POINTS, reference + TOLERANCE_POINTS);
    }

    private void runReferences(String first, String second) throws Exception {
        int seconds = selectedCases().stream()
                .mapToInt(name -> 3 * warmUpSeconds(link(name)) / 2)
                .map(time -> Math.max(time, 100))
                .max()
                .orElseThrow();
        NetemGuest guest = new NetemGuest(Files.createTempDirectory(home, "guest"), seconds);
        selectedCases().forEach(name -> guest.add(name, link(name), first, second));
        guest.run();
        int bbrFlow = first.equals("bbr") ? 0 : 1;
        for (String name : selectedCases()) {
            double bbrMbit = guest.goodput(name, bbrFlow, warmUpSeconds(link(name)));
            double cubicMbit = guest.goodput(name, 1 - bbrFlow, warmUpSeconds(link(name)));
            assertThat(bbrMbit + cubicMbit)
                    .as("the guest must be fast enough to fill " + link(name))
                    .isGreaterThan(0.85 * link(name).mbit());
            referenceShares.merge(name, 100 * bbrMbit / (bbrMbit + cubicMbit), (one, other) -> (one + other) / 2);
        }
    }

    private static int warmUpSeconds(DrawnLink link) {
        return (int) Math.max(link.queueBytes() < 2 * link.bdpBytes() ? 40 : 100, 180 * loadedRttSeconds(link));
    }

    private static double loadedRttSeconds(DrawnLink link) {
        return (link.bdpBytes() + link.queueBytes()) / (125.0 * link.kbit());
    }

    /** Draws a link of 10 to 100 ms and 3 to 12 Mbit/s, whose queue holds at least ten packets and at most a second. */
    private DrawnLink link(String name) {
        if (name.equals(DEEP_QUEUE)) {
            return DEEP_LINK;
        }
        SplittableRandom random = randomOf(name);
        int range = (Integer.parseInt(name) - 1) % (QUEUE_LIMITS.length - 1);
        DrawnLink link;
        do {
            DrawnLink empty = new DrawnLink(
                    Math.round(500 * logUniform(random, 10, 100)), Math.round(1000 * logUniform(random, 3, 12)), 0, 0);
            double queueBdp = logUniform(random, QUEUE_LIMITS[range], QUEUE_LIMITS[range + 1]);
            link = new DrawnLink(empty.delayUs(), empty.kbit(), Math.round(queueBdp * empty.bdpBytes()), 0);
        } while (link.queueBytes() < 10 * 1514 || loadedRttSeconds(link) > 1);
        return link;
    }
}
