package io.fizeau.bench.common.settings;

import com.sun.management.HotSpotDiagnosticMXBean;
import io.fizeau.core.host.HostFiles;
import io.fizeau.core.registry.PluginLoader;
import io.fizeau.results.run.ForkSide;
import io.fizeau.results.run.Note;
import io.fizeau.results.run.Notes;
import io.fizeau.results.run.SideNote;
import io.fizeau.transports.link.JvmCommand;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.FileVisitOption;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import java.util.zip.CRC32C;

/**
 * The notes (key-value metadata of a fork) in which a client or server describes its own JVM and build. Equal values on
 * both sides show that a variant was applied to both. Thread-safe.
 */
public final class JvmNotes {
    private static final int BUFFER_BYTES = 1 << 20;

    /** Read once, because a server also returns its notes between iterations. */
    private static final Map<SideNote, String> NOTES = read();

    private JvmNotes() {}

    /** Returns the notes of this process in a new, mutable map. */
    public static Map<Note, String> of(final ForkSide side) {
        final Map<Note, String> notes = new LinkedHashMap<>();
        NOTES.forEach((note, value) -> notes.put(note.of(side), value));
        return notes;
    }

    /** Returns the version, the collector and the heap size of this JVM. */
    public static String jvm() {
        final String collector = JvmManifest.COLLECTORS.stream()
                .filter(name -> flag("Use" + name + "GC").equals("true"))
                .findFirst()
                .orElse("");
        // Runtime.maxMemory() excludes a survivor space, so it differs from -Xmx.
        final String maxHeap = flag("MaxHeapSize");
        final long heapBytes = maxHeap.isEmpty() ? Runtime.getRuntime().maxMemory() : Long.parseLong(maxHeap);
        return JvmManifest.note(System.getProperty("java.version"), collector, heapBytes);
    }

    private static Map<SideNote, String> read() {
        final JvmCommand command = JvmCommand.current().portable();
        final Map<SideNote, String> notes = new LinkedHashMap<>();
        notes.put(Notes.JVM, jvm());
        notes.put(Notes.JVM_ARGS, String.join(" ", command.options()));
        final Path jar = LaunchSettings.codeLocation(JvmNotes.class);
        notes.put(Notes.BUILD, Files.isRegularFile(jar) ? checksum(List.of(jar)) : HostFiles.UNAVAILABLE + "not a jar");
        if (!command.plugins().isEmpty()) {
            notes.put(
                    Notes.PLUGINS,
                    checksum(PluginLoader.classPaths(command.plugins()).stream()
                            .flatMap(List::stream)
                            .toList()));
        }
        return notes;
    }

    /** Returns the value of a HotSpot flag; empty if this JVM does not have it. */
    private static String flag(final String name) {
        try {
            final HotSpotDiagnosticMXBean hotSpot = ManagementFactory.getPlatformMXBean(HotSpotDiagnosticMXBean.class);
            return hotSpot == null ? "" : hotSpot.getVMOption(name).getValue();
        } catch (final IllegalArgumentException e) {
            return "";
        }
    }

    /**
     * Returns a checksum of the files. Uses CRC-32C, because SHA-256 of the jar would delay each fork and each server
     * noticeably.
     */
    private static String checksum(final List<Path> roots) {
        final CRC32C crc = new CRC32C();
        final ByteBuffer buffer = ByteBuffer.allocateDirect(BUFFER_BYTES);
        try {
            for (final Path root : roots) {
                try (Stream<Path> files = Files.walk(root, FileVisitOption.FOLLOW_LINKS)) {
                    for (final Path file :
                            files.filter(Files::isRegularFile).sorted().toList()) {
                        update(crc, file, buffer);
                    }
                }
            }
        } catch (final IOException e) {
            return HostFiles.UNAVAILABLE + e;
        }
        return "crc32c:" + HexFormat.of().toHexDigits((int) crc.getValue());
    }

    private static void update(final CRC32C crc, final Path file, final ByteBuffer buffer) throws IOException {
        try (FileChannel channel = FileChannel.open(file)) {
            while (channel.read(buffer.clear()) >= 0) {
                crc.update(buffer.flip());
            }
        }
    }
}
