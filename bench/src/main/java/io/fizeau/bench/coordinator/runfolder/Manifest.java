package io.fizeau.bench.coordinator.runfolder;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.SerializationFeature;
import io.fizeau.bench.common.settings.LaunchSettings.UserIdentity;
import io.fizeau.core.error.TransportException;
import io.fizeau.core.host.HostFiles;
import io.fizeau.core.host.HostManifest;
import io.fizeau.core.host.JvmManifest;
import io.fizeau.results.run.Stopping;
import io.fizeau.results.suite.Suite;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What {@code manifest.json} says: which machine and build, what was asked for, and what became of each fork. Without it no
 * number means anything. The record components are the file's field names; the reader is in {@code results}, and knows only the
 * file. Immutable.
 *
 * @param schema {@link #SCHEMA}.
 * @param label what the user calls this run.
 * @param complete false if the run was interrupted.
 * @param incompleteReason why, or empty.
 * @param startedAt when the run began, ISO 8601 in UTC.
 * @param endedAt when it ended, or when this state of it was written.
 * @param profile the profile's name.
 * @param topology {@code LOOPBACK}, or {@code NETWORK} if the server is on another host.
 * @param commandLine the arguments.
 * @param build what was run.
 * @param host the machine, see {@link io.fizeau.core.host.HostManifest}.
 * @param jvm the JVM of the forks, in the same form.
 * @param server the JVM of the server's process as it tells it itself, in the same form; or why that is not known.
 * @param impairment what was done to the network on purpose: {@code none}.
 * @param rounds how many, and the seed of their order.
 * @param transports what was measured, and what each promises.
 * @param leftOut what was not measured, and why.
 * @param probes name to value; a probe that could not run is absent.
 * @param probeNotes why a probe is absent.
 * @param forks every fork in the order run.
 * @param stopping how a sequential run chose its number of rounds; null if that was fixed.
 * @param sweep what a sweep looked for and found; absent in a run of rounds.
 * @param baseline the variant or value that the user selected as the baseline; empty for the first.
 * @param variants the compared variants; absent if the run compares the values of a suite's parameter.
 * @param order the planned values of each parameter that has several.
 * @param suites those that jars brought; the built-in ones are known to every reader.
 */
public record Manifest(
        String schema,
        String label,
        boolean complete,
        String incompleteReason,
        String startedAt,
        String endedAt,
        String profile,
        String topology,
        List<String> commandLine,
        BuildFacts build,
        Map<String, String> host,
        Map<String, String> jvm,
        Map<String, String> server,
        String impairment,
        Rounds rounds,
        List<TransportEntry> transports,
        List<LeftOut> leftOut,
        Map<String, Double> probes,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) Map<String, String> probeNotes,
        List<Fork> forks,
        @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable Stopping stopping,
        @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable Sweep sweep,
        String baseline,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) List<VariantEntry> variants,
        Map<String, List<String>> order,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) List<Suite> suites) {
    /** The version of the form; raised when a reader of the old one would go wrong. */
    public static final String SCHEMA = "fizeau.manifest/1";

    /**
     * A variant. The first six components are those of the experiment file; the others are as in the manifest itself.
     *
     * @param against the other build; empty for this one.
     */
    public record VariantEntry(
            String name,
            String transport,
            String against,
            List<String> plugins,
            String java,
            List<String> jvmArgs,
            BuildFacts build,
            Map<String, String> jvm,
            Map<String, String> server,
            List<TransportEntry> transports) {
        /** Returns a copy with the metadata of the client's and the server's JVM. */
        public VariantEntry withJvms(final Map<String, String> ofClient, final Map<String, String> ofServer) {
            return new VariantEntry(
                    name, transport, against, plugins, java, jvmArgs, build, ofClient, ofServer, transports);
        }
    }

    /**
     * How many rounds, and their order.
     *
     * @param planned how many were to be run.
     * @param finished how many were run to their end.
     * @param seed the order of rows within each round follows from it.
     */
    public record Rounds(int planned, int finished, long seed) {}

    /**
     * A transport that was measured.
     *
     * @param spec its spec string.
     * @param name its name.
     * @param guarantees the labels of what it promises.
     * @param maxMessageBytes the longest message it takes.
     * @param regime {@code spinning}, {@code blocking} or {@code library threads}: compared with its like only.
     * @param competes false for the noise floor of the harness.
     * @param datagrams whether it sends datagrams, which a host may drop.
     * @param available whether it can run here.
     * @param reason why not, or empty.
     * @param kit what the conformance kit says.
     * @param bare the spec of the same without layers and without security of its own; null where there is nothing to take off.
     */
    public record TransportEntry(
            String spec,
            String name,
            List<String> guarantees,
            int maxMessageBytes,
            String regime,
            boolean competes,
            boolean datagrams,
            boolean available,
            String reason,
            Kit kit,

            @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable
            String bare) {}

    /**
     * The conformance kit's verdict.
     *
     * @param verdict {@code PASSED}, {@code FAILED} or {@code NOT_RUN}.
     * @param passed how many tests passed.
     * @param failed how many failed.
     * @param skipped how many do not apply.
     * @param detail the first failure, or why it was not run; else empty.
     */
    public record Kit(String verdict, int passed, int failed, int skipped, String detail) {
        /**
         * Whether the transport keeps what it promises.
         *
         * @return true if all tests that apply passed.
         */
        @JsonIgnore
        public boolean isPassed() {
            return verdict.equals("PASSED");
        }

        /**
         * No verdict.
         *
         * @param why the reason.
         * @return a verdict {@code NOT_RUN}.
         */
        public static Kit notRun(final String why) {
            return new Kit("NOT_RUN", 0, 0, 0, why);
        }
    }

    /**
     * Something that could have been measured and was not.
     *
     * @param spec the transport.
     * @param reason why, in one line.
     */
    public record LeftOut(String spec, String reason) {}

    /**
     * One fork: one row of one round.
     *
     * @param index its place in the order run, from 0.
     * @param round its round, from 0.
     * @param orderInRound its place within the round, from 0.
     * @param file its results relative to the run folder, or empty if it has none.
     * @param benchmark the benchmark's full name.
     * @param params its parameters.
     * @param status {@code OK} or {@code FAILED}.
     * @param reason why it failed, or empty.
     * @param startedAt when it started.
     * @param endedAt when it ended.
     * @param notes whatever else a reader should know, such as where its threads were pinned.
     */
    public record Fork(
            int index,
            int round,
            int orderInRound,
            String file,
            String benchmark,
            Map<String, String> params,
            String status,
            String reason,
            String startedAt,
            String endedAt,
            Map<String, String> notes) {}

    /**
     * What a sweep looked for and found.
     *
     * @param slo limits to the response times, as the user wrote them; may be empty.
     * @param fromPerSecond the rate that it began with.
     * @param precision how narrow the brackets should become, as a share.
     * @param repeats how many forks decide about a rate.
     * @param edges one for each transport and size.
     */
    public record Sweep(List<String> slo, double fromPerSecond, double precision, int repeats, List<Edge> edges) {}

    /**
     * The highest sustainable rate of one transport.
     *
     * @param params the parameters of its forks, without the rate.
     * @param heldPerSecond the highest rate that held in all its forks; 0 if none did.
     * @param failedPerSecond the lowest that failed in all its forks, with none above it that held; absent if none did.
     * @param state {@code FOUND}, {@code DISPUTED} if forks disagreed, {@code NONE_HELD}, {@code NO_LIMIT} or {@code UNFINISHED}.
     * @param why what failed at the upper end, or empty.
     * @param generatorLimited whether the schedule lag of the load generator caused that failure.
     */
    public record Edge(
            Map<String, String> params,
            double heldPerSecond,
            @Nullable Double failedPerSecond,
            String state,
            String why,
            boolean generatorLimited) {}

    /**
     * The manifest of a server on another host: {@code fizeau serve} writes it there, the user brings it here, and a run keeps it as
     * {@code far/manifest.json}. Stateless.
     */
    public static final class FarManifest {
        /** The form of the file. */
        public static final String SCHEMA = "fizeau.far/1";

        private static final ObjectMapper JSON = new ObjectMapper().enable(SerializationFeature.INDENT_OUTPUT);

        private FarManifest() {}

        /**
         * Writes what is to be known of this host and this JVM.
         *
         * @param file where to.
         * @param transport the spec that is served.
         * @param build what serves it.
         * @throws TransportException if the file cannot be written; the message names it.
         */
        public static void write(final Path file, final String transport, final BuildFacts build) {
            final Map<String, Object> manifest = of(build);
            manifest.put("transport", transport);
            try {
                Files.writeString(file, JSON.writeValueAsString(manifest) + '\n');
            } catch (final IOException e) {
                throw TransportException.badRequest(
                        "--manifest " + file + " cannot be written: "
                                + e.getClass().getSimpleName() + ": " + e.getMessage(),
                        e);
            }
        }

        private static Map<String, Object> of(final BuildFacts build) {
            final Map<String, Object> manifest = new LinkedHashMap<>();
            manifest.put("schema", SCHEMA);
            manifest.put("startedAt", Instant.now().toString());
            manifest.put("build", build);
            manifest.put("host", HostManifest.read());
            manifest.put("jvm", JvmManifest.read());
            final UserIdentity user = UserIdentity.read();
            manifest.put("userName", user.name());
            manifest.put("userHome", user.home());
            return manifest;
        }

        /**
         * Prints the manifest of this host on one line.
         *
         * @param args what users call this host, and the address by which others reach it; an empty one for that of its name.
         *     Further arguments are aliases of this host.
         */
        public static void main(final String[] args) throws IOException {
            final Map<String, Object> manifest = of(BuildFacts.read(Path.of("")));
            final InetAddress address = args[1].isEmpty() ? InetAddress.getLocalHost() : InetAddress.getByName(args[1]);
            manifest.put("name", args[0]);
            manifest.put("aliases", String.join(" ", List.of(args).subList(1, args.length)));
            manifest.put("address", address.getHostAddress());
            manifest.put("network", HostManifest.interfaceOf(address));
            System.out.println(new ObjectMapper().writeValueAsString(manifest));
        }

        /** Returns the names and IP addresses of the host that a manifest describes. Some may be empty. */
        public static List<String> namesAndAddresses(final String text) {
            return Stream.of(hostName(text), fact(text, "/name"), fact(text, "/address"), fact(text, "/aliases"))
                    .flatMap(names -> Stream.of(HostFiles.isKnown(names) ? names.split(" ", -1) : new String[0]))
                    .map(name -> name.replaceAll("^.*@|%.*$", "")) // user@host, IPv6 zone ID
                    .toList();
        }

        /** Returns the account that wrote a manifest, with empty values if it is not recorded. */
        public static UserIdentity user(final String text) {
            return new UserIdentity(fact(text, "/userName"), fact(text, "/userHome"));
        }

        /** {@return a fact of a manifest on one line} */
        public static String fact(final String text, final String name) {
            try {
                return JSON.readTree(text).at(name).asText();
            } catch (final IOException e) {
                throw new IllegalArgumentException(text, e);
            }
        }

        /**
         * What the host of such a file is called.
         *
         * @param text of the file, as {@link #read} gives it.
         * @return its name; empty if it does not say.
         */
        public static String hostName(final String text) {
            return fact(text, "/host/hostName");
        }

        /**
         * Reads such a file, as it is.
         *
         * @param file where it is.
         * @return its text.
         * @throws TransportException if it is not there, or is no such manifest; the message names it.
         */
        public static String read(final Path file) {
            try {
                final String text = Files.readString(file);
                final JsonNode root = JSON.readTree(text);
                if (!root.path("schema").asText().equals(SCHEMA)) {
                    throw TransportException.badRequest(
                            "--server-manifest " + file + " is no manifest of a server: it has no schema \"" + SCHEMA
                                    + "\"; 'fizeau serve --manifest FILE' writes one");
                }
                return text;
            } catch (final IOException e) {
                throw TransportException.badRequest(
                        "--server-manifest " + file + " cannot be read: "
                                + String.valueOf(e.getMessage())
                                        .lines()
                                        .findFirst()
                                        .orElse(""),
                        e);
            }
        }
    }
}
