package io.fizeau.transports.consensus;

import io.fizeau.transports.consensus.ClusterSimulation.ConsensusProtocol;
import io.fizeau.transports.consensus.ClusterSimulation.FaultProfile;
import java.util.function.BiFunction;

/** Runs the schedule of a seed and returns the failure, or an empty string. Callable across class loaders. */
public final class ConsensusScheduleRunner implements BiFunction<String, Long, String> {
    private static final double[] LOSSES = {0, 0.05, 0.1, 0.15};

    /** Instantiated by reflection. */
    public ConsensusScheduleRunner() {}

    static ClusterSimulation simulation(ConsensusProtocol protocol, long seed) {
        return new ClusterSimulation(
                protocol,
                seed % 3 == 0 ? 5 : 3,
                new FaultProfile(LOSSES[(int) Math.floorMod(seed, 4L)], 0.05, 0.1, true),
                seed);
    }

    @Override
    public String apply(String protocol, Long seed) {
        try {
            simulation(ConsensusProtocol.valueOf(protocol), seed).runSchedule();
            return "";
        } catch (AssertionError | RuntimeException e) {
            return String.valueOf(e);
        }
    }
}
