package io.fizeau.transports.link.impair;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;

/** Packet i enters at time i. The odd ones are acknowledgements. */
class PlantedLossTest {
    @Test
    void shouldDropOnlyDataPacketsFromTheStartOn() {
        assertThat(order(new PlantedLoss(3, 100, 100, 0, 2, false))).containsExactly(0, 1, 2, 3, 5, 7, 8, 9);
    }

    @Test
    void shouldDropAShortLastFragment() {
        assertThat(order(new PlantedLoss(1, 100, 0, 1, 1, false))).containsExactly(0, 1, 2, 4, 5, 6, 7, 8, 9);
    }

    @Test
    void shouldLetDataPacketsOvertakeAReorderedOne() {
        assertThat(order(new PlantedLoss(1, 100, 100, 0, 2, true))).containsExactly(0, 1, 3, 4, 5, 6, 2, 7, 8, 9);
    }

    private static List<Integer> order(final PlantedLoss loss) {
        final ImpairedPath path =
                Impairment.parse("delay=1ms").newPath(LinkDirection.TO_SERVER, new PathLimits(16, 200, 0, 0));
        path.plant(PlantedLoss.parse(loss.text()));
        final UnsafeBuffer packet = new UnsafeBuffer(new byte[200]);
        for (int i = 0; i < 10; i++) {
            packet.putInt(0, i);
            path.offer(i, packet, 0, i % 2 == 0 ? 200 : 50);
        }
        final List<Integer> order = new ArrayList<>();
        path.poll(Integer.MAX_VALUE, (buffer, offset, length) -> order.add(buffer.getInt(offset)));
        assertThat(path.counts().lost()).isEqualTo(10 - order.size());
        return order;
    }
}
