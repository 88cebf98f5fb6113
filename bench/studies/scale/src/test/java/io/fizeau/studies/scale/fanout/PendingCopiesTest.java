package io.fizeau.studies.scale.fanout;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class PendingCopiesTest {
    @Test
    void shouldCompleteAtTheLatestArrivalOfAllSubscribers() {
        PendingCopies copies = new PendingCopies(70, 1);
        for (int subscriber = 0; subscriber < 70; subscriber++) {
            assertThat(copies.isComplete(5)).isFalse();
            assertThat(copies.add(5, subscriber, subscriber == 3 ? 900 : 100)).isTrue();
        }

        assertThat(copies.isComplete(5)).isTrue();
        assertThat(copies.lastArrivalNs(5)).isEqualTo(900);
    }

    @Test
    void shouldNotLetADuplicateReplaceALostCopy() {
        PendingCopies copies = new PendingCopies(2, 1);
        copies.add(0, 0, 1);

        assertThat(copies.add(0, 0, 2)).isFalse();
        assertThat(copies.isComplete(0)).isFalse();
    }

    @Test
    void shouldNotMixMessagesThatShareASlot() {
        PendingCopies copies = new PendingCopies(2, 1024);
        copies.add(0, 0, 1);
        copies.add(1024, 0, 2);
        copies.add(0, 1, 3);

        assertThat(copies.isComplete(0)).isFalse();
        assertThat(copies.isComplete(1024)).isFalse();
    }
}
