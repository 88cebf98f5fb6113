package io.fizeau.bench.coordinator.jar;

import java.io.ByteArrayInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;

/** Reads the constant pool of a class file of any version (JVMS 4.4). Stateless. */
final class ConstantPool {
    private static final int COUNT_OFFSET = 8;

    /** Among the texts that no constant refers to, descriptors and signatures also have a slash. JVM options count per benchmark. */
    private static final Pattern FILE_NAME = Pattern.compile("(?!-)[^;./]*[./][^;]*");

    private ConstantPool() {}

    /**
     * Returns the string literals, the recipes of string concatenations, and those values of annotations that look like a file's
     * name. Those of a malformed file may be incomplete.
     */
    static List<String> strings(final byte[] classFile) {
        final Map<Integer, String> texts = new HashMap<>();
        final Set<Integer> literals = new HashSet<>();
        final Set<Integer> names = new HashSet<>();
        try (DataInputStream in = new DataInputStream(new ByteArrayInputStream(classFile))) {
            in.skipNBytes(COUNT_OFFSET);
            final int count = in.readUnsignedShort();
            int index = 1;
            while (index < count) {
                final int tag = in.readUnsignedByte();
                switch (tag) {
                    case 1 -> texts.put(index, in.readUTF());
                    case 8 -> literals.add(in.readUnsignedShort());
                    case 7, 16, 19, 20 -> names.add(in.readUnsignedShort());
                    case 15 -> in.skipNBytes(3);
                    case 5, 6 -> in.skipNBytes(8);
                    default -> in.skipNBytes(4);
                }
                index += tag == 5 || tag == 6 ? 2 : 1;
            }
        } catch (final IOException e) {
            return List.copyOf(texts.values());
        }
        return texts.entrySet().stream()
                .filter(text -> literals.contains(text.getKey())
                        || (!names.contains(text.getKey())
                                && FILE_NAME.matcher(text.getValue()).matches()))
                .map(Map.Entry::getValue)
                .toList();
    }
}
