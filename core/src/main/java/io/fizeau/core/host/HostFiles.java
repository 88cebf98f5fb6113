package io.fizeau.core.host;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A reader of {@code /proc} and {@code /sys}. A failed read yields a value that starts with {@link #UNAVAILABLE} and
 * states the cause, so that it cannot be mistaken for data. Immutable.
 */
public final class HostFiles {
    /** The prefix of a value that could not be read. */
    public static final String UNAVAILABLE = "unavailable: ";

    private final Path root;

    /**
     * Creates a reader that resolves absolute paths against a root directory.
     *
     * @param root {@code /}, or a test fixture.
     */
    public HostFiles(final Path root) {
        this.root = root;
    }

    /** Returns a reader of this host's file system. */
    public static HostFiles ofThisHost() {
        return HostPlatform.current().files();
    }

    /** Returns whether a value was read successfully, that is, does not start with {@link #UNAVAILABLE}. */
    public static boolean isAvailable(final String value) {
        return !value.startsWith(UNAVAILABLE);
    }

    /**
     * Reads a text file.
     *
     * @param path an absolute path, such as {@code /proc/version}.
     * @return the stripped content, or an {@link #UNAVAILABLE} value.
     */
    public String readText(final String path) {
        try {
            return new String(read(path), StandardCharsets.UTF_8)
                    .replace('\0', ' ')
                    .strip();
        } catch (final NoSuchFileException e) {
            return UNAVAILABLE + path + " does not exist";
        } catch (final AccessDeniedException e) {
            return UNAVAILABLE + path + " is not readable by this user";
        } catch (final IOException e) {
            return UNAVAILABLE + path + ": " + e.getMessage();
        }
    }

    /**
     * Reads a binary file.
     *
     * @param path an absolute path.
     * @return the content, or an empty array if the file cannot be read.
     */
    public byte[] readBytes(final String path) {
        try {
            return read(path);
        } catch (final IOException e) {
            return new byte[0];
        }
    }

    /**
     * Reads the selected value from a file of the form {@code always [madvise] never}.
     *
     * @param path an absolute path.
     * @return the text in brackets, the whole content if there are no brackets, or an {@link #UNAVAILABLE} value.
     */
    public String readSelectedValue(final String path) {
        final String text = readText(path);
        final int openBracketIndex = text.indexOf('[');
        final int closeBracketIndex = text.indexOf(']', openBracketIndex + 1);
        return isAvailable(text) && openBracketIndex >= 0 && closeBracketIndex > openBracketIndex
                ? text.substring(openBracketIndex + 1, closeBracketIndex)
                : text;
    }

    /**
     * Reads a field from a file of {@code name : value} lines.
     *
     * @param path an absolute path, such as {@code /proc/cpuinfo}.
     * @param name the field name.
     * @return the value on the first matching line, or an {@link #UNAVAILABLE} value.
     */
    public String readField(final String path, final String name) {
        final String text = readText(path);
        if (!isAvailable(text)) {
            return text;
        }
        final Matcher matcher = Pattern.compile("^" + Pattern.quote(name) + "\\s*:[ \\t]*(.*)$", Pattern.MULTILINE)
                .matcher(text);
        return matcher.find() ? matcher.group(1).strip() : UNAVAILABLE + path + " has no line '" + name + "'";
    }

    /** Returns whether the files are those of a container of Docker, Podman or Kubernetes. */
    public boolean isContainer() {
        return exists("/.dockerenv") || exists("/run/.containerenv") || exists("/run/secrets/kubernetes.io");
    }

    /** Returns whether the absolute path exists and is visible to this user. */
    public boolean exists(final String path) {
        return Files.exists(resolve(path));
    }

    /**
     * Lists a directory.
     *
     * @param path an absolute path.
     * @return the sorted entry names, or an empty list if the directory cannot be read.
     */
    public List<String> listNames(final String path) {
        try (Stream<Path> entries = Files.list(resolve(path))) {
            return entries.map(entry -> String.valueOf(entry.getFileName()))
                    .sorted()
                    .toList();
        } catch (final IOException e) {
            return List.of();
        }
    }

    private byte[] read(final String path) throws IOException {
        // Files.readAllBytes starts with a one-byte read if the reported size is 0, and files in /proc/sys return no
        // data after the first read.
        try (InputStream in = Files.newInputStream(resolve(path))) {
            final ByteArrayOutputStream bytes = new ByteArrayOutputStream();
            in.transferTo(bytes);
            return bytes.toByteArray();
        }
    }

    /** Returns the location of an absolute path, for callers that read the file themselves. */
    public Path resolve(final String path) {
        return root.resolve(path.substring(1));
    }
}
