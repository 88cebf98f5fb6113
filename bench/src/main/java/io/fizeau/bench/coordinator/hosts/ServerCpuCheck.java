package io.fizeau.bench.coordinator.hosts;

import io.fizeau.bench.common.pin.CpuPlacement;
import io.fizeau.core.error.TransportException;
import java.util.ArrayList;
import java.util.List;

/** Lets the server's host check the values of {@code serverCpu} against its own CPUs. Stateless. */
public final class ServerCpuCheck {
    private ServerCpuCheck() {}

    /** Blocks until the host has checked the values, and throws a one-line {@link TransportException} if it rejects one. */
    static void run(final PreparedHost host, final List<String> serverCpus) {
        final List<String> named = serverCpus.stream()
                .filter(value -> !value.equals(CpuPlacement.AUTO) && !value.equals(CpuPlacement.NONE))
                .toList();
        if (!named.isEmpty()) {
            final List<String> arguments = new ArrayList<>(List.of("java", ServerCpuCheck.class.getName()));
            arguments.addAll(named);
            host.host().query(host.launcherScript(arguments));
        }
    }

    /**
     * Exits with 1, and prints the reason, unless this host can provide each value.
     *
     * @param args the values.
     */
    public static void main(final String[] args) {
        try {
            List.of(args).forEach(serverCpu -> CpuPlacement.check(CpuPlacement.NONE, serverCpu));
        } catch (final TransportException e) {
            System.err.println(e.getMessage());
            System.exit(1);
        }
    }
}
