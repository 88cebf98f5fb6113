package io.fizeau.bench.coordinator.jar;

import io.fizeau.bench.agent.BenchmarkListMain;
import io.fizeau.bench.agent.ForkFile;
import io.fizeau.bench.common.settings.BenchmarkJvm;
import io.fizeau.bench.coordinator.source.TemporaryWorkspace;
import io.fizeau.core.error.TransportException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.zip.ZipFile;
import org.openjdk.jmh.runner.BenchmarkListEntry;

/**
 * The benchmarks of a variant, as its own JMH lists them. Immutable.
 *
 * @param entries one entry for each benchmark and declared mode, sorted by name.
 * @param withIterationFixture the names of the benchmarks that have a setup or a teardown for each iteration.
 */
record JarCatalog(
        JarVariant variant, String jmhVersion, List<BenchmarkListEntry> entries, Set<String> withIterationFixture) {
    private static final String BENCHMARK_LIST = "META-INF/BenchmarkList";

    /**
     * Starts a JVM that lists the benchmarks, and waits for it.
     *
     * @throws TransportException if the jar is no JMH jar, or the JVM does not start.
     */
    static JarCatalog read(final JarVariant variant, final AgentWorkspace workspace)
            throws IOException, InterruptedException {
        requireJmhJar(variant.jar());
        final Path directory = workspace.newDirectory();
        if (workspace.start(variant, BenchmarkListMain.class, directory).waitFor() != 0) {
            final String output = TemporaryWorkspace.lines(AgentWorkspace.log(directory)).stream()
                    .filter(line -> BenchmarkJvm.isDiagnosticLine(line) && !line.startsWith("\tat "))
                    .filter(line -> !line.startsWith("Caused by: "))
                    .limit(2)
                    .map(String::strip)
                    .collect(Collectors.joining(": "));
            throw TransportException.badRequest(
                    variant.jar() + " does not run; use the shaded jar, which contains JMH and all libraries: "
                            + output.replace("Exception in thread \"main\" ", ""));
        }
        final List<String> lines = Files.readAllLines(ForkFile.RESULT.in(directory));
        final List<BenchmarkListEntry> entries = new ArrayList<>();
        final Set<String> withIterationFixture = new HashSet<>();
        for (final String line : lines.subList(1, lines.size())) {
            final BenchmarkListEntry entry = new BenchmarkListEntry(line.substring(1));
            entries.add(entry);
            if (line.charAt(0) == BenchmarkListMain.HAS_FIXTURE) {
                withIterationFixture.add(entry.getUsername());
            }
        }
        entries.sort(Comparator.comparing(BenchmarkListEntry::getUsername));
        return new JarCatalog(variant, lines.get(0), List.copyOf(entries), Set.copyOf(withIterationFixture));
    }

    /** Throws a {@link TransportException} unless the file is a jar that lists JMH benchmarks. */
    static void requireJmhJar(final Path jar) {
        if (!Files.isRegularFile(jar)) {
            throw TransportException.badRequest(jar + " does not exist: build it first");
        }
        try (ZipFile zip = new ZipFile(jar.toFile())) {
            if (zip.getEntry(BENCHMARK_LIST) == null) {
                throw TransportException.badRequest(jar + " is not a JMH jar: it has no " + BENCHMARK_LIST
                        + ", which JMH's annotation processor writes");
            }
        } catch (final IOException e) {
            throw TransportException.badRequest(jar + " is not a jar: " + e.getMessage(), e);
        }
    }
}
