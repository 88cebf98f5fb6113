package cases;

import org.openjdk.jmh.annotations.*;

/** Calls of 100 us under a token bucket that slows them by a percentage. The bucket refills while the fork is stopped. */
@State(Scope.Thread) @Warmup(iterations = 1, time = 1) @Measurement(iterations = 1, time = 1)
public class Refill {
    @Param({"8", "15", "25"}) int percent;
    long next;

    @Benchmark
    public void run() {
        long now = System.nanoTime();
        next = Math.max(next, now - 20_000_000) + 100_000 + 1_000 * percent;
        while (System.nanoTime() < Math.max(next, now + 100_000)) {}
    }
}
