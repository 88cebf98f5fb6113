package io.fizeau.studies.payload;

import io.fizeau.studies.payload.Order.Fill;
import io.fizeau.studies.payload.sbe.MessageHeaderDecoder;
import io.fizeau.studies.payload.sbe.MessageHeaderEncoder;
import io.fizeau.studies.payload.sbe.OrderDecoder;
import io.fizeau.studies.payload.sbe.OrderDecoder.FillsDecoder;
import io.fizeau.studies.payload.sbe.OrderEncoder;
import io.fizeau.studies.payload.sbe.OrderEncoder.FillsEncoder;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.List;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;

/** Simple Binary Encoding, using generated flyweights. Fields added by later schema versions are skipped. */
public final class SbeCodec implements Codec {
    private static final String NAME = "sbe";
    private static final int GROUP_HEADER_BYTES = 4;

    private final MessageHeaderEncoder headerEncoder = new MessageHeaderEncoder();
    private final MessageHeaderDecoder headerDecoder = new MessageHeaderDecoder();
    private final OrderEncoder encoder = new OrderEncoder();
    private final OrderDecoder decoder = new OrderDecoder();

    /** Creates the codec; called by the service loader. */
    public SbeCodec() {}

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public int encode(final Order order, final MutableDirectBuffer buffer, final int offset) {
        encoder.wrapAndApplyHeader(buffer, offset, headerEncoder)
                .id(order.id())
                .timeNs(order.timeNs())
                .symbol(Order.packSymbol(order.symbol()))
                .price(order.price())
                .account(order.account())
                .quantity(order.quantity())
                .buy((short) (order.buy() ? 1 : 0));
        final int fillCount = order.fills().size();
        final FillsEncoder fills = encoder.fillsCount(fillCount);
        for (int i = 0; i < fillCount; i++) {
            final Fill fill = order.fills().get(i);
            fills.next().id(fill.id()).timeNs(fill.timeNs()).price(fill.price()).quantity(fill.quantity());
        }
        return MessageHeaderEncoder.ENCODED_LENGTH + encoder.encodedLength();
    }

    /** Validates all lengths first, because Agrona's bounds checks may be disabled. */
    private FillsDecoder wrapAndValidate(final DirectBuffer buffer, final int offset, final int length) {
        final int bodyOffset = offset + MessageHeaderDecoder.ENCODED_LENGTH;
        if (length < MessageHeaderDecoder.ENCODED_LENGTH
                || headerDecoder.wrap(buffer, offset).schemaId() != OrderDecoder.SCHEMA_ID
                || headerDecoder.templateId() != OrderDecoder.TEMPLATE_ID) {
            throw Codec.malformed(NAME, "unknown schema, or only " + length + " bytes");
        }
        final int blockBytes = headerDecoder.blockLength();
        final int groupOffset = bodyOffset + blockBytes;
        if (blockBytes < OrderDecoder.BLOCK_LENGTH || groupOffset + GROUP_HEADER_BYTES > offset + length) {
            throw Codec.malformed(NAME, "the message is truncated");
        }
        final int fillBytes = buffer.getShort(groupOffset, ByteOrder.LITTLE_ENDIAN) & 0xffff;
        final int fillCount = buffer.getShort(groupOffset + Short.BYTES, ByteOrder.LITTLE_ENDIAN) & 0xffff;
        if (fillBytes < FillsDecoder.sbeBlockLength()
                || groupOffset + GROUP_HEADER_BYTES + (long) fillBytes * fillCount > offset + length) {
            throw Codec.malformed(NAME, length + " bytes do not hold " + fillCount + " fills");
        }
        decoder.wrap(buffer, bodyOffset, blockBytes, headerDecoder.version());
        return decoder.fills();
    }

    @Override
    public Order decode(final DirectBuffer buffer, final int offset, final int length) {
        final FillsDecoder fillsDecoder = wrapAndValidate(buffer, offset, length);
        final List<Fill> fills = new ArrayList<>();
        while (fillsDecoder.hasNext()) {
            fillsDecoder.next();
            fills.add(
                    new Fill(fillsDecoder.id(), fillsDecoder.timeNs(), fillsDecoder.price(), fillsDecoder.quantity()));
        }
        return new Order(
                decoder.id(),
                decoder.timeNs(),
                Order.unpackSymbol(decoder.symbol()),
                decoder.buy() != 0,
                decoder.price(),
                decoder.account(),
                decoder.quantity(),
                fills);
    }

    @Override
    public long digest(final DirectBuffer buffer, final int offset, final int length) {
        final FillsDecoder fills = wrapAndValidate(buffer, offset, length);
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
