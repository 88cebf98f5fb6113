package io.fizeau.bench.coordinator.jar;

import io.fizeau.results.run.RowKey;
import java.util.Map;

/**
 * The benchmarks of a plan that need a measurement. Immutable.
 *
 * @param reasons why each of them does.
 * @param omissionReason why the others do not.
 */
record Selection(Map<RowKey, String> reasons, String omissionReason) {}
