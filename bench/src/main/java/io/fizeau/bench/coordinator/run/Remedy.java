package io.fizeau.bench.coordinator.run;

import io.fizeau.bench.coordinator.experiment.Params;
import io.fizeau.bench.suite.TransportSuites;
import io.fizeau.core.error.TransportException;
import io.fizeau.core.registry.ConfiguredTransport;
import io.fizeau.core.registry.TransportSpec;
import io.fizeau.core.settings.CommonOptions;
import io.fizeau.core.settings.Option;
import io.fizeau.core.settings.Relief;
import io.fizeau.core.settings.Settings;
import io.fizeau.results.diagnosis.Bottleneck;
import io.fizeau.results.diagnosis.Counter;
import io.fizeau.results.diagnosis.Diagnosis;
import io.fizeau.results.document.NumberParser;
import io.fizeau.results.metric.MetricValue;
import io.fizeau.results.metric.OpenLoopMetrics;
import io.fizeau.results.metric.RowMetrics;
import io.fizeau.results.run.LinkParameter;
import io.fizeau.results.run.Notes;
import io.fizeau.results.run.Row;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.stream.Stream;

/**
 * A change of settings that should relieve the bottleneck of a row. Immutable.
 *
 * @param text the change as a user writes it.
 * @param params the parameters of the row that it replaces.
 * @param testsDiagnosis whether it follows from the bottleneck, and not from a setting that no counter can blame.
 */
record Remedy(String text, Map<String, String> params, boolean testsDiagnosis) {
    private static final int MAX_DIAGNOSIS_INTERVENTIONS = 2;
    static final int MAX_INTERVENTIONS = MAX_DIAGNOSIS_INTERVENTIONS + 1;

    /** What a transport's header may take of a fragment. */
    private static final int FRAGMENT_HEADER_BYTES = 32;

    /** The large step shows the next bottleneck. The small one follows if that overshoots, as a window that overflows a queue does. */
    private static final List<Integer> FACTORS = List.of(8, 2);

    /** Returns the remedies in the order in which to try them; none if no setting applies. */
    static List<Remedy> of(final Row row, final Bottleneck bottleneck, final ConfiguredTransport transport) {
        if (row.successfulForks().isEmpty()) {
            return List.of();
        }
        final Map<String, String> effective = TransportSpec.parse(row.successfulForks()
                        .get(0)
                        .entry()
                        .notes()
                        .getOrDefault(Notes.SETTINGS.client(), row.key().transport()))
                .transport()
                .options();
        final Stream<Remedy> remedies = switch (bottleneck) {
            case WINDOW -> Stream.concat(keptCongestionWindow(row), declared(transport, effective, Relief.WINDOW));
            case CONNECTIONS -> declared(transport, effective, Relief.WINDOW);
            case WAKE_UPS -> declared(transport, effective, Relief.WAKE_UPS);
            case LOSS ->
                value(row, Counter.SOCKET_DROPS) > value(row, Counter.LINK_DROPS) + value(row, Counter.NETWORK_DROPS)
                        ? declared(transport, effective, Relief.SOCKET_DROPS)
                        : Stream.empty();
            case RECEIVER ->
                Diagnosis.waitsForSubscriber(row)
                        ? declared(transport, effective, Relief.SLOW_SUBSCRIBER)
                        : Stream.empty();
            case SYSTEM_CALLS -> batching(row, transport, effective);
            default -> Stream.empty();
        };
        final Stream<Remedy> ofSettings = Stream.concat(
                        declared(transport, effective, Relief.COALESCING), largerFragments(row, transport, effective))
                .limit(1)
                .map(remedy -> new Remedy(remedy.text, remedy.params, false));
        return Stream.concat(remedies.distinct().limit(MAX_DIAGNOSIS_INTERVENTIONS), ofSettings)
                .toList();
    }

    private static Stream<Remedy> largerFragments(
            final Row row, final ConfiguredTransport transport, final Map<String, String> effective) {
        final double frameBytes = row.key().number(Params.MESSAGE_BYTES) + FRAGMENT_HEADER_BYTES;
        for (final Option<?> option : options(transport)) {
            final String current = effective.getOrDefault(option.name(), option.defaultText());
            if (option.remedy(Relief.FRAGMENTATION, current, 2).isPresent()
                    && option.parse(current) instanceof Integer fragmentBytes
                    && fragmentBytes < frameBytes) {
                return declared(transport, effective, Relief.FRAGMENTATION);
            }
        }
        return Stream.empty();
    }

    private static double value(final Row row, final Counter counter) {
        final MetricValue value = RowMetrics.value(row, counter.metric());
        return value.isPresent() ? value.value() : 0;
    }

    /** TCP restarts slow start only if the connection was idle for an RTO. */
    private static Stream<Remedy> keptCongestionWindow(final Row row) {
        final String name = LinkParameter.SLOW_START_AFTER_IDLE;
        return OpenLoopMetrics.isOpenLoop(row)
                        && !row.key().param(name).equals("off")
                        && value(row, Counter.MESSAGE_INTERVAL)
                                > NumberParser.durationNs(row.key().param(Params.RTO_MIN))
                ? Stream.of(new Remedy("-p " + name + "=off", Map.of(name, "off"), true))
                : Stream.empty();
    }

    /** Only a stream can share a system call among messages. */
    private static Stream<Remedy> batching(
            final Row row, final ConfiguredTransport transport, final Map<String, String> effective) {
        final String sends = CommonOptions.SENDS.name();
        if ("batched".equals(effective.get(sends))) {
            return declared(transport, effective, Relief.SYSTEM_CALLS);
        }
        return row.suite().equals(Optional.of(TransportSuites.ONE_WAY.descriptor()))
                ? ofOptions(transport, Map.of(sends, "batched"))
                : Stream.empty();
    }

    private static Stream<Remedy> declared(
            final ConfiguredTransport transport, final Map<String, String> effective, final Relief relief) {
        return FACTORS.stream().flatMap(factor -> {
            final Map<String, String> values = new LinkedHashMap<>();
            for (final Option<?> option : options(transport)) {
                option.remedy(relief, effective.getOrDefault(option.name(), option.defaultText()), factor)
                        .ifPresent(value -> values.put(option.name(), value));
            }
            return ofOptions(transport, values);
        });
    }

    private static List<Option<?>> options(final ConfiguredTransport transport) {
        return Stream.concat(transport.transport().options().stream(), CommonOptions.all().stream())
                .toList();
    }

    /** Returns the remedy that sets some options, unless there are none or the transport rejects them. */
    private static Stream<Remedy> ofOptions(final ConfiguredTransport transport, final Map<String, String> values) {
        TransportSpec spec = transport.spec();
        final StringJoiner text = new StringJoiner("&");
        for (final Map.Entry<String, String> value : values.entrySet()) {
            spec = spec.with(value.getKey(), value.getValue());
            text.add(value.getKey() + '=' + value.getValue());
        }
        try {
            final Settings settings = Settings.of(
                    spec.transport().name(),
                    options(transport),
                    spec.transport().options());
            transport.transport().guarantees(settings);
            transport.transport().groupSupport(settings);
            transport.transport().effectiveSettings(settings);
        } catch (final TransportException rejected) {
            return Stream.empty();
        }
        return values.isEmpty()
                ? Stream.empty()
                : Stream.of(new Remedy(text.toString(), Map.of(Params.TRANSPORT, spec.text()), true));
    }
}
