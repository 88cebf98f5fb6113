package io.fizeau.bench.agent;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Properties;

/** The files through which the coordinator and the agent communicate. Each fork has its own directory. */
public enum ForkFile {
    /** The input of {@link JmhMain}, as Java properties. */
    SETTINGS,
    /** The Unix domain socket of the {@link SliceChannel}. */
    SOCKET,
    /** The output of {@link BenchmarkListMain} or {@link BriefRunMain} as Java properties, or JMH's result in JSON. */
    RESULT,
    /** The output of {@link ProfileWindow}, as Java properties. */
    WINDOW,

    /** The output of {@link WarmUpMonitor}, as Java properties. */
    WARM_UP,
    /** The compile commands that JMH gives its forks, from {@link BenchmarkListMain}. */
    HINTS,
    /** Why the fork failed, in one line. */
    FAILURE;

    /** Returns the file in a fork's directory. */
    public Path in(final Path directory) {
        return directory.resolve(name().toLowerCase(Locale.ROOT));
    }

    /** Reads the file as Java properties. */
    public Properties read(final Path directory) throws IOException {
        final Properties properties = new Properties();
        try (InputStream in = Files.newInputStream(in(directory))) {
            properties.load(in);
        }
        return properties;
    }

    /** Writes the file as Java properties. */
    public void write(final Path directory, final Properties properties) throws IOException {
        try (OutputStream out = Files.newOutputStream(in(directory))) {
            properties.store(out, null);
        }
    }

    /** Stores a list under the keys that are a prefix and a number from 0. */
    public static void putList(final Properties properties, final String prefix, final List<String> values) {
        for (int i = 0; i < values.size(); i++) {
            properties.setProperty(prefix + i, values.get(i));
        }
    }

    /** Returns what {@link #putList} has stored; empty if it has not. */
    public static List<String> list(final Properties properties, final String prefix) {
        final List<String> values = new ArrayList<>();
        while (properties.containsKey(prefix + values.size())) {
            values.add(properties.getProperty(prefix + values.size()));
        }
        return values;
    }
}
