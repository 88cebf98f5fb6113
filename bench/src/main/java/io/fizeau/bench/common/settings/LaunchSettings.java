package io.fizeau.bench.common.settings;

import java.io.PrintStream;
import java.net.URISyntaxException;
import java.net.URL;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.CodeSource;
import java.util.List;

/**
 * What the launcher tells this process by system properties; the only place that reads them. Each has a fallback for whoever starts
 * the class without the launcher. Immutable.
 *
 * @param home the root of the working tree: run folders and caches are kept below it.
 * @param terminal where text for a person goes.
 * @param commandLine what the user gave this process.
 */
public record LaunchSettings(Path home, Terminal terminal, List<String> commandLine) {
    private static final int DEFAULT_COLUMNS = 120;

    /** {@return the settings of this process, which was given these arguments} */
    public static LaunchSettings fromSystem(final String... arguments) {
        final String home = System.getProperty("fizeau.home");
        final Path root =
                (home == null ? homeOfJar() : Path.of(home)).toAbsolutePath().normalize();
        return new LaunchSettings(
                root,
                new Terminal(
                        System.out,
                        Boolean.getBoolean("fizeau.terminal"),
                        Integer.getInteger("fizeau.columns", DEFAULT_COLUMNS)),
                List.of(arguments));
    }

    /**
     * Where run folders go unless the user says otherwise.
     *
     * @return a directory that may not exist yet.
     */
    public Path runs() {
        return home.resolve("results/runs");
    }

    /**
     * Where what can be made again is kept.
     *
     * @return a directory that may not exist yet.
     */
    public Path cache() {
        return home.resolve(".fizeau");
    }

    /** The jar is in bench/target of the working tree; anything else, such as a copied jar, works in the current directory. */
    private static Path homeOfJar() {
        final Path root = placeOf(LaunchSettings.class).resolve("../../..").normalize();
        return Files.exists(root.resolve("bench/pom.xml")) ? root : Path.of("");
    }

    /** {@return the jar that a class came from, or its folder of classes; an empty path if its class loader names no file} */
    public static Path placeOf(final Class<?> type) {
        final CodeSource source = type.getProtectionDomain().getCodeSource();
        final URL location = source == null ? null : source.getLocation();
        try {
            return location != null && location.getProtocol().equals("file") ? Path.of(location.toURI()) : Path.of("");
        } catch (final URISyntaxException e) {
            throw new IllegalStateException("the place of this program has no path", e);
        }
    }

    /**
     * Where text for a person goes.
     *
     * @param out the stream; flushes by itself, as {@link System#out} does.
     * @param isInteractive true if what was written can be written over; else every line stays.
     * @param columns how wide it is.
     */
    public record Terminal(PrintStream out, boolean isInteractive, int columns) {
        /**
         * Cuts a line that would wrap, where that matters.
         *
         * @param line without colours.
         * @return at most as wide as the terminal, if it is one.
         */
        public String fit(final String line) {
            return isInteractive && line.length() >= columns ? line.substring(0, Math.max(1, columns - 1)) : line;
        }

        /**
         * Says for how long something has been going on: in a terminal each time on the same line, elsewhere now and then.
         *
         * @param what is going on.
         * @param seconds for how long.
         * @param plainPeriodS in how many seconds it is said once where there is no terminal.
         */
        public void showSeconds(final String what, final long seconds, final int plainPeriodS) {
            if (isInteractive) {
                out.print('\r' + what + ", " + seconds + " s ");
            } else if (seconds % plainPeriodS == 0) {
                out.println(what + ", " + seconds + " s");
            }
            out.flush();
        }
    }

    /**
     * Who runs this, as far as a file may give it away. Immutable.
     *
     * @param name the user's name, or empty.
     * @param home the user's home directory, or empty.
     */
    public record UserIdentity(String name, String home) {
        /**
         * From the properties of this JVM.
         *
         * @return the record.
         */
        public static UserIdentity read() {
            return new UserIdentity(property("user.name"), property("user.home"));
        }

        /** Of a user whom the system does not know, Java says "?". */
        private static String property(final String name) {
            final String value = System.getProperty(name, "");
            return value.equals("?") ? "" : value;
        }
    }
}
