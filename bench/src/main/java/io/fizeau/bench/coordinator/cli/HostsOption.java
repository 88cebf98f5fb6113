package io.fizeau.bench.coordinator.cli;

import io.fizeau.bench.common.settings.LaunchSettings;
import io.fizeau.bench.coordinator.hosts.MultiHostRun;
import io.fizeau.core.error.TransportException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Option;

/** The options that select other hosts. */
final class HostsOption {
    @Option(
            names = "--hosts",
            order = 1,
            split = ",",
            paramLabel = "HOST",
            description = "the ssh names of the client's and the server's host, such as localhost,box2; HOST=ADDRESS"
                    + " selects the network")
    private List<String> hosts = new ArrayList<>();

    @Option(names = "--via", order = 1, paramLabel = "HOW", description = "ssh (default), or srun inside a Slurm job")
    private String via = "";

    /** Returns the hosts, the client's first; empty for this host only. */
    List<String> names() {
        if (!List.of("", "ssh", "srun").contains(via)) {
            throw TransportException.badRequest("--via " + via + " is not allowed: it takes ssh or srun");
        }
        if (hosts.isEmpty() && !via.isEmpty()) {
            throw TransportException.badRequest("--via has no effect without --hosts");
        }
        return hosts;
    }

    boolean usesSrun() {
        return via.equals("srun");
    }

    /** Runs this command on each host, and returns the highest exit status; empty if there are no hosts. */
    Optional<Integer> runOnEachHost(final LaunchSettings settings) {
        return names().isEmpty() ? Optional.empty() : Optional.of(MultiHostRun.runOnEach(hosts, usesSrun(), settings));
    }
}
