package io.fizeau.bench.coordinator.cli;

import io.fizeau.bench.common.settings.LaunchSettings;
import io.fizeau.bench.suite.Suites;
import io.fizeau.bench.suite.Topology;
import io.fizeau.core.cluster.ClusterProtocol;
import io.fizeau.core.registry.ConfiguredTransport;
import io.fizeau.core.registry.Transports;
import io.fizeau.core.settings.CommonOptions;
import io.fizeau.core.settings.Option;
import io.fizeau.core.settings.Settings;
import io.fizeau.core.transport.Availability;
import io.fizeau.core.transport.Guarantee;
import io.fizeau.core.transport.Guarantees;
import io.fizeau.core.transport.Layer;
import io.fizeau.results.cli.ExitStatus;
import io.fizeau.results.document.NumberFormats;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** Lists the installed transports and layers on one screen. */
@Command(
        name = "list",
        description = "Lists the transports and layers, their guarantees, whether they can run here, and the suites.",
        mixinStandardHelpOptions = true)
final class ListCommand implements Callable<Integer> {
    private static final int REFERENCE_MAX_MESSAGE_BYTES = 1 << 20;

    private final PrintStream out;
    private final Path home;

    @Mixin
    private PluginOption pluginOption = new PluginOption();

    @picocli.CommandLine.Option(
            names = {"-v", "--options"},
            description = "show the options of each transport and layer, with defaults and limits")
    private boolean showOptions;

    ListCommand(final LaunchSettings settings) {
        this.out = settings.terminal().out();
        this.home = settings.home();
    }

    @Override
    public Integer call() {
        final Transports registry = pluginOption.allTransports(home);
        final List<ConfiguredTransport> transports = new ArrayList<>();
        registry.transports().keySet().forEach(name -> transports.add(registry.resolve(name)));
        final Set<Guarantee> commonGuarantees = commonGuarantees(transports);
        out.println(transports.isEmpty() ? "No transports are installed." : "Transports");
        for (final ConfiguredTransport transport : transports) {
            print(transport, commonGuarantees);
        }
        if (!commonGuarantees.isEmpty()) {
            out.println("  all of them guarantee: " + labels(commonGuarantees, Set.of()));
        }
        final Map<Boolean, List<Layer>> layersByIsProtocol =
                registry.layers().values().stream().collect(Collectors.groupingBy(ClusterProtocol.class::isInstance));
        final List<Layer> layers = layersByIsProtocol.getOrDefault(false, List.of());
        if (!layers.isEmpty()) {
            out.println("Layers (tcp-nio+" + layers.get(0).name() + ")");
            layers.forEach(this::print);
        }
        final List<Layer> protocols = layersByIsProtocol.getOrDefault(true, List.of());
        if (!protocols.isEmpty()) {
            out.println("Consensus protocols (udp+raft), for the suites "
                    + String.join(" and ", Suites.labels(suite -> suite.topology() == Topology.CLUSTER)));
            protocols.forEach(this::print);
        }
        out.println("Suites: " + String.join(", ", Suites.labels(any -> true)));
        if (showOptions) {
            out.println("Options of every transport");
            CommonOptions.all().forEach(this::print);
        } else {
            out.println("Options, as in tcp-nio?sends=batched, are shown by: fizeau list --options");
        }
        return ExitStatus.OK;
    }

    private void print(final ConfiguredTransport transport, final Set<Guarantee> commonGuarantees) {
        final String specificGuarantees = labels(transport.guarantees().all(), commonGuarantees);
        print(
                transport.spec().text(),
                transport.transport().description(),
                transport.availability(),
                "; " + transport.guarantees().ioModel().label() + "; up to "
                        + NumberFormats.bytes(transport.guarantees().maxMessageBytes())
                        + (specificGuarantees.isEmpty() ? "" : "; " + specificGuarantees),
                transport.transport().options());
    }

    private void print(final Layer layer) {
        final Settings settings = Settings.of(layer.name(), layer.options(), Map.of());
        print(
                layer.name(),
                layer.description(),
                layer.availability(settings),
                layer instanceof ClusterProtocol ? "" : describeAdditions(layer, settings),
                layer.options());
    }

    private void print(
            final String name,
            final String description,
            final Availability availability,
            final String guarantees,
            final List<Option<?>> ownOptions) {
        out.printf(Locale.ROOT, "  %-13s %s%n", name, description);
        final String state = availability.isAvailable() ? "can run here" : "CANNOT RUN HERE: " + availability.reason();
        out.printf(Locale.ROOT, "  %-13s %s%s%n", "", state, guarantees);
        if (showOptions) {
            ownOptions.forEach(this::print);
        }
    }

    /** Describes the guarantees and the overhead that a layer adds to a typical reliable transport. */
    private static String describeAdditions(final Layer layer, final Settings settings) {
        final Guarantees underlying = Guarantees.connected(
                REFERENCE_MAX_MESSAGE_BYTES,
                1,
                Guarantee.RELIABLE,
                Guarantee.ORDERED,
                Guarantee.KEEPS_BOUNDARIES,
                Guarantee.DUPLEX,
                Guarantee.FLOW_CONTROLLED);
        final Guarantees layered = layer.guarantees(settings, underlying);
        final String addedGuarantees = labels(layered.all(), underlying.all());
        final int overheadBytes = REFERENCE_MAX_MESSAGE_BYTES - layered.maxMessageBytes();
        return (addedGuarantees.isEmpty() ? "" : "; adds " + addedGuarantees)
                + (overheadBytes == 0 ? "" : "; overhead up to " + overheadBytes + " B per message");
    }

    private void print(final Option<?> option) {
        final String value = option.defaultText().isEmpty() ? "(not set)" : option.defaultText();
        out.printf(
                Locale.ROOT,
                "      %s=%s  %s [%s]%n",
                option.name(),
                value,
                option.description(),
                option.allowedValues());
    }

    private static Set<Guarantee> commonGuarantees(final Collection<ConfiguredTransport> transports) {
        final EnumSet<Guarantee> commonGuarantees =
                transports.size() < 2 ? EnumSet.noneOf(Guarantee.class) : EnumSet.allOf(Guarantee.class);
        transports.forEach(
                transport -> commonGuarantees.retainAll(transport.guarantees().all()));
        return commonGuarantees;
    }

    private static String labels(final Set<Guarantee> guarantees, final Set<Guarantee> excluded) {
        return guarantees.stream()
                .filter(guarantee -> !excluded.contains(guarantee))
                .map(Guarantee::label)
                .collect(Collectors.joining(", "));
    }
}
