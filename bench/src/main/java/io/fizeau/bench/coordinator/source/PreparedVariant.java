package io.fizeau.bench.coordinator.source;

import io.fizeau.bench.coordinator.experiment.PlannedVariant;
import java.util.List;

/**
 * What a {@link BenchmarkSource} found out about a variant. Immutable.
 *
 * @param build a phrase that names its build.
 * @param codeId equal for two variants only if they have identical code.
 * @param jvmCommand the executable and the notable options of its forks; empty if they are not known on this host, or differ
 *     between its benchmarks.
 */
public record PreparedVariant(PlannedVariant definition, String build, String codeId, List<String> jvmCommand) {}
