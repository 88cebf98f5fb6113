package io.fizeau.results.run;

/**
 * A {@link Note} that client and server each have.
 *
 * @param suffix what follows the side's label in the note's name.
 */
public record SideNote(String suffix) {
    /** Returns the note of one side. */
    public Note of(final ForkSide side) {
        return new Note(side.label() + suffix);
    }

    /** Returns the client's note. */
    public Note client() {
        return of(ForkSide.CLIENT);
    }

    /** Returns the server's note. */
    public Note server() {
        return of(ForkSide.SERVER);
    }
}
