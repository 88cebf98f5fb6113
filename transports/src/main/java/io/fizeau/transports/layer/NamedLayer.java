package io.fizeau.transports.layer;

import io.fizeau.core.settings.Option;
import io.fizeau.core.transport.Layer;
import java.util.List;

/** Base class of layers with a fixed name, description and options. Immutable. */
abstract class NamedLayer implements Layer {
    private final String name;
    private final String description;
    private final List<Option<?>> options;

    NamedLayer(final String name, final String description, final Option<?>... options) {
        this.name = name;
        this.description = description;
        this.options = List.of(options);
    }

    @Override
    public final String name() {
        return name;
    }

    @Override
    public final String description() {
        return description;
    }

    @Override
    public final List<Option<?>> options() {
        return options;
    }
}
