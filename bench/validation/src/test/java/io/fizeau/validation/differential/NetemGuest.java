package io.fizeau.validation.differential;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.concurrent.TimeUnit;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/**
 * Runs {@code iperf3} over Linux's own netem, tbf, CoDel and policer, in Debian's {@code user-mode-linux}. The guest is a plain process without a
 * network device to the host. It shares neither code nor kernel with Fizeau's emulator, and needs an idle CPU for about 50 Mbit/s.
 */
final class NetemGuest {
    /** The time by which the flows outlast a probe, whose connection may take some loaded RTTs. */
    static final int PROBE_MARGIN_SECONDS = 4;

    private static final int BOOT_AND_EXIT_SECONDS = 90;

    /** A path has four namespaces: client, delay, bottleneck and server. A qdisc on the sender itself would throttle its socket. */
    private static final String PROLOGUE = """
            #!/bin/bash
            export PATH=/usr/sbin:/usr/bin:/sbin:/bin TMPDIR=/run
            mount -t proc proc /proc && mount -t sysfs sysfs /sys && mount -t tmpfs tmpfs /run
            cd "$(dirname "$0")"
            for module in drivers/net/veth net/ipv4/tcp_bbr net/sched/{sch_netem,sch_tbf,sch_codel,sch_ingress,cls_matchall,act_police}; do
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
                tc -n $1-2 qdisc add dev east root handle 1: tbf rate $3 burst 3100 limit $4
            }
            codel() { # PATH PACKETS
                tc -n $1-2 qdisc add dev east parent 1:1 codel limit $2
            }
            police() { # PATH RATE BUCKET_BYTES
                tc -n $1-2 qdisc del dev east root
                tc -n $1-2 qdisc add dev west ingress
                tc -n $1-2 filter add dev west ingress matchall action police rate $2 burst $3 mtu 2000 drop
            }
            steps() { # PATH QUEUE_BYTES RATE/SECONDS...; starting a process for each step would take too long here
                mkfifo /run/$1
                while :; do
                    for step in "${@:3}"; do
                        echo "qdisc change dev east root handle 1: tbf rate ${step%/*} burst 3100 limit $2"
                        read -t ${step#*/} <>/run/$1
                    done
                done | tc -n $1-2 -batch - &
                disown
            }
            probe() { # PATH WARM_UP_SECONDS PER_SECOND SECONDS
                ip netns exec $1-3 ./probe &
                sleep $((3 + $2))
                ip netns exec $1-0 ./probe $3 $4 >$1.probe || kill $!
            }
            flow() { # PATH PORT CONGESTION_CONTROL SECONDS START_SECONDS
                ip netns exec $1-3 iperf3 -4 -s -1 -J -p $2 >$1-$2.json &
                sleep $((3 + $5))
                ip netns exec $1-0 iperf3 -c 10.0.9.1 -p $2 -C $3 -t $4 -i 0 >/dev/null || kill $!
                wait
            }
            """;

    /** An open loop of 32-byte echoes over TCP. Without arguments it is the server; the client prints each latency in milliseconds. */
    private static final String PROBE = """
            #define _GNU_SOURCE
            #include <arpa/inet.h>
            #include <netinet/tcp.h>
            #include <poll.h>
            #include <stdio.h>
            #include <stdlib.h>
            #include <time.h>
            #include <unistd.h>
            static double seconds(void) {
                struct timespec now;
                clock_gettime(CLOCK_MONOTONIC, &now);
                return now.tv_sec + now.tv_nsec / 1e9;
            }
            int main(int count, char **arguments) {
                struct sockaddr_in server = {AF_INET, htons(7), {inet_addr("10.0.9.1")}};
                int on = 1, fd = socket(AF_INET, SOCK_STREAM, 0);
                double message[4] = {0};
                setsockopt(fd, IPPROTO_TCP, TCP_NODELAY, &on, sizeof on);
                if (count == 1) {
                    if (bind(fd, (void *) &server, sizeof server) || listen(fd, 1)) return 1;
                    fd = accept(fd, 0, 0);
                    while (recv(fd, message, 32, MSG_WAITALL) == 32) send(fd, message, 32, 0);
                    return 0;
                }
                if (connect(fd, (void *) &server, sizeof server)) return 1;
                int rate = atoi(arguments[1]), total = rate * atoi(arguments[2]);
                double start = seconds();
                for (int sent = 0, received = 0; received < total;) {
                    double due = start + (double) sent / rate, wait = sent < total ? due - seconds() : 0.5;
                    if (wait <= 0) {
                        message[0] = due;
                        sent += send(fd, message, 32, 0) == 32;
                    } else if (ppoll(&(struct pollfd) {fd, POLLIN}, 1, &(struct timespec) {0, wait * 1e9}, 0) > 0) {
                        if (recv(fd, message, 32, MSG_WAITALL) != 32) return 1;
                        printf("%f\\n", 1e3 * (seconds() - message[0]));
                        received++;
                    }
                }
            }
            """;

    /**
     * Debian 12's guest restores the vector registers from a buffer of a fixed size. A host with AMX refuses that, and the guest
     * panics. This library completes the buffer with the rest of the thread's state.
     */
    private static final String WHOLE_REGISTERS = """
            #include <elf.h>
            #include <string.h>
            #include <sys/syscall.h>
            #include <sys/uio.h>
            #include <unistd.h>
            enum { PEEKUSER = 3, GETREGSET = 0x4204, SETREGSET = 0x4205 };
            long ptrace(int request, int pid, long address, void *data) {
                static __attribute__((aligned(64))) char state[1 << 16];
                struct iovec whole = {state, sizeof state}, *given = data;
                long word;
                if (request == SETREGSET && address == NT_X86_XSTATE && !syscall(SYS_ptrace, GETREGSET, pid, address, &whole)) {
                    memcpy(state, given->iov_base, given->iov_len);
                    data = &whole;
                }
                if (request > 0 && request <= PEEKUSER) return syscall(SYS_ptrace, request, pid, address, &word) ? -1 : word;
                return syscall(SYS_ptrace, request, pid, address, data);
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

    /** Adds a path of its own for some flows, one for each congestion control. They start in that order, a second apart. */
    void add(String name, DrawnLink link, String... congestionControls) {
        paths.append("path %s %dus %dkbit %d\n".formatted(name, link.delayUs(), link.kbit(), link.queueBytes()));
        for (int flow = 0; flow < congestionControls.length; flow++) {
            flows.append(
                    "flow %s %d %s %d %d &\n".formatted(name, port(flow), congestionControls[flow], seconds, flow));
        }
    }

    /** Lets CoDel manage the queue of a path. */
    void codel(String name, DrawnLink link) {
        paths.append("codel %s %d\n".formatted(name, link.queueBytes() / 1514));
    }

    /** Replaces the queue of a path with a policer whose bucket has that size. */
    void police(String name, DrawnLink link) {
        paths.append("police %s %dkbit %d\n".formatted(name, link.kbit(), link.queueBytes()));
    }

    /** Changes the rate of a path towards the server, in steps such as {@code 900kbit/2} for two seconds. */
    void steps(String name, DrawnLink link, List<String> steps) {
        paths.append("steps %s %d %s\n".formatted(name, link.queueBytes(), String.join(" ", steps)));
    }

    /** Measures the latency on a path from the end of a warm-up, until shortly before its flows end. */
    void probe(String name, int warmUpSeconds, int perSecond) throws IOException, InterruptedException {
        compile("probe", PROBE);
        flows.append("probe %s %d %d %d &\n"
                .formatted(name, warmUpSeconds, perSecond, seconds - warmUpSeconds - PROBE_MARGIN_SECONDS));
    }

    private Path compile(String name, String source, String... options) throws IOException, InterruptedException {
        Files.writeString(directory.resolve(name + ".c"), source);
        ProcessBuilder gcc = new ProcessBuilder("gcc", "-O2", "-o", name, name + ".c");
        gcc.command().addAll(List.of(options));
        assertThat(gcc.directory(directory.toFile()).inheritIO().start().waitFor())
                .isZero();
        return directory.resolve(name);
    }

    /** Returns a percentile of that latency in milliseconds. */
    double latencyMs(String name, double percentile) throws IOException {
        double[] sorted = Files.readAllLines(directory.resolve(name + ".probe")).stream()
                .mapToDouble(Double::parseDouble)
                .sorted()
                .toArray();
        assertThat(sorted).as(Files.readString(directory.resolve("guest.log"))).isNotEmpty();
        return sorted[(int) (sorted.length * percentile / 100)];
    }

    /** Boots the guest, and blocks until all flows have ended. */
    void run() throws IOException, InterruptedException {
        Path init = directory.resolve("init");
        Files.writeString(init, PROLOGUE + paths + flows + "wait\necho o >/proc/sysrq-trigger\nsleep 10\n");
        Files.setPosixFilePermissions(init, PosixFilePermissions.fromString("rwx------"));
        Path log = directory.resolve("guest.log");
        ProcessBuilder builder = new ProcessBuilder(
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
                .redirectOutput(log.toFile());
        builder.environment()
                .put(
                        "LD_PRELOAD",
                        compile("registers.so", WHOLE_REGISTERS, "-shared", "-fPIC")
                                .toString());
        Process guest = builder.start();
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
