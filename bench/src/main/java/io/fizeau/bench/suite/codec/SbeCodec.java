package io.fizeau.bench.suite.codec;

import io.fizeau.bench.suite.codec.Order.Fill;
import io.fizeau.bench.suite.codec.sbe.MessageHeaderDecoder;
import io.fizeau.bench.suite.codec.sbe.MessageHeaderEncoder;
import io.fizeau.bench.suite.codec.sbe.OrderDecoder;
import io.fizeau.bench.suite.codec.sbe.OrderDecoder.FillsDecoder;
import io.fizeau.bench.suite.codec.sbe.OrderEncoder;
import io.fizeau.bench.suite.codec.sbe.OrderEncoder.FillsEncoder;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.List;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;

/** Simple Binary Encoding, by the classes that its tool generates. A later version may have more fields, which are left out. */
public final class SbeCodec implements Codec {
    private static final String NAME = "sbe";
    private static final int GROUP_HEADER_BYTES = 4;

    private final MessageHeaderEncoder headerEncoder = new MessageHeaderEncoder();
    private final MessageHeaderDecoder headerDecoder = new MessageHeaderDecoder();
    private final OrderEncoder encoder = new OrderEncoder();
    private final OrderDecoder decoder = new OrderDecoder();

    /** Found by the service loader. */
    public SbeCodec() {}

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public int encode(final Order order, final MutableDirectBuffer to, final int offset) {
        encoder.wrapAndApplyHeader(to, offset, headerEncoder)
                .id(order.id())
                .timeNs(order.timeNs())
                .symbol(Order.packed(order.symbol()))
                .price(order.price())
                .account(order.account())
                .quantity(order.quantity())
                .buy((short) (order.buy() ? 1 : 0));
        final int count = order.fills().size();
        final FillsEncoder fills = encoder.fillsCount(count);
        for (int i = 0; i < count; i++) {
            final Fill fill = order.fills().get(i);
            fills.next().id(fill.id()).timeNs(fill.timeNs()).price(fill.price()).quantity(fill.quantity());
        }
        return MessageHeaderEncoder.ENCODED_LENGTH + encoder.encodedLength();
    }

    /** Checks all lengths first, because whoever turns off the checks of Agrona's buffers has no others. */
    private FillsDecoder open(final DirectBuffer from, final int offset, final int length) {
        final int body = offset + MessageHeaderDecoder.ENCODED_LENGTH;
        if (length < MessageHeaderDecoder.ENCODED_LENGTH
                || headerDecoder.wrap(from, offset).schemaId() != OrderDecoder.SCHEMA_ID
                || headerDecoder.templateId() != OrderDecoder.TEMPLATE_ID) {
            throw Codec.refused(NAME, "another schema, or only " + length + " bytes");
        }
        final int blockBytes = headerDecoder.blockLength();
        final int group = body + blockBytes;
        if (blockBytes < OrderDecoder.BLOCK_LENGTH || group + GROUP_HEADER_BYTES > offset + length) {
            throw Codec.refused(NAME, "it is cut short");
        }
        final int fillBytes = from.getShort(group, ByteOrder.LITTLE_ENDIAN) & 0xffff;
        final int count = from.getShort(group + Short.BYTES, ByteOrder.LITTLE_ENDIAN) & 0xffff;
        if (fillBytes < FillsDecoder.sbeBlockLength()
                || group + GROUP_HEADER_BYTES + (long) fillBytes * count > offset + length) {
            throw Codec.refused(NAME, length + " bytes do not hold " + count + " fills");
        }
        decoder.wrap(from, body, blockBytes, headerDecoder.version());
        return decoder.fills();
    }

    @Override
    public Order decode(final DirectBuffer from, final int offset, final int length) {
        final FillsDecoder found = open(from, offset, length);
        final List<Fill> fills = new ArrayList<>();
        while (found.hasNext()) {
            found.next();
            fills.add(new Fill(found.id(), found.timeNs(), found.price(), found.quantity()));
        }
        return new Order(
                decoder.id(),
                decoder.timeNs(),
                Order.unpacked(decoder.symbol()),
                decoder.buy() != 0,
                decoder.price(),
                decoder.account(),
                decoder.quantity(),
                fills);
    }

    @Override
    public long digest(final DirectBuffer from, final int offset, final int length) {
        final FillsDecoder fills = open(from, offset, length);
        long digest = Order.digest(
                decoder.id(),
                decoder.timeNs(),
                decoder.symbol(),
                decoder.buy() != 0,
                decoder.price(),
                decoder.account(),
                decoder.quantity());
        while (fills.hasNext()) {
            fills.next();
            digest = Order.digest(digest, fills.id(), fills.timeNs(), fills.price(), fills.quantity());
        }
        return digest;
    }
}
