package io.fizeau.results;

import io.fizeau.results.suite.DescriptorCatalog;
import io.fizeau.results.suite.SuiteDescriptor;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Optional;
import tools.jackson.databind.ObjectMapper;

/** A copy of the descriptors of Fizeau's suites. A test of bench keeps it up to date. */
public final class StoredSuites implements DescriptorCatalog {

    public static final List<SuiteDescriptor> ALL = read();
    public static final SuiteDescriptor ROUND_TRIP = of(RunFolderBuilder.CLOSED).orElseThrow();
    public static final SuiteDescriptor ONE_WAY = of(RunFolderBuilder.ONE_WAY).orElseThrow();

    public static Optional<SuiteDescriptor> of(String benchmark) {
        return ALL.stream().filter(suite -> suite.containsBenchmark(benchmark)).findFirst();
    }

    @Override
    public List<SuiteDescriptor> descriptors() {
        return ALL;
    }

    private static List<SuiteDescriptor> read() {
        try (InputStream in = StoredSuites.class.getResourceAsStream("/suites.json")) {
            return List.of(new ObjectMapper().readValue(in, SuiteDescriptor[].class));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
