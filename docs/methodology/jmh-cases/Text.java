package cases;

import java.nio.charset.StandardCharsets;
import java.util.Random;

/** Seeded rows of delimited text, as in a table dump. */
final class Text {
    static byte[] rows(int bytes) {
        Random random = new Random(1);
        String[] words = new String[2000];
        for (int i = 0; i < words.length; i++) {
            words[i] = Long.toString(Math.abs(random.nextLong()) >> (10 + random.nextInt(35)), 36);
        }
        StringBuilder text = new StringBuilder();
        for (int row = 0; text.length() < bytes; row++) {
            text.append(row).append('|').append(random.nextInt(90000)).append('|');
            for (int w = 0; w < 6; w++) {
                text.append(words[(int) (Math.pow(random.nextDouble(), 3) * words.length)])
                        .append(' ');
            }
            text.append('|').append(random.nextInt(1000) / 10.0).append('\n');
        }
        return text.substring(0, bytes).getBytes(StandardCharsets.US_ASCII);
    }
}
