package io.fizeau.results.table;

import static org.assertj.core.api.Assertions.assertThat;

import io.fizeau.results.RunFolderBuilder;
import io.fizeau.results.document.OutputFormat;
import io.fizeau.results.run.RunReader;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class WaitColumnTest {
    @TempDir
    Path directory;

    @ParameterizedTest
    @CsvSource({
        "clientWaits=blocks serverWaits=blocks, blocks",
        "clientWaits=yield clientTransportWaits=blocks serverWaits=blocks, blocks",
        "clientWaits=spin clientReceiversWait=blocks serverWaits=blocks, blocks",
        "clientWaits=yield serverWaits=spin, yield/spin"
    })
    void shouldShowHowTheReceivingThreadsWait(String notes, String expected) {
        RunTable table = comparedWithSpinning(notes);

        for (boolean isAbridged : new boolean[] {true, false}) {
            assertThat(OutputFormat.MARKDOWN.render(table, isAbridged))
                    .contains("| wait |", "tcp-nio | spin |", "other | " + expected + " |");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"clientWaits=spin serverWaits=spin", "clientWaits=spin serverWaits=unknown", "clientCpu=0"})
    void shouldOmitTheColumnUnlessRowsAreKnownToDiffer(String notes) {
        assertThat(OutputFormat.MARKDOWN.render(comparedWithSpinning(notes), true))
                .doesNotContain("| wait |");
    }

    private RunTable comparedWithSpinning(String notes) {
        RunFolderBuilder run =
                new RunFolderBuilder(directory).transport("tcp-nio", "spinning").transport("other", "spinning");
        run.closed(0, "tcp-nio", 8_000).note("clientWaits", "spin").note("serverWaits", "spin");
        run.closed(0, "other", 9_000);
        for (String note : notes.split(" ", -1)) {
            String[] parts = note.split("=", -1);
            run.note(parts[0], parts[1]);
        }
        return RunTable.of(RunReader.read(run.write()));
    }
}
