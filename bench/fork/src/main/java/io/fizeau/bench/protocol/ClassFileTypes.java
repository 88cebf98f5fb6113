package io.fizeau.bench.protocol;

import java.io.ByteArrayInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The types that a class file names, read without loading any (JVMS 4.1 and 4.4). Names have slashes. Immutable.
 *
 * @param supertypes the direct superclass and interfaces.
 * @param usedTypes the classes that its code refers to, also in the descriptors of fields and methods.
 */
record ClassFileTypes(String name, List<String> supertypes, List<String> usedTypes) {
    private static final int UTF8 = 1;
    private static final int LONG = 5;
    private static final int DOUBLE = 6;
    private static final int CLASS = 7;
    private static final int NAME_AND_TYPE = 12;
    private static final Pattern CLASS_IN_DESCRIPTOR = Pattern.compile("L([^;]+);");

    /** The length of each other kind of constant, by its tag. */
    private static final int[] CONSTANT_BYTES = {0, 0, 0, 4, 4, 8, 8, 2, 2, 4, 4, 4, 4, 0, 0, 3, 2, 4, 4, 2, 2};

    static ClassFileTypes parse(final byte[] classFile) throws IOException {
        final DataInputStream in = new DataInputStream(new ByteArrayInputStream(classFile));
        in.skipNBytes(Long.BYTES); // the magic number and the version
        final String[] texts = new String[in.readUnsignedShort()];
        final int[] nameIndexes = new int[texts.length];
        final List<Integer> descriptorIndexes = new ArrayList<>();
        int index = 1;
        while (index < texts.length) {
            final int tag = in.readUnsignedByte();
            switch (tag) {
                case UTF8 -> texts[index] = in.readUTF();
                case CLASS -> nameIndexes[index] = in.readUnsignedShort();
                case NAME_AND_TYPE -> descriptorIndexes.add(in.readInt() & 0xffff);
                default -> in.skipNBytes(CONSTANT_BYTES[tag]);
            }
            index += tag == LONG || tag == DOUBLE ? 2 : 1;
        }
        in.skipNBytes(Short.BYTES); // the access flags
        final String name = texts[nameIndexes[in.readUnsignedShort()]];
        final List<String> supertypes = new ArrayList<>(List.of(texts[nameIndexes[in.readUnsignedShort()]]));
        for (int count = in.readUnsignedShort(); count > 0; count--) {
            supertypes.add(texts[nameIndexes[in.readUnsignedShort()]]);
        }
        final List<String> usedTypes = new ArrayList<>();
        for (final int nameIndex : nameIndexes) {
            if (nameIndex > 0 && texts[nameIndex].startsWith("[")) {
                descriptorIndexes.add(nameIndex);
            } else if (nameIndex > 0) {
                usedTypes.add(texts[nameIndex]);
            }
        }
        for (final int descriptorIndex : descriptorIndexes) {
            final Matcher matcher = CLASS_IN_DESCRIPTOR.matcher(texts[descriptorIndex]);
            while (matcher.find()) {
                usedTypes.add(matcher.group(1));
            }
        }
        return new ClassFileTypes(name, List.copyOf(supertypes), List.copyOf(usedTypes));
    }
}
