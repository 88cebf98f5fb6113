package io.fizeau.bench.coordinator.doctor;

import io.fizeau.bench.common.settings.BenchProperties;
import io.fizeau.bench.common.settings.BenchmarkJvm;
import io.fizeau.core.error.TransportException;
import io.fizeau.transports.link.Link;
import io.fizeau.transports.link.LinkKind;
import io.fizeau.transports.link.LinkSpeed;
import io.fizeau.transports.link.Links;
import io.fizeau.transports.link.namespace.Namespace;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * What a link reaches on this machine. A link that needs a namespace is measured by a JVM of its own in one, which takes half a second
 * more. Not instantiable.
 */
public final class LinkProbe {
    private static final Duration DURATION = Duration.ofMillis(900);
    private static final Duration LIMIT = Duration.ofSeconds(20);
    private static final String RESULT = "link-speed ";

    private LinkProbe() {}

    /**
     * Measures, for about a second.
     *
     * @param kind a link that is available.
     * @return what it reaches.
     * @throws TransportException if it does not work after all; the message has its reason.
     */
    public static LinkSpeed run(final LinkKind kind) {
        return kind.needsNamespace() ? inNamespace(kind) : measure(kind);
    }

    /**
     * What the JVM in the namespace does.
     *
     * @param args the name of the link's kind.
     */
    public static void main(final String[] args) {
        try {
            final LinkSpeed speed = measure(Links.named(args[0]));
            System.out.println(
                    RESULT + speed.packetsPerSecond() + ' ' + speed.roundTripNs() + ' ' + speed.loopbackRoundTripNs());
        } catch (final TransportException e) {
            System.out.println(e.getMessage());
            System.exit(1);
        }
    }

    private static LinkSpeed measure(final LinkKind kind) {
        try (Link link = kind.open()) {
            return LinkSpeed.measure(link, DURATION);
        }
    }

    private static LinkSpeed inNamespace(final LinkKind kind) {
        return LinkJvm.run(kind, LinkProbe.class, "speed", LIMIT).stream()
                .filter(line -> line.startsWith(RESULT))
                .map(LinkProbe::parse)
                .findFirst()
                .orElseThrow(() -> new TransportException(
                        TransportException.NextStep.FAIL_RUN, "link=" + kind.name() + " told no speed"));
    }

    private static LinkSpeed parse(final String line) {
        final String[] figures = line.substring(RESULT.length()).split(" ", -1);
        return new LinkSpeed(Long.parseLong(figures[0]), Long.parseLong(figures[1]), Long.parseLong(figures[2]));
    }

    /** A JVM that has a link to itself, in a network namespace of its own where the link needs one. Stateless. */
    public static final class LinkJvm {
        private LinkJvm() {}

        /**
         * Runs a main class, whose first argument is the name of the link, and waits for its end.
         *
         * @param main the main class; it ends with another status than 0 if it has no answer, and says why in the last line that is not indented.
         * @param question its second argument.
         * @param limit after this time it is ended.
         * @return the lines that it printed.
         * @throws TransportException if it has no answer; the message has its reason.
         */
        public static List<String> run(
                final LinkKind kind, final Class<?> main, final String question, final Duration limit) {
            final BenchProperties properties = BenchProperties.read();
            final List<String> command = new ArrayList<>();
            command.add(properties.javaHome().resolve("bin").resolve("java").toString());
            command.addAll(BenchmarkJvm.flags());
            command.addAll(List.of("-cp", properties.classPath(), main.getName(), kind.name(), question));
            final ProcessBuilder builder = new ProcessBuilder(command).redirectErrorStream(true);
            final String what = "link=" + kind.name() + ' ' + question;
            try {
                final Process process = kind.needsNamespace() ? Namespace.start(builder) : builder.start();
                try {
                    return lines(process, what, limit);
                } finally {
                    process.destroyForcibly();
                }
            } catch (final IOException e) {
                throw failed(what + ": " + e.getMessage(), e);
            } catch (final InterruptedException e) {
                Thread.currentThread().interrupt();
                throw failed(what + ": interrupted", e);
            }
        }

        private static List<String> lines(final Process process, final String what, final Duration limit)
                throws IOException, InterruptedException {
            // Ends the reading below as well.
            CompletableFuture.delayedExecutor(limit.toMillis(), TimeUnit.MILLISECONDS)
                    .execute(process::destroyForcibly);
            final String said = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            final List<String> lines =
                    said.lines().filter(BenchmarkJvm::saysSomething).toList();
            if (process.waitFor() != 0) {
                throw failed(
                        what + ": "
                                + lines.stream()
                                        // Not the places of a stack trace.
                                        .filter(line -> !line.isBlank() && !Character.isWhitespace(line.charAt(0)))
                                        .reduce("no answer within " + limit.toSeconds() + " s", (first, last) -> last),
                        null);
            }
            return lines;
        }

        private static TransportException failed(final String message, final @Nullable Exception cause) {
            return new TransportException(TransportException.NextStep.FAIL_RUN, message, cause);
        }
    }
}
