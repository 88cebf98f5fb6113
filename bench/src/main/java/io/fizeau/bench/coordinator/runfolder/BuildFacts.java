package io.fizeau.bench.coordinator.runfolder;

import io.fizeau.bench.common.settings.LaunchSettings;
import io.fizeau.core.host.HostFiles;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.DigestInputStream;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;

/**
 * Which build of the harness ran. Immutable.
 *
 * @param version its version.
 * @param gitCommit the commit its sources were at when the run started, or why that is not known.
 * @param gitDirty whether tracked files differed from that commit, or why that is not known.
 * @param jarSha256 the hash of the jar that ran, or why there is none.
 * @param dependencies library to version.
 */
public record BuildFacts(
        String version, String gitCommit, String gitDirty, String jarSha256, Map<String, String> dependencies) {
    private static final String PROPERTIES = "build.properties";
    private static final String VERSION = "version";

    /**
     * Finds them out. Runs {@code git} for at most some seconds, if there is one.
     *
     * @param home the root of the working tree.
     */
    public static BuildFacts read(final Path home) {
        final GitState git = GitState.read(home);
        return of(properties(), git.commit(), git.dirty(), hashOfJar());
    }

    /**
     * Those of another build.
     *
     * @param jar its {@code benchmarks.jar}.
     * @param gitCommit the commit that it was built from, or why that is not known.
     * @param gitDirty whether its sources differed from that commit, or why that is not known.
     * @throws IOException if it cannot be read.
     */
    public static BuildFacts ofJar(final Path jar, final String gitCommit, final String gitDirty) throws IOException {
        final Properties properties = new Properties();
        try (ZipFile zip = new ZipFile(jar.toFile())) {
            // Its package differs between versions.
            final ZipEntry entry = zip.stream()
                    .filter(each -> each.getName().matches("io/fizeau/bench/.*runfolder/" + PROPERTIES))
                    .findFirst()
                    .orElse(null);
            if (entry != null) {
                try (InputStream in = zip.getInputStream(entry)) {
                    properties.load(in);
                }
            }
        }
        return of(properties, gitCommit, gitDirty, sha256(jar));
    }

    private static BuildFacts of(
            final Properties properties, final String gitCommit, final String gitDirty, final String jarSha256) {
        final Map<String, String> dependencies = new TreeMap<>();
        properties.stringPropertyNames().forEach(name -> dependencies.put(name, properties.getProperty(name)));
        dependencies.remove(VERSION);
        return new BuildFacts(
                versionIn(properties), gitCommit, gitDirty, jarSha256, Collections.unmodifiableMap(dependencies));
    }

    /**
     * The version of this build.
     *
     * @return as in the pom.
     */
    public static String currentVersion() {
        return versionIn(properties());
    }

    /**
     * The version of a library that this build has.
     *
     * @param library its name, such as {@code agrona}.
     */
    public static String currentVersionOf(final String library) {
        return properties().getProperty(library, HostFiles.UNAVAILABLE + "not in " + PROPERTIES);
    }

    private static String versionIn(final Properties properties) {
        return properties.getProperty(VERSION, HostFiles.UNAVAILABLE + "not in " + PROPERTIES);
    }

    private static Properties properties() {
        final Properties properties = new Properties();
        try (InputStream in = BuildFacts.class.getResourceAsStream(PROPERTIES)) {
            if (in != null) {
                properties.load(in);
            }
        } catch (final IOException e) {
            throw new UncheckedIOException(e);
        }
        return properties;
    }

    /**
     * The jar that this class came from.
     *
     * @return its SHA-256 in hex, or why there is none.
     */
    public static String hashOfJar() {
        try {
            final Path jar = LaunchSettings.placeOf(BuildFacts.class);
            return Files.isRegularFile(jar)
                    ? sha256(jar)
                    : HostFiles.UNAVAILABLE + "run from a directory of classes, not from a jar";
        } catch (final IOException e) {
            return HostFiles.UNAVAILABLE + e.getMessage();
        }
    }

    /**
     * Hashes a file.
     *
     * @return its SHA-256 in hex.
     * @throws IOException if it cannot be read.
     */
    public static String sha256(final Path file) throws IOException {
        final MessageDigest digest = sha256();
        try (InputStream in = new DigestInputStream(Files.newInputStream(file), digest)) {
            in.transferTo(OutputStream.nullOutputStream());
        }
        return HexFormat.of().formatHex(digest.digest());
    }

    /** {@return a new SHA-256} */
    public static MessageDigest sha256() {
        try {
            return MessageDigest.getInstance("SHA-256");
        } catch (final NoSuchAlgorithmException e) {
            throw new IllegalStateException("every Java platform has SHA-256", e);
        }
    }

    /**
     * The commit of a working tree, and whether tracked files differ from it.
     *
     * @param commit the hash, or why it is not known.
     * @param dirty {@code true}, {@code false}, or why it is not known.
     */
    private record GitState(String commit, String dirty) {
        static GitState read(final Path home) {
            if (!Files.exists(home.resolve(".git"))) {
                return unknown("no git working tree");
            }
            try {
                final String commit = Git.ask(home, "rev-parse", "HEAD");
                final String changes = Git.ask(home, "status", "--porcelain", "--untracked-files=no");
                return new GitState(commit, Boolean.toString(!changes.isEmpty()));
            } catch (final IOException e) {
                return unknown(String.valueOf(e.getMessage()));
            } catch (final InterruptedException e) {
                Thread.currentThread().interrupt();
                return unknown("interrupted");
            }
        }

        private static GitState unknown(final String why) {
            return new GitState(HostFiles.UNAVAILABLE + why, HostFiles.UNAVAILABLE + why);
        }
    }

    /** Asks {@code git} itself, which alone knows all of its own forms of storage. Stateless. */
    public static final class Git {
        private static final long TIMEOUT_S = 20;

        private Git() {}

        /**
         * Runs one command that changes nothing.
         *
         * @param tree the working tree.
         * @param arguments the command and its arguments.
         * @return what it printed, without white space around it.
         * @throws IOException if there is no {@code git}, if it fails or takes too long.
         * @throws InterruptedException if the calling thread is interrupted.
         */
        public static String ask(final Path tree, final String... arguments) throws IOException, InterruptedException {
            final ProcessBuilder builder = new ProcessBuilder("git", "--no-optional-locks", "-C", tree.toString());
            builder.command().addAll(List.of(arguments));
            builder.redirectError(ProcessBuilder.Redirect.DISCARD);
            // Through a file, so that a git that hangs cannot hold this thread in a read.
            final Path output = Files.createTempFile("fizeau-git", ".txt");
            try {
                final Process process = builder.redirectOutput(output.toFile()).start();
                process.getOutputStream().close();
                if (!process.waitFor(TIMEOUT_S, TimeUnit.SECONDS)) {
                    process.destroyForcibly();
                    throw new IOException("git " + arguments[0] + " took longer than " + TIMEOUT_S + " s");
                }
                if (process.exitValue() != 0) {
                    throw new IOException("git " + arguments[0] + " failed with exit status " + process.exitValue());
                }
                return Files.readString(output, StandardCharsets.UTF_8).strip();
            } finally {
                Files.deleteIfExists(output);
            }
        }
    }
}
