package io.fizeau.bench.agent;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class TimerThreadsTest {
    private final List<Thread> threads = new ArrayList<>();

    @AfterEach
    void stopThreads() throws InterruptedException {
        for (Thread thread : threads) {
            thread.interrupt();
            thread.join();
        }
    }

    @Test
    void shouldFindAThreadThatWaitsWithATimeout() {
        TimerThreads timers = new TimerThreads();

        start("refill", Thread.State.TIMED_WAITING);

        assertThat(timers.find()).contains("refill");
    }

    @Test
    void shouldIgnoreEarlierThreadsWorkersAndThoseThatOnlyAnotherCanWake() {
        start("earlier", Thread.State.TIMED_WAITING);
        TimerThreads timers = new TimerThreads();

        start("demo.Demo.run-jmh-worker-1", Thread.State.TIMED_WAITING);
        start("idle", Thread.State.WAITING);

        assertThat(timers.find()).isEmpty();
    }

    @Test
    void shouldIgnoreThePoolOfAParallelSetup() {
        TimerThreads timers = new TimerThreads();
        ForkJoinPool pool = new ForkJoinPool(1);
        List<Thread> workers = new CopyOnWriteArrayList<>();
        pool.execute(() -> workers.add(Thread.currentThread()));
        try {
            while (workers.isEmpty() || workers.get(0).getState() != Thread.State.TIMED_WAITING) {
                Thread.onSpinWait();
            }

            assertThat(timers.find()).isEmpty();
        } finally {
            pool.shutdown();
            threads.addAll(workers);
        }
    }

    @Test
    void shouldFindAWorkerOfAPoolThatSleepsInItsTask() {
        TimerThreads timers = new TimerThreads();
        ForkJoinPool pool = new ForkJoinPool(1);
        List<Thread> workers = new CopyOnWriteArrayList<>();
        pool.execute(() -> {
            workers.add(Thread.currentThread());
            while (!pool.isShutdown()) {
                LockSupport.parkNanos(Long.MAX_VALUE / 2);
            }
        });
        try {
            while (workers.isEmpty() || workers.get(0).getState() != Thread.State.TIMED_WAITING) {
                Thread.onSpinWait();
            }

            assertThat(timers.find()).contains(workers.get(0).getName());
        } finally {
            pool.shutdown();
            threads.addAll(workers);
        }
    }

    private void start(String name, Thread.State state) {
        Thread thread = new Thread(
                () -> {
                    while (!Thread.currentThread().isInterrupted()) {
                        if (state == Thread.State.WAITING) {
                            LockSupport.park();
                        } else {
                            LockSupport.parkNanos(Long.MAX_VALUE / 2);
                        }
                    }
                },
                name);
        threads.add(thread);
        thread.start();
        while (thread.getState() != state) {
            Thread.onSpinWait();
        }
    }
}
