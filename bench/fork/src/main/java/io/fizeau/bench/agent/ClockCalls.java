package io.fizeau.bench.agent;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Redirects the calls of the JDK's clocks in a class file to the {@link SliceClock}. It changes only the owner of those methods in the
 * constant pool (JVMS 4.4), so no bytecode moves, and method references follow too. Not thread-safe.
 */
public final class ClockCalls {
    /** The class that declares each clock, by the name of its method. */
    private static final Map<String, String> OWNERS = Map.of(
            "nanoTime", "java/lang/System",
            "currentTimeMillis", "java/lang/System",
            "getNanoTimeAdjustment", "jdk/internal/misc/VM");

    private static final byte[] NEW_OWNER =
            SliceClock.class.getName().replace('.', '/').getBytes(StandardCharsets.US_ASCII);

    private static final int COUNT_OFFSET = 8;
    private static final byte UTF8 = 1;
    private static final byte CLASS = 7;
    private static final byte METHOD = 10;

    /** The tags and the two-byte fields of the two constants that name the new owner. */
    private static final int NEW_OWNER_OVERHEAD_BYTES = 6;

    private final byte[] bytes;
    private final ByteBuffer file;

    /** The position of each constant's tag, by index; 0 if the index is unused. */
    private final int[] offsets;

    private final int poolEnd;

    private ClockCalls(final byte[] classFile) {
        bytes = classFile;
        file = ByteBuffer.wrap(classFile);
        offsets = new int[file.getChar(COUNT_OFFSET)];
        int offset = COUNT_OFFSET + 2;
        int index = 1;
        while (index < offsets.length) {
            final byte tag = file.get(offset);
            offsets[index] = offset;
            index += tag == 5 || tag == 6 ? 2 : 1;
            offset += switch (tag) {
                case UTF8 -> 3 + file.getChar(offset + 1);
                case CLASS, 8, 16, 19, 20 -> 3;
                case 15 -> 4;
                case 5, 6 -> 9;
                default -> 5;
            };
        }
        poolEnd = offset;
    }

    /** Returns a changed copy of a class file, or null if it calls no clock. */
    static byte @Nullable [] redirect(final byte[] classFile) {
        final ClockCalls calls = new ClockCalls(classFile);
        byte[] copy = null;
        for (final int offset : calls.offsets) {
            if (classFile[offset] == METHOD && calls.isClock(offset)) {
                copy = copy == null ? calls.withNewOwner() : copy;
                ByteBuffer.wrap(copy).putChar(offset + 1, (char) (calls.offsets.length + 1));
            }
        }
        return copy;
    }

    private boolean isClock(final int methodOffset) {
        final String owner = OWNERS.get(name(file.getChar(methodOffset + 3)));
        return owner != null && owner.equals(name(file.getChar(methodOffset + 1)));
    }

    /** Returns the name of a class, or of a name and type. Both constants start with its index. */
    private String name(final int index) {
        final int offset = offsets[file.getChar(offsets[index] + 1)];
        return new String(bytes, offset + 3, file.getChar(offset + 1), StandardCharsets.ISO_8859_1);
    }

    /** Returns a copy whose pool ends with the name of the new owner and its class. */
    private byte[] withNewOwner() {
        final byte[] copy = new byte[bytes.length + NEW_OWNER_OVERHEAD_BYTES + NEW_OWNER.length];
        ByteBuffer.wrap(copy)
                .put(bytes, 0, poolEnd)
                .put(UTF8)
                .putChar((char) NEW_OWNER.length)
                .put(NEW_OWNER)
                .put(CLASS)
                .putChar((char) offsets.length)
                .put(bytes, poolEnd, bytes.length - poolEnd)
                .putChar(COUNT_OFFSET, (char) (offsets.length + 2));
        return copy;
    }
}
