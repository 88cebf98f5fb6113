package io.fizeau.bench.suite.codec;

import io.fizeau.core.error.TransportException;
import io.fizeau.core.error.TransportException.NextStep;
import java.util.List;
import java.util.ServiceLoader;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;

/**
 * A way to turn an {@link Order} into bytes and back. Codecs are found by {@link ServiceLoader}, so yours can be on the class path. An
 * instance is used by one thread at a time, and may keep buffers.
 */
public interface Codec {
    /** {@return its name in parameters and tables} */
    String name();

    /**
     * Writes an order.
     *
     * @param to where to; it has room for 4 KiB.
     * @param offset where to begin.
     * @return the bytes written.
     */
    int encode(Order order, MutableDirectBuffer to, int offset);

    /**
     * Reads an order.
     *
     * @param from holds it, and perhaps anything else that somebody has sent.
     * @param offset where it begins.
     * @param length its bytes.
     * @throws TransportException if it is none.
     */
    Order decode(DirectBuffer from, int offset, int length);

    /**
     * {@return the {@link Order#digest()} of an order} Reads every field as an application does that needs no object for it.
     *
     * @throws TransportException if it is none.
     */
    default long digest(final DirectBuffer from, final int offset, final int length) {
        return decode(from, offset, length).digest();
    }

    /** {@return new instances of those that are installed} */
    static List<Codec> installed() {
        return ServiceLoader.load(Codec.class).stream()
                .map(ServiceLoader.Provider::get)
                .toList();
    }

    /**
     * {@return a new instance of one of them}
     *
     * @throws TransportException if it is not known.
     */
    static Codec named(final String name) {
        final List<Codec> all = installed();
        return all.stream()
                .filter(codec -> codec.name().equals(name))
                .findFirst()
                .orElseThrow(() -> TransportException.badRequest("codec=" + name + " is unknown: the known ones are "
                        + String.join(", ", all.stream().map(Codec::name).toList())));
    }

    /** {@return what a codec throws that refuses something} */
    static TransportException refused(final String codec, final String why) {
        return new TransportException(NextStep.GO_ON, codec + ": this is no order: " + why);
    }
}
