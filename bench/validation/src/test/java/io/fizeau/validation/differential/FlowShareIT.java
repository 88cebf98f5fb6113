package io.fizeau.validation.differential;

import java.util.Map;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.function.Executable;

/** Compares the share of one of two CUBIC flows with that of one of two {@code iperf3} flows. */
@Tag("share")
class FlowShareIT extends DifferentialCases {
    @Override
    Map<String, Executable> fixedCases() {
        return Map.of("long-link", () -> check("tcp-nio", 8192, new DrawnLink(50_000, 50_000, 625 << 10, 0)));
    }

    @Override
    int drawnCaseCount() {
        return 4;
    }

    @Override
    void checkDrawn(SplittableRandom random, int number) throws Exception {
        String transport = number % 2 == 0 ? "tcp-blocking" : "tcp-nio";
        DrawnLink link;
        int messageBytes;
        do {
            link = DrawnLink.draw(random, 100, 50, 0.5);
            messageBytes = (int) logUniform(random, 32, 65_536);
        } while (!isWithinReach(transport, messageBytes, link));
        check(transport, messageBytes, link);
    }

    private void check(String transport, int messageBytes, DrawnLink link) throws Exception {
        CommandResult result =
                fizeau("run --suites competing --transports %s --sizes %s --impair %s", transport, messageBytes, link);
        result.finding("SHARE_NOT_CONVERGED").ifPresent(CommandResult::refuse);
        int warmUpSeconds = result.seconds("warmupTime");
        int seconds = result.seconds("measurementTime");
        assertNearOrWithinSpread(
                100 * result.value("competing:share"),
                run -> {
                    double[] mbit = Iperf3.goodput(link, run, 2, warmUpSeconds, seconds);
                    return 100 * mbit[0] / (mbit[0] + mbit[1]);
                },
                reference -> 10);
        result.assertEstimate();
    }
}
