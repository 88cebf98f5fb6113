package io.fizeau.bench.common.pin;

import io.fizeau.core.registry.ConfiguredTransport;
import io.fizeau.core.registry.TransportSpec;
import io.fizeau.core.settings.BufferGrant;
import io.fizeau.core.settings.StandardOptions;
import io.fizeau.core.transport.EffectiveSettings;
import io.fizeau.core.transport.ThreadRoleKind;
import io.fizeau.core.transport.WireProtocol;
import io.fizeau.results.run.ForkSide;
import io.fizeau.results.run.Note;
import io.fizeau.results.run.Notes;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Converts the settings and threads that a transport reports into the notes of a fork: the key-value metadata in which
 * the fork records its setup. Stateless.
 */
public final class TransportNotes {
    private TransportNotes() {}

    /**
     * Returns the notes of one process.
     *
     * @param threads the thread factory of the open node.
     */
    public static Map<Note, String> of(
            final ForkSide side, final ConfiguredTransport transport, final PinnedThreads threads) {
        final EffectiveSettings effectiveSettings = transport.effectiveSettings();
        final List<NodeThread> nodeThreads = threads.nodeThreads();
        final Map<Note, String> notes = new LinkedHashMap<>();
        notes.put(Notes.SETTINGS.of(side), transport.effectiveSpec().text());
        notes.put(Notes.NON_DEFAULT_OPTIONS.of(side), String.join(",", transport.nonDefaultOptions()));
        notes.put(
                Notes.TRANSPORT_THREADS.of(side),
                describe(nodeThreads, threads.pinningError().isEmpty()));
        if (effectiveSettings.batchBytes() > 0) {
            notes.put(Notes.BATCH_BYTES.of(side), Integer.toString(effectiveSettings.batchBytes()));
        }
        if (!effectiveSettings.driverMode().isEmpty()) {
            notes.put(Notes.DRIVER.of(side), effectiveSettings.driverMode());
        }
        if (!effectiveSettings.fallback().isEmpty()) {
            notes.put(Notes.FALLBACK.of(side), effectiveSettings.fallback());
        }
        addBufferCap(notes, side, transport);
        final long spinningCount = nodeThreads.stream()
                .map(NodeThread::role)
                .filter(role -> role.spins() && role.kind() != ThreadRoleKind.WORKER)
                .count();
        if (spinningCount > 0) {
            notes.put(Notes.DRIVER_SPINS.of(side), Long.toString(spinningCount));
        }
        final long unpinnedCount = nodeThreads.stream()
                .filter(thread -> thread.role().kind() == ThreadRoleKind.DRIVER)
                .filter(thread ->
                        thread.cpus().size() != 1 || !threads.pinningError().isEmpty())
                .count();
        if (unpinnedCount > 0) {
            notes.put(Notes.DRIVER_UNPINNED.of(side), Long.toString(unpinnedCount));
        }
        return notes;
    }

    /** Records the socket buffers that the kernel has capped, and whether one of them sets the window. */
    private static void addBufferCap(
            final Map<Note, String> notes, final ForkSide side, final ConfiguredTransport transport) {
        final List<BufferGrant> grants = StandardOptions.bufferGrants(
                transport.transport().options(), transport.effectiveSettings().options());
        final List<BufferGrant> capped =
                grants.stream().filter(BufferGrant::isCapped).toList();
        if (capped.isEmpty()) {
            return;
        }
        final int windowBytes = transport.transport().wireProtocol() == WireProtocol.TCP
                ? grants.stream().mapToInt(BufferGrant::grantedBytes).min().orElseThrow()
                : transport.transport().windowBytes(transport.settings());
        TransportSpec granted = transport.effectiveSpec();
        for (final BufferGrant grant : capped) {
            granted = granted.with(grant.option(), Integer.toString(grant.grantedBytes()));
        }
        notes.put(Notes.SETTINGS.of(side), granted.text());
        notes.put(
                Notes.BUFFER_CAP.of(side),
                capped.stream().map(BufferGrant::text).collect(Collectors.joining(", ")));
        notes.put(
                Notes.BUFFER_CAPS_WINDOW.of(side),
                Boolean.toString(capped.stream().anyMatch(grant -> grant.grantedBytes() == windowBytes)));
        notes.put(
                Notes.BUFFER_REMEDY.of(side),
                Collections.max(capped, Comparator.comparingInt(BufferGrant::requestedBytes))
                        .remedy());
    }

    private static String describe(final List<NodeThread> threads, final boolean hasAffinity) {
        final Map<String, Integer> counts = new TreeMap<>();
        for (final NodeThread thread : threads) {
            counts.merge(
                    thread.role().name()
                            + (thread.role().spins() ? " spinning" : "")
                            + (hasAffinity ? " on CPU " + thread.cpus() : ""),
                    1,
                    Integer::sum);
        }
        final StringJoiner text = new StringJoiner("; ").setEmptyValue("none");
        counts.forEach((description, count) -> text.add(count + " " + description));
        return text.toString();
    }
}
