package io.fizeau.core.registry;

import io.fizeau.core.address.Address;
import io.fizeau.core.error.TransportException;
import io.fizeau.core.registry.TransportSpec.SpecPart;
import io.fizeau.core.settings.Settings;
import io.fizeau.core.transport.Availability;
import io.fizeau.core.transport.DrivingSupport;
import io.fizeau.core.transport.EffectiveSettings;
import io.fizeau.core.transport.Guarantees;
import io.fizeau.core.transport.Layer;
import io.fizeau.core.transport.Node;
import io.fizeau.core.transport.NodeContext;
import io.fizeau.core.transport.Transport;
import java.util.ArrayList;
import java.util.List;

/**
 * A transport with its settings and the layers around it: what a spec string stands for, and what everybody but the
 * implementer of a transport works with. Immutable and thread-safe.
 */
public final class ConfiguredTransport {
    /** A layer with its settings. */
    record ConfiguredLayer(Layer layer, Settings settings) {}

    private final TransportSpec spec;
    private final Transport transport;
    private final Settings settings;
    private final List<ConfiguredLayer> layers;

    ConfiguredTransport(
            final TransportSpec spec,
            final Transport transport,
            final Settings settings,
            final List<ConfiguredLayer> layers) {
        this.spec = spec;
        this.transport = transport;
        this.settings = settings;
        this.layers = List.copyOf(layers);
    }

    /**
     * The spec it was made of.
     *
     * @return the spec.
     */
    public TransportSpec spec() {
        return spec;
    }

    /**
     * The transport under the layers.
     *
     * @return the provider.
     */
    public Transport transport() {
        return transport;
    }

    /**
     * The transport's settings.
     *
     * @return values for its options and the common ones.
     */
    public Settings settings() {
        return settings;
    }

    /** What is promised with all layers on. */
    public Guarantees guarantees() {
        Guarantees guarantees = transport.guarantees(settings);
        for (final ConfiguredLayer layer : layers) {
            guarantees = layer.layer.guarantees(layer.settings, guarantees);
        }
        return guarantees;
    }

    /** Returns the transport's resolved options in this process, with the batch size and driver mode of the whole stack. */
    public EffectiveSettings effectiveSettings() {
        final List<EffectiveSettings> stack = effectiveStack();
        final EffectiveSettings outermost = stack.get(layers.size());
        return new EffectiveSettings(stack.get(0).options(), outermost.batchBytes(), outermost.driverMode());
    }

    /** Returns a spec that states the effective value, in this process, of every option of the transport and its layers. */
    public TransportSpec effectiveSpec() {
        final List<EffectiveSettings> stack = effectiveStack();
        final List<SpecPart> parts = new ArrayList<>();
        for (int i = 0; i < layers.size(); i++) {
            parts.add(new SpecPart(
                    spec.layers().get(i).name(), stack.get(i + 1).options().texts()));
        }
        return new TransportSpec(
                new SpecPart(spec.transport().name(), stack.get(0).options().texts()), parts);
    }

    private List<EffectiveSettings> effectiveStack() {
        final List<EffectiveSettings> stack = new ArrayList<>(List.of(transport.effectiveSettings(settings)));
        Guarantees below = transport.guarantees(settings);
        for (final ConfiguredLayer layer : layers) {
            stack.add(layer.layer.effectiveSettings(layer.settings, below, stack.get(stack.size() - 1)));
            below = layer.layer.guarantees(layer.settings, below);
        }
        return stack;
    }

    /**
     * Whose threads can drive it.
     *
     * @return the ways offered.
     */
    public DrivingSupport driving() {
        DrivingSupport driving = transport.driving(settings);
        for (final ConfiguredLayer layer : layers) {
            driving = layer.layer.driving(layer.settings, driving);
        }
        return driving;
    }

    /**
     * Whether it can run here.
     *
     * @return that it is available, or the first reason why not.
     */
    public Availability availability() {
        Availability availability = transport.availability(settings);
        for (int i = 0; i < layers.size() && availability.isAvailable(); i++) {
            availability = layers.get(i).layer.availability(layers.get(i).settings);
        }
        return availability;
    }

    /**
     * An address on this host that is free.
     *
     * @return an address for {@link Node#listen}.
     */
    public Address loopbackAddress() {
        return transport.loopbackAddress(settings);
    }

    /**
     * Opens a node, the layers around it.
     *
     * @param opener the node's name, where its threads come from and where its errors go.
     * @return a new node, which the caller closes.
     * @throws TransportException if it is not available, or something it needs cannot be had; nothing is left open then.
     */
    public Node open(final NodeContext opener) {
        final NodeContext context = new NodeContext(opener.name(), opener.threads(), opener.errors(), spec.text());
        final Availability availability = availability();
        if (!availability.isAvailable()) {
            throw new TransportException(
                    TransportException.NextStep.FAIL_RUN, spec.text() + " cannot run here: " + availability.reason());
        }
        Node node = PluginLoader.open(transport, context, inside -> transport.open(settings, inside));
        Guarantees promised = transport.guarantees(settings);
        try {
            for (final ConfiguredLayer layer : layers) {
                final Guarantees below = promised;
                promised = layer.layer.guarantees(layer.settings, below);
                final Node inner = node;
                node = PluginLoader.open(
                        layer.layer, context, inside -> layer.layer.wrap(layer.settings, below, inner, inside));
            }
        } catch (final RuntimeException | Error e) {
            node.close();
            throw e;
        }
        return node;
    }

    @Override
    public String toString() {
        return spec.text();
    }
}
