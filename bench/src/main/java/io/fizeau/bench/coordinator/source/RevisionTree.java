package io.fizeau.bench.coordinator.source;

import io.fizeau.bench.coordinator.runfolder.GitCommand;
import io.fizeau.core.error.TransportException;
import io.fizeau.results.document.ShellCommand;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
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
    private static final String PATH_CHARACTER = "[^\\s:=,;\"'()]";
    private static final Pattern PATH = Pattern.compile(PATH_CHARACTER + '+');

    /** Returns the counterpart of the current directory, or the root if that is outside the working tree. */
    public Path workingDirectory() {
        final Path here = Revision.realPath(Path.of(""));
        return here.startsWith(workingTree) ? root.resolve(workingTree.relativize(here)) : root;
    }

    /** Replaces each absolute path in a JVM option or an environment variable by its counterpart in this tree, if that exists. */
    public String relocate(final String text) {
        return Pattern.compile(
                        '(' + Pattern.quote(workingTree.toString()) + "|(?<![^\\s:=,;\"'@])/)" + PATH_CHARACTER + '*')
                .matcher(text)
                .replaceAll(path -> Matcher.quoteReplacement(Optional.of(Revision.realPath(Path.of(path.group())))
                        .filter(file -> file.startsWith(workingTree))
                        .map(file -> root.resolve(workingTree.relativize(file)))
                        .filter(Files::exists)
                        .map(Path::toString)
                        .orElse(path.group())));
    }

    /** Returns whether the working tree has the same files as the revision, and no local changes. Blocks for git. */
    public boolean equalsWorkingTree() {
        return git("diff-tree", "--quiet", commit, "HEAD").isPresent()
                && git("status", "--porcelain", "--untracked-files=normal")
                        .filter(String::isEmpty)
                        .isPresent();
    }

    /** Adds to the reason of a fork's failure how to provide a file that only the working tree has, if there is one. Blocks for git. */
    public String explain(final String failure) {
        final Path here = Revision.realPath(Path.of(""));
        final Stream<Path> named = PATH.matcher(failure)
                .results()
                .map(MatchResult::group)
                .filter(word -> !word.startsWith("/") && new File(word).exists())
                .map(Path::of);
        final Stream<Path> untracked = git("ls-files", "-z", "--others", "--directory", "--no-empty-directory").stream()
                .flatMap(list -> Stream.of(list.split("\0", -1)))
                .filter(name -> !name.isEmpty() && !name.matches("(.*/)?(\\..*|results/(runs/)?)"))
                .map(name -> here.relativize(workingTree.resolve(name)));
        return Stream.concat(named, untracked)
                .filter(file -> !Files.exists(workingDirectory().resolve(file)))
                .findFirst()
                .map(file -> failure + "; " + linkAdvice(here, file))
                .orElse(failure);
    }

    private String linkAdvice(final Path here, final Path file) {
        Path missing = file;
        while (missing.getParent() != null && !Files.exists(workingDirectory().resolve(missing.getParent()))) {
            missing = missing.getParent();
        }
        return "the revision runs in its own tree, which lacks the untracked " + missing
                + ": if that is data, use --build-command "
                + ShellCommand.quoted(buildCommand + " && ln -s "
                        + ShellCommand.quoted(here.resolve(missing).normalize().toString()) + ' '
                        + ShellCommand.quoted(root.relativize(workingDirectory().resolve(missing))
                                .toString()));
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
