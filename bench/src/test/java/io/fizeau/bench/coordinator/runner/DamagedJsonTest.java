package io.fizeau.bench.coordinator.runner;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatNoException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.fizeau.bench.common.profile.ProcessProfile;
import io.fizeau.bench.coordinator.runfolder.PartFolder;
import io.fizeau.bench.coordinator.runfolder.RemoteManifest;
import io.fizeau.bench.protocol.ForkFiles;
import io.fizeau.bench.protocol.ForkReport;
import io.fizeau.bench.protocol.JsonLine;
import io.fizeau.core.error.TransportException;
import io.fizeau.results.run.Notes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.ValueSource;

/** The compiler does not ask a reader to handle Jackson's exceptions. {@code MutatedRunsIT} damages the files of a run. */
@ParameterizedClass
@ValueSource(
        strings = {"", "{\"schema\": \"fiz", "[{}]", "\0\0\0\0", "{\"findings\": [7], \"stacks\": 7, \"sides\": 7}"})
class DamagedJsonTest {
    @Parameter
    private String text;

    @TempDir
    private Path directory;

    @Test
    void shouldNoteAnUnreadableReportOfAFork() throws IOException {
        assertThat(ForkReport.take(file("notes.json")).notes()).containsKey(Notes.UNREADABLE_REPORT);
    }

    @Test
    void shouldHaveNoProfileOfAFork() throws IOException {
        try (ForkNotes notes = new ForkNotes()) {
            Files.writeString(ForkFiles.profileFile(notes.file()), text);

            assertThat(notes.readAndDeleteProfile()).isEmpty();
        }
    }

    @Test
    void shouldRejectTheProfileOfAServer() {
        assertThatThrownBy(() -> ProcessProfile.parse(text)).isInstanceOf(TransportException.class);
    }

    @Test
    void shouldRejectTheManifestOfAServer() throws IOException {
        Path manifest = file("server.json");

        assertThatThrownBy(() -> RemoteManifest.read(manifest))
                .isInstanceOf(TransportException.class)
                .hasMessageContaining(manifest.toString());
    }

    @Test
    void shouldFindNoFieldInALine() {
        assertThat(JsonLine.parse(text)).isEmpty();
    }

    @Test
    void shouldStartAPartWhileAnotherDeclaresTheJob() throws IOException {
        file("job.json");

        assertThatNoException().isThrownBy(new PartFolder(directory, 0, 2)::requireUnused);
    }

    private Path file(String name) throws IOException {
        return Files.writeString(directory.resolve(name), text);
    }
}
