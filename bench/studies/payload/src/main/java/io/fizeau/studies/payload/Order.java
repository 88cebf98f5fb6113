package io.fizeau.studies.payload;

import io.fizeau.core.random.SplitMix64;
import java.io.Serializable;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;

/**
 * The message that all codecs encode: an exchange order with its fills.
 *
 * @param timeNs the time since the Unix epoch.
 * @param symbol the instrument, 1 to 8 ASCII characters.
 * @param buy true for a buy order, false for a sell order.
 * @param price the price in hundredths.
 */
public record Order(
        long id, long timeNs, String symbol, boolean buy, long price, int account, int quantity, List<Fill> fills)
        implements Serializable {
    /** The maximum number of fills that a decoder accepts. */
    public static final int MAX_FILLS = 1_000;

    private static final int FILLS_PER_ORDER = 7;
    private static final long BASE_TIME_NS = 1_767_225_600_000_000_000L; // 2026
    private static final int MAX_SYMBOL_LENGTH = 8;
    private static final int LETTERS = 26;

    /** Copies the list. Rejects a null list or symbol, which untrusted input could produce. */
    public Order {
        Objects.requireNonNull(symbol, "symbol");
        fills = List.copyOf(fills);
    }

    /**
     * A partial execution of an order.
     *
     * @param timeNs the time since the Unix epoch.
     * @param price the price in hundredths.
     */
    public record Fill(long id, long timeNs, long price, int quantity) implements Serializable {}

    /** Returns a deterministic pseudo-random order with seven fills. */
    public static Order of(final long seed) {
        final long random = SplitMix64.mix(seed);
        final long timeNs = BASE_TIME_NS + (random >>> 16);
        final long price = 1_000 + Math.floorMod(random, 90_000L);
        final StringBuilder symbol = new StringBuilder();
        for (int i = 0; i < 3 + Math.floorMod(random, MAX_SYMBOL_LENGTH - 2); i++) {
            symbol.append((char) ('A' + Math.floorMod(random >>> i, LETTERS)));
        }
        return new Order(
                Math.floorMod(seed, 1L << 40),
                timeNs,
                symbol.toString(),
                (random & 1) == 0,
                price,
                Math.floorMod((int) random, 100_000),
                100 * FILLS_PER_ORDER,
                IntStream.range(0, FILLS_PER_ORDER)
                        .mapToObj(i -> new Fill(
                                Math.floorMod(random, 1L << 32) + i, timeNs + 1_000L * i, price - i, 1 + i * 10))
                        .toList());
    }

    /**
     * Returns the sum of all fields. Flyweight codecs compute the same value without creating an {@link Order}. The
     * multiplications of a hash would be a large part of their decode time.
     */
    public long digest() {
        long digest = digest(id, timeNs, packSymbol(symbol), buy, price, account, quantity);
        for (final Fill fill : fills) {
            digest = digest(digest, fill.id, fill.timeNs, fill.price, fill.quantity);
        }
        return digest;
    }

    /** Returns the digest of the order's fields, excluding the fills. */
    public static long digest(
            final long id,
            final long timeNs,
            final long packedSymbol,
            final boolean buy,
            final long price,
            final int account,
            final int quantity) {
        return id + timeNs + packedSymbol + (buy ? 1 : 0) + price + account + quantity;
    }

    /** Returns the digest updated with one fill. */
    public static long digest(
            final long previousDigest, final long id, final long timeNs, final long price, final int quantity) {
        return previousDigest + id + timeNs + price + quantity;
    }

    /** Packs a symbol into a long, with the first character in the lowest byte. */
    public static long packSymbol(final String symbol) {
        long packed = 0;
        for (int i = symbol.length() - 1; i >= 0; i--) {
            packed = (packed << Byte.SIZE) | (symbol.charAt(i) & 0xff);
        }
        return packed;
    }

    /** Reverses {@link #packSymbol}. */
    public static String unpackSymbol(final long packed) {
        final byte[] symbol = new byte[Long.BYTES - Long.numberOfLeadingZeros(packed) / Byte.SIZE];
        for (int i = 0; i < symbol.length; i++) {
            symbol[i] = (byte) (packed >>> (Byte.SIZE * i));
        }
        return new String(symbol, StandardCharsets.ISO_8859_1);
    }
}
