package io.fizeau.bench.coordinator.hosts;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.fizeau.bench.coordinator.cli.FizeauProcess;
import io.fizeau.results.document.ShellCommand;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/** Test hosts implemented as network namespaces; see boxes.sh. Commands start on box 0. */
public final class NamespaceHosts implements AutoCloseable {
    private static final String SCRIPT =
            Path.of("src/test/resources/boxes.sh").toAbsolutePath().toString();
    private static final Path SOURCES = Path.of("..").toAbsolutePath().normalize();

    private final Path directory;
    private final int count;
    private int userBox;

    private NamespaceHosts(Path directory, int count) {
        this.directory = directory;
        this.count = count;
    }

    /**
     * Starts the hosts.
     *
     * @param setupScript a script that runs on box 1 before its sshd starts.
     */
    public static NamespaceHosts start(int count, String setupScript) throws IOException {
        assumeTrue(
                sh("[ $(id -u) = 0 ] && ip netns list && unshare --net true") == 0,
                "needs root and network namespaces");
        assumeTrue(sh("[ -x /usr/sbin/sshd ] && command -v ssh") == 0, "needs ssh and sshd: install openssh-server");
        NamespaceHosts boxes = new NamespaceHosts(Files.createTempDirectory(Path.of("/tmp"), "box"), count);
        Files.createSymbolicLink(boxes.directory.resolve("jdk"), Path.of(System.getProperty("java.home")));
        // Uses the layout of a release, so that the launcher builds nothing.
        Path lib = Files.createDirectories(boxes.directory.resolve("release/lib"));
        Files.copy(SOURCES.resolve("fizeau"), lib.resolveSibling("fizeau"));
        Files.createSymbolicLink(lib.resolve("benchmarks.jar"), SOURCES.resolve("bench/target/benchmarks.jar"));
        Files.createSymbolicLink(lib.resolve("results.jar"), SOURCES.resolve("results/target/results.jar"));
        Files.createSymbolicLink(
                Files.createDirectory(lib.resolve("plugins")).resolve("netty"),
                SOURCES.resolve("transports/plugins/netty/target/plugin"));
        Files.writeString(boxes.directory.resolve("box1.sh"), setupScript + '\n');
        boxes.sh("start", count);
        return boxes;
    }

    /** Starts the hosts as the nodes of a Slurm cluster. */
    public static NamespaceHosts startSlurm(int count) throws IOException {
        assumeTrue(
                Files.exists(Path.of("/usr/sbin/slurmctld")) && Files.exists(Path.of("/usr/sbin/munged")),
                "needs Slurm: install slurmctld, slurmd, slurm-client and munge");
        NamespaceHosts hosts = start(count, "");
        try {
            hosts.sh("slurm", count);
        } catch (RuntimeException e) {
            hosts.close();
            throw e;
        }
        return hosts;
    }

    /** Gives each box a stateful firewall that allows only ssh and a range of TCP and UDP ports. */
    public void allowOnly(String ports) {
        assumeTrue(sh("command -v nft") == 0, "needs nftables");
        for (int box = 1; box <= count; box++) {
            assertThat(sh("sh " + SCRIPT + " firewall " + directory + ' ' + box + ' ' + ports))
                    .isZero();
        }
    }

    /** Runs a script in the network namespace of a box, and returns its output. Fails if the script does. */
    public String on(int box, String script) {
        return script("on", Integer.toString(box), script);
    }

    /** Makes a box drop and count the inbound packets that an expression of nftables matches. */
    public void drop(int box, String expression) {
        assumeTrue(sh("command -v nft") == 0, "needs nftables");
        on(
                box,
                "nft 'add table inet blocked; add chain inet blocked input { type filter hook input priority 0; };"
                        + " add rule inet blocked input " + expression + " counter drop'");
    }

    /** Connects boxes 1 and 2, as 10.79.0.1 and 10.79.0.2, by a second path with a one-way delay and a bottleneck. */
    public void link(long delayMs, long kbit, long queueBytes, int lossPercent) {
        assumeTrue(sh("command -v wirefilter && command -v vde_switch") == 0, "needs vde-wirefilter and vde-switch");
        script("link", "" + delayMs, kbit + "kbit", "" + queueBytes, "" + lossPercent);
    }

    /** Starts {@code fizeau serve} on a box, and waits for its UDP socket. It ends with the hosts. */
    public void serveUdp(int box, String transport, String address) {
        on(
                box,
                "setsid -f " + directory + "/release/fizeau serve --transport " + transport + " --bind " + address
                        + " >/dev/null 2>&1; timeout 60 sh -c 'until ss -lun | grep -q :"
                        + address.replaceFirst(".*:", "") + "; do sleep 0.1; done'");
    }

    /** Makes later commands start in the network namespace of a box, instead of box 0. */
    public NamespaceHosts from(int box) {
        userBox = box;
        return this;
    }

    private String script(String command, String... arguments) {
        Path outputFile = directory.resolve("output");
        int status = sh(ShellCommand.quoted(List.of("sh", SCRIPT, command, directory.toString())) + ' '
                + ShellCommand.quoted(List.of(arguments)) + " </dev/null >" + outputFile + " 2>&1");
        if (status != 0) {
            throw new IllegalStateException(command + " ended with status " + status + ": " + text(outputFile));
        }
        return text(outputFile);
    }

    /** Copies a file to where all hosts can read it. */
    public Path share(Path file) throws IOException {
        return Files.copy(file, directory.resolve(file.getFileName()));
    }

    public void sh(String command, int box) {
        int status = sh("sh " + SCRIPT + ' ' + command + ' ' + directory + ' ' + box);
        if (status != 0) {
            throw new IllegalStateException(command + " ended with status " + status);
        }
    }

    private static int sh(String script) {
        try {
            return new ProcessBuilder("sh", "-c", script)
                    .redirectErrorStream(true)
                    .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                    .start()
                    .waitFor();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }

    /** Starts the launcher at box 0, as a user would. */
    public FizeauProcess fizeau(String command, List<String> arguments, String... extraArguments) throws IOException {
        List<String> all = new ArrayList<>(List.of(
                "nsenter",
                "--net=/run/netns/" + directory.getFileName() + '-' + userBox,
                directory + "/release/fizeau"));
        all.addAll(Arrays.asList(command.split(" ")));
        if (!command.startsWith("show") && !command.startsWith("doctor")) {
            all.addAll(2 + all.indexOf(directory + "/release/fizeau"), List.of("--out", out().toString()));
        }
        all.addAll(arguments);
        all.addAll(Arrays.asList(extraArguments));
        ProcessBuilder builder = new ProcessBuilder(all).redirectErrorStream(true);
        builder.environment().put("FIZEAU_SSH", "ssh -F " + directory.resolve("config"));
        builder.environment().put("SLURM_CONF", directory.resolve("slurm.conf").toString());
        // Ignores other JMH instances on this machine.
        builder.environment().put("JAVA_TOOL_OPTIONS", "-Djmh.ignoreLock=true -XX:TieredStopAtLevel=1");
        return FizeauProcess.start(directory, builder);
    }

    /** Returns the command lines of the processes on a box, except for ssh. */
    public String processes(int box) {
        Path outputFile = directory.resolve("processes");
        sh("sh " + SCRIPT + " pids " + directory + ' ' + box + " > " + outputFile);
        return text(outputFile);
    }

    /** Returns {@code /proc/net/snmp} of a box. */
    public String protocolCounters(int box) {
        Path outputFile = directory.resolve("snmp");
        sh("nsenter --net=/run/netns/" + directory.getFileName() + '-' + box + " cat /proc/net/snmp > " + outputFile);
        return text(outputFile);
    }

    /** Returns whether Slurm has no pending or running job. */
    public boolean isQueueEmpty() {
        return sh("sh " + SCRIPT + " drained " + directory) == 0;
    }

    /** Returns the output of all Slurm jobs, for a failure message. */
    public String jobLogs() throws IOException {
        try (Stream<Path> logs = Files.list(runFolder().resolve("logs"))) {
            return logs.sorted().map(NamespaceHosts::text).collect(Collectors.joining("\n"));
        }
    }

    /** Waits until every process that a run started has exited. */
    public void awaitNoProcesses() {
        for (int box = 1; box <= count; box++) {
            int index = box;
            await().atMost(Duration.ofSeconds(30)).until(() -> processes(index).isBlank());
        }
    }

    /** Returns the files with the given name on all boxes. */
    public List<Path> find(String name) throws IOException {
        try (Stream<Path> all = Files.walk(directory)) {
            return all.filter(file -> file.endsWith(name)).toList();
        } catch (UncheckedIOException e) {
            if (e.getCause() instanceof NoSuchFileException) {
                return find(name); // a running fork has deleted a temporary file during the walk
            }
            throw e;
        }
    }

    /** Returns the directory for --out, whose name needs quoting for both sh and sbatch. */
    public Path out() {
        return directory.resolve("Bob's \"runs\" #1 %j");
    }

    /** Returns the folder of the latest run. */
    public Path runFolder() throws IOException {
        try (Stream<Path> runs = Files.list(out())) {
            return runs.max(Comparator.naturalOrder()).orElseThrow();
        }
    }

    private static String text(Path file) {
        try {
            return Files.readString(file);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void close() throws IOException {
        sh("stop", 0);
        try (Stream<Path> all = Files.walk(directory)) {
            for (Path file : all.sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(file);
            }
        }
    }

    /** Returns the notes of each fork, and fails if a fork failed. */
    public List<JsonNode> forkNotes() throws IOException {
        JsonNode forks = new ObjectMapper()
                .readTree(runFolder().resolve("manifest.json").toFile())
                .path("forks");
        assertThat(forks)
                .allSatisfy(fork -> assertThat(fork.path("status").asString())
                        .as(fork.toString())
                        .isEqualTo("OK"));
        return forks.findValues("notes");
    }
}
