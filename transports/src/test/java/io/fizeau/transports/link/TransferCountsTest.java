package io.fizeau.transports.link;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TransferCountsTest {
    @ParameterizedTest
    @CsvSource({
        "1048576, 30, true", // rare large messages
        "1048576, 1, false", // one of them, after a stall
        "49152, 10, false" // the backlog of small messages after stalls
    })
    void shouldJudgeTheLargestMessagesOnTheirOwn(int maxMessageBytes, int lateBursts, boolean isLate) {
        TransferCounts counts = new TransferCounts();
        counts.add(1L << 30, true);
        TransferCounts earlier = TransferCounts.parse(counts.text());
        for (int i = 0; i < 970; i++) {
            counts.add(49_152, false);
        }
        for (int i = 0; i < lateBursts; i++) {
            counts.add(1_048_576, true);
        }

        assertThat(TransferCounts.parse(counts.text()).lateFractionSince(earlier, maxMessageBytes) > 0.5)
                .isEqualTo(isLate);
    }
}
