package io.fizeau.transports.arq.virtual;

import io.fizeau.transports.datagram.session.ReliabilityProtocolFactory;
import io.fizeau.transports.mutation.MutatedSource;

/**
 * A protocol with one fault injected into a copy of its source.
 *
 * @param fault a description of the fault.
 * @param kind the protocol class, instantiated through {@code withDefaults}.
 * @param file the source file, relative to the {@code arq} package.
 * @param original the source text to replace, which must occur exactly once.
 * @param replacement the faulty source text.
 */
record Mutant(
        String fault,
        Class<? extends ReliabilityProtocolFactory> kind,
        String file,
        String original,
        String replacement) {
    private static final String ARQ_PACKAGE = "io.fizeau.transports.arq.";

    /** Compiles and loads the mutated protocol. */
    ReliabilityProtocolFactory load() {
        final String className = ARQ_PACKAGE + file.replace(".java", "").replace('/', '.');
        try {
            return (ReliabilityProtocolFactory) new MutatedSource(className, original, replacement)
                    .load(name -> name.startsWith(ARQ_PACKAGE) && !name.startsWith(Mutant.class.getPackageName()))
                    .loadClass(kind.getName())
                    .getMethod("withDefaults")
                    .invoke(null);
        } catch (final ReflectiveOperationException e) {
            throw new LinkageError(e.getMessage(), e);
        }
    }

    @Override
    public String toString() {
        return kind.getSimpleName() + ": " + fault;
    }
}
