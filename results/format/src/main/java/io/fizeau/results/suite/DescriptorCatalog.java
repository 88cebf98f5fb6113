package io.fizeau.results.suite;

import java.util.ArrayList;
import java.util.List;
import java.util.ServiceLoader;

/**
 * Describes the benchmarks in JMH result files, which have no manifest to do that. Loaded by {@code ServiceLoader}, so
 * it needs a no-argument constructor.
 */
public interface DescriptorCatalog {

    /** Returns the descriptors in display order. */
    List<SuiteDescriptor> descriptors();

    /** Returns the descriptors of all catalogs on the class path. */
    static List<SuiteDescriptor> installed() {
        final List<SuiteDescriptor> descriptors = new ArrayList<>();
        ServiceLoader.load(DescriptorCatalog.class).forEach(catalog -> descriptors.addAll(catalog.descriptors()));
        return List.copyOf(descriptors);
    }
}
