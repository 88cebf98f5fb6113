package io.fizeau.validation.differential;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.concurrent.TimeUnit;

/**
 * Runs {@code iperf3} over Linux's own netem and tbf, in Debian's {@code user-mode-linux}. The guest is a plain process without a
 * network device to the host. It shares neither code nor kernel with Fizeau's emulator, and needs an idle CPU for about 50 Mbit/s.
 */
final class NetemGuest {
    private static final int BOOT_AND_EXIT_SECONDS = 90;

    /** A path has four namespaces: client, delay, bottleneck and server. A qdisc on the sender itself would throttle its socket. */
    private static final String PROLOGUE = """
            #!/bin/bash
            export PATH=/usr/sbin:/usr/bin:/sbin:/bin TMPDIR=/run
            mount -t proc proc /proc && mount -t sysfs sysfs /sys && mount -t tmpfs tmpfs /run
            cd "$(dirname "$0")"
            for module in drivers/net/veth net/ipv4/tcp_bbr net/sched/sch_netem net/sched/sch_tbf; do
                insmod "/usr/lib/uml/modules/$(uname -r)/kernel/$module.ko"
            done
            path() { # NAME DELAY RATE QUEUE_BYTES
                for hop in 0 1 2 3; do
                    ip netns add $1-$hop
                    ip netns exec $1-$hop sh -c 'cd /proc/sys/net/ipv4 && echo 1 >ip_forward &&
                        echo 4096 16384 33554432 >tcp_wmem && echo 4096 131072 33554432 >tcp_rmem'
                done
                for hop in 0 1 2; do
                    near=$1-$hop far=$1-$((hop + 1))
                    ip link add east netns $near gso_max_segs 1 type veth peer name west netns $far gso_max_segs 1
                    printf '%s\\n' "addr add 10.0.$hop.1/24 dev east" 'link set east up' \\
                        "route add 10.0.9.1 via 10.0.$hop.2" | ip -n $near -batch -
                    printf '%s\\n' "addr add 10.0.$hop.2/24 dev west" 'link set west up' \\
                        "route add default via 10.0.$hop.1" | ip -n $far -batch -
                done
                ip -n $1-3 addr add 10.0.9.1/32 dev west
                for device in east west; do tc -n $1-1 qdisc add dev $device root netem limit 100000 delay $2; done
                tc -n $1-2 qdisc add dev east root tbf rate $3 burst 3100 limit $4
            }
            flow() { # PATH PORT CONGESTION_CONTROL SECONDS
                ip netns exec $1-3 iperf3 -4 -s -1 -J -p $2 >$1-$2.json &
                sleep 3
                ip netns exec $1-0 iperf3 -c 10.0.9.1 -p $2 -C $3 -t $4 -i 0 >/dev/null || kill $!
                wait
            }
            """;

    private final Path directory;
    private final StringBuilder paths = new StringBuilder();
    private final StringBuilder flows = new StringBuilder();
    private final int seconds;

    /** Prepares a guest whose flows all last for the given time, and keep their files in a directory. */
    NetemGuest(Path directory, int seconds) {
        this.directory = directory;
        this.seconds = seconds;
    }

    /** Adds a path of its own for some flows, one for each congestion control. */
    void add(String name, DrawnLink link, String... congestionControls) {
        paths.append("path %s %dus %dkbit %d\n".formatted(name, link.delayUs(), link.kbit(), link.queueBytes()));
        for (int flow = 0; flow < congestionControls.length; flow++) {
            flows.append("flow %s %d %s %d &\n".formatted(name, port(flow), congestionControls[flow], seconds));
        }
    }

    /** Boots the guest, and blocks until all flows have ended. */
    void run() throws IOException, InterruptedException {
        Path init = directory.resolve("init");
        Files.writeString(init, PROLOGUE + paths + flows + "wait\necho o >/proc/sysrq-trigger\nsleep 10\n");
        Files.setPosixFilePermissions(init, PosixFilePermissions.fromString("rwx------"));
        Path log = directory.resolve("guest.log");
        Process guest = new ProcessBuilder(
                        "linux.uml",
                        "mem=900M",
                        "rootfstype=hostfs",
                        "rootflags=/",
                        "rw",
                        "init=" + init,
                        "uml_dir=" + directory,
                        "con=null",
                        "con0=null,fd:1",
                        "quiet")
                .redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start();
        try {
            boolean hasEnded = guest.waitFor(seconds + BOOT_AND_EXIT_SECONDS, TimeUnit.SECONDS);
            assertThat(hasEnded).as(Files.readString(log)).isTrue();
        } finally {
            guest.descendants().forEach(ProcessHandle::destroyForcibly);
            guest.destroyForcibly();
        }
    }

    /** Returns the Mbit/s that the receiver of a flow got after a warm-up. */
    double goodput(String name, int flow, int warmUpSeconds) throws IOException {
        Path file = directory.resolve(name + '-' + port(flow) + ".json");
        JsonNode intervals = new ObjectMapper().readTree(file.toFile()).path("intervals");
        assertThat(intervals.size())
                .as(Files.readString(directory.resolve("guest.log")))
                .isGreaterThanOrEqualTo(seconds);
        double bytes = 0;
        for (int second = warmUpSeconds; second < seconds; second++) {
            bytes += intervals.get(second).path("sum").path("bytes").asDouble();
        }
        return bytes * 8 / (seconds - warmUpSeconds) / 1e6;
    }

    private static int port(int flow) {
        return 5201 + flow;
    }
}
