package io.fizeau.transports.consensus;

import static io.fizeau.transports.consensus.LinearizabilityChecker.RegisterOperationKind.ADD;
import static io.fizeau.transports.consensus.LinearizabilityChecker.RegisterOperationKind.READ;
import static io.fizeau.transports.consensus.LinearizabilityChecker.RegisterOperationKind.WRITE;
import static org.assertj.core.api.Assertions.assertThat;

import io.fizeau.core.random.SplitMix64;
import io.fizeau.transports.consensus.LinearizabilityChecker.RegisterOperation;
import io.fizeau.transports.consensus.LinearizabilityChecker.RegisterOperationKind;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests the checker on histories with a known verdict. */
class LinearizabilityCheckerTest {
    private static RegisterOperation of(
            RegisterOperationKind kind, long argument, long result, long callNs, long returnNs) {
        return new RegisterOperation(kind, argument, result, callNs, returnNs);
    }

    @Test
    void shouldAcceptSequentialHistory() {
        assertThat(LinearizabilityChecker.isLinearizable(List.of(
                        of(READ, 0, 0, 0, 1), of(WRITE, 7, 7, 2, 3), of(READ, 0, 7, 4, 5), of(ADD, 2, 9, 6, 7))))
                .isTrue();
    }

    @Test
    void shouldAcceptEitherOrderOfConcurrentWrites() {
        assertThat(LinearizabilityChecker.isLinearizable(
                        List.of(of(WRITE, 1, 1, 0, 10), of(WRITE, 2, 2, 0, 10), of(READ, 0, 1, 11, 12))))
                .isTrue();
        assertThat(LinearizabilityChecker.isLinearizable(
                        List.of(of(WRITE, 1, 1, 0, 10), of(WRITE, 2, 2, 0, 10), of(READ, 0, 2, 11, 12))))
                .isTrue();
    }

    @Test
    void shouldRejectStaleRead() {
        assertThat(LinearizabilityChecker.isLinearizable(
                        List.of(of(WRITE, 1, 1, 0, 10), of(READ, 0, 1, 2, 3), of(READ, 0, 0, 4, 5))))
                .isFalse();
    }

    @Test
    void shouldRejectALostWrite() {
        assertThat(LinearizabilityChecker.isLinearizable(List.of(of(WRITE, 1, 1, 0, 1), of(READ, 0, 0, 2, 3))))
                .isFalse();
    }

    @Test
    void shouldRejectACommandThatWasExecutedTwice() {
        assertThat(LinearizabilityChecker.isLinearizable(List.of(of(ADD, 5, 5, 0, 1), of(READ, 0, 10, 2, 3))))
                .isFalse();
    }

    @Test
    void shouldAllowPendingOperationToTakeEffectLaterOrNever() {
        RegisterOperation pending = of(WRITE, 1, 0, 0, LinearizabilityChecker.NEVER);

        assertThat(LinearizabilityChecker.isLinearizable(List.of(pending, of(READ, 0, 0, 5, 6), of(READ, 0, 1, 7, 8))))
                .isTrue();
        assertThat(LinearizabilityChecker.isLinearizable(List.of(pending, of(READ, 0, 0, 5, 6))))
                .isTrue();
        assertThat(LinearizabilityChecker.isLinearizable(List.of(pending, of(READ, 0, 1, 5, 6), of(READ, 0, 0, 7, 8))))
                .isFalse();
    }

    /** Generates valid histories, and then changes one result to a value that the register never had. */
    @Test
    void shouldDetectOneWrongResultInRandomHistories() {
        for (int seed = 0; seed < 200; seed++) {
            List<RegisterOperation> history = new ArrayList<>();
            long value = 0;
            for (int i = 0; i < 30; i++) {
                long random = SplitMix64.mix(seed * 1_000L + i);
                RegisterOperationKind kind = RegisterOperationKind.ALL.get((int) Math.floorMod(random, 3L));
                long argument = Math.floorMod(random >> 8, 100L);
                value = kind.apply.applyAsLong(value, argument);
                long takesEffectNs = 10L * i;
                history.add(of(kind, argument, value, takesEffectNs - 25 - i % 7, takesEffectNs + 25 + i % 5));
            }
            assertThat(LinearizabilityChecker.isLinearizable(history)).isTrue();

            RegisterOperation changed = history.get(seed % 30);
            history.set(seed % 30, of(READ, 0, -1, changed.callNs(), changed.returnNs()));
            assertThat(LinearizabilityChecker.isLinearizable(history)).isFalse();
        }
    }
}
