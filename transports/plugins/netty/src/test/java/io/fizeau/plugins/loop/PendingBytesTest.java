package io.fizeau.plugins.loop;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PendingBytesTest {
    @ParameterizedTest
    @CsvSource({"true, 64, 1024", "true, 1048576, 1", "false, 64, 1024", "false, 1048576, 16", "false, 16777216, 2"})
    void shouldBeFullAfterABoundedNumberOfMessages(boolean isOrdered, int messageBytes, int count) {
        PendingBytes pending = new PendingBytes(64 << 10, isOrdered);
        for (int round = 0; round < 2; round++) {
            for (int i = 0; i < count; i++) {
                assertThat(pending.isFull()).isFalse();
                pending.add(messageBytes);
            }
            assertThat(pending.isFull()).isTrue();
            for (int i = 0; i < count; i++) {
                pending.remove(messageBytes);
            }
            assertThat(pending.bytes()).isZero();
        }
    }
}
