package io.fizeau.bench.suite.codec;

import io.fizeau.bench.suite.codec.Order.Fill;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.List;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;

/** Fields at fixed places in the transport's buffer, little-endian: the floor for all others. */
public final class ByHandCodec implements Codec {
    private static final String NAME = "by-hand";
    private static final ByteOrder ENDIAN = ByteOrder.LITTLE_ENDIAN;
    private static final byte VERSION = 1;

    private static final int BUY = 1;
    private static final int FILLS = 2;
    private static final int ACCOUNT = 4;
    private static final int QUANTITY = 8;
    private static final int ID = 12;
    private static final int TIME_NS = 20;
    private static final int SYMBOL = 28;
    private static final int PRICE = 36;
    private static final int BYTES = 44;

    private static final int FILL_TIME_NS = 8;
    private static final int FILL_PRICE = 16;
    private static final int FILL_QUANTITY = 24;
    private static final int FILL_BYTES = 28;

    /** Found by the service loader. */
    public ByHandCodec() {}

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public int encode(final Order order, final MutableDirectBuffer to, final int offset) {
        final int fills = order.fills().size();
        to.putByte(offset, VERSION);
        to.putByte(offset + BUY, (byte) (order.buy() ? 1 : 0));
        to.putShort(offset + FILLS, (short) fills, ENDIAN);
        to.putInt(offset + ACCOUNT, order.account(), ENDIAN);
        to.putInt(offset + QUANTITY, order.quantity(), ENDIAN);
        to.putLong(offset + ID, order.id(), ENDIAN);
        to.putLong(offset + TIME_NS, order.timeNs(), ENDIAN);
        to.putLong(offset + SYMBOL, Order.packed(order.symbol()), ENDIAN);
        to.putLong(offset + PRICE, order.price(), ENDIAN);
        int at = offset + BYTES;
        for (int i = 0; i < fills; i++) {
            final Fill fill = order.fills().get(i);
            to.putLong(at, fill.id(), ENDIAN);
            to.putLong(at + FILL_TIME_NS, fill.timeNs(), ENDIAN);
            to.putLong(at + FILL_PRICE, fill.price(), ENDIAN);
            to.putInt(at + FILL_QUANTITY, fill.quantity(), ENDIAN);
            at += FILL_BYTES;
        }
        return at - offset;
    }

    private static int fills(final DirectBuffer from, final int offset, final int length) {
        if (length < BYTES || from.getByte(offset) != VERSION) {
            throw Codec.refused(NAME, "it has " + length + " bytes, or another version");
        }
        final int fills = from.getShort(offset + FILLS, ENDIAN);
        if (fills < 0 || length != BYTES + fills * FILL_BYTES) {
            throw Codec.refused(NAME, length + " bytes do not hold " + fills + " fills");
        }
        return fills;
    }

    @Override
    public Order decode(final DirectBuffer from, final int offset, final int length) {
        final int count = fills(from, offset, length);
        final List<Fill> fills = new ArrayList<>(count);
        for (int i = 0, at = offset + BYTES; i < count; i++, at += FILL_BYTES) {
            fills.add(new Fill(
                    from.getLong(at, ENDIAN),
                    from.getLong(at + FILL_TIME_NS, ENDIAN),
                    from.getLong(at + FILL_PRICE, ENDIAN),
                    from.getInt(at + FILL_QUANTITY, ENDIAN)));
        }
        return new Order(
                from.getLong(offset + ID, ENDIAN),
                from.getLong(offset + TIME_NS, ENDIAN),
                Order.unpacked(from.getLong(offset + SYMBOL, ENDIAN)),
                from.getByte(offset + BUY) != 0,
                from.getLong(offset + PRICE, ENDIAN),
                from.getInt(offset + ACCOUNT, ENDIAN),
                from.getInt(offset + QUANTITY, ENDIAN),
                fills);
    }

    @Override
    public long digest(final DirectBuffer from, final int offset, final int length) {
        final int count = fills(from, offset, length);
        long digest = Order.digest(
                from.getLong(offset + ID, ENDIAN),
                from.getLong(offset + TIME_NS, ENDIAN),
                from.getLong(offset + SYMBOL, ENDIAN),
                from.getByte(offset + BUY) != 0,
                from.getLong(offset + PRICE, ENDIAN),
                from.getInt(offset + ACCOUNT, ENDIAN),
                from.getInt(offset + QUANTITY, ENDIAN));
        for (int i = 0, at = offset + BYTES; i < count; i++, at += FILL_BYTES) {
            digest = Order.digest(
                    digest,
                    from.getLong(at, ENDIAN),
                    from.getLong(at + FILL_TIME_NS, ENDIAN),
                    from.getLong(at + FILL_PRICE, ENDIAN),
                    from.getInt(at + FILL_QUANTITY, ENDIAN));
        }
        return digest;
    }
}
