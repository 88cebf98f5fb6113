package io.fizeau.bench.coordinator.source;

import io.fizeau.bench.coordinator.runfolder.GitCommand;
import io.fizeau.core.error.TransportException;
import io.fizeau.results.document.ShellCommand;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The built tree in which the forks of a revision run, so that they use its native libraries, agents and settings files. It
 * shares no file with the working tree: an untracked file may be data, but also a product of the candidate's build. Immutable.
 *
 * @param root the real path of the built tree.
 * @param workingTree the real path of the user's working tree.
 * @param commit the hash of the revision.
 * @param buildCommand the shell command that has built it in its root.
 */
public record RevisionTree(Path root, Path workingTree, String commit, String buildCommand) {
    private static final Pattern PATH = Pattern.compile("[^\\s:=,;\"'()]+");
    private static final int MAX_PATH_LENGTH = 1024;

    /** Returns the counterpart of the current directory, or the root if that is outside the working tree. */
    public Path workingDirectory() {
        final Path here = Revision.realPath(Path.of(""));
        return here.startsWith(workingTree) ? root.resolve(workingTree.relativize(here)) : root;
    }

    /** Returns a path relative to a real directory, if it leads there. Links within that directory remain, because a revision may have others. */
    static Optional<Path> within(final Path directory, final Path path) {
        final Path absolute = path.toAbsolutePath();
        for (int count = 1; count <= absolute.getNameCount(); count++) {
            final Path prefix = absolute.getRoot().resolve(absolute.subpath(0, count));
            final Path real = Revision.realPath(prefix);
            if (real.startsWith(directory)) {
                final Path rest = count == absolute.getNameCount()
                        ? Path.of("")
                        : absolute.subpath(count, absolute.getNameCount());
                return Optional.of(real.resolve(rest).normalize())
                        .filter(file -> file.startsWith(directory))
                        .map(directory::relativize);
            }
        }
        return Optional.empty();
    }

    /** Replaces each absolute path in a JVM option, a parameter or an environment variable by its counterpart in this tree, if either exists. */
    public String relocate(final String text) {
        final StringBuilder result = new StringBuilder();
        final Matcher start = Pattern.compile(Pattern.quote(workingTree.toString()) + "|(?<![^\\s:=,;\"'@])/")
                .matcher(text);
        int copied = 0;
        for (int from = 0; start.find(from); from = Math.max(copied, start.end())) {
            // A separator may be part of a name, so the longest path that exists counts.
            for (int end = Math.min(text.length(), start.start() + MAX_PATH_LENGTH); end >= start.end(); end--) {
                final Optional<Path> own = end == text.length()
                                || !PATH.matcher(text.substring(end, end + 1)).matches()
                        ? counterpart(text.substring(start.start(), end))
                        : Optional.empty();
                if (own.isPresent()) {
                    result.append(text, copied, start.start()).append(own.get());
                    copied = end;
                    break;
                }
            }
        }
        return result.append(text.substring(copied)).toString();
    }

    private Optional<Path> counterpart(final String path) {
        try {
            // A tool may keep its cache in a hidden directory of the working tree.
            return within(workingTree, Path.of(path))
                    .filter(file -> Files.exists(root.resolve(file))
                            || (Files.exists(workingTree.resolve(file))
                                    && !file.toString().startsWith(".")))
                    .map(root::resolve);
        } catch (final InvalidPathException | UncheckedIOException e) {
            return Optional.empty();
        }
    }

    /**
     * Returns whether the working tree has the same files as the revision, and no local changes. Blocks for git.
     *
     * @param output the directory of the results, whose untracked files do not count.
     */
    public boolean equalsWorkingTree(final Path output) {
        final String results =
                within(workingTree, output).map(path -> path + "/").orElse("/");
        return git("diff-tree", "--quiet", "--ignore-submodules=none", commit, "HEAD")
                        .isPresent()
                && git("status", "--porcelain", "-z", "--untracked-files=all", "--ignore-submodules=none")
                        .filter(list -> Stream.of(list.split("\0", -1))
                                .allMatch(entry -> entry.isEmpty() || entry.startsWith("?? " + results)))
                        .isPresent();
    }

    /** Returns the tracked files in which the working tree differs from the revision, relative to its root. Blocks for git. */
    public List<String> changedFiles() {
        return git("diff", "--name-only", "-z", commit, "--").stream()
                .flatMap(list -> Stream.of(list.split("\0", -1)))
                .filter(name -> !name.isEmpty())
                .toList();
    }

    /** Adds to the reason of a fork's failure how to provide a file that only the working tree has, if there is one. Blocks for git. */
    public String explain(final String failure) {
        final Stream<Path> named = PATH.matcher(failure)
                .results()
                .map(MatchResult::group)
                .map(word -> word.replace(root.toString(), workingTree.toString()))
                .filter(word -> new File(word).exists())
                .flatMap(word -> within(workingTree, Path.of(word)).stream());
        final Stream<Path> untracked = git("ls-files", "-z", "--others", "--directory", "--no-empty-directory").stream()
                .flatMap(list -> Stream.of(list.split("\0", -1)))
                .filter(name -> !name.isEmpty() && !name.matches("(.*/)?(\\..*|results/(runs/)?)"))
                .map(Path::of);
        return Stream.concat(named, untracked)
                .filter(file -> !Files.exists(root.resolve(file)))
                .map(this::outermostMissing)
                .filter(file ->
                        git("ls-files", "--", file.toString()).orElse("").isEmpty())
                .findFirst()
                .map(file -> failure + "; " + linkAdvice(file))
                .orElse(failure);
    }

    private Path outermostMissing(final Path file) {
        final Path parent = file.getParent();
        return parent == null || Files.exists(root.resolve(parent)) ? file : outermostMissing(parent);
    }

    private String linkAdvice(final Path missing) {
        return "the baseline's checkout lacks the untracked path " + missing
                + ": if your build makes it, the baseline's must too; only if it is input data, link it with --build-command "
                + ShellCommand.quoted(buildCommand + " && ln -s "
                        + ShellCommand.quoted(workingTree.resolve(missing).toString()) + ' '
                        + ShellCommand.quoted(missing.toString()));
    }

    private Optional<String> git(final String... arguments) {
        try {
            return Optional.of(GitCommand.run(workingTree, arguments));
        } catch (final IOException e) {
            return Optional.empty();
        } catch (final InterruptedException e) {
            throw TransportException.interrupted(e);
        }
    }
}
