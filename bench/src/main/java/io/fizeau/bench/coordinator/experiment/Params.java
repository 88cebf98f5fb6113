package io.fizeau.bench.coordinator.experiment;

import io.fizeau.bench.common.workload.Workload;
import io.fizeau.bench.fork.fixture.OpenLoopParams;
import io.fizeau.core.message.BenchmarkFrame;
import io.fizeau.core.settings.CommonOptions;
import java.util.Map;
import java.util.Set;

/** The names of the benchmark parameters that the planner sets. */
public final class Params {
    public static final String TRANSPORT = "transport";
    public static final String VARIANT = "variant";
    public static final String MESSAGE_BYTES = "messageBytes";
    public static final String WORKLOAD = Workload.SIZES_PARAM;
    public static final String PAYLOAD = Workload.PAYLOAD_PARAM;
    public static final String DATA = "data";
    public static final String ARRIVALS = "arrivals";
    public static final String SEED = "seed";
    public static final String SERVER = "server";
    public static final String RATE = "rate";
    public static final String CONNECTIONS = "connections";
    public static final String IMPAIR = "impair";
    public static final String CONGESTION = "congestion";
    public static final String RTO_MIN = "rtoMin";

    /** The parameters that describe an emulated link. */
    public static final Set<String> LINK_PARAMS = Set.of(IMPAIR, CONGESTION, RTO_MIN);

    /** Maps a parameter to the option that sets it. */
    public static final Map<String, String> OPTION_BY_PARAM = Map.of(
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

    /** The parameters that describe Fizeau's own messages. A fixed request replaces those, so one value of each is enough. */
    public static final Map<String, String> UNUSED_BY_REQUESTS = Map.of(
            MESSAGE_BYTES,
            Integer.toString(BenchmarkFrame.HEADER_BYTES),
            CommonOptions.SENDS.name(),
            "each",
            CONNECTIONS,
            "1");

    private Params() {}

    /** Returns the number of connections of a row, or 0 if it has no such parameter. */
    public static int connections(final Map<String, String> row) {
        return row.containsKey(CONNECTIONS) ? OpenLoopParams.connectionCount(row) : 0;
    }
}
