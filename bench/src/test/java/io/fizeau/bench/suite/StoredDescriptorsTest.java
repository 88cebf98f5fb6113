package io.fizeau.bench.suite;

import static org.assertj.core.api.Assertions.assertThat;

import io.fizeau.results.suite.SuiteDescriptor;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.ObjectMapper;

/** The tests of results iterate over a copy of the descriptors, because that module knows no suite. */
class StoredDescriptorsTest {

    private static final Path FILE = Path.of("../results/src/test/resources/suites.json");

    @Test
    void shouldGiveTheTestsOfResultsEverySuite() throws IOException {
        ObjectMapper json = new ObjectMapper();
        List<SuiteDescriptor> descriptors =
                BuiltInSuites.all().stream().map(Suite::descriptor).toList();
        if (Boolean.getBoolean("golden.update")) {
            List<String> lines = new ArrayList<>();
            for (SuiteDescriptor descriptor : descriptors) {
                lines.add(json.writeValueAsString(descriptor));
            }
            Files.writeString(FILE, "[\n" + String.join(",\n", lines) + "\n]\n");
        }

        assertThat(json.readValue(FILE.toFile(), SuiteDescriptor[].class))
                .as("run this test with -Dgolden.update=true")
                .containsAll(descriptors);
    }
}
