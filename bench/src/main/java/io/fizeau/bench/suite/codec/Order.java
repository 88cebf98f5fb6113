package io.fizeau.bench.suite.codec;

import io.fizeau.core.random.SplitMix64;
import java.io.Serializable;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;

/**
 * The record that all codecs encode: an order at an exchange, with what was bought or sold so far.
 *
 * @param timeNs since 1970.
 * @param symbol what is traded: 1 to 8 ASCII characters.
 * @param buy whether it buys; else it sells.
 * @param price in hundredths.
 */
public record Order(
        long id, long timeNs, String symbol, boolean buy, long price, int account, int quantity, List<Fill> fills)
        implements Serializable {
    /** A reader refuses an order with more. */
    public static final int MOST_FILLS = 1_000;

    private static final int FILLS = 7;
    private static final long FIRST_NS = 1_767_225_600_000_000_000L; // 2026
    private static final int SYMBOL_CHARACTERS = 8;
    private static final int LETTERS = 26;

    /** Copies the list. Neither it nor the symbol may be null, whatever somebody has sent. */
    public Order {
        Objects.requireNonNull(symbol, "symbol");
        fills = List.copyOf(fills);
    }

    /**
     * A part of the order that has found its counterpart.
     *
     * @param timeNs since 1970.
     * @param price in hundredths.
     */
    public record Fill(long id, long timeNs, long price, int quantity) implements Serializable {}

    /** {@return an order that follows from the seed} Each has seven fills. */
    public static Order of(final long seed) {
        final long random = SplitMix64.mix(seed);
        final long timeNs = FIRST_NS + (random >>> 16);
        final long price = 1_000 + Math.floorMod(random, 90_000L);
        final StringBuilder symbol = new StringBuilder();
        for (int i = 0; i < 3 + Math.floorMod(random, SYMBOL_CHARACTERS - 2); i++) {
            symbol.append((char) ('A' + Math.floorMod(random >>> i, LETTERS)));
        }
        return new Order(
                Math.floorMod(seed, 1L << 40),
                timeNs,
                symbol.toString(),
                (random & 1) == 0,
                price,
                Math.floorMod((int) random, 100_000),
                100 * FILLS,
                IntStream.range(0, FILLS)
                        .mapToObj(i -> new Fill(
                                Math.floorMod(random, 1L << 32) + i, timeNs + 1_000L * i, price - i, 1 + i * 10))
                        .toList());
    }

    /** {@return a number that depends on every field} A codec that reads without making an {@link Order} computes the same. */
    public long digest() {
        long digest = digest(id, timeNs, packed(symbol), buy, price, account, quantity);
        for (final Fill fill : fills) {
            digest = digest(digest, fill.id, fill.timeNs, fill.price, fill.quantity);
        }
        return digest;
    }

    /** {@return the digest of the fields before the fills} */
    public static long digest(
            final long id,
            final long timeNs,
            final long packedSymbol,
            final boolean buy,
            final long price,
            final int account,
            final int quantity) {
        return 31 * (31 * (31 * (31 * (31 * (31 * id + timeNs) + packedSymbol) + (buy ? 1 : 0)) + price) + account)
                + quantity;
    }

    /** {@return the digest with one fill more} */
    public static long digest(
            final long before, final long id, final long timeNs, final long price, final int quantity) {
        return 31 * (31 * (31 * (31 * before + id) + timeNs) + price) + quantity;
    }

    /** {@return a symbol as a number: the first character lowest} */
    public static long packed(final String symbol) {
        long packed = 0;
        for (int i = symbol.length() - 1; i >= 0; i--) {
            packed = (packed << Byte.SIZE) | (symbol.charAt(i) & 0xff);
        }
        return packed;
    }

    /** {@return the symbol of such a number} */
    public static String unpacked(final long packed) {
        final StringBuilder symbol = new StringBuilder();
        for (long rest = packed; rest != 0; rest >>>= Byte.SIZE) {
            symbol.append((char) (rest & 0xff));
        }
        return symbol.toString();
    }
}
