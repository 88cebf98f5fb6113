package io.fizeau.results.run;

import static org.assertj.core.api.Assertions.assertThat;

import io.fizeau.results.RunFolderBuilder;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.node.ObjectNode;

class RunNamesTest {
    @TempDir
    private Path temp;

    private final List<RunArgument> runs = new ArrayList<>();

    private void add(String name, String folder, Consumer<ObjectNode> change) {
        RunFolderBuilder builder = new RunFolderBuilder(temp.resolve(folder)).closed(0, "tcp-nio", 1000);
        change.accept(builder.manifest());
        runs.add(new RunArgument(name, builder.write()));
    }

    private List<RunName> names() {
        return RunNames.of(
                runs,
                runs.stream().map(run -> RunReader.readManifest(run.location())).toList());
    }

    @Test
    void shouldNumberTheRunsOfASideAndAvoidGivenNames() {
        add("epyc", "a", manifest -> {});
        add("epyc 1", "b", manifest -> {});
        add("epyc", "c", manifest -> {});
        add("", "d", manifest -> manifest.put("label", "epyc"));

        assertThat(names())
                .containsExactly(
                        new RunName("epyc 2", "epyc"),
                        new RunName("epyc 1", "epyc 1"),
                        new RunName("epyc 3", "epyc"),
                        new RunName("epyc 4", "epyc 4"));
    }

    @Test
    void shouldAddWhatDiffersOnlyToRunsWithTheSameLabel() {
        add("", "a", manifest -> manifest.put("label", "nightly"));
        add("", "b", manifest -> {});
        add("", "c", manifest -> manifest.withObjectProperty("jvm").put("javaVersion", "21"));

        assertThat(names()).extracting(RunName::run).containsExactly("nightly", "test JDK 17.0.15", "test JDK 21");
    }

    @Test
    void shouldPreferTheCpuToTheCommit() {
        add("", "a", manifest -> manifest.withObjectProperty("host").put("cpuModel", "Intel(R) Xeon(R) CPU @ 2GHz"));
        add("", "b", manifest -> {});
        add("", "c", manifest -> manifest.withObjectProperty("build").put("gitCommit", "fedcba9876543210"));

        assertThat(names()).extracting(RunName::run).containsExactly("Intel Xeon", "A 0123456", "A fedcba9");
    }

    @Test
    void shouldUseShortPathsIfNothingElseDiffers() {
        add("", "a/run", manifest -> {});
        add("", "b/run", manifest -> manifest.put("startedAt", "2026-01-02T04:00:00Z"));

        assertThat(names()).extracting(RunName::run).containsExactly("a/run", "b/run");
    }

    @Test
    void shouldUseTheStartTimeInsteadOfLongPaths() {
        add("", "20260102T030405Z-test", manifest -> {});
        add("", "20260102T040000Z-test", manifest -> manifest.put("startedAt", "2026-01-02T04:00:00Z"));

        assertThat(names()).extracting(RunName::run).containsExactly("03:04", "04:00");
    }
}
