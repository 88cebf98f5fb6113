package io.fizeau.studies.payload;

import io.fizeau.studies.payload.Order.Fill;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.List;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;

/**
 * A hand-written codec with little-endian fields at fixed offsets in the transport's buffer. It is the baseline for all
 * other codecs.
 */
public final class ManualCodec implements Codec {
    private static final String NAME = "hand-written";
    private static final ByteOrder BYTE_ORDER = ByteOrder.LITTLE_ENDIAN;
    private static final byte VERSION = 1;

    private static final int BUY_OFFSET = 1;
    private static final int FILL_COUNT_OFFSET = 2;
    private static final int ACCOUNT_OFFSET = 4;
    private static final int QUANTITY_OFFSET = 8;
    private static final int ID_OFFSET = 12;
    private static final int TIME_NS_OFFSET = 20;
    private static final int SYMBOL_OFFSET = 28;
    private static final int PRICE_OFFSET = 36;
    private static final int HEADER_BYTES = 44;

    private static final int FILL_TIME_NS_OFFSET = 8;
    private static final int FILL_PRICE_OFFSET = 16;
    private static final int FILL_QUANTITY_OFFSET = 24;
    private static final int FILL_BYTES = 28;

    /** Creates the codec; called by the service loader. */
    public ManualCodec() {}

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public int encode(final Order order, final MutableDirectBuffer buffer, final int offset) {
        final int fillCount = order.fills().size();
        buffer.putByte(offset, VERSION);
        buffer.putByte(offset + BUY_OFFSET, (byte) (order.buy() ? 1 : 0));
        buffer.putShort(offset + FILL_COUNT_OFFSET, (short) fillCount, BYTE_ORDER);
        buffer.putInt(offset + ACCOUNT_OFFSET, order.account(), BYTE_ORDER);
        buffer.putInt(offset + QUANTITY_OFFSET, order.quantity(), BYTE_ORDER);
        buffer.putLong(offset + ID_OFFSET, order.id(), BYTE_ORDER);
        buffer.putLong(offset + TIME_NS_OFFSET, order.timeNs(), BYTE_ORDER);
        buffer.putLong(offset + SYMBOL_OFFSET, Order.packSymbol(order.symbol()), BYTE_ORDER);
        buffer.putLong(offset + PRICE_OFFSET, order.price(), BYTE_ORDER);
        int position = offset + HEADER_BYTES;
        for (int i = 0; i < fillCount; i++) {
            final Fill fill = order.fills().get(i);
            buffer.putLong(position, fill.id(), BYTE_ORDER);
            buffer.putLong(position + FILL_TIME_NS_OFFSET, fill.timeNs(), BYTE_ORDER);
            buffer.putLong(position + FILL_PRICE_OFFSET, fill.price(), BYTE_ORDER);
            buffer.putInt(position + FILL_QUANTITY_OFFSET, fill.quantity(), BYTE_ORDER);
            position += FILL_BYTES;
        }
        return position - offset;
    }

    private static int readFillCount(final DirectBuffer buffer, final int offset, final int length) {
        if (length < HEADER_BYTES || buffer.getByte(offset) != VERSION) {
            throw Codec.malformed(NAME, "length " + length + " is too short, or the version is unknown");
        }
        final int fillCount = buffer.getShort(offset + FILL_COUNT_OFFSET, BYTE_ORDER);
        if (fillCount < 0 || length != HEADER_BYTES + fillCount * FILL_BYTES) {
            throw Codec.malformed(NAME, length + " bytes do not hold " + fillCount + " fills");
        }
        return fillCount;
    }

    @Override
    public Order decode(final DirectBuffer buffer, final int offset, final int length) {
        final int fillCount = readFillCount(buffer, offset, length);
        final List<Fill> fills = new ArrayList<>(fillCount);
        for (int i = 0, position = offset + HEADER_BYTES; i < fillCount; i++, position += FILL_BYTES) {
            fills.add(new Fill(
                    buffer.getLong(position, BYTE_ORDER),
                    buffer.getLong(position + FILL_TIME_NS_OFFSET, BYTE_ORDER),
                    buffer.getLong(position + FILL_PRICE_OFFSET, BYTE_ORDER),
                    buffer.getInt(position + FILL_QUANTITY_OFFSET, BYTE_ORDER)));
        }
        return new Order(
                buffer.getLong(offset + ID_OFFSET, BYTE_ORDER),
                buffer.getLong(offset + TIME_NS_OFFSET, BYTE_ORDER),
                Order.unpackSymbol(buffer.getLong(offset + SYMBOL_OFFSET, BYTE_ORDER)),
                buffer.getByte(offset + BUY_OFFSET) != 0,
                buffer.getLong(offset + PRICE_OFFSET, BYTE_ORDER),
                buffer.getInt(offset + ACCOUNT_OFFSET, BYTE_ORDER),
                buffer.getInt(offset + QUANTITY_OFFSET, BYTE_ORDER),
                fills);
    }

    @Override
    public long digest(final DirectBuffer buffer, final int offset, final int length) {
        final int fillCount = readFillCount(buffer, offset, length);
        long digest = Order.digest(
                buffer.getLong(offset + ID_OFFSET, BYTE_ORDER),
                buffer.getLong(offset + TIME_NS_OFFSET, BYTE_ORDER),
                buffer.getLong(offset + SYMBOL_OFFSET, BYTE_ORDER),
                buffer.getByte(offset + BUY_OFFSET) != 0,
                buffer.getLong(offset + PRICE_OFFSET, BYTE_ORDER),
                buffer.getInt(offset + ACCOUNT_OFFSET, BYTE_ORDER),
                buffer.getInt(offset + QUANTITY_OFFSET, BYTE_ORDER));
        for (int i = 0, position = offset + HEADER_BYTES; i < fillCount; i++, position += FILL_BYTES) {
            digest = Order.digest(
                    digest,
                    buffer.getLong(position, BYTE_ORDER),
                    buffer.getLong(position + FILL_TIME_NS_OFFSET, BYTE_ORDER),
                    buffer.getLong(position + FILL_PRICE_OFFSET, BYTE_ORDER),
                    buffer.getInt(position + FILL_QUANTITY_OFFSET, BYTE_ORDER));
        }
        return digest;
    }
}
