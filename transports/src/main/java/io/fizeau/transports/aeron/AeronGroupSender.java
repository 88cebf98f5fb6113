package io.fizeau.transports.aeron;

import io.aeron.CommonContext;
import io.aeron.ExclusivePublication;
import io.fizeau.core.transport.GroupSender;
import io.fizeau.core.transport.SendStatus;
import java.util.concurrent.ThreadLocalRandom;
import org.agrona.DirectBuffer;

/**
 * One publication for all receivers.
 *
 * @param id the port in the high half, and the stream ID in the low half.
 */
record AeronGroupSender(long id, AeronSender sender) implements GroupSender {
    static AeronGroupSender open(
            final GroupChannels channels,
            final AeronTarget listener,
            final DriverClient driverClient,
            final AeronNodeConfig config) {
        // Several senders can share a named multicast group, so the driver's own IDs would not be unique.
        final int streamId = ThreadLocalRandom.current().nextInt(Integer.MAX_VALUE / 2, Integer.MAX_VALUE);
        final ExclusivePublication publication = AeronEndpoints.openInPortRange(
                driverClient.publicationChannel(channels.publication(listener)),
                CommonContext.MDC_CONTROL_PARAM_NAME,
                uri -> driverClient.aeron.addExclusivePublication(uri, streamId));
        driverClient.awaitBound(
                publication.channel(), () -> channels.port(publication).isPresent(), publication::channelStatus);
        final long port = channels.port(publication).orElseThrow();
        return new AeronGroupSender(port << Integer.SIZE | streamId, driverClient.newSender(publication, config));
    }

    static int port(final long id) {
        return (int) (id >>> Integer.SIZE);
    }

    static int streamId(final long id) {
        return (int) id;
    }

    @Override
    public SendStatus send(final DirectBuffer buffer, final int offset, final int length) {
        return sender.send(buffer, offset, length);
    }

    @Override
    public void close() {
        sender.publication.close();
    }
}
