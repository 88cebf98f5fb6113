package io.fizeau.results.run;

/**
 * The real network path between client and server.
 *
 * @param spec the value of {@code --path} that states it.
 * @param description its RTT, rates and loss in words.
 * @param probed whether the probe measured it. Otherwise the user stated it.
 */
public record ManifestPath(String spec, String description, boolean probed) {}
