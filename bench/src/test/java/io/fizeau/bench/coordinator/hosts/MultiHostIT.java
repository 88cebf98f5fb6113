package io.fizeau.bench.coordinator.hosts;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.fizeau.bench.common.pin.CpuAffinity;
import io.fizeau.bench.common.pin.CpuSet;
import io.fizeau.bench.common.pin.CpuTopology;
import io.fizeau.bench.coordinator.cli.FizeauProcess;
import io.fizeau.bench.server.ServerSettings;
import io.fizeau.results.document.ShellCommand;
import java.io.IOException;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.Channels;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/** Tests the launcher on hosts that are network namespaces, with the real ssh and sshd. */
@Tag("ci")
class MultiHostIT {
    private static final String OWN_JDK = Integer.toString(Runtime.version().feature());
    private static final List<String> SHORT_RUN = List.of(
            "--transports",
            "tcp-nio",
            "--suites",
            "roundtrip",
            "--skip-tck",
            "--",
            "-wi",
            "1",
            "-w",
            "100ms",
            "-i",
            "1");

    /** Makes each login print to both streams, with invalid UTF-8 and without a final line break. */
    private static final String BANNERS = """
            mkdir -p $dir/box2
            for home in $dir/box1 $dir/box2; do
                printf '%s' 'printf "Welcome\\n\\377@"; printf "\\377" >&2' >$home/.bashrc
            done
            """;

    @Test
    void shouldMeasureBetweenTwoHostsAndFetchResults() throws Exception {
        try (NamespaceHosts hosts = NamespaceHosts.start(2, BANNERS)) {
            FizeauProcess run = hosts.fizeau("run --hosts box1,box2 --rounds 1 --flamegraph", SHORT_RUN, "-r", "100ms");

            assertThat(run.exitStatus()).as(run.out()).isZero();
            Path folder = hosts.runFolder();
            String quoted = ShellCommand.quoted(String.valueOf(folder.getParent())) + '/' + folder.getFileName();
            assertThat(run.out()).contains("show " + quoted, "Report: " + folder, "network   client box1");
            JsonNode manifest =
                    new ObjectMapper().readTree(folder.resolve("manifest.json").toFile());
            assertThat(manifest.path("topology").asString()).isEqualTo("NETWORK");
            assertThat(manifest.path("forks").path(0).path("status").asString()).isEqualTo("OK");
            assertThat(manifest.path("host").path("hostName").asString()).contains("box1");
            assertThat(folder.resolve("remote/manifest.json")).content().contains("box2", "10.77.0.2");
            assertThat(folder.resolve("jmh.json")).content().contains("server:gc.count");
            assertThat(folder.resolve("profiles/000-server.collapsed"))
                    .content()
                    .contains("ServerThread.serve");
            assertThat(folder.resolve("report.html")).content().contains("Flame graphs");
            hosts.awaitNoProcesses();
        }
    }

    @Tag("hosts")
    @Test
    void shouldPassFirewallsThatAllowOnlyThePortRange() throws Exception {
        try (NamespaceHosts hosts = NamespaceHosts.start(2, "")) {
            hosts.allowOnly("9000-9003");
            FizeauProcess run = hosts.fizeau(
                    "run --hosts box1,box2 --ports 9000-9003 --rounds 1 --transports tcp-nio,aeron-udp",
                    SHORT_RUN.subList(2, SHORT_RUN.size()),
                    "-r",
                    "100ms");

            assertThat(run.exitStatus()).as(run.out()).isZero();
            assertThat(hosts.forkNotes())
                    .hasSize(2)
                    .allSatisfy(notes -> assertThat(notes.get("serverJvmArgs")).isEqualTo(notes.get("clientJvmArgs")));
        }
    }

    /** Only the client's host has these keys. The JVM replaces the other option with the content of its file. */
    @Tag("hosts")
    @ParameterizedTest
    @CsvSource({
        "--java HOME --transports tls-nio?keys=DIR/keys, is not trusted",
        "--transports tcp-nio --jvm-args=-XX:VMOptionsFile=SHARED, rejected JVM option -Dexpanded=true"
    })
    void shouldRejectAnOptionThatFailsOnTheServerBeforeTheFirstFork(
            String options, String reason, @TempDir Path directory) throws Exception {
        try (NamespaceHosts hosts = NamespaceHosts.start(1, "")) {
            Path shared = hosts.share(Files.writeString(directory.resolve("options"), "-Dexpanded=true"));
            FizeauProcess run = hosts.fizeau(
                    "run --hosts localhost,box1 "
                            + options.replace("HOME", System.getProperty("java.home"))
                                    .replace("DIR", directory.toString())
                                    .replace("SHARED", shared.toString()),
                    SHORT_RUN.subList(2, SHORT_RUN.size()));

            assertThat(run.exitStatus()).as(run.out()).isEqualTo(2);
            assertThat(run.out()).contains("does not work between the hosts", reason);
            assertThat(hosts.out()).doesNotExist();
            hosts.awaitNoProcesses();
        }
    }

    /** Each host has its own /tmp. The server fails the fork if it does not have the samples for its responses. */
    @Tag("hosts")
    @Test
    void shouldCopyTheTraceAndTheSamplesToHostsThatLackThem(@TempDir Path directory) throws Exception {
        Path trace = Files.writeString(directory.resolve("trace.csv"), "0,64,4000\n0.001,200,64\n");
        Path samples = Files.writeString(directory.resolve("samples"), "sample ".repeat(1_000));
        try (NamespaceHosts hosts = NamespaceHosts.start(2, "")) {
            FizeauProcess run = hosts.fizeau(
                    "run --hosts box1,box2 --rounds 1 --transports tcp-nio --replay " + trace + " --payload " + samples,
                    SHORT_RUN.subList(4, SHORT_RUN.size()),
                    "-r",
                    "100ms");

            assertThat(run.exitStatus()).as(run.out()).isZero();
            assertThat(hosts.forkNotes()).hasSize(1);
            assertThat(run.out()).contains("(2 rows), samples ", "1-4 KiB");
            assertThat(hosts.runFolder().resolve("histograms/000-size.4k.hlog")).exists();
        }
    }

    @Tag("hosts")
    @ParameterizedTest
    @CsvSource({
        "rm $dir/jdk && mount -t tmpfs none /usr/lib/jvm, on box1: no JDK 25 or newer was found",
        "mount -t tmpfs -o size=9m none $dir/box1, on box1: .*No space left on device",
        "rm $dir/key.pub && touch $dir/key.pub, cannot log in to box1 by ssh: .*Permission denied"
    })
    void shouldReportUnusableHostInOneLine(String setupScript, String reason) throws Exception {
        try (NamespaceHosts hosts = NamespaceHosts.start(1, setupScript)) {
            FizeauProcess run = hosts.fizeau("run --hosts localhost,box1", SHORT_RUN);

            assertThat(run.exitStatus()).isEqualTo(2);
            assertThat(run.out().lines().skip(1)).singleElement().asString().containsPattern(reason);
            hosts.awaitNoProcesses();
        }
    }

    /** The client's host has the first CPU only, and the server's has all. */
    @Tag("hosts")
    @Test
    void shouldLetEachHostDecideOnItsOwnCpus() throws Exception {
        CpuSet cpus = CpuAffinity.allowed();
        assumeTrue(CpuTopology.ofThisHost().coreCount(cpus) > 1, "needs two cores");
        String list = cpus.get(1) + "+" + cpus.get(0);
        try (NamespaceHosts hosts = NamespaceHosts.start(2, "taskset -cp " + cpus.get(0) + " $$")) {
            FizeauProcess swapped = hosts.fizeau("run --hosts box2,box1", SHORT_RUN, "-p", "serverCpu=" + list);

            assertThat(swapped.exitStatus()).as(swapped.out()).isEqualTo(2);
            assertThat(swapped.out()).contains("on box1: serverCpu=" + list + ": CPU " + cpus.get(1) + " is not among");
            assertThat(hosts.out()).doesNotExist();

            FizeauProcess run = hosts.fizeau(
                    "run --hosts box1,box2 --rounds 1", SHORT_RUN, "-r", "100ms", "-p", "serverCpu=auto:1," + list);

            assertThat(run.exitStatus()).as(run.out()).isZero();
            assertThat(hosts.forkNotes())
                    .hasSize(2)
                    .allSatisfy(notes -> {
                        assertThat(notes.path("allowedCpus").asString()).isEqualTo(Integer.toString(cpus.get(0)));
                        assertThat(notes.path("serverAllowedCpus").asString()).isEqualTo(cpus.toString());
                    })
                    .anySatisfy(notes ->
                            assertThat(notes.path("serverCpu").asInt(-1)).isEqualTo(cpus.get(1)));
            assertThat(run.out()).doesNotContain("spinning threads");
        }
    }

    /** Returns a JDK of another release than the default of the boxes. */
    private static Path otherJdk() throws IOException {
        try (Stream<Path> all = Files.list(Path.of("/usr/lib/jvm"))) {
            Optional<Path> other = all.filter(
                            jdk -> !jdk.toString().contains(OWN_JDK) && Files.exists(jdk.resolve("bin/java")))
                    .findFirst();
            assumeTrue(other.isPresent(), "there is no other JDK under /usr/lib/jvm");
            return other.orElseThrow();
        }
    }

    @Test
    @Tag("hosts")
    void shouldRejectHostsWhoseDefaultJdksDiffer() throws Exception {
        try (NamespaceHosts hosts =
                NamespaceHosts.start(1, "sed -i 's#^SetEnv.*#& FIZEAU_JAVA=" + otherJdk() + "#' $dir/sshd1")) {
            FizeauProcess run = hosts.fizeau("run --hosts localhost,box1", SHORT_RUN);

            assertThat(run.exitStatus()).as(run.out()).isEqualTo(2);
            assertThat(run.out()).containsPattern("localhost has JDK " + OWN_JDK + ".* and box1 has JDK");
        }
    }

    @Test
    @Tag("hosts")
    void shouldRejectAJdkThatTheServersHostLacksBeforeMeasuring() throws Exception {
        Path jdk = otherJdk();
        try (NamespaceHosts hosts = NamespaceHosts.start(1, "mount -t tmpfs none " + jdk)) {
            FizeauProcess run = hosts.fizeau("run --hosts localhost,box1", SHORT_RUN, "-jvm", jdk + "/bin/java");

            assertThat(run.exitStatus()).as(run.out()).isEqualTo(2);
            assertThat(run.out().lines().skip(1)).singleElement().asString().containsPattern("on box1: .*not found");
            assertThat(hosts.out()).doesNotExist();
        }
    }

    @Test
    @Tag("hosts")
    void shouldRunTheServerWithTheJdkOptionsAndPluginOfTheClient(@TempDir Path directory) throws Exception {
        String java = otherJdk() + "/bin/java";
        Path plugin = PluggedLayer.writeJar(directory);
        try (NamespaceHosts hosts = NamespaceHosts.start(2, "")) {
            FizeauProcess run = hosts.fizeau(
                    "run --hosts box1,box2 --rounds 1 --transports tcp-nio+plugged --plugin " + plugin,
                    SHORT_RUN.subList(2, SHORT_RUN.size()),
                    "-r",
                    "100ms",
                    "-p",
                    "serverCpu=0",
                    "-jvm",
                    java,
                    "-jvmArgsAppend",
                    "-XX:+UseG1GC -Xmx640m");

            assertThat(run.exitStatus()).as(run.out()).isZero();
            assertThat(hosts.forkNotes()).isNotEmpty().allSatisfy(notes -> {
                assertThat(notes.path("serverJvm").asString())
                        .doesNotStartWith(OWN_JDK)
                        .endsWith("G1 heap 640m");
                assertThat(notes.path("serverTransport").asString()).endsWith("+plugged");
                assertThat(notes.path("serverCpu").asString()).isEqualTo("0");
                for (String note : List.of("Jvm", "JvmArgs", "Build", "Plugins")) {
                    assertThat(notes.get("server" + note)).as(note).isNotNull().isEqualTo(notes.get("client" + note));
                }
            });
        }
    }

    @Tag("hosts")
    @Test
    void shouldRunSameBuildOnClientAndServer(@TempDir Path directory) throws Exception {
        Path other = Files.copy(Path.of("target/benchmarks.jar"), directory.resolve("other.jar"));
        Files.writeString(other, "\0", StandardOpenOption.APPEND);
        try (NamespaceHosts hosts = NamespaceHosts.start(2, "")) {
            FizeauProcess run =
                    hosts.fizeau("run --hosts box1,box2 --rounds 1 --against " + other, SHORT_RUN, "-r", "100ms");

            assertThat(run.exitStatus()).as(run.out()).isZero();
            assertThat(hosts.forkNotes())
                    .hasSize(2)
                    .allSatisfy(notes -> assertThat(notes.get("serverBuild")).isEqualTo(notes.get("clientBuild")))
                    .extracting(notes -> notes.get("serverBuild"))
                    .doesNotHaveDuplicates();
        }
    }

    @Test
    void shouldUseOwnerOnlyKeysForOneRunAndDeleteThem() throws Exception {
        try (NamespaceHosts hosts = NamespaceHosts.start(2, "")) {
            FizeauProcess run = hosts.fizeau(
                    "run --hosts box1,box2 --rounds 1 --transports tls-nio",
                    SHORT_RUN.subList(2, SHORT_RUN.size()),
                    "-r",
                    "1s");
            run.whileRunning().until(() -> hosts.processes(2).contains("ServerMain"));
            List<Path> passwords = hosts.find("password");
            String password = Files.readString(passwords.get(0));

            assertThat(passwords).hasSize(2).allSatisfy(file -> {
                assertThat(Files.getPosixFilePermissions(file)).isEqualTo(PosixFilePermissions.fromString("rw-------"));
                assertThat(Files.getPosixFilePermissions(file.getParent().getParent()))
                        .isEqualTo(PosixFilePermissions.fromString("rwx------"));
            });
            assertThat(hosts.processes(1) + hosts.processes(2)).doesNotContain(password);
            assertThat(run.exitStatus()).as(run.out()).isZero();
            assertThat(hosts.forkNotes()).isNotEmpty();
            hosts.awaitNoProcesses();
            assertThat(hosts.find("password")).isEmpty();
            assertThat(hosts.find("identity.p12")).isEmpty();
            assertThat(hosts.runFolder().resolve("manifest.json")).content().doesNotContain(password);
        }
    }

    @Tag("hosts")
    @Test
    void shouldFinishRunWhenServerHostDies() throws Exception {
        try (NamespaceHosts hosts = NamespaceHosts.start(2, "")) {
            FizeauProcess run = hosts.fizeau("run --hosts box1,box2 --rounds 2", SHORT_RUN, "-r", "4s");
            run.whileRunning().until(() -> hosts.processes(2).contains("ServerMain"));

            hosts.sh("kill", 2);

            assertThat(run.exitStatus()).as(run.out()).isEqualTo(1);
            assertThat(run.out()).contains("the server process ended");
            assertThat(hosts.runFolder().resolve("manifest.json")).exists();
            hosts.awaitNoProcesses();
        }
    }

    @Test
    void shouldStopClientAndServerAndKeepResultsWhenConnectionBreaks() throws Exception {
        try (NamespaceHosts hosts = NamespaceHosts.start(2, "")) {
            FizeauProcess run = hosts.fizeau("run --hosts box1,box2 --rounds 9", SHORT_RUN, "-r", "500ms");
            run.whileRunning().until(() -> !hosts.find("000.json").isEmpty());

            hosts.sh("cut", 1);

            hosts.awaitNoProcesses();
            assertThat(run.exitStatus()).isNotZero();
            assertThat(run.out()).contains("The results remain on the host: scp -r 'box1:");
            assertThat(hosts.find("manifest.json"))
                    .anySatisfy(file -> assertThat(file).content().contains("interrupted in round"));
        }
    }

    @Tag("hosts")
    @Test
    void shouldFailAndKeepRemoteResultsWhenOutIsUnwritable() throws Exception {
        try (NamespaceHosts hosts = NamespaceHosts.start(1, "")) {
            FizeauProcess run = hosts.fizeau("run --hosts box1,localhost --rounds 1", SHORT_RUN, "-r", "100ms");
            run.whileRunning().until(() -> run.out().contains("Connecting"));
            Files.createFile(hosts.out());

            assertThat(run.exitStatus()).as(run.out()).isEqualTo(4);
            assertThat(run.out()).contains("scp -r 'box1:");
            assertThat(hosts.find("000.json")).hasSize(1);

            FizeauProcess next = hosts.fizeau("run --hosts box1,localhost", SHORT_RUN);
            assertThat(next.exitStatus()).isEqualTo(2);
            assertThat(next.out()).contains("--out").doesNotContain("Connecting");
        }
    }

    @Test
    void shouldNotRunCommandsThatAHostSendsToItsControlSocket() throws Exception {
        try (NamespaceHosts hosts = NamespaceHosts.start(2, "")) {
            FizeauProcess run = hosts.fizeau("run --hosts box1,box2", SHORT_RUN, "-r", "60s");
            run.whileRunning().until(() -> hosts.processes(2).contains("ServerMain"));
            assertThat(hosts.find("link"))
                    .as("only the client's host has a socket")
                    .hasSize(1);
            Path socket = hosts.find("link").get(0);
            Path victim = hosts.out().resolveSibling("victim");
            String settings = String.join("\t", ServerSettings.unpinned().arguments());

            assertThat(send(socket, "start 0\t-Xlog:gc:file=" + victim + "\t-version"))
                    .contains("malformed");
            assertThat(send(socket, "start SERVER\t0\ttcp-nio\t/jdk /x.jar \t" + settings))
                    .contains("rejected");
            assertThat(send(socket, "start SERVER\t1\ttcp-nio\t/jdk /x.jar \t" + settings))
                    .contains("rejected");
            assertThat(send(socket, "nodes 2000000000")).contains("must be from 1 to 9");
            assertThat(send(socket, "reach aeron:ipc?dir=/home#1")).contains("rejected");
            assertThat(victim).doesNotExist();
            run.handle().children().forEach(ProcessHandle::destroy);
            run.exitStatus();
        }
    }

    private static String send(Path socket, String request) throws IOException {
        try (SocketChannel channel = SocketChannel.open(UnixDomainSocketAddress.of(socket))) {
            channel.write(StandardCharsets.UTF_8.encode(request + '\n'));
            return new String(Channels.newInputStream(channel).readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    @Test
    void shouldReplaceModifiedCachedFilesAndEvictOnlyItsOwn() throws Exception {
        String staleCache = """
                cache=$dir/box1/.cache/fizeau/hosts; old=$cache/0123456789abcdef01234567
                mkdir -p $old/lib $old/runs $cache/notes
                touch $old/lib/results.jar $old/runs/keep $cache/notes/keep
                touch -t 200001010000 $old $cache/notes
                """;
        try (NamespaceHosts hosts = NamespaceHosts.start(1, staleCache)) {
            // The missing JDK is detected after Fizeau has been installed.
            String command = "run --hosts localhost,box1 --java /missing/bin/java";
            hosts.fizeau(command, SHORT_RUN).exitStatus();
            assertThat(hosts.find("keep")).hasSize(2);
            assertThat(hosts.find("0123456789abcdef01234567/lib")).isEmpty();
            Path jar = hosts.find("benchmarks.jar").stream()
                    .filter(file -> !Files.isSymbolicLink(file))
                    .findFirst()
                    .orElseThrow();
            Files.writeString(jar, "modified", StandardOpenOption.APPEND);

            hosts.fizeau(command, SHORT_RUN).exitStatus();

            assertThat(Files.mismatch(jar, Path.of("target/benchmarks.jar"))).isEqualTo(-1);
        }
    }
}
