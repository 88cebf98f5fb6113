package io.fizeau.bench.coordinator.hosts;

import static org.assertj.core.api.Assertions.assertThat;

import io.fizeau.bench.coordinator.cli.FizeauProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A named java starts every measured process, and takes effect once in each. */
@Tag("hosts")
class WrapperIT {
    private static final Path JAVA = Path.of(System.getProperty("java.home"), "bin", "java");
    private static final String SHORT = "-wi 1 -w 100ms -i 1 -r 100ms";

    /** Extends a variable and the JVM options. Logs each measured JVM, with the effects that it would get. */
    private static final String WRAPPER = """
            #!/bin/sh
            export WRAPPED_BY="${WRAPPED_BY:-}$(basename "$0")"
            set -- -Dwrapped=yes "$@"
            main=$(printf '%%s\\n' "$@" | sed -En 's/^.*[.](ForkedMain|ServerMain|ClusterNodeMain|RemoteServerPool)$/\\1/p')
            options=$(printf '%%s\\n' "$@" | grep -c '^-Dwrapped=')
            case $(uname) in Linux) by=$WRAPPED_BY ;; *) by=$(basename "$0") ;; esac
            [ -z "$main" ] || echo "$(uname -n) $main by $by, $options option" >>"$(dirname "$0")/started"
            %s '%s' "$@"
            """;

    private static final String EXPERIMENT = """
            suites: [roundtrip]
            transports: [tcp-nio]
            rounds: 1
            jmh: %s
            variants:
              plain: {}
              first: {java: first}
              second: {java: second}
            """.formatted(SHORT);

    @TempDir
    private Path directory;

    /** Only the wrapper named {@code second} stays the parent of its JVM. */
    private Path wrapper(String name) throws IOException {
        Path file = Files.writeString(
                directory.resolve(name), WRAPPER.formatted(name.equals("second") ? "" : "exec", JAVA));
        return Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwxr-xr-x"));
    }

    private Path experiment() throws IOException {
        return Files.writeString(directory.resolve("wrappers.yaml"), EXPERIMENT);
    }

    /** Returns the log of the wrappers beside a file. */
    private static List<String> started(Path sibling) throws IOException {
        return Files.readAllLines(sibling.resolveSibling("started"));
    }

    private List<String> startedHere() throws IOException {
        return started(directory.resolve("any")).stream()
                .map(line -> line.substring(line.indexOf(' ') + 1))
                .toList();
    }

    @Test
    void shouldStartClientAndServerOfEachVariantOnOneHost() throws Exception {
        wrapper("first");
        wrapper("second");
        try (FizeauProcess run =
                FizeauProcess.start(directory, "run", experiment().toString(), "--skip-tck")) {
            assertThat(run.exitStatus()).as(run.out() + run.err()).isZero();
        }
        assertThat(startedHere())
                .containsOnly(
                        "ForkedMain by first, 1 option",
                        "ServerMain by first, 1 option",
                        "ForkedMain by second, 1 option",
                        "ServerMain by second, 1 option");
    }

    @ParameterizedTest
    @CsvSource({
        "roundtrip -p transport=tcp-nio, ServerMain",
        "consensus -p transport=tcp-nio+raft -p nodes=1, ClusterNodeMain"
    })
    void shouldStartEveryProcessOfTheJar(String selection, String server) throws Exception {
        List<String> command = new ArrayList<>(List.of(JAVA.toString(), "-Djmh.ignoreLock=true"));
        command.addAll(List.of(
                "-jar", "target/benchmarks.jar", "-jvm", wrapper("first").toString()));
        command.addAll(List.of((selection + " -f 1 " + SHORT).split(" ")));
        try (FizeauProcess run = FizeauProcess.start(directory, new ProcessBuilder(command))) {
            assertThat(run.exitStatus()).as(run.out() + run.err()).isZero();
        }
        assertThat(startedHere()).containsOnly("ForkedMain by first, 1 option", server + " by first, 1 option");
    }

    @Test
    void shouldStartClientAndServerOfEachVariantOnTheirHosts() throws Exception {
        try (NamespaceHosts hosts = NamespaceHosts.start(2, "")) {
            hosts.share(wrapper("first"));
            hosts.share(wrapper("second"));
            Path experiment = hosts.share(experiment());
            FizeauProcess run = hosts.fizeau("run " + experiment + " --hosts box1,box2 --skip-tck", List.of());

            assertThat(run.exitStatus()).as(run.out()).isZero();
            assertThat(hosts.forkNotes())
                    .hasSize(3)
                    .allSatisfy(notes -> assertThat(notes.get("serverJvmArgs")).isEqualTo(notes.get("clientJvmArgs")));
            assertThat(started(experiment))
                    .containsExactlyInAnyOrder(
                            "box1 ForkedMain by first, 1 option",
                            "box2 ServerMain by first, 1 option",
                            "box1 ForkedMain by second, 1 option",
                            "box2 ServerMain by second, 1 option");
        }
    }

    @ParameterizedTest
    @CsvSource({
        "failover --transports tcp-nio+raft -- -wi 0 -i 1 -r 100ms, ClusterNodeMain",
        "balancing -- -wi 0 -r 200ms -p policy=random -p load=0.5, RemoteServerPool"
    })
    void shouldStartTheRemoteProcessesOfAStudy(String selection, String server) throws Exception {
        try (NamespaceHosts hosts = NamespaceHosts.start(2, "")) {
            Path wrapper = hosts.share(wrapper("second"));
            FizeauProcess run = hosts.fizeau(
                    "run --hosts box1,box2 --rounds 1 --java " + wrapper + " --suites " + selection, List.of());

            assertThat(run.exitStatus()).as(run.out()).isZero();
            assertThat(started(wrapper))
                    .containsOnly("box1 ForkedMain by second, 1 option", "box2 " + server + " by second, 1 option");
            hosts.awaitNoProcesses();
        }
    }
}
