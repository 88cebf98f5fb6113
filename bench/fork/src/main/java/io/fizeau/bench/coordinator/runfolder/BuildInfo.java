package io.fizeau.bench.coordinator.runfolder;

import io.fizeau.bench.common.settings.LaunchSettings;
import io.fizeau.core.host.HostFiles;
import io.fizeau.results.run.BuildFields;
import io.fizeau.results.run.ProjectCommit;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.DigestInputStream;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Collections;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Properties;
import java.util.TreeMap;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;

/**
 * The identity of a build of the harness. Immutable.
 *
 * @param version the project version.
 * @param gitCommit the commit of the working tree when the run started, or the reason why it is unknown.
 * @param gitDirty whether tracked files differed from that commit, or the reason why that is unknown.
 * @param jarSha256 the hash of the jar, or the reason why there is none.
 * @param dependencies the version of each library.
 */
public record BuildInfo(
        String version, String gitCommit, String gitDirty, String jarSha256, Map<String, String> dependencies) {
    private static final String PROPERTIES_FILE = "build.properties";
    private static final String VERSION_KEY = "version";

    /**
     * Returns the identity of this build. Runs {@code git}, if installed, with a timeout.
     *
     * @param home the root of the working tree.
     */
    public static BuildInfo read(final Path home) {
        String reason = "no git working tree";
        try {
            if (Files.exists(home.resolve(".git"))) {
                final ProjectCommit git = GitState.read(home);
                return of(properties(), git.commit(), Boolean.toString(git.dirty()), currentJarSha256());
            }
        } catch (final IOException e) {
            reason = String.valueOf(e.getMessage());
        }
        return of(properties(), HostFiles.UNAVAILABLE + reason, HostFiles.UNAVAILABLE + reason, currentJarSha256());
    }

    /**
     * Returns the identity of another build.
     *
     * @param jar its {@code benchmarks.jar}.
     * @param gitCommit the commit that it was built from, or the reason why that is unknown.
     * @param gitDirty whether its sources differed from that commit, or the reason why that is unknown.
     * @throws IOException if the jar cannot be read.
     */
    public static BuildInfo ofJar(final Path jar, final String gitCommit, final String gitDirty) throws IOException {
        final Properties properties = new Properties();
        try (ZipFile zip = new ZipFile(jar.toFile())) {
            // The package of the properties file differs between versions.
            final ZipEntry entry = zip.stream()
                    .filter(candidate -> candidate.getName().matches("io/fizeau/bench/.*runfolder/" + PROPERTIES_FILE))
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

    private static BuildInfo of(
            final Properties properties, final String gitCommit, final String gitDirty, final String jarSha256) {
        final Map<String, String> dependencies = new TreeMap<>();
        properties.stringPropertyNames().forEach(name -> dependencies.put(name, properties.getProperty(name)));
        dependencies.remove(VERSION_KEY);
        return new BuildInfo(
                versionIn(properties), gitCommit, gitDirty, jarSha256, Collections.unmodifiableMap(dependencies));
    }

    /** Returns the version of this build, as in the POM. */
    public static String currentVersion() {
        return versionIn(properties());
    }

    /**
     * Returns the version of a library in this build.
     *
     * @param library its name, such as {@code agrona}.
     */
    public static String currentVersionOf(final String library) {
        return properties().getProperty(library, HostFiles.UNAVAILABLE + "not in " + PROPERTIES_FILE);
    }

    private static String versionIn(final Properties properties) {
        return properties.getProperty(VERSION_KEY, HostFiles.UNAVAILABLE + "not in " + PROPERTIES_FILE);
    }

    private static Properties properties() {
        final Properties properties = new Properties();
        try (InputStream in = BuildInfo.class.getResourceAsStream(PROPERTIES_FILE)) {
            if (in != null) {
                properties.load(in);
            }
        } catch (final IOException e) {
            throw new UncheckedIOException(e);
        }
        return properties;
    }

    /** Returns the SHA-256 in hex of the jar that contains this class, or the reason why there is none. */
    public static String currentJarSha256() {
        try {
            final Path jar = LaunchSettings.codeLocation(BuildInfo.class);
            return Files.isRegularFile(jar)
                    ? sha256(jar)
                    : HostFiles.UNAVAILABLE + "run from a directory of classes, not from a jar";
        } catch (final IOException e) {
            return HostFiles.UNAVAILABLE + e.getMessage();
        }
    }

    /**
     * Returns the SHA-256 of a file in hex.
     *
     * @throws IOException if the file cannot be read.
     */
    public static String sha256(final Path file) throws IOException {
        final MessageDigest digest = sha256();
        try (InputStream in = new DigestInputStream(Files.newInputStream(file), digest)) {
            in.transferTo(OutputStream.nullOutputStream());
        }
        return HexFormat.of().formatHex(digest.digest());
    }

    /** Returns a new SHA-256 digest. */
    public static MessageDigest sha256() {
        try {
            return MessageDigest.getInstance("SHA-256");
        } catch (final NoSuchAlgorithmException e) {
            throw new IllegalStateException("every Java platform has SHA-256", e);
        }
    }

    /** Returns the flat form that {@code results} uses. */
    public Map<String, String> fields() {
        final Map<String, String> fields = new LinkedHashMap<>();
        fields.put(VERSION_KEY, version);
        fields.put("gitCommit", gitCommit);
        fields.put("gitDirty", gitDirty);
        fields.put("jarSha256", jarSha256);
        dependencies.forEach((library, value) -> fields.put(BuildFields.DEPENDENCY_PREFIX + library, value));
        return Collections.unmodifiableMap(fields);
    }

    /** Returns a copy that states no library versions, for a variant that replaces some. */
    public BuildInfo withoutDependencies() {
        return new BuildInfo(version, gitCommit, gitDirty, jarSha256, Map.of());
    }
}
