package io.fizeau.studies.balancing;

/**
 * The statistics of a cache over an interval.
 *
 * @param hitRatio the fraction of requests that were hits.
 * @param staleRatio the fraction of hits that were stale.
 */
public record CacheRatios(double hitRatio, double staleRatio) {}
