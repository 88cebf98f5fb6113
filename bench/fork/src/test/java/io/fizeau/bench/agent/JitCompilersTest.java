package io.fizeau.bench.agent;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class JitCompilersTest {
    private static final long UNUSED_PID = Integer.MAX_VALUE;

    @TempDir
    Path proc;

    @ParameterizedTest
    @CsvSource({
        "C1 CompilerThread0, QUICK_COMPILER",
        "C2 CompilerThread11, OPTIMIZING_COMPILER",
        "JVMCI CompilerThread0, OPTIMIZING_COMPILER",
        "JVMCI-native CompilerThread0, OPTIMIZING_COMPILER",
        "VM Periodic Task Thread, MAINTENANCE",
        "GC Thread#12, MAINTENANCE",
        "G1 Conc#0, CONCURRENT_COLLECTOR",
        "Shenandoah GC Threads#0, CONCURRENT_COLLECTOR",
        "C2 Compactor, OTHER",
        "grpc-default-executor-0, OTHER",
        "'', OTHER"
    })
    void shouldKnowAThreadUnderEachFormOfItsName(String name, JvmThreadKind kind) {
        List<String> forms = name.length() <= 15
                ? List.of(name)
                : List.of(name, name.substring(0, 15), name.substring(0, 7) + ".." + name.substring(name.length() - 6));

        assertThat(forms).allMatch(form -> JvmThreadKind.of(form + '\n') == kind);
    }

    @ParameterizedTest
    @ValueSource(strings = {"C2 CompilerThre", "C2 Comp..hread0", "JVMCI-native Co", "JVMCI-n..hread0"})
    void shouldReadTheCompilerOfAnotherJvm(String name) throws IOException {
        addThread(UNUSED_PID, name);

        try (JitCompilers compilers = new JitCompilers(List.of(UNUSED_PID), proc)) {
            assertThat(compilers.cpuNs()).isEqualTo(1234);
            assertThat(compilers.hasC2()).isTrue();
            assertThat(compilers.isCompiling()).isTrue();
        }
    }

    @Test
    void shouldAskTheJvmIfTheKernelShowsNoCompiler() throws IOException {
        long pid = ProcessHandle.current().pid();
        addThread(pid, "a future name");

        try (JitCompilers compilers = new JitCompilers(List.of(pid), proc)) {
            assertThat(compilers.isObservable()).isTrue();
            assertThat(compilers.knownCpuNs()).isPositive();
        }
    }

    private void addThread(long pid, String name) throws IOException {
        Path task = Files.createDirectories(proc.resolve(pid + "/task/7"));
        Files.writeString(task.resolve("comm"), name + '\n');
        Files.writeString(task.resolve("schedstat"), "1234 5 6\n");
        Files.writeString(task.resolve("stat"), "7 (" + name + ") R 1\n");
    }
}
