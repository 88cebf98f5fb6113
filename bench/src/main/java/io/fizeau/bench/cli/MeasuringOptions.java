package io.fizeau.bench.cli;

import io.fizeau.bench.hosts.HostsRun;
import io.fizeau.bench.plan.BenchmarkCatalog;
import io.fizeau.bench.plan.RunPlanner;
import io.fizeau.bench.plan.RunRequest.ServerPlace;
import io.fizeau.bench.runfolder.Manifest.FarManifest;
import io.fizeau.bench.runfolder.Redaction;
import io.fizeau.bench.runner.JmhLock;
import io.fizeau.bench.runner.RunFacts;
import io.fizeau.bench.runner.RunLink;
import io.fizeau.bench.settings.LaunchSettings;
import io.fizeau.bench.settings.LaunchSettings.Terminal;
import io.fizeau.bench.settings.LaunchSettings.UserIdentity;
import io.fizeau.core.error.TransportException;
import io.fizeau.core.host.HostFiles;
import io.fizeau.core.registry.TransportSpec;
import io.fizeau.core.registry.Transports;
import io.fizeau.transports.link.Lifeline;
import io.fizeau.transports.link.LinkClient;
import io.fizeau.transports.link.LinkControl;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.LongConsumer;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** What whatever measures has to know beside the rows: where the server is, where the folder goes, and what is left out. Written by picocli. */
final class MeasuringOptions {
    private static final Pattern PERCENT = Pattern.compile("(\\d{1,3}(?:\\.\\d{1,3})?)%");
    private static final Pattern TIME = Pattern.compile("(\\d{1,9})(s|m|h)");

    @Option(
            names = "--server",
            defaultValue = "process",
            paramLabel = "WHERE",
            description = "process, thread, or host:port of a server started there with 'fizeau serve'; default:"
                    + " ${DEFAULT-VALUE}")
    private String server = "process";

    @Option(names = "--out", paramLabel = "DIR", description = "where run folders go; default: results/runs")
    private @Nullable Path out;

    @Option(
            names = "--skip-kit",
            description = "do not run the conformance kit on transports that it has no verdict on yet")
    private boolean skipKit;

    @Mixin
    final HostsOption hosts = new HostsOption();

    @Mixin
    final LockOption lock = new LockOption();

    @Option(
            names = "--redact",
            description =
                    "redact host names, addresses, user names, and the home and working directories in the run folder")
    private boolean isRedacting;

    @Mixin
    final TransportOptions transports = new TransportOptions();

    ServerPlace server() {
        return new ServerPlace(server, hosts.manifests());
    }

    /** {@return the exit status of the command on other hosts; empty if it is to run here} */
    Optional<Integer> elsewhere(final LaunchSettings settings, final List<String> specs) {
        return hosts.run(settings, transports, specs, out(settings.runs()));
    }

    /** Refuses hosts for what is on this one only. */
    void requireOneHost(final String why) {
        if (!hosts.hosts.isEmpty()) {
            throw TransportException.badRequest("--hosts does not go with " + why);
        }
    }

    /** Where run folders go. */
    Path out(final Path otherwise) {
        return out == null ? otherwise : out;
    }

    boolean skipsKit() {
        return skipKit;
    }

    /**
     * What to leave out.
     *
     * @param facts say what this host is called.
     * @param server where the server is.
     * @param far the manifest of a server on another host; empty if there is none.
     */
    Redaction redaction(final RunFacts facts, final ServerPlace server, final String far) {
        return isRedacting
                ? redaction(
                        List.of(
                                facts.host().getOrDefault("hostName", ""),
                                HostFiles.ofThisHost().text("/proc/sys/kernel/hostname")),
                        server,
                        far,
                        UserIdentity.read())
                : Redaction.NONE;
    }

    static Redaction redaction(
            final List<String> here, final ServerPlace server, final String far, final UserIdentity user) {
        final List<String> names = new ArrayList<>(here);
        names.addAll(server.hostNames());
        final List<UserIdentity> users = new ArrayList<>(List.of(user));
        final List<String> manifests = new ArrayList<>(server.hosts());
        if (!far.isEmpty()) {
            manifests.add(far);
        }
        for (final String manifest : manifests) {
            names.addAll(FarManifest.namesAndAddresses(manifest));
            users.add(FarManifest.user(manifest));
        }
        // Without its domain as well; a number has none.
        names.addAll(names.stream()
                .filter(name -> !name.matches("[0-9.]*") && name.indexOf(':') < 0)
                .map(name -> name.split("\\.", 2)[0])
                .toList());
        return Redaction.of(names.stream().filter(HostFiles::isKnown).toList(), users.toArray(UserIdentity[]::new));
    }

    /** On which hosts to measure. Written by picocli. */
    static final class HostsOption {
        @Option(
                names = "--hosts",
                split = ",",
                paramLabel = "HOST",
                description =
                        "the client's host and the server's, as ssh knows them, such as localhost,box2; HOST=ADDRESS"
                                + " names the network to measure")
        private List<String> hosts = new ArrayList<>();

        @Option(
                names = "--via",
                defaultValue = "ssh",
                paramLabel = "HOW",
                description =
                        "how commands get to the hosts: ssh, or srun within a job of Slurm; default: ${DEFAULT-VALUE}")
        private String via = "ssh";

        @Option(names = "--network", hidden = true)
        private @Nullable Path network;

        @Option(names = "--lifeline", hidden = true)
        private boolean isHeld;

        Optional<Integer> run(
                final LaunchSettings settings,
                final TransportOptions transports,
                final List<String> specs,
                final Path out) {
            if (isHeld) {
                Lifeline.hold();
            }
            if (hosts.isEmpty()) {
                return Optional.empty();
            }
            final List<TransportSpec> planned =
                    new RunPlanner(BenchmarkCatalog.installed(), transports.transports()).networkTransports(specs);
            return Optional.of(
                    HostsRun.run(hosts, isBySlurm(), settings, transports.classPaths(), planned, out.toAbsolutePath()));
        }

        /** {@return the exit status of the command on each of the hosts; empty if there are none} */
        Optional<Integer> onEach(final LaunchSettings settings) {
            return hosts.isEmpty() ? Optional.empty() : Optional.of(HostsRun.onEach(hosts, isBySlurm(), settings));
        }

        private boolean isBySlurm() {
            if (!List.of("ssh", "srun").contains(via)) {
                throw TransportException.badRequest("--via " + via + " is not allowed: it takes ssh or srun");
            }
            return via.equals("srun");
        }

        List<String> manifests() {
            return network == null ? List.of() : new LinkClient(network).hosts();
        }

        /** {@return what forks need to know of the network} */
        RunLink link() {
            return network == null
                    ? RunLink.NONE
                    : new RunLink.NoLink(List.of("-D" + LinkControl.PROPERTY + '=' + network));
        }
    }

    /** Whether to wait for another measurement on this machine, the same for every command that measures. Written by picocli. */
    static final class LockOption {
        private static final int PLAIN_PERIOD_S = 60;

        @Option(names = "--wait", description = "wait until no other measurement runs on this machine")
        private boolean isWaiting;

        /**
         * Does something while no other measurement runs on this machine.
         *
         * @param terminal is told for how long it has waited.
         * @param work what to do.
         * @param <T> what it gives.
         * @return what it gave.
         */
        <T> T holding(final Terminal terminal, final Supplier<T> work) {
            final LongConsumer onWaiting =
                    seconds -> terminal.showSeconds("waiting for another measurement to end", seconds, PLAIN_PERIOD_S);
            return JmhLock.holding(isWaiting ? onWaiting : null, work);
        }
    }

    /** The options of every command that names a transport. Written by picocli. */
    static final class TransportOptions {
        @Option(
                names = "--plugin",
                paramLabel = "PATH",
                description =
                        "a transport or layer of your own: its jar, the folder with its jars, or its built Maven project;"
                                + " may be given more than once")
        private List<Path> plugins = new ArrayList<>();

        @SuppressWarnings("unused") // an error may come before it is written: FizeauCommand looks at the arguments
        @Option(names = "--debug", description = "show where an error comes from")
        private boolean debug;

        @Option(names = "--plugin-paths", hidden = true, defaultValue = "")
        private String paths = "";

        Transports transports() {
            return paths.isEmpty() ? Plugins.install(plugins) : Plugins.install(paths);
        }

        /** As {@link io.fizeau.core.registry.PluginLoader#text} writes them. */
        String classPaths() {
            return Plugins.classPaths("--plugin", plugins);
        }
    }

    /** The share that a text such as {@code 3%} means, 0.03; the limits are in percent. */
    static double parseShare(final String option, final String text, final double least, final double most) {
        final Matcher matcher = PERCENT.matcher(text);
        if (matcher.matches()) {
            final double percent = Double.parseDouble(matcher.group(1));
            if (percent >= least && percent <= most) {
                return percent / 100;
            }
        }
        throw TransportException.badRequest(
                option + ' ' + text + " is not allowed: it takes " + least + "% to " + most + "%, such as 3%");
    }

    /** The duration that a text such as {@code 10m} means. */
    static Duration parseTime(final String option, final String text, final Duration longest) {
        final Matcher matcher = TIME.matcher(text);
        if (matcher.matches()) {
            final long number = Long.parseLong(matcher.group(1));
            final Duration duration = switch (matcher.group(2)) {
                case "s" -> Duration.ofSeconds(number);
                case "m" -> Duration.ofMinutes(number);
                default -> Duration.ofHours(number);
            };
            if (!duration.isZero() && duration.compareTo(longest) <= 0) {
                return duration;
            }
        }
        throw TransportException.badRequest(option + ' ' + text
                + " is not allowed: it takes a time such as 90s, 10m or 2h, up to " + longest.toHours() + "h");
    }
}
