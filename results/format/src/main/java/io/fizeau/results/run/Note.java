package io.fizeau.results.run;

import java.util.LinkedHashMap;
import java.util.Map;

/**
 * The key of a text in which a fork, or the coordinator, describes how the fork was set up or how it ended. Declare each
 * note once, and use that constant to write and to read it: in {@link Notes}, or else in the suite that owns it.
 *
 * @param name the key in a manifest; stored runs keep it, so it must not change.
 */
public record Note(String name) implements Comparable<Note> {
    /** Converts notes from their stored or transmitted form. It keeps their order, and notes that nothing declares. */
    public static Map<Note, String> decode(final Map<String, String> valuesByName) {
        final Map<Note, String> notes = new LinkedHashMap<>();
        valuesByName.forEach((name, value) -> notes.put(new Note(name), value));
        return notes;
    }

    /** Converts notes to their stored or transmitted form. */
    public static Map<String, String> encode(final Map<Note, String> notes) {
        final Map<String, String> valuesByName = new LinkedHashMap<>();
        notes.forEach((note, value) -> valuesByName.put(note.name, value));
        return valuesByName;
    }

    @Override
    public int compareTo(final Note other) {
        return name.compareTo(other.name);
    }

    /** Returns the name, which Jackson writes as the key of a map. */
    @Override
    public String toString() {
        return name;
    }
}
