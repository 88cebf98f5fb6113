package io.fizeau.core.registry;

import io.fizeau.core.settings.Settings;
import io.fizeau.core.transport.Layer;

/** A layer of a {@link ConfiguredTransport}, with its settings. */
public record ConfiguredLayer(Layer layer, Settings settings) {}
