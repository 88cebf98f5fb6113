package io.fizeau.results.artifact;

import io.fizeau.results.RunFolderBuilder;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** A working tree in a temporary directory, with a plan, claims, pages and reference runs. */
final class FakeWorkingTree {
    private final Path root;

    FakeWorkingTree(final Path root) {
        this.root = root;
        write("fizeau", "");
        write("mvnw", "");
        write("notebooks/run.sh", "");
        claims("");
    }

    Path root() {
        return root;
    }

    FakeWorkingTree plan(final String runs) {
        return write(
                "results/reference/plan.json", "{\"schema\": \"fizeau.artifact-plan/1\", \"runs\": [" + runs + "]}");
    }

    FakeWorkingTree claims(final String claims) {
        return write("docs/claims.json", "{\"schema\": \"fizeau.claims/1\", \"claims\": [" + claims + "]}");
    }

    /** Writes a closed-loop reference run of two transports. The second has the given median in each round. */
    FakeWorkingTree reference(final String name, final double firstNs, final double... secondNs) {
        closed(root.resolve("results/reference").resolve(name), firstNs, secondNs);
        return this;
    }

    static void closed(final Path folder, final double firstNs, final double... secondNs) {
        final RunFolderBuilder run = new RunFolderBuilder(folder)
                .transport("tcp-nio", "spinning", "reliable")
                .transport("mine", "spinning", "reliable");
        for (int round = 0; round < secondNs.length; round++) {
            run.closed(round, "tcp-nio", firstNs).closed(round, "mine", secondNs[round]);
        }
        run.write();
    }

    FakeWorkingTree write(final String file, final String text) {
        try {
            final Path path = root.resolve(file);
            Files.createDirectories(path.getParent());
            Files.writeString(path, text);
            return this;
        } catch (final IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    String read(final String file) {
        try {
            return Files.readString(root.resolve(file));
        } catch (final IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
