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
            description = "the ssh host names of the client and the server, such as localhost,box2; HOST=ADDRESS"
                    + " selects the IP address to use on that host")
    private List<String> hosts = new ArrayList<>();

    @Option(
            names = "--via",
            order = 1,
            paramLabel = "LAUNCHER",
            description = "how to run commands on the hosts: ssh (default), or srun inside a Slurm job")
    private String launcher = "";

    /** Returns the host names, starting with the client's host, or an empty list if the run uses only this host. */
    List<String> names() {
        if (!List.of("", "ssh", "srun").contains(launcher)) {
            throw TransportException.badRequest("--via " + launcher + " is not allowed: it takes ssh or srun");
        }
        if (hosts.isEmpty() && !launcher.isEmpty()) {
            throw TransportException.badRequest("--via has no effect without --hosts");
        }
        return hosts;
    }

    boolean usesSrun() {
        return launcher.equals("srun");
    }

    /** Runs this command on each host, and returns the highest exit status; empty if there are no hosts. */
    Optional<Integer> runOnEachHost(final LaunchSettings settings) {
        return names().isEmpty() ? Optional.empty() : Optional.of(MultiHostRun.runOnEach(hosts, usesSrun(), settings));
    }
}
