package io.fizeau.results.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BundledFilesTest {
    @TempDir
    Path home;

    @ParameterizedTest
    @CsvSource({
        "docs/examples/a.yaml, docs/examples/a.yaml, true",
        "docs/examples/a.yaml, ./docs/examples/a.yaml, true",
        "results/reference/a.json, results/reference/a.json, true",
        "docs/examples/a.yaml, docs/examples/b.yaml, false",
        "results/runs/a.json, results/runs/a.json, false",
        "a.yaml, docs/examples/../../a.yaml, false"
    })
    void shouldFindOnlyTheExamplesAndReferenceRunsOfTheInstallation(String file, Path typed, boolean isFound)
            throws IOException {
        Files.createDirectories(home.resolve(file).getParent());
        Files.createFile(home.resolve(file));

        assertThat(BundledFiles.locate(typed, home)).isEqualTo(isFound ? home.resolve(file) : typed);
    }
}
