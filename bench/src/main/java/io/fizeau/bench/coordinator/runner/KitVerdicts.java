package io.fizeau.bench.coordinator.runner;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.fizeau.bench.coordinator.progress.Progress;
import io.fizeau.bench.coordinator.runfolder.BuildFacts;
import io.fizeau.bench.coordinator.runfolder.Manifest;
import io.fizeau.bench.protocol.ForkFiles.AtomicFile;
import io.fizeau.core.error.TransportException;
import io.fizeau.core.host.HostFiles;
import io.fizeau.core.registry.ConfiguredTransport;
import io.fizeau.core.registry.PluginLoader;
import io.fizeau.core.registry.Transports;
import io.fizeau.core.tck.KitReport;
import io.fizeau.core.tck.KitRunner;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * What the conformance kit says of the transports of a run. The kit takes a while, so that a transport passed is remembered for as long as
 * neither the build, nor the plug-ins, nor the Java change. Used by one thread.
 *
 * @param cache remembers verdicts.
 * @param progress is told while the kit runs.
 * @param interruption ends a run of the kit early.
 * @param kit runs the kit.
 */
public record KitVerdicts(KitCache cache, Progress progress, Interruption interruption, Kit kit) {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final String BUILT_IN = "io.fizeau.transports.";

    /**
     * Creates it for the kit of this build.
     *
     * @param cache remembers verdicts.
     * @param progress is told while the kit runs.
     * @param interruption ends a run of the kit early.
     */
    public KitVerdicts(final KitCache cache, final Progress progress, final Interruption interruption) {
        this(cache, progress, interruption, KitVerdicts::run);
    }

    /**
     * The verdict on one transport, from memory or from a run of the kit.
     *
     * @return the verdict.
     */
    public Manifest.Kit of(final ConfiguredTransport transport) {
        final String spec = transport.spec().text();
        final Optional<Manifest.Kit> known = cache.find(spec);
        if (known.isPresent()) {
            return known.get();
        }
        if (interruption.isRequested()) {
            return Manifest.Kit.notRun("interrupted");
        }
        progress.onStep("conformance tests of " + spec + ", once per build");
        final Manifest.Kit verdict;
        final int[] ended = new int[1];
        try {
            verdict = interruption.interruptibly(() -> kit.run(
                    spec,
                    test -> progress.onDetail("conformance tests of " + spec + ": " + ++ended[0] + " tests, " + test)));
        } catch (final TransportException e) {
            return Manifest.Kit.notRun(String.valueOf(e.getMessage()));
        }
        if (interruption.isRequested()) {
            return Manifest.Kit.notRun("interrupted");
        }
        cache.keep(spec, verdict);
        progress.onNote(
                "conformance tests of " + spec + ": " + verdict.verdict() + ", " + verdict.passed() + " passed, "
                        + verdict.failed() + " failed, " + verdict.skipped() + " skipped"
                        + (verdict.detail().isEmpty() ? "" : ": " + verdict.detail()));
        return verdict;
    }

    /**
     * The verdict on one transport from memory.
     *
     * @return the verdict, or that the kit was not run because the user said so.
     */
    public Manifest.Kit known(final ConfiguredTransport transport) {
        return cache.find(transport.spec().text()).orElseGet(() -> Manifest.Kit.notRun("--skip-tck was given"));
    }

    /**
     * What a manifest says of a run of the kit.
     *
     * @param report what the kit found.
     * @return the verdict.
     */
    public static Manifest.Kit of(final KitReport report) {
        return JSON.convertValue(BuildStatement.verdict(report), Manifest.Kit.class);
    }

    private static Manifest.Kit run(final String spec, final Consumer<String> onTest) {
        final ClassLoader loader = Thread.currentThread().getContextClassLoader();
        final Consumer<KitReport.Outcome> progress = outcome -> onTest.accept(outcome.name());
        return of(
                isBuiltIn(spec)
                        ? KitRunner.runEssential(spec, loader, progress)
                        : KitRunner.run(spec, loader, progress));
    }

    /** Whether the build has put this transport and all of its layers through the whole kit. */
    static boolean isBuiltIn(final String spec) {
        return parts(Transports.installed(), spec).stream()
                .allMatch(part -> part.getClass().getPackageName().startsWith(BUILT_IN));
    }

    /** The transport and the layers that a spec names. */
    private static List<Object> parts(final Transports transports, final String spec) {
        final ConfiguredTransport resolved = transports.resolve(spec);
        final List<Object> parts = new ArrayList<>(List.of(resolved.transport()));
        resolved.spec().layers().forEach(layer -> parts.add(transports.layers().get(layer.name())));
        return parts;
    }

    /** What runs the conformance kit. */
    public interface Kit {
        /**
         * Runs it.
         *
         * @param onTest is given the name of each test that ends.
         * @return the verdict.
         * @throws TransportException if the kit cannot run.
         */
        Manifest.Kit run(String spec, Consumer<String> onTest);
    }

    /**
     * Transports that have passed the kit, by what that depends on: the jar, the plug-ins, the Java, the spec. One small file each; a file that
     * cannot be read or written only means that the kit runs again. A failure is not kept: the machine may have been overloaded.
     *
     * @param directory where the files are; made when the first is written.
     * @param transports what the build has, with its plug-ins.
     * @param jarSha256 the hash of the build's jar.
     */
    public record KitCache(Path directory, Transports transports, String jarSha256) {
        private static final ObjectMapper JSON = new ObjectMapper();
        private static final int NAME_BYTES = 12;

        /** Of this build. */
        public KitCache(final Path directory) {
            this(directory, Transports.installed(), BuildFacts.hashOfJar());
        }

        Optional<Manifest.Kit> find(final String spec) {
            final Path file = file(spec);
            if (!canRemember() || !Files.isReadable(file)) {
                return Optional.empty();
            }
            try {
                return Optional.of(JSON.readValue(Files.readString(file), Manifest.Kit.class))
                        .filter(Manifest.Kit::isPassed);
            } catch (final IOException e) {
                return Optional.empty();
            }
        }

        /**
         * Keeps the latest verdict if it is that the transport passed; else forgets an earlier one.
         *
         * @param spec the transport.
         * @param kit the verdict.
         */
        public void keep(final String spec, final Manifest.Kit kit) {
            if (!canRemember()) {
                return;
            }
            try {
                if (kit.isPassed()) {
                    Files.createDirectories(directory);
                    AtomicFile.write(file(spec), JSON.writeValueAsBytes(kit));
                } else {
                    Files.deleteIfExists(file(spec));
                }
            } catch (final IOException ignored) {
                // The kit will run again.
            }
        }

        /** Classes that do not come from a jar change without notice. */
        private boolean canRemember() {
            return HostFiles.isKnown(jarSha256);
        }

        private Path file(final String spec) {
            final MessageDigest digest = BuildFacts.sha256();
            digest.update((jarSha256 + ' ' + Runtime.version() + ' ' + spec).getBytes(StandardCharsets.UTF_8));
            // Only the plug-ins that the transport itself comes from.
            for (final Object part : parts(transports, spec)) {
                if (part.getClass().getClassLoader() instanceof PluginLoader plugin) {
                    digest.update(hash(plugin).getBytes(StandardCharsets.UTF_8));
                }
            }
            return directory.resolve(HexFormat.of().formatHex(digest.digest(), 0, NAME_BYTES) + ".json");
        }

        private static String hash(final PluginLoader plugin) {
            final StringBuilder hashes = new StringBuilder();
            for (final Path entry : plugin.classPath()) {
                try (Stream<Path> files = Files.walk(entry)) {
                    for (final Path file :
                            files.filter(Files::isRegularFile).sorted().toList()) {
                        hashes.append(' ').append(BuildFacts.sha256(file));
                    }
                } catch (final IOException e) {
                    throw TransportException.badRequest("a plug-in cannot be read: " + e.getMessage(), e);
                }
            }
            return hashes.toString();
        }
    }
}
