package io.fizeau.bench.protocol;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.fizeau.core.message.BenchmarkFrame;
import io.fizeau.core.transport.Connection;
import io.fizeau.core.transport.Guarantee;
import io.fizeau.core.transport.Guarantees;
import io.fizeau.core.transport.SendStatus;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.stream.LongStream;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The request with the sequence number 0 blocks its worker until the test releases it. */
@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class HandOffTest implements HandOff.Session {
    private static final Connection CONNECTION = (Connection) Proxy.newProxyInstance(
            Connection.class.getClassLoader(), new Class<?>[] {Connection.class}, (proxy, method, arguments) ->
                    (Runnable) () -> {});

    private final CompletableFuture<String> first = new CompletableFuture<>();
    private final Semaphore served = new Semaphore(0);
    private final List<Long> responses = new ArrayList<>();
    private final WorkerPool pool = new WorkerPool(2, Thread::new);
    private SendStatus sendStatus = SendStatus.ACCEPTED;

    @AfterEach
    void close() {
        first.complete("");
        pool.close();
    }

    @Test
    void shouldLetAResponseOvertakeABlockedRequest() {
        HandOff handOff = handOff(Guarantee.ORDERED, Guarantee.DUPLEX);
        HandOff.Outbox outbox = handOff.new Outbox(CONNECTION, this);
        offer(outbox, 3, 64);

        sendUntil(handOff, 2);
        first.complete("");
        sendUntil(handOff, 3);

        assertThat(responses).containsExactly(1L, 2L, 0L);
        assertThat(outbox.overtakenCount()).isOne();
        assertThat(outbox.isEmpty()).isTrue();
    }

    @Test
    void shouldKeepTheOrderOfAProtocolThatPairsResponsesByIt() throws InterruptedException {
        HandOff handOff = handOff(Guarantee.ORDERED);
        offer(handOff.new Outbox(CONNECTION, this), 3, 64);

        served.acquire(2);
        assertThat(handOff.sendFinished()).isZero();
        first.complete("");
        sendUntil(handOff, 3);

        assertThat(responses).containsExactly(0L, 1L, 2L);
    }

    @ParameterizedTest
    @CsvSource({"64, 16384", "1048576, 64"})
    void shouldRefuseRequestsWhileTheResponsesAreNotSent(int messageBytes, int capacity) {
        HandOff handOff = handOff(Guarantee.DUPLEX);
        HandOff.Outbox outbox = handOff.new Outbox(CONNECTION, this);
        first.complete("");
        sendStatus = SendStatus.BACK_PRESSURED;

        assertThat(offer(outbox, 2 * capacity, messageBytes)).isEqualTo(capacity);
        assertThat(handOff.sendFinished()).isZero();

        sendStatus = SendStatus.ACCEPTED;
        sendUntil(handOff, capacity);
        assertThat(responses.stream().sorted().toList())
                .isEqualTo(LongStream.range(0, capacity).boxed().toList());
        assertThat(offer(outbox, 1, messageBytes)).isOne();
    }

    @Override
    public void serve(long sequence) {
        if (sequence == 0) {
            first.join();
        }
        served.release();
    }

    @Override
    public SendStatus respond(DirectBuffer request, int offset, int length) {
        if (sendStatus == SendStatus.ACCEPTED) {
            responses.add(BenchmarkFrame.sequence(request, offset));
        }
        return sendStatus;
    }

    private HandOff handOff(Guarantee... guarantees) {
        return new HandOff(pool, Guarantees.of(1, guarantees), false, () -> {});
    }

    /** Returns the number of accepted requests. */
    private static int offer(HandOff.Outbox outbox, int count, int messageBytes) {
        UnsafeBuffer message = new UnsafeBuffer(new byte[messageBytes]);
        for (int i = 0; i < count; i++) {
            BenchmarkFrame.writeHeader(message, 0, 1, 1, i, 0, messageBytes);
            if (!outbox.offer(message, 0, messageBytes)) {
                return i;
            }
        }
        return count;
    }

    private void sendUntil(HandOff handOff, int count) {
        await().pollInSameThread().until(() -> {
            handOff.sendFinished();
            return responses.size() >= count;
        });
    }
}
