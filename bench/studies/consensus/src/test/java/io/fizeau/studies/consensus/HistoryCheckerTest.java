package io.fizeau.studies.consensus;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Test;

class HistoryCheckerTest {
    private static final long TIMED_OUT = -1;

    private static ClientOperation operation(boolean isWrite, long value, long version, long callNs, long returnNs) {
        ClientOperation operation = new ClientOperation(0, isWrite, value, callNs, callNs);
        if (returnNs != TIMED_OUT) {
            operation.complete(returnNs, version, value);
        }
        return operation;
    }

    private static Optional<String> check(ClientOperation... history) {
        return HistoryChecker.findViolation(List.of(history));
    }

    @Test
    void shouldDetectALostWrite() {
        assertThat(check(operation(true, 7, 1, 0, 1), operation(true, 8, 1, 2, 3)))
                .get()
                .asString()
                .contains("was lost");
    }

    @Test
    void shouldDetectAStaleRead() {
        assertThat(check(operation(true, 7, 1, 0, 1), operation(false, 0, 0, 2, 3)))
                .get()
                .asString()
                .contains("older version");
    }

    @Test
    void shouldDetectAWriteThatWasExecutedTwice() {
        assertThat(check(operation(true, 7, 2, 0, 1))).get().asString().contains("executed twice");
    }

    @Test
    void shouldLetATimedOutWriteTakeEffectLaterOrNever() {
        assertThat(check(
                        operation(true, 7, 0, 0, TIMED_OUT),
                        operation(true, 8, 0, 0, TIMED_OUT),
                        operation(false, 0, 0, 1, 2),
                        operation(false, 8, 1, 3, 4)))
                .isEmpty();
    }

    @Test
    void shouldAgreeWithAnExhaustiveSearch() {
        int linearizableCount = 0;
        for (int seed = 0; seed < 30_000; seed++) {
            List<ClientOperation> history = randomHistory(new Random(seed));
            boolean isLinearizable = search(history, 0, 0);
            linearizableCount += isLinearizable ? 1 : 0;

            assertThat(HistoryChecker.findViolation(history).isEmpty())
                    .as("seed %d", seed)
                    .isEqualTo(isLinearizable);
        }
        assertThat(linearizableCount).isBetween(5_000, 25_000);
    }

    /** Returns a correct history in which a few results and times are then changed. */
    private static List<ClientOperation> randomHistory(Random random) {
        List<ClientOperation> history = new ArrayList<>();
        long version = 0;
        long value = 0;
        for (int i = 1; i <= 6; i++) {
            boolean isWrite = random.nextBoolean();
            boolean isTimedOut = random.nextInt(4) == 0;
            if (isWrite && (!isTimedOut || random.nextBoolean())) {
                version++;
                value = i;
            }
            long timeNs = 10 + (random.nextInt(6) == 0 ? random.nextInt(21) : 3L * i);
            history.add(operation(
                    isWrite,
                    isWrite ? i : random.nextInt(12) == 0 ? random.nextInt(7) : value,
                    random.nextInt(15) == 0 ? random.nextInt(5) : version,
                    timeNs - random.nextInt(5),
                    isTimedOut ? TIMED_OUT : timeNs + random.nextInt(5)));
        }
        return history;
    }

    /** Tries every operation that may come next. */
    private static boolean search(List<ClientOperation> remaining, long version, long value) {
        if (remaining.stream().noneMatch(operation -> operation.hasReturned)) {
            return true;
        }
        for (ClientOperation next : remaining) {
            long nextVersion = next.isWrite ? version + 1 : version;
            long nextValue = next.isWrite ? next.value : value;
            if (remaining.stream().noneMatch(other -> other.hasReturned && other.returnNs < next.callNs)
                    && (!next.hasReturned || (next.version == nextVersion && next.value == nextValue))
                    && search(remaining.stream().filter(other -> other != next).toList(), nextVersion, nextValue)) {
                return true;
            }
        }
        return false;
    }
}
