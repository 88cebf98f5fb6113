package io.fizeau.bench.coordinator.jar;

import io.fizeau.bench.coordinator.experiment.ClassPath;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileVisitOption;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.jar.Attributes;
import java.util.jar.JarFile;
import java.util.jar.Manifest;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import java.util.zip.CRC32C;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;

/** The checksums of a class path's files without its build metadata, and which of its classes could read class files. Not thread-safe. */
final class ClassPathContent {
    private static final String COMPILER_HINTS = "META-INF/CompilerHints";
    private static final String MAVEN_DIRECTORY = "META-INF/maven";
    private static final Pattern CLASS_FILE = Pattern.compile("^META-INF/versions/\\d+/|\\.class$");

    /** The entries of a {@code Class-Path} are compared by their content. */
    private static final Pattern METADATA_ATTRIBUTE = Pattern.compile(
            "(?i)(Manifest|Archiver|Ant)-Version|(Created|Built)-By|Build-(Jdk(-Spec)?|Date|Time(stamp)?|Revision)"
                    + "|Bnd-LastModified|Tool|Implementation-Build|SCM-Revision|Main-Class|Class-Path");

    /** Licence texts, and the sources that JMH's annotation processor leaves beside their classes. */
    private static final Pattern BY_PRODUCT =
            Pattern.compile("META-INF/(LICENSE|NOTICE|DEPENDENCIES)[^/]*|(.*/)?jmh_generated/[^/]*\\.java");

    private static final Pattern JMH_CLASS =
            Pattern.compile("org\\.openjdk\\.jmh\\.(annotations|infra|profile|results|runner|util)\\.");
    private static final Pattern CLASS_FILE_NAME = Pattern.compile("\\.class(?![A-Za-z.])");

    /** The checksums by binary name. A name can occur in several jars, whose order matters. */
    final Map<String, List<Long>> classes = new HashMap<>();

    /** The same for all other files, by path. */
    final Map<String, List<Long>> resources = new HashMap<>();

    /** The same for Maven's descriptions of the artifacts, without their timestamps. */
    final Map<String, List<Long>> mavenMetadata = new HashMap<>();

    /** The classes that name such a file, for example to find a version. */
    final Set<String> mavenMetadataReaders = new HashSet<>();

    /** JMH's compile commands, whose order varies between builds. */
    final Set<String> compilerHints = new HashSet<>();

    /** The string literals of each class, except for JMH's. */
    final Map<String, List<String>> strings = new HashMap<>();

    /** The classes that can find the class path's own files, and so read or run any of them. */
    final Set<String> classPathReaders = new HashSet<>();

    /** The classes that ask a class loader for resources. */
    final Set<String> resourceReaders = new HashSet<>();

    /** The classes with a string that ends as the name of a class file does. */
    final Set<String> classFileNamers = new HashSet<>();

    /** Whether a resource has such a string. Written by the constructor. */
    boolean hasResourceThatNamesClassFile;

    /** Reads every file of the given jars and directories. */
    ClassPathContent(final List<Path> classPath) throws IOException {
        for (final Path root : classPath) {
            if (Files.isDirectory(root)) {
                addDirectory(root);
            } else {
                addJar(root);
            }
        }
    }

    /** Returns a text that is equal for two class paths only if their code finds the same classes and resources. */
    String fingerprint() {
        return List.of(
                        new TreeMap<>(classes),
                        new TreeMap<>(resources),
                        new TreeSet<>(compilerHints),
                        mavenMetadataReaders.isEmpty() ? Map.of() : new TreeMap<>(mavenMetadata))
                .toString();
    }

    /** Returns whether a benchmark's project, which shares the first two parts of its package name, can find files beside its jar. */
    boolean mayReadOtherFiles(final String benchmark) {
        final String[] parts = benchmark.split("[.]", -1);
        final String prefix = String.join(".", Arrays.copyOf(parts, Math.max(0, Math.min(2, parts.length - 2)))) + '.';
        return classPathReaders.stream().anyMatch(name -> name.startsWith(prefix));
    }

    /** Returns whether a path is that of a source file of one of the classes. */
    boolean hasClassOf(final String source) {
        final String name =
                '.' + source.replaceFirst("\\.(java|kt|scala|groovy)$", "").replace('/', '.');
        return IntStream.range(0, name.length())
                .anyMatch(i -> name.charAt(i) == '.' && classes.containsKey(name.substring(i + 1)));
    }

    static boolean namesClassFile(final String text) {
        return text.contains(".class") && CLASS_FILE_NAME.matcher(text).find();
    }

    private void addDirectory(final Path root) throws IOException {
        try (Stream<Path> files = Files.walk(root, FileVisitOption.FOLLOW_LINKS)) {
            for (final Path file : files.filter(Files::isRegularFile).sorted().toList()) {
                add(root.relativize(file).toString(), Files.readAllBytes(file));
            }
        }
    }

    private void addJar(final Path file) throws IOException {
        try (ZipFile jar = new ZipFile(file.toFile())) {
            for (final ZipEntry entry : Collections.list(jar.entries())) {
                if (!entry.isDirectory()) {
                    try (InputStream in = jar.getInputStream(entry)) {
                        add(entry.getName(), in.readAllBytes());
                    }
                }
            }
        }
    }

    private void add(final String path, final byte[] bytes) throws IOException {
        final String text = new String(bytes, StandardCharsets.ISO_8859_1);
        if (isClassAtItsOwnPath(path, text)) {
            addClass(path, text, bytes);
        } else if (path.equals(COMPILER_HINTS)) {
            compilerHints.addAll(
                    new String(bytes, StandardCharsets.UTF_8).lines().toList());
        } else if (path.equals(JarFile.MANIFEST_NAME)) {
            addManifest(new Manifest(new ByteArrayInputStream(bytes)));
        } else if (path.startsWith(MAVEN_DIRECTORY)) {
            addChecksum(mavenMetadata, path, text.replaceAll("(?m)^#.*\\R", ""));
        } else if (!path.equals(ClassPath.BENCHMARK_LIST)
                && !BY_PRODUCT.matcher(path).matches()) {
            addChecksum(resources, path, text);
            hasResourceThatNamesClassFile |= !path.startsWith("META-INF/") && namesClassFile(text);
        }
    }

    /** The class log would have another name for a class under a prefix such as {@code BOOT-INF/classes}, so that is a resource. */
    private static boolean isClassAtItsOwnPath(final String path, final String content) {
        final String name = CLASS_FILE.matcher(path).replaceAll("");
        // In the constant pool, the length precedes a name.
        return path.endsWith(".class")
                && !name.equals("module-info")
                && content.contains((char) (name.length() & 0xff) + name);
    }

    /** Strings and the names of called methods appear literally in the constant pool. */
    private void addClass(final String path, final String content, final byte[] bytes) {
        final String name = CLASS_FILE.matcher(path).replaceAll("").replace('/', '.');
        addChecksum(classes, name, path + content);
        if (JMH_CLASS.matcher(name).lookingAt()) {
            return; // JMH reads the class path only to start its forks
        }
        strings.computeIfAbsent(name, any -> new ArrayList<>()).addAll(ConstantPool.strings(bytes));
        if (content.contains("java.class.path") || content.contains("getCodeSource")) {
            classPathReaders.add(name);
        }
        if (content.contains("getResource") || content.contains("getSystemResource")) {
            resourceReaders.add(name);
        }
        if (content.contains(MAVEN_DIRECTORY) || content.contains("pom.properties")) {
            mavenMetadataReaders.add(name);
        }
        if (namesClassFile(content)) {
            classFileNamers.add(name);
        }
    }

    private void addManifest(final Manifest manifest) {
        final Map<String, Object> attributes = new TreeMap<>();
        addAttributes("", manifest.getMainAttributes(), attributes);
        manifest.getEntries().forEach((section, values) -> addAttributes(section, values, attributes));
        if (!attributes.isEmpty()) {
            addChecksum(resources, JarFile.MANIFEST_NAME, attributes.toString());
        }
    }

    private static void addAttributes(final String section, final Attributes values, final Map<String, Object> kept) {
        values.forEach((name, value) -> {
            if (!METADATA_ATTRIBUTE.matcher(name.toString()).matches()) {
                kept.put(section + ':' + name, value);
            }
        });
    }

    private static void addChecksum(final Map<String, List<Long>> checksums, final String name, final String content) {
        final CRC32C crc = new CRC32C();
        crc.update(content.getBytes(StandardCharsets.UTF_8));
        checksums
                .computeIfAbsent(name, any -> new ArrayList<>())
                .add((long) content.length() << Integer.SIZE | crc.getValue());
    }
}
