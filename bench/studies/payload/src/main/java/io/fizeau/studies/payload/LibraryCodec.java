package io.fizeau.studies.payload;

import com.esotericsoftware.kryo.Kryo;
import com.esotericsoftware.kryo.KryoException;
import com.esotericsoftware.kryo.Serializer;
import com.esotericsoftware.kryo.io.Input;
import com.esotericsoftware.kryo.io.Output;
import com.google.protobuf.CodedOutputStream;
import io.fizeau.studies.payload.Order.Fill;
import io.fizeau.studies.payload.protobuf.Orders.FillMessage;
import io.fizeau.studies.payload.protobuf.Orders.OrderMessage;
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
import tools.jackson.databind.ObjectReader;
import tools.jackson.databind.ObjectWriter;
import tools.jackson.databind.json.JsonMapper;

/** Base class for codecs whose library works on byte arrays and creates objects. */
public abstract class LibraryCodec implements Codec {
    private static final int SCRATCH_BYTES = 4 << 10;

    private final String name;
    private final byte[] scratch = new byte[SCRATCH_BYTES];

    LibraryCodec(final String name) {
        this.name = name;
    }

    @Override
    public final String name() {
        return name;
    }

    @Override
    public final int encode(final Order order, final MutableDirectBuffer destination, final int offset) {
        try {
            final int length = write(order, scratch);
            destination.putBytes(offset, scratch, 0, length);
            return length;
        } catch (final IOException e) {
            throw new IllegalStateException(name, e);
        }
    }

    @Override
    public final Order decode(final DirectBuffer source, final int offset, final int length) {
        load(source, offset, length);
        try {
            return read(scratch, length);
        } catch (final IOException | RuntimeException e) {
            throw Codec.malformed(name, String.valueOf(e.getMessage()));
        }
    }

    @Override
    public final long digest(final DirectBuffer source, final int offset, final int length) {
        load(source, offset, length);
        try {
            return readDigest(scratch, length);
        } catch (final IOException | RuntimeException e) {
            throw Codec.malformed(name, String.valueOf(e.getMessage()));
        }
    }

    private void load(final DirectBuffer source, final int offset, final int length) {
        if (length > scratch.length) {
            throw Codec.malformed(name, "length " + length + " is too large");
        }
        source.getBytes(offset, scratch, 0, length);
    }

    /** Encodes the order and returns its length in bytes. */
    abstract int write(Order order, byte[] destination) throws IOException;

    /** Decodes an order. May throw any exception for malformed input, but no {@link Error}. */
    abstract Order read(byte[] source, int length) throws IOException;

    /** Returns the digest of an encoded order. A library with its own message classes reads them, without an {@link Order}. */
    long readDigest(final byte[] source, final int length) throws IOException {
        return read(source, length).digest();
    }

    static int copy(final byte[] bytes, final byte[] destination) {
        System.arraycopy(bytes, 0, destination, 0, bytes.length);
        return bytes.length;
    }

    /** Protocol Buffers, using generated classes. */
    public static final class ProtobufCodec extends LibraryCodec {
        /** Creates the codec; called by the service loader. */
        public ProtobufCodec() {
            super("protobuf");
        }

        @Override
        int write(final Order order, final byte[] destination) throws IOException {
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
            final CodedOutputStream out = CodedOutputStream.newInstance(destination);
            message.build().writeTo(out);
            return out.getTotalBytesWritten();
        }

        @Override
        Order read(final byte[] source, final int length) throws IOException {
            final OrderMessage message = OrderMessage.parser().parseFrom(source, 0, length);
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

        @Override
        long readDigest(final byte[] source, final int length) throws IOException {
            final OrderMessage message = OrderMessage.parser().parseFrom(source, 0, length);
            long digest = Order.digest(
                    message.getId(),
                    message.getTimeNs(),
                    Order.packSymbol(message.getSymbol()),
                    message.getBuy(),
                    message.getPrice(),
                    message.getAccount(),
                    message.getQuantity());
            for (final FillMessage fill : message.getFillsList()) {
                digest = Order.digest(digest, fill.getId(), fill.getTimeNs(), fill.getPrice(), fill.getQuantity());
            }
            return digest;
        }
    }

    /** JSON, using Jackson. Unknown fields are ignored. */
    public static final class JsonCodec extends LibraryCodec {
        private final ObjectWriter writer;
        private final ObjectReader reader;

        /** Creates the codec; called by the service loader. */
        public JsonCodec() {
            super("json");
            final JsonMapper mapper = new JsonMapper();
            writer = mapper.writerFor(Order.class);
            reader = mapper.readerFor(Order.class);
        }

        @Override
        int write(final Order order, final byte[] destination) throws IOException {
            return copy(writer.writeValueAsBytes(order), destination);
        }

        @Override
        Order read(final byte[] source, final int length) throws IOException {
            return reader.readValue(source, 0, length);
        }
    }

    /**
     * Kryo with registered classes. Uses a custom serializer, because Kryo's default trusts any length that it reads.
     */
    public static final class KryoCodec extends LibraryCodec {
        private final Kryo kryo = new Kryo();
        private final Output output = new Output();
        private final Input input = new Input();

        /** Creates the codec; called by the service loader. */
        public KryoCodec() {
            super("kryo");
            kryo.setReferences(false);
            kryo.register(Order.class, new OrderSerializer());
        }

        @Override
        int write(final Order order, final byte[] destination) {
            output.setBuffer(destination);
            kryo.writeObject(output, order);
            return output.position();
        }

        @Override
        Order read(final byte[] source, final int length) {
            input.setBuffer(source, 0, length);
            return kryo.readObject(input, Order.class);
        }

        private static final class OrderSerializer extends Serializer<Order> {
            @Override
            public void write(final Kryo kryo, final Output destination, final Order order) {
                destination.writeVarLong(order.id(), true);
                destination.writeLong(order.timeNs());
                destination.writeLong(Order.packSymbol(order.symbol()));
                destination.writeBoolean(order.buy());
                destination.writeVarLong(order.price(), true);
                destination.writeVarInt(order.account(), true);
                destination.writeVarInt(order.quantity(), true);
                destination.writeVarInt(order.fills().size(), true);
                for (final Fill fill : order.fills()) {
                    destination.writeVarLong(fill.id(), true);
                    destination.writeLong(fill.timeNs());
                    destination.writeVarLong(fill.price(), true);
                    destination.writeVarInt(fill.quantity(), true);
                }
            }

            @Override
            public Order read(final Kryo kryo, final Input source, final Class<? extends Order> type) {
                final long id = source.readVarLong(true);
                final long timeNs = source.readLong();
                final String symbol = Order.unpackSymbol(source.readLong());
                final boolean buy = source.readBoolean();
                final long price = source.readVarLong(true);
                final int account = source.readVarInt(true);
                final int quantity = source.readVarInt(true);
                final int fillCount = source.readVarInt(true);
                if (fillCount < 0 || fillCount > Order.MAX_FILLS) {
                    throw new KryoException(fillCount + " fills");
                }
                final Fill[] fills = new Fill[fillCount];
                for (int i = 0; i < fillCount; i++) {
                    fills[i] = new Fill(
                            source.readVarLong(true),
                            source.readLong(),
                            source.readVarLong(true),
                            source.readVarInt(true));
                }
                // The order would copy any other list again.
                return new Order(id, timeNs, symbol, buy, price, account, quantity, List.of(fills));
            }
        }
    }

    /** Java serialization, restricted by a class allowlist. */
    public static final class JavaSerializationCodec extends LibraryCodec {
        private static final ObjectInputFilter FILTER = ObjectInputFilter.Config.createFilter(
                "maxdepth=5;maxarray=" + Order.MAX_FILLS + ";maxbytes=" + SCRATCH_BYTES
                        + ";io.fizeau.studies.payload.*;java.util.CollSer;java.util.ImmutableCollections$*;java.lang.Object;!*");

        /** Creates the codec; called by the service loader. */
        public JavaSerializationCodec() {
            super("java");
        }

        @Override
        int write(final Order order, final byte[] destination) throws IOException {
            final ByteArrayOutputStream bytes = new ByteArrayOutputStream();
            try (ObjectOutputStream out = new ObjectOutputStream(bytes)) {
                out.writeObject(order);
            }
            return copy(bytes.toByteArray(), destination);
        }

        @Override
        @SuppressWarnings("BanSerializableRead") // the subject of the measurement; the filter restricts the classes
        Order read(final byte[] source, final int length) throws IOException {
            try (ObjectInputStream in = new ObjectInputStream(new ByteArrayInputStream(source, 0, length))) {
                in.setObjectInputFilter(FILTER);
                return (Order) in.readObject();
            } catch (final ClassNotFoundException e) {
                throw new IOException(e);
            }
        }
    }
}
