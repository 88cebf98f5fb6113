package io.fizeau.bench.fork.load;

import io.fizeau.core.error.TransportException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Random;

/**
 * Generates seeded sample data with a realistic compression ratio.
 *
 * <ul> <li>{@code text}: words with a Zipf distribution.
 *   <li>{@code ticks}: 32-byte market data records: timestamp, symbol, price, quantity and sequence number.
 *   <li>a number: random bytes and zeros, mixed to give that compression ratio. </ul>
 */
public final class SampleData {
    private static final String TEXT = "text";
    private static final String TICKS = "ticks";

    private static final int VOCABULARY_SIZE = 1_200;
    private static final double PHRASE_PROBABILITY = 0.62;
    /** The letters in the order of their frequency in English. */
    private static final String LETTERS = "etaoinshrdlcumwfgypbvkjxqz";

    private static final int SYMBOLS = 64;
    private static final int TICK_BYTES = 32;
    private static final long START_EPOCH_NS = 1_767_225_600_000_000_000L; // 2026
    private static final int MEAN_GAP_NS = 40_000;

    /**
     * The length of a block of random bytes plus zeros. It is long because each run of zeros costs a few compressed
     * bytes.
     */
    private static final int BLOCK_BYTES = 1_024;

    private static final double MAX_RATIO = 100;

    private SampleData() {}

    /**
     * Generates data, which is deterministic for a seed.
     *
     * @param kind {@code text}, {@code ticks}, or a compression ratio from 1 to 100.
     * @param length the length.
     * @throws TransportException if the kind is invalid.
     */
    public static byte[] generate(final String kind, final int length, final long seed) {
        final Random random = new Random(seed);
        return switch (kind) {
            case TEXT -> text(length, random);
            case TICKS -> ticks(length, random);
            default -> withRatio(parseRatio(kind), length, random);
        };
    }

    private static double parseRatio(final String kind) {
        try {
            final double ratio = Double.parseDouble(kind);
            if (ratio >= 1 && ratio <= MAX_RATIO) {
                return ratio;
            }
        } catch (final NumberFormatException ignored) {
            // Reported below, like an out-of-range number.
        }
        throw TransportException.badRequest(
                "data=" + kind + " is invalid: expected text, ticks, or a compression ratio from 1 to 100");
    }

    private static byte[] text(final int length, final Random random) {
        final String[] words = new String[VOCABULARY_SIZE];
        // The vocabulary is independent of the seed.
        final Random vocabularyRandom = new Random(VOCABULARY_SIZE);
        for (int i = 0; i < VOCABULARY_SIZE; i++) {
            final StringBuilder word = new StringBuilder();
            for (int letters = 1 + (int) (Math.log(i + 2) * (1 + vocabularyRandom.nextDouble()) / 2);
                    letters >= 0;
                    letters--) {
                word.append(LETTERS.charAt(
                        (int) (LETTERS.length() * vocabularyRandom.nextDouble() * vocabularyRandom.nextDouble())));
            }
            words[i] = word.toString();
        }
        final StringBuilder text = new StringBuilder(length);
        int word = 0;
        while (text.length() < length) {
            // Many words follow their predecessor deterministically, as in phrases.
            word = random.nextDouble() > PHRASE_PROBABILITY
                    ? (int) Math.pow(VOCABULARY_SIZE, random.nextDouble()) - 1
                    : (word * 31 + 7) % VOCABULARY_SIZE;
            text.append(words[word]).append(random.nextInt(8) == 0 ? ", " : " ");
        }
        return text.substring(0, length).getBytes(StandardCharsets.US_ASCII);
    }

    private static byte[] ticks(final int length, final Random random) {
        final int[] prices = new int[SYMBOLS];
        for (int i = 0; i < SYMBOLS; i++) {
            prices[i] = 1_000 + random.nextInt(90_000);
        }
        final ByteBuffer ticks = ByteBuffer.allocate(length + TICK_BYTES).order(ByteOrder.LITTLE_ENDIAN);
        long timeNs = START_EPOCH_NS + random.nextInt();
        long sequence = random.nextInt(1_000_000);
        while (ticks.position() < length) {
            timeNs += (long) (-Math.log(1 - random.nextDouble()) * MEAN_GAP_NS);
            final int symbol = (int) Math.pow(SYMBOLS, random.nextDouble()) - 1;
            prices[symbol] += random.nextInt(3) - 1;
            ticks.putLong(timeNs)
                    .putInt(symbol)
                    .putInt(prices[symbol])
                    .putInt(100 * (1 + random.nextInt(10)))
                    .putInt(random.nextInt(2))
                    .putLong(++sequence);
        }
        return Arrays.copyOf(ticks.array(), length);
    }

    private static byte[] withRatio(final double ratio, final int length, final Random random) {
        final byte[] data = new byte[length];
        for (int i = 0; i < length; i++) {
            if (i % BLOCK_BYTES < BLOCK_BYTES / ratio) {
                data[i] = (byte) random.nextInt();
            }
        }
        return data;
    }
}
