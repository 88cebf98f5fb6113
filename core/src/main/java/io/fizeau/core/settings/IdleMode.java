package io.fizeau.core.settings;

import io.fizeau.core.poll.PollLog;
import java.util.concurrent.TimeUnit;
import org.agrona.concurrent.BackoffIdleStrategy;
import org.agrona.concurrent.BusySpinIdleStrategy;
import org.agrona.concurrent.IdleStrategy;
import org.agrona.concurrent.SleepingIdleStrategy;
import org.agrona.concurrent.YieldingIdleStrategy;

/** The idle strategy of a thread whose duty cycle found no work. */
public enum IdleMode {
    /** Busy-spins. This gives the lowest latency, but only while there is a core for each spinning thread. */
    SPIN,
    /** Yields the CPU to other runnable threads. */
    YIELD,
    /** Spins, then yields, then parks for up to 1 ms. */
    BACKOFF,
    /** Parks for 100 microseconds. */
    SLEEP;

    private static final long MAX_PARK_NS = TimeUnit.MILLISECONDS.toNanos(1);
    private static final long SLEEP_NS = TimeUnit.MICROSECONDS.toNanos(100);

    /** Creates a strategy for one thread. Strategies hold state and must not be shared. */
    public IdleStrategy newStrategy() {
        return PollLog.logged(
                switch (this) {
                    case SPIN -> new BusySpinIdleStrategy();
                    case YIELD -> new YieldingIdleStrategy();
                    case BACKOFF -> new BackoffIdleStrategy(100, 10, 1_000, MAX_PARK_NS);
                    case SLEEP -> new SleepingIdleStrategy(SLEEP_NS);
                });
    }
}
