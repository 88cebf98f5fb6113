package io.fizeau.transports.host;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Skips a test for which the machine lacks something. No check uses Fizeau's code, so a wrong {@code availability()}
 * fails a test instead of skipping it.
 */
public final class HostAssumptions {
    private static final String UNSHARE = "setpriv --pdeathsig KILL unshare --net --pid --fork --mount-proc";
    private static final Map<String, Boolean> OUTCOMES = new ConcurrentHashMap<>();

    private HostAssumptions() {}

    /** Requires the privilege to act as another user. */
    public static void assumeRoot() {

        assumeTrue(succeeds("test \"$(id -u)\" = 0"), "needs root");
    }

    /** Requires private network namespaces. */
    public static void assumeNamespaces() {

        assumeTrue(
                succeedsInNamespace("mount -t tmpfs test /dev/shm && ip link set lo up"),
                "needs util-linux, iproute2, and root or unprivileged user namespaces");
    }

    /** Requires what a link emulator needs. */
    public static void assumeLink(final String kind) {
        switch (kind) {
            case "tun" -> {
                assumeNamespaces();
                assumeTrue(succeedsInNamespace("ip tuntap add dev test0 mode tun"), "needs access to /dev/net/tun");
            }
            case "nft" -> {
                assumeNamespaces();
                assumeTrue(
                        succeedsInNamespace("nft \"add table ip t; add chain ip t c;"
                                + " add rule ip t c numgen inc mod 2 0 counter drop\""),
                        "needs nft and a kernel with nf_tables");
            }
            case "udp-proxy" -> {
                // It needs only a JDK.
            }
            default -> throw new IllegalArgumentException("unknown link: " + kind);
        }
    }

    private static boolean succeedsInNamespace(final String script) {
        final String command = " sh -c '" + script + "'";
        return succeeds(UNSHARE + command) || succeeds(UNSHARE + " --user --map-root-user" + command);
    }

    private static boolean succeeds(final String script) {
        return OUTCOMES.computeIfAbsent(script, unused -> exitStatus(script) == 0);
    }

    private static int exitStatus(final String script) {
        try {
            return new ProcessBuilder("/bin/sh", "-c", "PATH=$PATH:/usr/sbin:/sbin; " + script)
                    .redirectErrorStream(true)
                    .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                    .start()
                    .onExit()
                    .join()
                    .exitValue();
        } catch (final IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
