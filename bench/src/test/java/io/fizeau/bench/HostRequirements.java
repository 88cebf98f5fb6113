package io.fizeau.bench;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.fizeau.core.host.HostPlatform;
import java.io.IOException;
import java.io.UncheckedIOException;

/** Skips a test if the host lacks what it needs. The checks do not ask the code under test, which may be wrong. */
public final class HostRequirements {
    private static final String CREATE_TUN = "ip tuntap add dev check mode tun";
    private static final boolean HAS_TUN = HostPlatform.isLinux()
            && succeeds("PATH=$PATH:/usr/sbin:/sbin; unshare -n " + CREATE_TUN + " || unshare -rn " + CREATE_TUN);

    private HostRequirements() {}

    /** Requires a capability that only Linux has. */
    public static void assumeLinux(String capability) {
        assumeTrue(HostPlatform.isLinux(), "needs Linux's " + capability);
    }

    /** Requires that this user can create a TUN device in a new network namespace. */
    public static void assumeTun() {
        assumeTrue(hasTun(), "needs iproute2, network namespaces and access to /dev/net/tun");
    }

    /** Returns whether this user can create a TUN device in a new network namespace. */
    public static boolean hasTun() {
        return HAS_TUN;
    }

    /** Returns whether the kernel has io_uring, and no seccomp filter, such as Docker's, may forbid it. */
    public static boolean hasIoUring() {
        return succeeds("grep -qx 0 /proc/sys/kernel/io_uring_disabled && grep -q '^Seccomp:.0' /proc/self/status")
                && HostPlatform.isLinux();
    }

    /** Returns whether a shell script exits with 0. */
    public static boolean succeeds(String script) {
        try {
            Process shell = new ProcessBuilder("sh", "-c", script)
                    .redirectErrorStream(true)
                    .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                    .start();
            return shell.onExit().join().exitValue() == 0;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
