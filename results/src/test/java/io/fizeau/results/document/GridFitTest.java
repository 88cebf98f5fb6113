package io.fizeau.results.document;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class GridFitTest {
    private static final List<String> CELLS =
            List.of("tcp-blocking", "31.1 us", "cache coherence", "unclear (14% slower to 16% faster)");

    private static List<String> lines(int width) {
        Grid grid = new Grid(
                GridColumn.left(""),
                GridColumn.right("p50"),
                GridColumn.left("limited by"),
                GridColumn.left("verdict"));
        grid.add(CELLS);
        return grid.fittedTo(width).stream()
                .flatMap(block -> block.toText().stream())
                .toList();
    }

    @Test
    void shouldBreakAVerdictOnlyBetweenItsPhrases() {
        assertThat(lines(70))
                .containsExactly(
                        "                  p50  limited by       verdict",
                        "tcp-blocking  31.1 us  cache coherence  unclear",
                        "                                        (14% slower to 16% faster)");
    }

    @Test
    void shouldKeepEveryWordAtAnyWidth() {
        IntStream.rangeClosed(40, 80).forEach(width -> {
            assertThat(lines(width)).allMatch(line -> line.length() <= width);
            assertThat(String.join(" ", lines(width)))
                    .contains(String.join(" ", CELLS).split(" "));
        });
    }
}
