package io.fizeau.bench.suite.codec;

import com.esotericsoftware.kryo.Kryo;
import com.esotericsoftware.kryo.KryoException;
import com.esotericsoftware.kryo.Serializer;
import com.esotericsoftware.kryo.io.Input;
import com.esotericsoftware.kryo.io.Output;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.ObjectReader;
import com.fasterxml.jackson.databind.ObjectWriter;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.google.protobuf.CodedOutputStream;
import io.fizeau.bench.suite.codec.Order.Fill;
import io.fizeau.bench.suite.codec.protobuf.Orders.FillMessage;
import io.fizeau.bench.suite.codec.protobuf.Orders.OrderMessage;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.ObjectInputFilter;
import java.io.ObjectInputStream;
import java.io.ObjectOutputStream;
import java.util.ArrayList;
import java.util.List;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;

/** A codec whose library works on arrays, and makes objects. */
public abstract class LibraryCodec implements Codec {
    private static final int ROOM_BYTES = 4 << 10;

    private final String name;
    private final byte[] room = new byte[ROOM_BYTES];

    /** For the codecs here. */
    LibraryCodec(final String name) {
        this.name = name;
    }

    @Override
    public final String name() {
        return name;
    }

    @Override
    public final int encode(final Order order, final MutableDirectBuffer to, final int offset) {
        try {
            final int bytes = write(order, room);
            to.putBytes(offset, room, 0, bytes);
            return bytes;
        } catch (final IOException e) {
            throw new IllegalStateException(name, e);
        }
    }

    @Override
    public final Order decode(final DirectBuffer from, final int offset, final int length) {
        if (length > room.length) {
            throw Codec.refused(name, "it has " + length + " bytes");
        }
        from.getBytes(offset, room, 0, length);
        try {
            return read(room, length);
        } catch (final IOException | RuntimeException e) {
            throw Codec.refused(name, String.valueOf(e.getMessage()));
        }
    }

    /** {@return the bytes written} */
    abstract int write(Order order, byte[] to) throws IOException;

    /** May throw anything but an error. */
    abstract Order read(byte[] from, int length) throws IOException;

    static int copy(final byte[] bytes, final byte[] to) {
        System.arraycopy(bytes, 0, to, 0, bytes.length);
        return bytes.length;
    }

    /** Protocol Buffers, by the classes that its compiler generates. */
    public static final class OfProtobuf extends LibraryCodec {
        /** Found by the service loader. */
        public OfProtobuf() {
            super("protobuf");
        }

        @Override
        int write(final Order order, final byte[] to) throws IOException {
            final OrderMessage.Builder message = OrderMessage.newBuilder()
                    .setId(order.id())
                    .setTimeNs(order.timeNs())
                    .setSymbol(order.symbol())
                    .setBuy(order.buy())
                    .setPrice(order.price())
                    .setAccount(order.account())
                    .setQuantity(order.quantity());
            for (final Fill fill : order.fills()) {
                message.addFills(FillMessage.newBuilder()
                        .setId(fill.id())
                        .setTimeNs(fill.timeNs())
                        .setPrice(fill.price())
                        .setQuantity(fill.quantity()));
            }
            final CodedOutputStream out = CodedOutputStream.newInstance(to);
            message.build().writeTo(out);
            return out.getTotalBytesWritten();
        }

        @Override
        Order read(final byte[] from, final int length) throws IOException {
            final OrderMessage message = OrderMessage.parser().parseFrom(from, 0, length);
            final List<Fill> fills = new ArrayList<>(message.getFillsCount());
            for (final FillMessage fill : message.getFillsList()) {
                fills.add(new Fill(fill.getId(), fill.getTimeNs(), fill.getPrice(), fill.getQuantity()));
            }
            return new Order(
                    message.getId(),
                    message.getTimeNs(),
                    message.getSymbol(),
                    message.getBuy(),
                    message.getPrice(),
                    message.getAccount(),
                    message.getQuantity(),
                    fills);
        }
    }

    /** JSON, by Jackson. Fields that it does not know are left out. */
    public static final class OfJson extends LibraryCodec {
        private final ObjectWriter writer;
        private final ObjectReader reader;

        /** Found by the service loader. */
        public OfJson() {
            super("json");
            final JsonMapper mapper = JsonMapper.builder()
                    .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
                    .build();
            writer = mapper.writerFor(Order.class);
            reader = mapper.readerFor(Order.class);
        }

        @Override
        int write(final Order order, final byte[] to) throws IOException {
            return copy(writer.writeValueAsBytes(order), to);
        }

        @Override
        Order read(final byte[] from, final int length) throws IOException {
            return reader.readValue(from, 0, length);
        }
    }

    /** Kryo, with registered classes. The serializer is ours, because Kryo's own believes any length that it reads. */
    public static final class OfKryo extends LibraryCodec {
        private final Kryo kryo = new Kryo();
        private final Output output = new Output();
        private final Input input = new Input();

        /** Found by the service loader. */
        public OfKryo() {
            super("kryo");
            kryo.setReferences(false);
            kryo.register(Order.class, new OrderSerializer());
        }

        @Override
        int write(final Order order, final byte[] to) {
            output.setBuffer(to);
            kryo.writeObject(output, order);
            return output.position();
        }

        @Override
        Order read(final byte[] from, final int length) {
            input.setBuffer(from, 0, length);
            return kryo.readObject(input, Order.class);
        }

        private static final class OrderSerializer extends Serializer<Order> {
            @Override
            public void write(final Kryo kryo, final Output to, final Order order) {
                to.writeVarLong(order.id(), true);
                to.writeLong(order.timeNs());
                to.writeLong(Order.packed(order.symbol()));
                to.writeBoolean(order.buy());
                to.writeVarLong(order.price(), true);
                to.writeVarInt(order.account(), true);
                to.writeVarInt(order.quantity(), true);
                to.writeVarInt(order.fills().size(), true);
                for (final Fill fill : order.fills()) {
                    to.writeVarLong(fill.id(), true);
                    to.writeLong(fill.timeNs());
                    to.writeVarLong(fill.price(), true);
                    to.writeVarInt(fill.quantity(), true);
                }
            }

            @Override
            public Order read(final Kryo kryo, final Input from, final Class<? extends Order> type) {
                final long id = from.readVarLong(true);
                final long timeNs = from.readLong();
                final String symbol = Order.unpacked(from.readLong());
                final boolean buy = from.readBoolean();
                final long price = from.readVarLong(true);
                final int account = from.readVarInt(true);
                final int quantity = from.readVarInt(true);
                final int count = from.readVarInt(true);
                if (count < 0 || count > Order.MOST_FILLS) {
                    throw new KryoException(count + " fills");
                }
                final List<Fill> fills = new ArrayList<>(count);
                for (int i = 0; i < count; i++) {
                    fills.add(new Fill(
                            from.readVarLong(true), from.readLong(), from.readVarLong(true), from.readVarInt(true)));
                }
                return new Order(id, timeNs, symbol, buy, price, account, quantity, fills);
            }
        }
    }

    /** The JDK's serialization, which reads no other classes than these. */
    public static final class OfJava extends LibraryCodec {
        private static final ObjectInputFilter FILTER = ObjectInputFilter.Config.createFilter(
                "maxdepth=5;maxarray=" + Order.MOST_FILLS + ";maxbytes=" + ROOM_BYTES
                        + ";io.fizeau.bench.suite.codec.*;java.util.CollSer;java.util.ImmutableCollections$*;java.lang.Object;!*");

        /** Found by the service loader. */
        public OfJava() {
            super("java");
        }

        @Override
        int write(final Order order, final byte[] to) throws IOException {
            final ByteArrayOutputStream bytes = new ByteArrayOutputStream();
            try (ObjectOutputStream out = new ObjectOutputStream(bytes)) {
                out.writeObject(order);
            }
            return copy(bytes.toByteArray(), to);
        }

        @Override
        @SuppressWarnings("BanSerializableRead") // to measure it; the filter lets only these classes in
        Order read(final byte[] from, final int length) throws IOException {
            try (ObjectInputStream in = new ObjectInputStream(new ByteArrayInputStream(from, 0, length))) {
                in.setObjectInputFilter(FILTER);
                return (Order) in.readObject();
            } catch (final ClassNotFoundException e) {
                throw new IOException(e);
            }
        }
    }
}
