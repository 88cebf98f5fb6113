package io.fizeau.bench.fork.load;

import io.fizeau.core.error.TransportException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Random;

/**
 * Content that compresses as real data does. It follows from a seed. Stateless.
 *
 * <ul>
 *   <li>{@code text}: words, of which few are frequent and most are rare, as in any language (Zipf's law).
 *   <li>{@code ticks}: trades at an exchange, in records of 32 bytes: time, symbol, price, quantity and number.
 *   <li>a number: random bytes and zeros in such shares that the data shrinks to that part, {@code 4} to a quarter.
 * </ul>
 */
public final class SampleData {
    private static final String TEXT = "text";
    private static final String TICKS = "ticks";

    private static final int WORDS = 1_200;
    private static final double IN_PHRASES = 0.62;
    /** In the order of their frequency in English. */
    private static final String LETTERS = "etaoinshrdlcumwfgypbvkjxqz";

    private static final int SYMBOLS = 64;
    private static final int TICK_BYTES = 32;
    private static final long FIRST_NS = 1_767_225_600_000_000_000L; // 2026
    private static final int MEAN_GAP_NS = 40_000;

    /** A run of zeros costs a few bytes, so there are few runs. */
    private static final int STRETCH_BYTES = 1_024;

    private static final double MOST = 100;

    private SampleData() {}

    /**
     * Makes some.
     *
     * @param kind {@code text}, {@code ticks}, or a ratio from 1 to 100.
     * @param bytes how many.
     * @param seed the same bytes for the same seed.
     * @throws TransportException if there is no such kind.
     */
    public static byte[] of(final String kind, final int bytes, final long seed) {
        final Random random = new Random(seed);
        return switch (kind) {
            case TEXT -> text(bytes, random);
            case TICKS -> ticks(bytes, random);
            default -> shrinking(ratio(kind), bytes, random);
        };
    }

    private static double ratio(final String kind) {
        try {
            final double ratio = Double.parseDouble(kind);
            if (ratio >= 1 && ratio <= MOST) {
                return ratio;
            }
        } catch (final NumberFormatException ignored) {
            // The same advice as for a number out of range.
        }
        throw TransportException.badRequest(
                "data=" + kind + " is none of text, ticks, and a compression ratio from 1 to 100");
    }

    private static byte[] text(final int bytes, final Random random) {
        final String[] words = new String[WORDS];
        // The language is the same whatever the seed.
        final Random language = new Random(WORDS);
        for (int i = 0; i < WORDS; i++) {
            final StringBuilder word = new StringBuilder();
            for (int letters = 1 + (int) (Math.log(i + 2) * (1 + language.nextDouble()) / 2); letters >= 0; letters--) {
                word.append(LETTERS.charAt((int) (LETTERS.length() * language.nextDouble() * language.nextDouble())));
            }
            words[i] = word.toString();
        }
        final StringBuilder text = new StringBuilder(bytes);
        int word = 0;
        while (text.length() < bytes) {
            // Many words come in phrases.
            word = random.nextDouble() > IN_PHRASES
                    ? (int) Math.pow(WORDS, random.nextDouble()) - 1
                    : (word * 31 + 7) % WORDS;
            text.append(words[word]).append(random.nextInt(8) == 0 ? ", " : " ");
        }
        return text.substring(0, bytes).getBytes(StandardCharsets.US_ASCII);
    }

    private static byte[] ticks(final int bytes, final Random random) {
        final int[] prices = new int[SYMBOLS];
        for (int i = 0; i < SYMBOLS; i++) {
            prices[i] = 1_000 + random.nextInt(90_000);
        }
        final ByteBuffer ticks = ByteBuffer.allocate(bytes + TICK_BYTES).order(ByteOrder.LITTLE_ENDIAN);
        long timeNs = FIRST_NS + random.nextInt();
        long number = random.nextInt(1_000_000);
        while (ticks.position() < bytes) {
            timeNs += (long) (-Math.log(1 - random.nextDouble()) * MEAN_GAP_NS);
            final int symbol = (int) Math.pow(SYMBOLS, random.nextDouble()) - 1;
            prices[symbol] += random.nextInt(3) - 1;
            ticks.putLong(timeNs)
                    .putInt(symbol)
                    .putInt(prices[symbol])
                    .putInt(100 * (1 + random.nextInt(10)))
                    .putInt(random.nextInt(2))
                    .putLong(++number);
        }
        return Arrays.copyOf(ticks.array(), bytes);
    }

    private static byte[] shrinking(final double ratio, final int bytes, final Random random) {
        final byte[] data = new byte[bytes];
        for (int i = 0; i < bytes; i++) {
            if (i % STRETCH_BYTES < STRETCH_BYTES / ratio) {
                data[i] = (byte) random.nextInt();
            }
        }
        return data;
    }
}
