package io.fizeau.bench.coordinator.runfolder;

import io.fizeau.bench.common.host.HostManifest;
import io.fizeau.bench.common.settings.JvmManifest;
import io.fizeau.bench.common.settings.UserIdentity;
import io.fizeau.core.error.TransportException;
import io.fizeau.core.host.HostFiles;
import io.fizeau.core.host.UserFiles;
import io.fizeau.results.document.Json;
import io.fizeau.results.run.ManifestHost;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;

/**
 * The manifest of a remote server. {@code fizeau serve} writes it, the user copies it to the client, and the run stores
 * it as {@code remote/manifest.json}. Stateless.
 */
public final class RemoteManifest {
    /** The format version. */
    public static final String SCHEMA = "fizeau.remote/1";

    private RemoteManifest() {}

    /**
     * Writes the metadata of this host and JVM to a file.
     *
     * @param transport the spec of the served transport.
     * @throws TransportException if the file cannot be written.
     */
    public static void write(final Path file, final String transport, final BuildInfo build) {
        final Map<String, Object> manifest = describeThisHost(build);
        manifest.put("transport", transport);
        try {
            Files.writeString(file, Json.MAPPER.writerWithDefaultPrettyPrinter().writeValueAsString(manifest) + '\n');
        } catch (final IOException e) {
            throw TransportException.badRequest(
                    "--manifest " + file + " cannot be written: " + e.getClass().getSimpleName() + ": "
                            + e.getMessage(),
                    e);
        }
    }

    private static Map<String, Object> describeThisHost(final BuildInfo build) {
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
     * @param args the name by which the user refers to this host; the host's address, or an empty string for the local
     *     host's default address; and any aliases.
     */
    public static void main(final String[] args) throws IOException {
        final Map<String, Object> manifest = describeThisHost(BuildInfo.read(Path.of("")));
        final InetAddress address = args[1].isEmpty() ? InetAddress.getLocalHost() : InetAddress.getByName(args[1]);
        manifest.put("name", args[0]);
        manifest.put("aliases", String.join(" ", List.of(args).subList(1, args.length)));
        manifest.put("address", address.getHostAddress());
        manifest.put("bootId", HostFiles.ofThisHost().readText("/proc/sys/kernel/random/boot_id"));
        manifest.put("network", HostManifest.describeInterface(address));
        System.out.println(Json.MAPPER.writeValueAsString(manifest));
    }

    /** Returns the names and IP addresses of the host that a manifest describes. Some may be empty. */
    public static List<String> namesAndAddresses(final String text) {
        return Stream.of(hostName(text), valueAt(text, "/name"), valueAt(text, "/address"), valueAt(text, "/aliases"))
                .flatMap(names -> Stream.of(HostFiles.isAvailable(names) ? names.split(" ", -1) : new String[0]))
                .map(name -> name.replaceAll("^.*@|%.*$", "")) // user@host, IPv6 zone ID
                .toList();
    }

    /** Returns the account that wrote a manifest, with empty values if it is not recorded. */
    public static UserIdentity user(final String text) {
        return new UserIdentity(valueAt(text, "/userName"), valueAt(text, "/userHome"));
    }

    /** Returns the fields that identify the JDK of a manifest, as {@link JvmManifest} names them. */
    public static Map<String, String> jdk(final String text) {
        return Map.of("javaVersion", valueAt(text, "/jvm/javaVersion"), "vmName", valueAt(text, "/jvm/vmName"));
    }

    /** Returns the value at a JSON pointer in a manifest; empty if it is absent. */
    public static String valueAt(final String text, final String pointer) {
        return Json.MAPPER.readTree(text).at(pointer).asString("");
    }

    /**
     * Returns the host name in a manifest; empty if it is absent.
     *
     * @param text the manifest, as returned by {@link #read}.
     */
    public static String hostName(final String text) {
        return valueAt(text, "/host/hostName");
    }

    /**
     * Reads a manifest file and returns its text unchanged.
     *
     * @throws TransportException if the file cannot be read or has the wrong schema.
     */
    public static String read(final Path file) {
        try {
            final String text = new String(UserFiles.read(file), StandardCharsets.UTF_8);
            final JsonNode root = Json.MAPPER.readTree(text);
            if (!root.path("schema").asString("").equals(SCHEMA)) {
                throw TransportException.badRequest(
                        "--server-manifest " + file + " is not a server manifest: it has no schema \"" + SCHEMA
                                + "\"; 'fizeau serve --manifest FILE' writes one");
            }
            return text;
        } catch (final IOException | JacksonException e) {
            throw TransportException.badRequest(
                    "--server-manifest " + file + " cannot be read: "
                            + String.valueOf(e.getMessage()).lines().findFirst().orElse(""),
                    e);
        }
    }

    /** Returns the entries of the run manifest for the manifests of the hosts, in the order of {@code --hosts}. */
    static List<ManifestHost> entries(final List<String> manifests) {
        final List<ManifestHost> entries = new ArrayList<>();
        final Set<String> bootIds = new HashSet<>();
        for (final String manifest : manifests) {
            final String bootId = valueAt(manifest, "/bootId");
            entries.add(new ManifestHost(
                    role(entries.size()),
                    valueAt(manifest, "/name"),
                    valueAt(manifest, "/address"),
                    description(manifest),
                    !bootId.isEmpty() && HostFiles.isAvailable(bootId) && !bootIds.add(bootId)));
        }
        return entries;
    }

    /** Returns the role of a host, given its position in {@code --hosts}. */
    public static String role(final int index) {
        return switch (index) {
            case 0 -> "client";
            case 1 -> "server";
            default -> "server" + index;
        };
    }

    /** Returns a host's NIC, CPU and JDK. */
    public static String description(final String manifest) {
        return valueAt(manifest, "/network").split(";", 2)[0] + ", "
                + valueAt(manifest, "/host/cpuModel") + ", JDK "
                + valueAt(manifest, "/jvm/javaVersion");
    }
}
