package io.fizeau.transports.mutation;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.tools.Diagnostic;
import javax.tools.DiagnosticCollector;
import javax.tools.FileObject;
import javax.tools.ForwardingJavaFileManager;
import javax.tools.JavaFileManager;
import javax.tools.JavaFileObject;
import javax.tools.SimpleJavaFileObject;
import javax.tools.StandardJavaFileManager;
import javax.tools.StandardLocation;
import javax.tools.ToolProvider;
import org.jspecify.annotations.Nullable;

/**
 * A source file with one mutation, for mutation testing.
 *
 * @param className the class in the file.
 * @param original the text to replace, which must occur exactly once. Line wrapping is ignored.
 * @param replacement the mutated text.
 */
public record MutatedSource(String className, String original, String replacement) {
    /**
     * Compiles the mutant and returns a class loader for it.
     *
     * @param shouldReload selects the classes that are reloaded and therefore link against the mutant. All others come from
     *     the test's class loader.
     */
    public ClassLoader load(final Predicate<String> shouldReload) {
        final Path source =
                Path.of(System.getProperty("basedir", ""), "src/main/java", className.replace('.', '/') + ".java");
        return new MutantClassLoader(compile(className, mutate(read(source))), shouldReload);
    }

    private String mutate(final String source) {
        final Pattern snippet = Pattern.compile(
                Stream.of(original.split("\\s+", -1)).map(Pattern::quote).collect(Collectors.joining("\\s+")));
        if (snippet.matcher(source).results().count() != 1) {
            throw new AssertionError(className + " must contain exactly one occurrence of: " + original);
        }
        return snippet.matcher(source).replaceFirst(Matcher.quoteReplacement(replacement));
    }

    private static String read(final Path source) {
        try {
            return Files.readString(source);
        } catch (final IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static Map<String, byte[]> compile(final String className, final String source) {
        final DiagnosticCollector<JavaFileObject> diagnostics = new DiagnosticCollector<>();
        final var compiler = ToolProvider.getSystemJavaCompiler();
        final StandardJavaFileManager files = compiler.getStandardFileManager(diagnostics, null, null);
        final InMemoryFileManager outputs = new InMemoryFileManager(files);
        final JavaFileObject input =
                new SimpleJavaFileObject(
                        URI.create("string:///" + className.replace('.', '/') + ".java"), JavaFileObject.Kind.SOURCE) {
                    @Override
                    public CharSequence getCharContent(final boolean ignoresErrors) {
                        return source;
                    }
                };
        final List<String> options =
                List.of("-proc:none", "-nowarn", "-classpath", System.getProperty("java.class.path"));
        if (!compiler.getTask(null, outputs, diagnostics, options, null, List.of(input))
                .call()) {
            final List<String> errors = new ArrayList<>();
            for (final Diagnostic<?> diagnostic : diagnostics.getDiagnostics()) {
                errors.add(diagnostic.toString());
            }
            throw new AssertionError(className + " does not compile: " + errors);
        }
        final Map<String, byte[]> classes = new HashMap<>();
        outputs.written.forEach((name, bytes) -> classes.put(name, bytes.toByteArray()));
        return classes;
    }

    /** Keeps compiler output in memory. */
    private static final class InMemoryFileManager extends ForwardingJavaFileManager<JavaFileManager> {
        private final Map<String, ByteArrayOutputStream> written = new HashMap<>();

        InMemoryFileManager(final JavaFileManager files) {
            super(files);
        }

        @Override
        public JavaFileObject getJavaFileForOutput(
                final Location location,
                final String className,
                final JavaFileObject.Kind kindOfFile,
                final @Nullable FileObject sibling) {
            if (location != StandardLocation.CLASS_OUTPUT) {
                throw new AssertionError(location);
            }
            return new SimpleJavaFileObject(URI.create("mem:///" + className), kindOfFile) {
                @Override
                public OutputStream openOutputStream() {
                    return written.computeIfAbsent(className, name -> new ByteArrayOutputStream());
                }
            };
        }
    }

    /**
     * A child-first class loader for selected classes. Whole packages are reloaded to keep package-private access
     * working.
     */
    private static final class MutantClassLoader extends ClassLoader {
        private final Map<String, byte[]> mutatedClasses;

        private final Predicate<String> shouldReload;

        MutantClassLoader(final Map<String, byte[]> mutatedClasses, final Predicate<String> shouldReload) {
            super(MutatedSource.class.getClassLoader());
            this.mutatedClasses = mutatedClasses;
            this.shouldReload = shouldReload;
        }

        @Override
        protected Class<?> loadClass(final String name, final boolean resolves) throws ClassNotFoundException {
            if (!shouldReload.test(name)) {
                return super.loadClass(name, resolves);
            }
            synchronized (getClassLoadingLock(name)) {
                final Class<?> loaded = findLoadedClass(name);
                return loaded != null ? loaded : define(name);
            }
        }

        private Class<?> define(final String name) throws ClassNotFoundException {
            byte[] bytes = mutatedClasses.get(name);
            if (bytes == null) {
                try (InputStream original = getParent().getResourceAsStream(name.replace('.', '/') + ".class")) {
                    if (original == null) {
                        throw new ClassNotFoundException(name);
                    }
                    bytes = original.readAllBytes();
                } catch (final IOException e) {
                    throw new ClassNotFoundException(name, e);
                }
            }
            return defineClass(name, bytes, 0, bytes.length);
        }
    }
}
