package io.fizeau.transports.aeron;

import io.aeron.Aeron;
import io.aeron.ChannelUri;
import io.aeron.Counter;
import io.fizeau.core.address.Address;
import io.fizeau.core.address.HostPort;
import io.fizeau.core.address.PortRange;
import io.fizeau.core.error.RecoveryAction;
import io.fizeau.core.error.TransportException;
import io.fizeau.core.host.AllowedPorts;
import java.util.function.Function;
import org.agrona.concurrent.status.CountersReader;

/** Utilities for the choice of a listen address, and for its exclusive use, which Aeron does not enforce. */
final class AeronEndpoints {
    /** A counter type ID in the range reserved for applications. Fizeau measured the speed of light in 1849. */
    private static final int CLAIM_TYPE_ID = 1849;

    private AeronEndpoints() {}

    /**
     * Claims an address among all clients of a driver. The claim is a counter, which the driver frees when its owner
     * closes or dies.
     */
    static Counter claim(final Aeron aeron, final String channel, final int streamId, final Address address) {
        final String label = label(channel, streamId);
        final Counter claim = aeron.addCounter(CLAIM_TYPE_ID, label);
        if (firstClaimRegistrationId(aeron.countersReader(), label) != claim.registrationId()) {
            claim.close();
            throw new TransportException(
                    RecoveryAction.RETRY,
                    "address " + address.text() + " is taken: another listener of the same media driver has it");
        }
        return claim;
    }

    /** Returns whether a listener has claimed an address on this driver. */
    static boolean isClaimed(final Aeron aeron, final String channel, final int streamId) {
        return firstClaimRegistrationId(aeron.countersReader(), label(channel, streamId)) != Long.MAX_VALUE;
    }

    /**
     * Opens a channel. If one of its parameters is an address with port 0, that port comes from {@link
     * AllowedPorts#range()}. Unlike a driver's wildcard port range, this also applies to an external driver, and skips the
     * ports of other processes.
     */
    static <T> T openInPortRange(final String channel, final String parameter, final Function<String, T> opener) {
        final PortRange ports = AllowedPorts.range();
        final ChannelUri uri = ChannelUri.parse(channel);
        if (ports.isAny() || !uri.containsKey(parameter)) {
            return opener.apply(channel);
        }
        return ports.listen(HostPort.parse(uri.get(parameter)), address -> {
            uri.put(parameter, address.text());
            return opener.apply(uri.toString());
        });
    }

    private static String label(final String channel, final int streamId) {
        return "fizeau listener " + channel + '#' + streamId;
    }

    private static long firstClaimRegistrationId(final CountersReader counters, final String label) {
        final long[] minRegistrationId = {Long.MAX_VALUE};
        counters.forEach((counterId, typeId, key, counterLabel) -> {
            if (typeId == CLAIM_TYPE_ID && counterLabel.equals(label)) {
                minRegistrationId[0] = Math.min(minRegistrationId[0], counters.getCounterRegistrationId(counterId));
            }
        });
        return minRegistrationId[0];
    }
}
