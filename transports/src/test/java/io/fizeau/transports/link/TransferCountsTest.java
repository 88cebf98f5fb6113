package io.fizeau.transports.link;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TransferCountsTest {
    private static final double TOLERANCE_NS = 100_000;

    @ParameterizedTest
    @CsvSource({
        "1048576, 30, true", // rare large messages
        "1048576, 1, false", // one of them, after a stall
        "49152, 10, false" // the backlog of small messages after stalls
    })
    void shouldJudgeTheLargestMessagesOnTheirOwn(int maxMessageBytes, int lateBursts, boolean isLate) {
        TransferCounts counts = new TransferCounts();
        counts.add(1L << 30, 9_000_000, TOLERANCE_NS);
        TransferCounts earlier = TransferCounts.parse(counts.text());
        for (int i = 0; i < 970; i++) {
            counts.add(49_152, 1_000, TOLERANCE_NS);
        }
        for (int i = 0; i < lateBursts; i++) {
            counts.add(1_048_576, 200_000, TOLERANCE_NS);
        }

        assertThat(TransferCounts.parse(counts.text())
                                .latenessSince(earlier, maxMessageBytes)
                                .fraction()
                        > 0.5)
                .isEqualTo(isLate);
    }

    @Test
    void shouldReportTheTypicalAddedTimeDespiteAStall() {
        TransferCounts counts = new TransferCounts();
        for (int i = 0; i < 100; i++) {
            counts.add(65_536, i == 0 ? 100_000_000 : 200_000, TOLERANCE_NS);
        }

        assertThat(TransferCounts.parse(counts.text())
                        .latenessSince(new TransferCounts(), 65_536)
                        .delayNs())
                .isBetween(200_000.0, 215_000.0);
    }
}
