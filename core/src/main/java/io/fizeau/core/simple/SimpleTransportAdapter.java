package io.fizeau.core.simple;

import io.fizeau.core.address.Address;
import io.fizeau.core.address.HostPort;
import io.fizeau.core.error.TransportException;
import io.fizeau.core.process.ManagedProcess;
import io.fizeau.core.settings.CommonOptions;
import io.fizeau.core.settings.Option;
import io.fizeau.core.settings.Settings;
import io.fizeau.core.settings.ThreadingMode;
import io.fizeau.core.transport.EffectiveSettings;
import io.fizeau.core.transport.Guarantee;
import io.fizeau.core.transport.Guarantees;
import io.fizeau.core.transport.IoModel;
import io.fizeau.core.transport.Node;
import io.fizeau.core.transport.NodeContext;
import io.fizeau.core.transport.ThreadingSupport;
import io.fizeau.core.transport.Transport;
import io.fizeau.core.transport.WireProtocol;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/** Presents a {@link SimpleTransport} as a {@link Transport}. The registry applies it; plug-ins do not. Thread-safe. */
public final class SimpleTransportAdapter implements Transport {
    /** The option of a client-only transport that names a running server, so that no process is started. */
    public static final Option<String> ADDRESS = Option.text(
                    "address", "", "host:port of a running server, for 'fizeau check'; 'fizeau run' has --server")
            .describingServer();

    private static final long LIVENESS_NS = TimeUnit.SECONDS.toNanos(5);

    private final SimpleTransport transport;
    private final TransportDescription description;
    private final boolean isClientOnly;

    /** Reads the description of a transport. */
    public SimpleTransportAdapter(final SimpleTransport transport) {
        this.transport = transport;
        this.description = transport.describe();
        this.isClientOnly = description.guarantees.contains(Guarantee.CLIENT_ONLY);
    }

    /** Returns the class of a provider, or of the plug-in's transport if the provider is an adapter. */
    public static Class<?> providerClass(final Object provider) {
        return provider instanceof SimpleTransportAdapter adapter ? adapter.transport.getClass() : provider.getClass();
    }

    @Override
    public String name() {
        return description.name;
    }

    @Override
    public String description() {
        return description.summary;
    }

    @Override
    public WireProtocol wireProtocol() {
        return description.wireProtocol;
    }

    @Override
    public List<Option<?>> options() {
        final List<Option<?>> options = new ArrayList<>(description.options);
        if (hasProcess()) {
            options.addAll(ManagedProcess.options(description.command, description.readyPattern));
        }
        if (isClientOnly) {
            options.add(ADDRESS);
        }
        return options;
    }

    @Override
    public Guarantees guarantees(final Settings settings) {
        final Set<Guarantee> all = EnumSet.of(Guarantee.KEEPS_BOUNDARIES, Guarantee.CROSSES_PROCESSES);
        all.addAll(description.guarantees);
        if (!isClientOnly) {
            all.add(Guarantee.DUPLEX);
        }
        if (description.wireProtocol != WireProtocol.OTHER) {
            all.add(Guarantee.CROSSES_HOSTS);
        }
        final IoModel ioModel = ioModel(settings);
        if (ioModel.blocksInPoll()) {
            all.remove(Guarantee.CONNECTED); // a blocking channel is not polled between requests
        }
        return new Guarantees(
                all, all.contains(Guarantee.CONNECTED) ? LIVENESS_NS : 0, description.maxMessageBytes, ioModel);
    }

    private IoModel ioModel(final Settings settings) {
        final IoModel model = description.ioModel.apply(settings);
        if (model == IoModel.POLLED || model.hasLibraryThreads() || (model == IoModel.BLOCKING && isClientOnly)) {
            return model;
        }
        throw TransportException.badRequest(
                name() + " declares IoModel." + model
                        + ", but a SimpleTransport is POLLED, LIBRARY_QUEUE or LIBRARY_CALLBACKS, or BLOCKING if it is client-only");
    }

    @Override
    public ThreadingSupport threadingSupport(final Settings settings) {
        final Set<ThreadingMode> modes =
                Set.of(ioModel(settings) == IoModel.LIBRARY_CALLBACKS ? ThreadingMode.INTERNAL : ThreadingMode.CALLER);
        return new ThreadingSupport(isClientOnly ? Set.of(ThreadingMode.INTERNAL) : modes, modes);
    }

    @Override
    public EffectiveSettings effectiveSettings(final Settings settings) {
        return new EffectiveSettings(settings, CommonOptions.batchBytes(settings));
    }

    @Override
    public Optional<ManagedProcess> managedProcess(final Settings settings) {
        if (namesRunningServer(settings) && ManagedProcess.isConfigured(settings)) {
            throw TransportException.badRequest(
                    name() + ": a running server is named, so the options of the managed process have no effect");
        }
        return hasProcess() && !namesRunningServer(settings)
                ? Optional.of(ManagedProcess.of(settings))
                : Optional.empty();
    }

    @Override
    public Address loopbackAddress(final Settings settings) {
        return namesRunningServer(settings) ? HostPort.parse(settings.get(ADDRESS)) : HostPort.loopback();
    }

    @Override
    public Node open(final Settings settings, final NodeContext context) {
        final PluginCalls plugin = new PluginCalls(transport, settings, guarantees(settings), context);
        return ioModel(settings) == IoModel.LIBRARY_CALLBACKS
                ? new CallbackChannelNode(plugin)
                : new PolledChannelNode(plugin);
    }

    private boolean hasProcess() {
        return isClientOnly || !description.command.isEmpty();
    }

    private boolean namesRunningServer(final Settings settings) {
        return isClientOnly && !settings.get(ADDRESS).isEmpty();
    }
}
