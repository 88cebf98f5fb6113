package io.fizeau.transports.arq.virtual;

import io.fizeau.transports.datagram.session.DatagramBuffer;
import io.fizeau.transports.datagram.session.DatagramHeaderCodec;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.agrona.concurrent.UnsafeBuffer;

/** Generates forged datagrams, mostly by mutating captured ones. */
final class DatagramForger {
    private static final int MAX_CORPUS_SIZE = 64;
    private static final int HANDSHAKE_CORPUS_SIZE = 16;
    private static final int MAX_RANDOM_LENGTH = 200;
    private static final int CONNECTION_ID_OFFSET = 8;
    private static final DatagramHeaderCodec WIRE = new DatagramHeaderCodec();

    private final byte protocol;
    private final SeededRandom random;
    private final List<byte[]> corpus = new ArrayList<>();
    private int next;

    DatagramForger(final byte protocol, final SeededRandom random) {
        this.protocol = protocol;
        this.random = random;
    }

    /** Adds a datagram to the corpus, which retains the handshake and the most recent datagrams. */
    void addToCorpus(final byte[] datagram) {
        if (corpus.size() < MAX_CORPUS_SIZE) {
            corpus.add(datagram);
        } else {
            corpus.set(HANDSHAKE_CORPUS_SIZE + next++ % (MAX_CORPUS_SIZE - HANDSHAKE_CORPUS_SIZE), datagram);
        }
    }

    /** Returns a datagram that fails validation, with a wrong checksum or a foreign header. */
    byte[] corrupt() {
        final byte[] datagram = switch (corpus.isEmpty() ? 0 : random.nextInt(4)) {
            case 0 -> randomBytes();
            case 1 -> Arrays.copyOf(pickFromCorpus(), random.nextInt(pickFromCorpus().length));
            default -> flipBits(pickFromCorpus());
        };
        if (isValid(datagram)) {
            datagram[random.nextIntBetween(0, DatagramHeaderCodec.HEADER_BYTES - 1)] ^= (byte) (1 << random.nextInt(8));
        }
        return datagram;
    }

    /** Returns a datagram with a valid checksum and arbitrary content. */
    byte[] withValidChecksum() {
        byte[] datagram = switch (corpus.isEmpty() ? 0 : random.nextInt(7)) {
            case 0 ->
                Arrays.copyOf(randomBytes(), DatagramHeaderCodec.HEADER_BYTES + random.nextInt(MAX_RANDOM_LENGTH));
            case 1 ->
                Arrays.copyOf(
                        pickFromCorpus(), DatagramHeaderCodec.HEADER_BYTES + random.nextInt(pickFromCorpus().length));
            case 2 -> mutateField(pickFromCorpus());
            case 3 -> mutateField(mutateField(pickFromCorpus()));
            case 4 -> pickFromCorpus();
            default -> flipBits(pickFromCorpus());
        };
        datagram = datagram.length < DatagramHeaderCodec.HEADER_BYTES
                ? Arrays.copyOf(datagram, DatagramHeaderCodec.HEADER_BYTES)
                : datagram;
        if (!corpus.isEmpty() && !random.isOneIn(8)) {
            System.arraycopy(pickFromCorpus(), CONNECTION_ID_OFFSET, datagram, CONNECTION_ID_OFFSET, Long.BYTES);
        }
        if (random.isOneIn(4)) {
            datagram[2] = (byte) (random.isOneIn(2) ? random.nextIntBetween(16, 24) : random.nextInt(256));
        }
        fixChecksum(datagram, protocol);
        return datagram;
    }

    byte[] any() {
        return random.isOneIn(2) ? corrupt() : withValidChecksum();
    }

    private byte[] pickFromCorpus() {
        return corpus.get(random.nextInt(corpus.size())).clone();
    }

    private byte[] randomBytes() {
        final byte[] bytes = new byte[random.nextInt(MAX_RANDOM_LENGTH)];
        for (int i = 0; i < bytes.length; i++) {
            bytes[i] = (byte) random.nextLong();
        }
        return bytes;
    }

    private byte[] flipBits(final byte[] datagram) {
        for (int i = random.nextIntBetween(1, 3); i > 0; i--) {
            datagram[random.nextInt(datagram.length)] ^= (byte) (1 << random.nextInt(8));
        }
        return datagram;
    }

    /** Replaces an int in the body with a nearby, extreme or random value. */
    private byte[] mutateField(final byte[] datagram) {
        if (datagram.length >= DatagramHeaderCodec.HEADER_BYTES + Integer.BYTES) {
            final UnsafeBuffer view = new UnsafeBuffer(datagram);
            final int fields = (datagram.length - DatagramHeaderCodec.HEADER_BYTES) / Short.BYTES - 1;
            final int at = DatagramHeaderCodec.HEADER_BYTES + Short.BYTES * random.nextInt(Math.min(fields, 16));
            final int value = view.getInt(at, ByteOrder.LITTLE_ENDIAN);
            view.putInt(
                    at,
                    switch (random.nextInt(6)) {
                        case 0 -> value + 1;
                        case 1 -> value - 1;
                        case 2 -> value + random.nextIntBetween(-100, 100);
                        case 3 -> value ^ Integer.MIN_VALUE;
                        case 4 -> random.isOneIn(2) ? 0 : -1;
                        default -> (int) random.nextLong();
                    },
                    ByteOrder.LITTLE_ENDIAN);
        }
        return datagram;
    }

    private boolean isValid(final byte[] datagram) {
        return WIRE.validate(memory(datagram), 0, datagram.length, protocol)
                == DatagramHeaderCodec.DatagramValidity.VALID;
    }

    static void putConnectionId(final byte[] datagram, final long connectionId) {
        new UnsafeBuffer(datagram).putLong(CONNECTION_ID_OFFSET, connectionId, ByteOrder.LITTLE_ENDIAN);
    }

    /** Recomputes the checksum. */
    static void fixChecksum(final byte[] datagram) {
        fixChecksum(datagram, datagram[1]);
    }

    private static void fixChecksum(final byte[] datagram, final byte protocol) {
        final DatagramBuffer memory = memory(datagram);
        final UnsafeBuffer view = memory.view();
        WIRE.writeHeader(
                memory,
                0,
                datagram.length,
                protocol,
                DatagramHeaderCodec.type(view, 0),
                DatagramHeaderCodec.flags(view, 0),
                DatagramHeaderCodec.connectionId(view, 0));
        view.getBytes(0, datagram);
    }

    private static DatagramBuffer memory(final byte[] datagram) {
        final DatagramBuffer memory =
                DatagramBuffer.onHeap(Math.max(DatagramHeaderCodec.HEADER_BYTES, datagram.length));
        memory.view().putBytes(0, datagram);
        return memory;
    }
}
