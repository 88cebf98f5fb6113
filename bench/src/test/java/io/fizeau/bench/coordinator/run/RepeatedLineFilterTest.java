package io.fizeau.bench.coordinator.run;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.Test;

class RepeatedLineFilterTest {
    @Test
    void shouldPrintALineOnceEvenIfForksInterleaveItsParts() {
        assertThat(filtered(() -> {
                    System.err.print("no lo");
                    CompletableFuture.runAsync(
                                    () -> System.err.print("no logger\nother\n"), task -> new Thread(task).start())
                            .join();
                    System.err.print("gger\nunterminated");
                }))
                .isEqualTo("no logger\nother\nunterminated\n");
    }

    @Test
    void shouldKeepTheCommonFramesOfDifferentErrors() {
        String traces = "first\n\tat main\nsecond\n\tat main\n";

        assertThat(filtered(() -> System.err.print(traces + traces))).isEqualTo(traces);
    }

    private static String filtered(Runnable forks) {
        PrintStream original = System.err;
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        PrintStream terminal = new PrintStream(bytes, true, StandardCharsets.UTF_8);
        System.setErr(terminal);
        try {
            RepeatedLineFilter filter = new RepeatedLineFilter(ConcurrentHashMap.newKeySet(), line -> line);
            try (filter) {
                forks.run();
            }
            assertThat(System.err).isSameAs(terminal);
        } finally {
            System.setErr(original);
        }
        return bytes.toString(StandardCharsets.UTF_8);
    }
}
