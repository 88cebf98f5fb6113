package io.fizeau.bench.coordinator.runner;

import java.io.BufferedOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.ObjectInputStream;
import java.io.ObjectOutputStream;
import java.io.Serializable;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.openjdk.jmh.results.RunResult;
import org.openjdk.jmh.runner.Runner;
import org.openjdk.jmh.runner.RunnerException;
import org.openjdk.jmh.runner.options.Options;
import org.openjdk.jmh.runner.options.OptionsBuilder;
import org.openjdk.jmh.util.Utils;

/** The main class of a {@link ClientJvm}. It runs JMH without forking, once for each set of options on standard input. */
public final class ClientMain {
    /** The line of output that follows a block. */
    static final String END_OF_BLOCK = "# End of block";

    private ClientMain() {}

    /**
     * Runs blocks until the input ends.
     *
     * @param args the file that receives each block's serialised {@link RunResult}, or the reason for its failure.
     */
    public static void main(final String[] args) throws IOException, ClassNotFoundException {
        try (ObjectInputStream blocks = new ObjectInputStream(System.in)) {
            while (true) {
                final Serializable outcome = run((Options) blocks.readObject());
                try (ObjectOutputStream file =
                        new ObjectOutputStream(new BufferedOutputStream(Files.newOutputStream(Path.of(args[0]))))) {
                    file.writeObject(outcome);
                }
                System.out.println('\n' + END_OF_BLOCK);
            }
        } catch (final EOFException endOfRun) {
            System.exit(0);
        }
    }

    /** A block has the system properties that the runner would append to the command of a fork. */
    private static Serializable run(final Options options) {
        final List<String[]> properties = options.getJvmArgsAppend().get().stream()
                .filter(ClientMain::isProperty)
                .map(argument -> argument.substring("-D".length()).split("=", 2))
                .toList();
        properties.forEach(property -> System.setProperty(property[0], property[1]));
        try {
            // For any other path of the executable, JMH would start it to ask for its version.
            return new Runner(new OptionsBuilder()
                            .parent(options)
                            .forks(0)
                            .jvm(Utils.getCurrentJvm())
                            .build())
                    .runSingle();
        } catch (final RunnerException | RuntimeException e) {
            return FailureReason.of(e);
        } finally {
            properties.forEach(property -> System.clearProperty(property[0]));
        }
    }

    static boolean isProperty(final String jvmArgument) {
        return jvmArgument.startsWith("-D");
    }
}
