package io.fizeau.transports.link;

import io.fizeau.core.transport.Availability;
import io.fizeau.transports.link.impair.Impairment;
import io.fizeau.transports.link.impair.ImpairmentFeature;
import java.util.Optional;
import java.util.Set;

/**
 * A network emulation back end, discovered with {@link java.util.ServiceLoader}; see {@link Links}.
 *
 * @implSpec Immutable and thread-safe, with a public no-argument constructor that has no side effects.
 */
public interface LinkKind {
    /** Returns the name used on the command line. */
    String name();

    /** Returns a short description for users. */
    String description();

    /**
     * Probes whether the link can be opened on this host, in a temporary namespace. Takes up to a few tenths of a
     * second.
     */
    Availability availability();

    /**
     * Returns whether the link needs a private network namespace; see
     * {@link io.fizeau.transports.link.namespace.NetworkNamespace}. If not, it needs no privileges and does not change the
     * system.
     */
    boolean needsNamespace();

    /**
     * Returns a one-line reason why the link cannot apply the impairment to the transport, or empty if it can.
     *
     * @param transportSpec a transport spec, such as {@code tcp-nio+crc32c}.
     */
    default Optional<String> unsupportedReason(final Impairment impairment, final String transportSpec) {
        return Links.unsupportedReason(name(), transportSpec).or(() -> unsupportedReason(impairment));
    }

    /** Returns a one-line reason why the link cannot apply the impairment to any transport, or empty if it can. */
    default Optional<String> unsupportedReason(final Impairment impairment) {
        return ImpairmentFeature.unsupported(impairment, features())
                .map(text -> "link=" + name() + ' ' + text + ": use link=tun");
    }

    /** Returns what the link can emulate. */
    Set<ImpairmentFeature> features();

    /**
     * Returns whether a user-space thread relays each packet, which limits the packet rate. Only such a link can
     * {@linkplain Link#plant plant losses} and measure its queueing delay. The default is false, for in-kernel links that are as
     * fast as loopback.
     */
    default boolean hasUserSpaceRelay() {
        return false;
    }

    /** Returns whether the relay sees whole IP packets, which {@link Link#capture}, {@link Link#fanOut} and {@link Link#cubicRoute} need. The default is false. */
    default boolean forwardsIpPackets() {
        return false;
    }

    /** Returns whether the link supports {@link Link#clusterAddresses} and {@link Link#partition}. The default is false. */
    default boolean connectsClusters() {
        return false;
    }

    /**
     * Opens a link, which the caller must close.
     *
     * @throws io.fizeau.core.error.TransportException if the link is unavailable. No resources remain open.
     */
    Link open();
}
