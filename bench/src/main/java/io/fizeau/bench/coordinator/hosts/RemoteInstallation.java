package io.fizeau.bench.coordinator.hosts;

import io.fizeau.bench.coordinator.runfolder.BuildInfo;
import io.fizeau.core.error.TransportException;
import io.fizeau.results.document.ShellCommand;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/** The launcher and the jars, cached on remote hosts and verified by SHA-256 before each run. Thread-safe. */
final class RemoteInstallation {
    /** The benchmarks jar, relative to an installation. */
    static final String JAR = "lib/benchmarks.jar";

    private static final String FILES = "fizeau lib/benchmarks.jar lib/results.jar";

    /**
     * A script that evicts old versions and prints the directory for the version {@code $1}. It deletes only the files
     * that {@link #INSTALL_SCRIPT} creates.
     */
    private static final String LOCATE_SCRIPT = """
            set -e
            umask 077
            mkdir -p "${XDG_CACHE_HOME:-$HOME/.cache}/fizeau/hosts/$1/lib"
            cd "${XDG_CACHE_HOME:-$HOME/.cache}/fizeau/hosts"
            touch "$1"
            for old in $(find . -maxdepth 1 -type d -mtime +30 | grep -E '^[.]/[0-9a-f]{17,32}$'); do
                [ ! -h "$old/lib" ] || continue
                for file in $files; do rm -f "$old/$file"; done
                rmdir "$old/lib" "$old" 2>/dev/null || true
            done
            printf '%s' "$(pwd -P)/$1"
            """;

    /** A script that prints the checksums. It uses the system's tools, because a modified jar cannot verify itself. */
    private static final String CHECKSUM_SCRIPT = """
            cd "$1" && [ -x fizeau ] || exit 0
            for file in $files; do
                [ -f $file ] || exit 0
                sha256sum <$file || shasum -a 256 <$file || { echo 'install sha256sum or shasum' >&2; exit 1; }
            done
            """;

    /**
     * A script that installs the files. It renames each file into place, so that a concurrent run never reads a partial
     * file.
     */
    private static final String INSTALL_SCRIPT = """
            set -e
            staging=$(mktemp -d "$1/install-XXXXXX")
            trap 'rm -rf "$staging"' EXIT
            tar -xof - -C "$staging"
            for file in $files; do mv -f "$staging/$file" "$1/$file"; done
            """;

    private final Path stagingDirectory;
    private final List<String> checksums = new ArrayList<>();

    /**
     * Creates links to the files of the working tree or release {@code home} in {@code stagingDirectory}, which the
     * caller deletes.
     */
    RemoteInstallation(final Path home, final Path stagingDirectory) throws IOException {
        this.stagingDirectory = stagingDirectory;
        Files.createDirectories(stagingDirectory.resolve("lib"));
        final List<String> names = List.of(FILES.split(" "));
        final List<String> sources = Files.isDirectory(home.resolve("lib"))
                ? names
                : List.of("fizeau", "bench/target/benchmarks.jar", "results/target/results.jar");
        for (int i = 0; i < names.size(); i++) {
            final Path source = home.resolve(sources.get(i));
            Files.createSymbolicLink(stagingDirectory.resolve(names.get(i)), source);
            checksums.add(BuildInfo.sha256(source));
        }
    }

    /** Returns the path of the benchmarks jar in a working tree or release on this host. */
    static Path localJar(final Path home) {
        return home.resolve(Files.isDirectory(home.resolve("lib")) ? JAR : "bench/target/benchmarks.jar");
    }

    /**
     * Copies the files unless the host has identical ones, and returns their directory there.
     *
     * @throws TransportException if they cannot be copied, or still differ afterwards.
     */
    String install(final HostShell host) {
        final String version =
                checksums.stream().map(checksum -> checksum.substring(0, 10)).collect(Collectors.joining());
        final String home = host.query(script(LOCATE_SCRIPT, version));
        if (!home.matches("/[^\\\\\\p{Cc}]*")) {
            throw TransportException.badRequest(
                    "on " + host.name() + ": invalid cache directory; check XDG_CACHE_HOME");
        }
        if (!isIntact(host, home)) {
            host.send(stagingDirectory, script(INSTALL_SCRIPT, home));
            if (!isIntact(host, home)) {
                throw TransportException.badRequest("on " + host.name()
                        + ": SHA-256 mismatch after copying Fizeau; delete " + home + " and try again");
            }
        }
        return home;
    }

    private boolean isIntact(final HostShell host, final String home) {
        return host.query(script(CHECKSUM_SCRIPT, home))
                .lines()
                .map(line -> line.split(" ", 2)[0])
                .toList()
                .equals(checksums);
    }

    private static String script(final String body, final String argument) {
        return "files='" + FILES + "'; set -- " + ShellCommand.quoted(argument) + '\n' + body;
    }
}
