package io.fizeau.studies.payload;

import io.fizeau.core.error.RecoveryAction;
import io.fizeau.core.error.TransportException;
import java.util.List;
import java.util.ServiceLoader;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;

/**
 * Encodes and decodes an {@link Order}. Implementations are discovered on the class path by {@link ServiceLoader}. An
 * instance is used by one thread at a time and may reuse buffers.
 */
public interface Codec {
    /** Returns the name used in parameters and tables. */
    String name();

    /**
     * Encodes an order and returns its length in bytes.
     *
     * @param buffer the destination, with room for 4 KiB.
     */
    int encode(Order order, MutableDirectBuffer buffer, int offset);

    /**
     * Decodes an order from untrusted input.
     *
     * @throws TransportException if the bytes are not a valid order.
     */
    Order decode(DirectBuffer buffer, int offset, int length);

    /**
     * Returns the {@link Order#digest()} of an encoded order. A codec reads every field from its own flyweights
     * or message classes if it has any, because a copy into an {@link Order} is no part of decoding.
     *
     * @throws TransportException if the bytes are not a valid order.
     */
    default long digest(final DirectBuffer buffer, final int offset, final int length) {
        return decode(buffer, offset, length).digest();
    }

    /** Returns a new instance of each installed codec. */
    static List<Codec> installed() {
        return ServiceLoader.load(Codec.class).stream()
                .map(ServiceLoader.Provider::get)
                .toList();
    }

    /**
     * Returns a new instance of the named codec.
     *
     * @throws TransportException if the name is unknown.
     */
    static Codec named(final String name) {
        final List<Codec> codecs = installed();
        return codecs.stream()
                .filter(codec -> codec.name().equals(name))
                .findFirst()
                .orElseThrow(() -> TransportException.badRequest("codec=" + name + " is unknown: use one of "
                        + String.join(", ", codecs.stream().map(Codec::name).toList())));
    }

    /** Returns the exception that a codec throws for malformed input. */
    static TransportException malformed(final String codecName, final String reason) {
        return new TransportException(RecoveryAction.CONTINUE, codecName + ": malformed order: " + reason);
    }
}
