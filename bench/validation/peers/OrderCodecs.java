package peers;

import com.esotericsoftware.kryo.Kryo;
import com.esotericsoftware.kryo.Serializer;
import com.esotericsoftware.kryo.io.Input;
import com.esotericsoftware.kryo.io.Output;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.ObjectReader;
import tools.jackson.databind.ObjectWriter;
import com.google.protobuf.CodedOutputStream;
import io.fizeau.studies.payload.protobuf.Orders.FillMessage;
import io.fizeau.studies.payload.protobuf.Orders.OrderMessage;
import io.fizeau.studies.payload.sbe.MessageHeaderDecoder;
import io.fizeau.studies.payload.sbe.MessageHeaderEncoder;
import io.fizeau.studies.payload.sbe.OrderDecoder;
import io.fizeau.studies.payload.sbe.OrderEncoder;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.ObjectInputStream;
import java.io.ObjectOutputStream;
import java.io.Serializable;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.agrona.concurrent.UnsafeBuffer;

/** An order in each library, with off-heap buffers. Of the study, it uses only the schemas. */
final class OrderCodecs {
    private static final byte[] ARRAY = new byte[4 << 10];

    private OrderCodecs() {}

    record Fill(long id, long timeNs, long price, int quantity) implements Serializable {}

    record Order(long id, long timeNs, String symbol, boolean buy, long price, int account, int quantity, List<Fill> fills)
            implements Serializable {
        /** Draws fields with as many digits as those of the study. */
        static Order draw(int id, Random random) {
            long timeNs = 1_767_225_600_000_000_000L + random.nextLong(1L << 48);
            long price = random.nextLong(1_000, 91_000);
            long fillId = random.nextLong(1L << 32);
            List<Fill> fills = new ArrayList<>();
            for (int i = 0; i < 7; i++) {
                fills.add(new Fill(fillId + i, timeNs + 1_000 * i, price - i, 10 * i + 1));
            }
            StringBuilder symbol = new StringBuilder();
            random.ints(random.nextInt(3, 9), 'A', 'Z' + 1).forEach(symbol::appendCodePoint);
            return new Order(
                    id, timeNs, symbol.toString(), random.nextBoolean(), price, random.nextInt(100_000), 700, List.copyOf(fills));
        }

        long sum() {
            long sum = id + timeNs + pack(symbol) + (buy ? 1 : 0) + price + account + quantity;
            for (Fill fill : fills) {
                sum += fill.id + fill.timeNs + fill.price + fill.quantity;
            }
            return sum;
        }
    }

    interface Codec {
        /** Returns the length. */
        int encode(Order order, UnsafeBuffer target) throws Exception;

        /** Reads every field, and returns {@link Order#sum()}. */
        long decode(UnsafeBuffer source, int length) throws Exception;
    }

    static Codec named(String name) {
        return switch (name) {
            case "hand-written" -> new FixedOffsets();
            case "sbe" -> new Sbe();
            case "protobuf" -> new Protobuf();
            case "json" -> new Jackson();
            case "kryo" -> new KryoWithSerializer();
            case "java" -> new JavaSerialization();
            default -> throw new IllegalArgumentException("the codec " + name + " has no reference");
        };
    }

    private static long pack(String symbol) {
        long packed = 0;
        for (int i = 0; i < symbol.length(); i++) {
            packed |= (long) symbol.charAt(i) << 8 * i;
        }
        return packed;
    }

    private static int put(UnsafeBuffer target, byte[] bytes, int length) {
        target.putBytes(0, bytes, 0, length);
        return length;
    }

    private static byte[] get(UnsafeBuffer source, int length) {
        source.getBytes(0, ARRAY, 0, length);
        return ARRAY;
    }

    private static final class FixedOffsets implements Codec {
        private static final ByteOrder ORDER = ByteOrder.LITTLE_ENDIAN;

        /** Not a constant, because a message may start anywhere in a buffer. SBE's flyweights have such a field too. */
        private int start;

        @Override
        public int encode(Order order, UnsafeBuffer target) {
            target.putLong(start, order.id, ORDER);
            target.putLong(start + 8, order.timeNs, ORDER);
            target.putLong(start + 16, pack(order.symbol), ORDER);
            target.putLong(start + 24, order.price, ORDER);
            target.putInt(start + 32, order.account, ORDER);
            target.putInt(start + 36, order.quantity, ORDER);
            target.putShort(start + 40, (short) (order.buy ? 1 : 0), ORDER);
            target.putShort(start + 42, (short) order.fills.size(), ORDER);
            int offset = start + 44;
            for (int i = 0; i < order.fills.size(); i++, offset += 28) {
                Fill fill = order.fills.get(i);
                target.putLong(offset, fill.id, ORDER);
                target.putLong(offset + 8, fill.timeNs, ORDER);
                target.putLong(offset + 16, fill.price, ORDER);
                target.putInt(offset + 24, fill.quantity, ORDER);
            }
            return offset - start;
        }

        @Override
        public long decode(UnsafeBuffer source, int length) {
            long sum = source.getLong(start, ORDER) + source.getLong(start + 8, ORDER) + source.getLong(start + 16, ORDER);
            sum += source.getLong(start + 24, ORDER) + source.getInt(start + 32, ORDER) + source.getInt(start + 36, ORDER) + source.getShort(start + 40, ORDER);
            for (int count = source.getShort(start + 42, ORDER), offset = start + 44; count > 0; count--, offset += 28) {
                sum += source.getLong(offset, ORDER) + source.getLong(offset + 8, ORDER);
                sum += source.getLong(offset + 16, ORDER) + source.getInt(offset + 24, ORDER);
            }
            return sum;
        }
    }

    private static final class Sbe implements Codec {
        private final MessageHeaderEncoder headerEncoder = new MessageHeaderEncoder();
        private final MessageHeaderDecoder headerDecoder = new MessageHeaderDecoder();
        private final OrderEncoder encoder = new OrderEncoder();
        private final OrderDecoder decoder = new OrderDecoder();

        @Override
        public int encode(Order order, UnsafeBuffer target) {
            encoder.wrapAndApplyHeader(target, 0, headerEncoder).id(order.id).timeNs(order.timeNs).symbol(pack(order.symbol));
            encoder.price(order.price).account(order.account).quantity(order.quantity).buy((short) (order.buy ? 1 : 0));
            OrderEncoder.FillsEncoder fills = encoder.fillsCount(order.fills.size());
            for (Fill fill : order.fills) {
                fills.next().id(fill.id).timeNs(fill.timeNs).price(fill.price).quantity(fill.quantity);
            }
            return encoder.limit();
        }

        @Override
        public long decode(UnsafeBuffer source, int length) {
            decoder.wrapAndApplyHeader(source, 0, headerDecoder);
            long sum = decoder.id() + decoder.timeNs() + decoder.symbol() + decoder.price();
            sum += decoder.account() + decoder.quantity() + decoder.buy();
            for (OrderDecoder.FillsDecoder fill : decoder.fills()) {
                sum += fill.id() + fill.timeNs() + fill.price() + fill.quantity();
            }
            return sum;
        }
    }

    private static final class Protobuf implements Codec {
        @Override
        public int encode(Order order, UnsafeBuffer target) throws Exception {
            OrderMessage.Builder builder = OrderMessage.newBuilder().setId(order.id).setTimeNs(order.timeNs);
            builder.setSymbol(order.symbol).setBuy(order.buy).setPrice(order.price);
            builder.setAccount(order.account).setQuantity(order.quantity);
            for (Fill fill : order.fills) {
                builder.addFills(FillMessage.newBuilder()
                        .setId(fill.id)
                        .setTimeNs(fill.timeNs)
                        .setPrice(fill.price)
                        .setQuantity(fill.quantity));
            }
            CodedOutputStream out = CodedOutputStream.newInstance(ARRAY);
            builder.build().writeTo(out);
            return put(target, ARRAY, out.getTotalBytesWritten());
        }

        @Override
        public long decode(UnsafeBuffer source, int length) throws Exception {
            OrderMessage order = OrderMessage.parser().parseFrom(get(source, length), 0, length);
            long sum = order.getId() + order.getTimeNs() + pack(order.getSymbol()) + (order.getBuy() ? 1 : 0);
            sum += order.getPrice() + order.getAccount() + order.getQuantity();
            for (FillMessage fill : order.getFillsList()) {
                sum += fill.getId() + fill.getTimeNs() + fill.getPrice() + fill.getQuantity();
            }
            return sum;
        }
    }

    private static final class Jackson implements Codec {
        private final ObjectWriter writer = new ObjectMapper().writerFor(Order.class);
        private final ObjectReader reader = new ObjectMapper().readerFor(Order.class);

        @Override
        public int encode(Order order, UnsafeBuffer target) throws Exception {
            byte[] bytes = writer.writeValueAsBytes(order);
            return put(target, bytes, bytes.length);
        }

        @Override
        public long decode(UnsafeBuffer source, int length) throws Exception {
            return reader.<Order>readValue(get(source, length), 0, length).sum();
        }
    }

    private static final class KryoWithSerializer extends Serializer<Order> implements Codec {
        private final Kryo kryo = new Kryo();
        private final Output output = new Output(ARRAY);
        private final Input input = new Input();

        KryoWithSerializer() {
            kryo.register(Order.class, this);
        }

        @Override
        public int encode(Order order, UnsafeBuffer target) {
            output.reset();
            kryo.writeObject(output, order);
            return put(target, ARRAY, output.position());
        }

        @Override
        public long decode(UnsafeBuffer source, int length) {
            input.setBuffer(get(source, length), 0, length);
            return kryo.readObject(input, Order.class).sum();
        }

        @Override
        public void write(Kryo unused, Output out, Order order) {
            out.writeVarLong(order.id, true);
            out.writeLong(order.timeNs);
            out.writeAscii(order.symbol);
            out.writeBoolean(order.buy);
            out.writeVarLong(order.price, true);
            out.writeVarInt(order.account, true);
            out.writeVarInt(order.quantity, true);
            out.writeVarInt(order.fills.size(), true);
            for (Fill fill : order.fills) {
                out.writeVarLong(fill.id, true);
                out.writeLong(fill.timeNs);
                out.writeVarLong(fill.price, true);
                out.writeVarInt(fill.quantity, true);
            }
        }

        @Override
        public Order read(Kryo unused, Input in, Class<? extends Order> type) {
            Order order = new Order(
                    in.readVarLong(true),
                    in.readLong(),
                    in.readString(),
                    in.readBoolean(),
                    in.readVarLong(true),
                    in.readVarInt(true),
                    in.readVarInt(true),
                    new ArrayList<>());
            for (int count = in.readVarInt(true); count > 0; count--) {
                order.fills.add(new Fill(in.readVarLong(true), in.readLong(), in.readVarLong(true), in.readVarInt(true)));
            }
            return order;
        }
    }

    private static final class JavaSerialization implements Codec {
        @Override
        public int encode(Order order, UnsafeBuffer target) throws Exception {
            ByteArrayOutputStream bytes = new ByteArrayOutputStream();
            try (ObjectOutputStream out = new ObjectOutputStream(bytes)) {
                out.writeObject(order);
            }
            return put(target, bytes.toByteArray(), bytes.size());
        }

        @Override
        public long decode(UnsafeBuffer source, int length) throws Exception {
            try (ObjectInputStream in = new ObjectInputStream(new ByteArrayInputStream(get(source, length), 0, length))) {
                return ((Order) in.readObject()).sum();
            }
        }
    }
}
