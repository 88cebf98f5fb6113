package io.fizeau.core.registry;

import io.fizeau.core.error.TransportException;
import io.fizeau.core.settings.CommonOptions;
import io.fizeau.core.settings.Option;
import io.fizeau.core.settings.Settings;
import io.fizeau.core.simple.SimpleTransport;
import io.fizeau.core.simple.SimpleTransportAdapter;
import io.fizeau.core.transport.Guarantee;
import io.fizeau.core.transport.Layer;
import io.fizeau.core.transport.Transport;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.ServiceConfigurationError;
import java.util.ServiceLoader;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The registry of built-in and plug-in transports and layers, discovered by {@link ServiceLoader}. Immutable and
 * thread-safe.
 */
public final class Transports {
    private final Map<String, Transport> transports;
    private final Map<String, Layer> layers;

    private Transports(final Map<String, Transport> transports, final Map<String, Layer> layers) {
        this.transports = Collections.unmodifiableMap(transports);
        this.layers = Collections.unmodifiableMap(layers);
    }

    /**
     * Loads the registry from the calling thread's context class loader and the plug-ins of this process.
     *
     * @throws TransportException as specified by {@link #load(ClassLoader)}.
     */
    public static Transports installed() {
        final ClassLoader contextClassLoader = Thread.currentThread().getContextClassLoader();
        return load(contextClassLoader == null ? Transports.class.getClassLoader() : contextClassLoader);
    }

    /**
     * Loads the registry from a class loader and the plug-ins of this process ({@link PluginLoader}).
     *
     * @throws TransportException if a provider cannot be loaded, throws, or has a duplicate name.
     */
    public static Transports load(final ClassLoader loader) {
        return load(loader, PluginLoader.currentPropertyValue());
    }

    /**
     * Loads the registry from a class loader and the given plug-ins.
     *
     * @param plugins the class paths of the plug-ins, as formatted by {@link PluginLoader#toPropertyValue}; empty for
     *     none.
     * @throws TransportException if a provider cannot be loaded, throws, or has a duplicate name.
     */
    public static Transports load(final ClassLoader loader, final String plugins) {
        final List<PluginLoader> loaders = PluginLoader.of(plugins);
        // On a plug-in's thread, the context class loader is the plug-in's loader. Load the built-in providers from the
        // parent of that loader.
        final ClassLoader builtInLoader = loader instanceof PluginLoader ? loader.getParent() : loader;
        final List<Transport> allTransports = new ArrayList<>(load(builtInLoader, loaders, Transport.class));
        load(builtInLoader, loaders, SimpleTransport.class).forEach(simple -> allTransports.add(adapt(simple)));
        return of(allTransports, load(builtInLoader, loaders, Layer.class));
    }

    /**
     * Returns a registry of only the given providers, for tests and embedding. Names must be unique in each collection.
     */
    public static Transports of(final Collection<Transport> transports, final Collection<Layer> layers) {
        return new Transports(
                indexByName(transports, "transport", Transport::name), indexByName(layers, "layer", Layer::name));
    }

    /** Returns an unmodifiable map of all transports, sorted by name. */
    public Map<String, Transport> transports() {
        return transports;
    }

    /** Returns an unmodifiable map of all layers, sorted by name. */
    public Map<String, Layer> layers() {
        return layers;
    }

    /**
     * Parses and resolves a {@link TransportSpec}.
     *
     * @throws TransportException if the spec is malformed, names an unknown transport, layer or option, or has an
     *     invalid value.
     */
    public ConfiguredTransport resolve(final String spec) {
        return resolve(TransportSpec.parse(spec));
    }

    /**
     * Looks up the transport and layers of a spec and validates their options.
     *
     * @throws TransportException if the spec names an unknown transport, layer or option, or has an invalid value.
     */
    public ConfiguredTransport resolve(final TransportSpec spec) {
        final SpecPart transportPart = spec.transport();
        if (layers.containsKey(transportPart.name()) && !transports.containsKey(transportPart.name())) {
            throw TransportException.badRequest(
                    "'" + transportPart.name() + "' is a layer or a consensus protocol, not a transport:"
                            + " write TRANSPORT+" + transportPart.name());
        }
        final Transport transport = lookUp(transports, "transport", transportPart.name());
        final List<Option<?>> options = new ArrayList<>(transport.options());
        options.addAll(CommonOptions.all());
        final Settings settings = Settings.of(transportPart.name(), options, transportPart.options());
        if (!spec.layers().isEmpty() && transport.guarantees(settings).has(Guarantee.CLIENT_ONLY)) {
            throw TransportException.badRequest(
                    transportPart.name() + " is client-only, so its server cannot have a layer: remove +"
                            + spec.layers().get(0).name());
        }
        if (transport.groupSupport(settings).isSupported() && !spec.layers().isEmpty()) {
            throw TransportException.badRequest(
                    "a layer works per connection, so it cannot be combined with a group send: remove +"
                            + spec.layers().get(0).name());
        }
        final List<ConfiguredLayer> configuredLayers = new ArrayList<>();
        for (final SpecPart layerPart : spec.layers()) {
            final Layer layer = lookUp(layers, "layer", layerPart.name());
            configuredLayers.add(
                    new ConfiguredLayer(layer, Settings.of(layerPart.name(), layer.options(), layerPart.options())));
        }
        return new ConfiguredTransport(spec, transport, settings, configuredLayers);
    }

    /**
     * Returns the baseline of a transport: the same transport without layers and without built-in security
     * ({@link Transport#withoutSecurity}). For example, the baseline of {@code tcp-nio+crc32c} is {@code tcp-nio}.
     *
     * @return the baseline, with the options that both support; empty if the transport is its own baseline.
     * @throws TransportException if the baseline is not in this registry.
     */
    public Optional<ConfiguredTransport> baselineOf(final ConfiguredTransport transport) {
        final Map<String, String> explicitOptions = transport.spec().transport().options();
        final Optional<SpecPart> plaintextSpec = transport
                .transport()
                .withoutSecurity(transport.settings())
                .map(text -> TransportSpec.parse(text).transport());
        if (plaintextSpec.isEmpty()) {
            return transport.spec().layers().isEmpty()
                    ? Optional.empty()
                    : Optional.of(resolve(new TransportSpec(transport.spec().transport(), List.of())));
        }
        final Set<String> supportedNames = new HashSet<>();
        lookUp(transports, "transport", plaintextSpec.get().name())
                .options()
                .forEach(option -> supportedNames.add(option.name()));
        CommonOptions.all().forEach(option -> supportedNames.add(option.name()));
        final Map<String, String> options = new LinkedHashMap<>(explicitOptions);
        options.keySet().retainAll(supportedNames);
        options.putAll(plaintextSpec.get().options());
        return Optional.of(
                resolve(new TransportSpec(new SpecPart(plaintextSpec.get().name(), options), List.of())));
    }

    private static <T> T lookUp(final Map<String, T> providers, final String kind, final String name) {
        final T provider = providers.get(name);
        if (provider == null) {
            throw TransportException.badRequest("unknown " + kind + " '" + name + "': the known ones are "
                    + (providers.isEmpty() ? "none" : String.join(", ", providers.keySet()))
                    + "; your own needs --plugin");
        }
        return provider;
    }

    private static Transport adapt(final SimpleTransport simple) {
        try {
            return new SimpleTransportAdapter(simple);
        } catch (final RuntimeException | LinkageError e) {
            throw TransportException.badRequest(simple.getClass().getName() + ".describe threw " + e, e);
        }
    }

    private static <T> List<T> load(
            final ClassLoader loader, final List<PluginLoader> plugins, final Class<T> service) {
        try {
            final List<T> pluginProviders = plugins.stream()
                    .flatMap(plugin -> plugin.providers(service).stream())
                    .toList();
            final List<String> pluginClassNames = pluginProviders.stream()
                    .map(provider -> provider.getClass().getName())
                    .toList();
            // A plug-in that also contains a benchmark suite is on the class path too.
            final Stream<T> builtInProviders = ServiceLoader.load(service, loader).stream()
                    .filter(provider ->
                            !pluginClassNames.contains(provider.type().getName()))
                    .map(ServiceLoader.Provider::get);
            return Stream.concat(builtInProviders, pluginProviders.stream()).toList();
        } catch (final ServiceConfigurationError | LinkageError e) {
            final Throwable cause = e.getCause() == null ? e : e.getCause();
            throw TransportException.badRequest(
                    "a plug-in's " + kind(service) + " cannot be loaded: " + e.getMessage()
                            + (cause == e ? "" : " (" + cause + ")"),
                    e);
        }
    }

    private static String kind(final Class<?> service) {
        return service == Layer.class ? "layer" : "transport";
    }

    private static <T> Map<String, T> indexByName(
            final Collection<T> providers, final String kind, final Function<T, String> nameOf) {
        final Map<String, T> byName = new TreeMap<>();
        for (final T provider : providers) {
            final String name;
            try {
                name = new SpecPart(nameOf.apply(provider), Map.of()).name();
            } catch (final RuntimeException e) {
                throw TransportException.badRequest(
                        kind + " " + className(provider) + " has no valid name: " + e.getMessage(), e);
            }
            final T duplicate = byName.put(name, provider);
            if (duplicate != null) {
                throw TransportException.badRequest("two " + kind + "s are named '" + name + "': "
                        + className(duplicate) + " and " + className(provider));
            }
        }
        return byName;
    }

    private static String className(final Object provider) {
        return SimpleTransportAdapter.providerClass(provider).getName();
    }
}
