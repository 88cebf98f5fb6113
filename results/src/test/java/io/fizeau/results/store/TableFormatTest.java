package io.fizeau.results.store;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Test;

/** The launcher and the Python package compare their formats without starting Java, so each has a copy of the version. */
class TableFormatTest {
    @Test
    void shouldBeThatOfTheLauncherAndThePythonPackage() {
        assertThat(Path.of("../fizeau")).content().contains("\nTABLE_FORMAT=" + StoreTable.SCHEMA + ' ');
        assertThat(Path.of("../notebooks/fizeau/_launcher.py"))
                .content()
                .contains("\nTABLE_FORMAT = \"" + StoreTable.SCHEMA + '"');
    }
}
