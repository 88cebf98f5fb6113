package io.fizeau.core.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.Random;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;

class ClusterClientTest {
    private static final long MS = 1_000_000;
    private static final ClusterConfig CONFIG = ClusterConfig.parse("3", "100ms", "off", "any");
    private static final DirectBuffer COMMAND = new UnsafeBuffer(new byte[8]);

    private final List<Long> responses = new ArrayList<>();
    private final List<Long> timeouts = new ArrayList<>();
    private final FakeChannel channel = new FakeChannel();
    private long nowNs;

    private ClusterClient open(boolean isReliable) {
        channel.isReliable = isReliable;
        return new ClusterClient(CONFIG, channel::bind, new CommandListener() {
            @Override
            public void onResponse(long sequence, DirectBuffer response, int offset, int length) {
                responses.add(sequence);
            }

            @Override
            public void onTimeout(long sequence) {
                timeouts.add(sequence);
            }
        });
    }

    private void run(ClusterClient client, long durationNs) {
        for (long endNs = nowNs + durationNs; nowNs < endNs; nowNs += MS / 4) {
            client.poll(nowNs);
        }
    }

    @Test
    void shouldExecuteEachCommandOnceWhileCommandsAndResponsesAreLost() {
        ClusterClient client = open(false);
        channel.loss = 0.3;

        while (client.nextSequence() < 2_000) {
            if (client.hasCapacity()) {
                client.submit(COMMAND, 0, 8, Long.MAX_VALUE);
            }
            run(client, MS / 4);
        }
        run(client, 5_000 * MS);

        assertThat(client.retryCount()).isGreaterThan(1_000);
        assertThat(channel.executionCount).isEqualTo(2_000);
        assertThat(responses).hasSize(2_000).doesNotHaveDuplicates();
    }

    @Test
    void shouldRetryOverAReliableChannelAsSoonAsTheLeaderChanges() {
        ClusterClient client = open(true);
        channel.loss = 1;
        client.submit(COMMAND, 0, 8, Long.MAX_VALUE);
        run(client, 50 * MS);
        assertThat(client.retryCount()).isZero();

        channel.loss = 0;
        channel.epoch++;
        run(client, MS);

        assertThat(responses).containsExactly(0L);
    }

    @Test
    void shouldReportOneTimeoutAndIgnoreALateResponse() {
        ClusterClient client = open(false);
        channel.loss = 1;
        client.submit(COMMAND, 0, 8, 500 * MS);
        run(client, 499 * MS);
        assertThat(timeouts).isEmpty();
        assertThat(client.retryCount()).as("exponential backoff").isBetween(3L, 8L);

        run(client, 2 * MS);
        channel.inFlight.add(0L);
        run(client, MS);

        assertThat(timeouts).containsExactly(0L);
        assertThat(responses).isEmpty();
        assertThat(client.isIdle()).isTrue();
    }

    /** The sessions deduplicate only within their window. */
    @Test
    void shouldNotRunAheadOfAPendingCommandByMoreThanTheWindow() {
        ClusterClient client = open(true);
        channel.loss = 1;
        client.submit(COMMAND, 0, 8, Long.MAX_VALUE);
        run(client, MS);
        channel.loss = 0;

        while (client.hasCapacity()) {
            client.submit(COMMAND, 0, 8, Long.MAX_VALUE);
        }
        run(client, MS);

        assertThat(responses).hasSize(ClusterClient.WINDOW - 1);
        assertThat(client.hasCapacity()).isFalse();
    }

    /** A leader behind a lossy link. */
    private static final class FakeChannel implements LeaderChannel {
        private final Random random = new Random(1);
        private final Queue<Long> inFlight = new ArrayDeque<>();
        private int executionCount;
        private final ClientSessions sessions =
                new ClientSessions((client, sequence, command, offset, length, response) -> {
                    executionCount++;
                    return 0;
                });
        private ResponseHandler handler;
        private boolean isReliable;
        private double loss;
        private long epoch;

        LeaderChannel bind(ResponseHandler responseHandler) {
            handler = responseHandler;
            return this;
        }

        @Override
        public boolean send(long sequence, DirectBuffer command, int offset, int length) {
            if (random.nextDouble() >= loss
                    && sessions.execute(1, sequence, command, offset, length)
                    && random.nextDouble() >= loss) {
                inFlight.add(sequence);
            }
            return true;
        }

        @Override
        public int poll(long nowNs) {
            while (!inFlight.isEmpty()) {
                handler.onResponse(inFlight.remove(), COMMAND, 0, 0);
            }
            return 0;
        }

        @Override
        public int leaderId() {
            return 0;
        }

        @Override
        public long epoch() {
            return epoch;
        }

        @Override
        public boolean isReliable() {
            return isReliable;
        }

        @Override
        public void close() {}
    }
}
