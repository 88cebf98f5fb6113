package io.fizeau.core.registry;

import io.fizeau.core.address.Address;
import io.fizeau.core.address.HostPort;
import io.fizeau.core.error.RecoveryAction;
import io.fizeau.core.error.TransportException;
import io.fizeau.core.process.ManagedProcess;
import io.fizeau.core.process.RunningProcess;
import io.fizeau.core.settings.BufferGrant;
import io.fizeau.core.settings.CommonOptions;
import io.fizeau.core.settings.Option;
import io.fizeau.core.settings.RequestOptions;
import io.fizeau.core.settings.Settings;
import io.fizeau.core.settings.StandardOptions;
import io.fizeau.core.transport.Availability;
import io.fizeau.core.transport.EffectiveSettings;
import io.fizeau.core.transport.GroupSupport;
import io.fizeau.core.transport.Guarantee;
import io.fizeau.core.transport.Guarantees;
import io.fizeau.core.transport.Node;
import io.fizeau.core.transport.NodeContext;
import io.fizeau.core.transport.ThreadRole;
import io.fizeau.core.transport.ThreadRoleKind;
import io.fizeau.core.transport.ThreadingSupport;
import io.fizeau.core.transport.Transport;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A transport bound to its settings and layers: the resolved form of a {@link TransportSpec}. Callers use this class
 * rather than the {@link Transport} SPI. Immutable and thread-safe.
 */
public final class ConfiguredTransport {

    private final TransportSpec spec;
    private final Transport transport;
    private final Settings settings;
    private final List<ConfiguredLayer> layers;

    /** Written by any thread that first needs it. A transport may have to resolve all its options for it. */
    private volatile @Nullable Guarantees knownGuarantees;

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

    /** Returns the spec from which this instance was resolved. */
    public TransportSpec spec() {
        return spec;
    }

    /** Returns the transport provider, without the layers. */
    public Transport transport() {
        return transport;
    }

    /** Returns the values of the transport's options and the common options. */
    public Settings settings() {
        return settings;
    }

    /** Returns the layers, innermost first. */
    public List<ConfiguredLayer> layers() {
        return layers;
    }

    /** Returns this stack with only its innermost layers. */
    public ConfiguredTransport withLayerCount(final int count) {
        return new ConfiguredTransport(
                new TransportSpec(spec.transport(), spec.layers().subList(0, count)),
                transport,
                settings,
                layers.subList(0, count));
    }

    /** Returns a copy with other settings of the transport. Its spec, which identifies it, stays the same. */
    public ConfiguredTransport withSettings(final Settings newSettings) {
        return new ConfiguredTransport(spec, transport, newSettings, layers);
    }

    /** Returns whether the transport offers {@link StandardOptions#ORDERED}. */
    public boolean hasOrderedMode() {
        return transport.options().contains(StandardOptions.ORDERED);
    }

    /** Returns this stack with {@link StandardOptions#ORDERED}; empty if it is ordered already, has no such mode, or its spec declines it. */
    public Optional<ConfiguredTransport> inOrderedMode() {
        if (!hasOrderedMode()
                || settings.isExplicit(StandardOptions.ORDERED)
                || guarantees().has(Guarantee.ORDERED)) {
            return Optional.empty();
        }
        return Optional.of(new ConfiguredTransport(
                spec.with(StandardOptions.ORDERED.name(), "true"),
                transport,
                settings.with(StandardOptions.ORDERED, "true"),
                layers));
    }

    /** Returns the spec with the options that {@link Transport#forBlockingHandler} changes. */
    public TransportSpec specForBlockingHandler() {
        final Map<String, String> values =
                transport.forBlockingHandler(settings).formattedValues();
        TransportSpec changed = spec;
        for (final Map.Entry<String, String> option : settings.formattedValues().entrySet()) {
            final String value = values.getOrDefault(option.getKey(), option.getValue());
            changed = value.equals(option.getValue()) ? changed : changed.with(option.getKey(), value);
        }
        return changed;
    }

    /** Returns the guarantees of the whole stack. */
    public Guarantees guarantees() {
        final Guarantees known = knownGuarantees;
        if (known != null) {
            return known;
        }
        Guarantees guarantees = transport.guarantees(settings);
        for (final ConfiguredLayer layer : layers) {
            guarantees = layer.layer().guarantees(layer.settings(), guarantees);
            if (layer.layer().mayCompress()) {
                guarantees = guarantees.without(Guarantee.UNCOMPRESSED);
            }
        }
        knownGuarantees = guarantees;
        return guarantees;
    }

    /** Returns the transport's resolved options in this process, with the batch size, driver mode and fallbacks of the whole stack. */
    public EffectiveSettings effectiveSettings() {
        final List<EffectiveSettings> stack = effectiveStack();
        final EffectiveSettings outermost = stack.get(layers.size());
        final List<String> fallbacks = new ArrayList<>();
        StandardOptions.bufferGrants(
                        transport.options().stream()
                                .filter(settings::isExplicit)
                                .toList(),
                        settings)
                .stream()
                .filter(BufferGrant::isCapped)
                .forEach(grant -> fallbacks.add(grant.text() + ": " + grant.remedy()));
        stack.stream()
                .map(EffectiveSettings::fallback)
                .filter(fallback -> !fallback.isEmpty())
                .distinct()
                .forEach(fallbacks::add);
        return new EffectiveSettings(
                stack.get(0).options(), outermost.batchBytes(), outermost.driverMode(), String.join("; ", fallbacks));
    }

    /** Returns a spec that states the effective value, in this process, of every option of the transport and its layers. */
    public TransportSpec effectiveSpec() {
        final List<EffectiveSettings> stack = effectiveStack();
        final List<SpecPart> layerParts = new ArrayList<>();
        for (int i = 0; i < layers.size(); i++) {
            layerParts.add(new SpecPart(
                    spec.layers().get(i).name(), stack.get(i + 1).options().formattedValues()));
        }
        return new TransportSpec(
                new SpecPart(spec.transport().name(), stack.get(0).options().formattedValues()), layerParts);
    }

    /**
     * Returns the options whose effective values differ from their listed defaults. Omits those that describe the path, and
     * those whose default is {@code auto}, which promises no value.
     */
    public List<String> nonDefaultOptions() {
        return transport.effectiveSettings(settings).options().nonDefaultOptions().stream()
                .filter(option -> !List.of(CommonOptions.PATH_BYTES, CommonOptions.PATH_QUEUE)
                        .contains(option))
                .filter(option -> !option.defaultText().equals("auto"))
                .map(Option::name)
                .toList();
    }

    private List<EffectiveSettings> effectiveStack() {
        final List<EffectiveSettings> stack = new ArrayList<>(List.of(transport.effectiveSettings(settings)));
        Guarantees underlyingGuarantees = transport.guarantees(settings);
        for (final ConfiguredLayer layer : layers) {
            stack.add(layer.layer()
                    .effectiveSettings(layer.settings(), underlyingGuarantees, stack.get(stack.size() - 1)));
            underlyingGuarantees = layer.layer().guarantees(layer.settings(), underlyingGuarantees);
        }
        return stack;
    }

    /** Returns the threading modes that the whole stack supports. */
    public ThreadingSupport threadingSupport() {
        ThreadingSupport support = transport.threadingSupport(settings);
        for (final ConfiguredLayer layer : layers) {
            support = layer.layer().threadingSupport(layer.settings(), support);
        }
        return support;
    }

    /** Checks the transport and then each layer, and returns the first unavailable result, if any. */
    public Availability availability() {
        Availability availability = transport.availability(settings);
        for (int i = 0; i < layers.size() && availability.isAvailable(); i++) {
            availability = layers.get(i).layer().availability(layers.get(i).settings());
        }
        return availability;
    }

    /** Returns an unused local address for {@link Node#listen}. */
    public Address loopbackAddress() {
        return transport.loopbackAddress(settings);
    }

    /** Returns whether the server is not Fizeau's, and only echoes. */
    public boolean isClientOnly() {
        return guarantees().has(Guarantee.CLIENT_ONLY);
    }

    /** Returns whether the transport declares {@link Guarantee#FIXED_REQUEST}. */
    public boolean hasFixedRequest() {
        return guarantees().has(Guarantee.FIXED_REQUEST);
    }

    /** Returns the address of the server, if the spec names one that is already running. */
    public Optional<Address> runningServer() {
        return isClientOnly() && managedProcess().isEmpty() ? Optional.of(loopbackAddress()) : Optional.empty();
    }

    /** Returns whether the server opens traffic towards a listening port of the client. */
    public boolean listensOnClient() {
        return transport.listensOnClient(settings);
    }

    /** Returns whether the spec selects a group send. */
    public GroupSupport groupSupport() {
        return transport.groupSupport(settings);
    }

    /**
     * Returns the program that runs with each server, if any.
     *
     * @throws TransportException if the settings have no valid command.
     */
    public Optional<ManagedProcess> managedProcess() {
        return transport.managedProcess(settings);
    }

    /**
     * Starts the {@link #managedProcess()}, if there is one, and blocks until it is ready. The server must then listen at the
     * process's address. A broker gets the CPU of a driver thread, and the server of a client-only transport those of the
     * workers.
     *
     * @param context the server's context. Its error handler is notified if the process exits.
     * @param output receives lines of the process's output.
     * @return the process, which the caller must close after the server's node.
     * @throws TransportException if the process does not become ready.
     */
    public Optional<RunningProcess> startProcess(
            final Address bindAddress, final NodeContext context, final Consumer<String> output) {
        return managedProcess().map(process -> {
            if (!(bindAddress instanceof HostPort hostPort)) {
                throw TransportException.badRequest(spec.text() + " needs host:port, not " + bindAddress.text());
            }
            final Collection<String> secrets = settings.isExplicit(RequestOptions.SECRETS_FILE)
                    ? RequestOptions.secrets(settings).values()
                    : List.of();
            final ThreadRole role = new ThreadRole(
                    "managed process", isClientOnly() ? ThreadRoleKind.WORKER : ThreadRoleKind.DRIVER, false);
            return RunningProcess.start(
                    process, hostPort, context.threads(role), output, secrets, context.errors()::onError);
        });
    }

    /**
     * Starts and stops the {@link #managedProcess()}, so that a fault of its command is reported once, before any test or fork.
     *
     * @throws TransportException if the process does not become ready.
     */
    public void checkProcess() {
        if (managedProcess().isPresent()) {
            startProcess(loopbackAddress(), NodeContext.named("check", error -> {}), line -> {})
                    .ifPresent(RunningProcess::close);
        }
    }

    /**
     * Opens a node and wraps it in the layers.
     *
     * @param context the node's name, thread factory and error handler.
     * @return a new node, which the caller must close.
     * @throws TransportException if the stack or a required resource is unavailable. Resources acquired so far are
     *     released.
     */
    public Node open(final NodeContext context) {
        final Availability availability = availability();
        if (!availability.isAvailable()) {
            throw new TransportException(
                    RecoveryAction.FAIL_BENCHMARK, spec.text() + " cannot run here: " + availability.reason());
        }
        Node node = PluginLoader.open(transport, context, pluginContext -> transport.open(settings, pluginContext));
        Guarantees stackGuarantees = transport.guarantees(settings);
        try {
            for (final ConfiguredLayer layer : layers) {
                final Guarantees underlyingGuarantees = stackGuarantees;
                stackGuarantees = layer.layer().guarantees(layer.settings(), underlyingGuarantees);
                final Node underlyingNode = node;
                node = PluginLoader.open(
                        layer.layer(),
                        context,
                        pluginContext -> layer.layer()
                                .wrap(layer.settings(), underlyingGuarantees, underlyingNode, pluginContext));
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
