package io.fizeau.bench.coordinator.runfolder;

import io.fizeau.bench.common.settings.LaunchSettings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/** Keeps Fizeau's default directories out of a user's repository, whose licence checks would read them too. Stateless. */
public final class GitIgnore {
    private static final List<Path> OWN_DIRECTORIES = List.of(LaunchSettings.CACHE, LaunchSettings.RUNS);

    private GitIgnore() {}

    /** Creates a directory. If it is within a default directory in a git working tree, that gets its own {@code .gitignore}. */
    public static void createDirectories(final Path directory) throws IOException {
        Files.createDirectories(directory);
        final List<Path> ancestors = Stream.iterate(directory.toAbsolutePath(), Objects::nonNull, Path::getParent)
                .toList();
        final Optional<Path> file = ancestors.stream()
                .filter(ancestor -> OWN_DIRECTORIES.stream().anyMatch(ancestor::endsWith))
                .findFirst()
                .map(own -> own.resolve(".gitignore"));
        if (file.isPresent()
                && !Files.exists(file.get(), LinkOption.NOFOLLOW_LINKS)
                && ancestors.stream().anyMatch(ancestor -> Files.exists(ancestor.resolve(".git")))) {
            Files.writeString(file.get(), "# Created by Fizeau.\n*\n");
        }
    }
}
