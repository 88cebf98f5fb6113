package io.fizeau.bench.coordinator.plan;

import io.fizeau.bench.common.workload.Workload;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/** The names of the benchmark parameters that the planner sets. */
final class Params {
    static final String TRANSPORT = "transport";
    static final String VARIANT = "variant";
    static final String MESSAGE_BYTES = "messageBytes";
    static final String WORKLOAD = Workload.SIZES_PARAM;
    static final String PAYLOAD = Workload.PAYLOAD_PARAM;
    static final String DATA = "data";
    static final String ARRIVALS = "arrivals";
    static final String SEED = "seed";
    static final String SERVER = "server";
    static final String RATE = "rate";
    static final String CONNECTIONS = "connections";
    static final String IMPAIR = "impair";
    static final String CONGESTION = "congestion";
    static final String RTO_MIN = "rtoMin";

    /** The parameters that describe an emulated link. */
    static final Set<String> LINK_PARAMS = Set.of(IMPAIR, CONGESTION, RTO_MIN);

    /** Maps a parameter to the option that sets it. */
    static final Map<String, String> OPTION_BY_PARAM = Map.of(
            TRANSPORT,
            "--transports",
            MESSAGE_BYTES,
            "--sizes",
            WORKLOAD,
            "--sizes or --replay",
            PAYLOAD,
            "--payload",
            RATE,
            "--rates",
            SERVER,
            "--server",
            IMPAIR,
            "--impair");

    private Params() {}

    /** Returns the number of connections of a row, or 0 if it has no such parameter. */
    static int connections(final Map<String, String> row) {
        return Integer.parseInt(Objects.requireNonNull(row.getOrDefault(CONNECTIONS, "0")));
    }
}
