package io.fizeau.transports.arq.nak;

import io.fizeau.core.error.TransportException;
import java.nio.ByteOrder;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;

/**
 * A systematic erasure code. Data datagrams are sent unchanged, followed by repair datagrams; any k of the k data and m
 * repair datagrams recover all data. A block may be closed early, in which case the unused data datagrams count as
 * zeros.
 *
 * <p>The coefficient of data datagram j in repair row i is {@code (255 ^ j) / ((255 - i) ^ j)} in GF(2^8). This is the
 * Cauchy matrix {@code 1 / (x_i + y_j)} with x_i = 255 - i and y_j = j, with each column scaled so that row 0 is all
 * ones (plain XOR parity). Every square submatrix of a Cauchy matrix is invertible, and column scaling preserves that.
 * Source: Bloemer et al., <em>An XOR-based erasure-resilient coding scheme</em>, ICSI TR-95-048, 1995. The coefficients
 * do not depend on k or m.
 *
 * <p>Shorter datagrams are implicitly zero-padded. A recovered datagram includes the padding, so a length prefix of
 * {@link #LENGTH_BYTES} must be encoded with it. For a 5-byte datagram at offset 100:
 *
 * <pre>{@code
 * BlockCode.putLength(buffer, 98, 5);
 * code.addData(row, index, buffer, 98, BlockCode.LENGTH_BYTES + 5, repair, repairOffset);
 * }</pre>
 *
 * <p>After recovery into the slot at offset s, {@code BlockCode.lengthAt(block, s, lengths[index])} is 5 and the
 * datagram starts at s + 2.
 *
 * <p>Not thread-safe. Allocation-free after construction.
 */
final class BlockCode {
    /** Size of the length prefix of each encoded datagram. */
    static final int LENGTH_BYTES = Short.BYTES;

    /** The length value that marks a missing datagram. */
    static final int MISSING = -1;

    private static final int MAX_TOTAL = 255;
    private static final int FIRST_ROW_ELEMENT = 255;
    private static final int MAX_LENGTH = 0xffff;

    private final int maxData;
    private final int maxRepair;
    private final int[][] coefficients;

    private final int[] missing;
    private final int[] rows;
    private final int[][] matrix;
    private final int[][] inverse;

    /**
     * Precomputes the coefficients and allocates scratch space.
     *
     * @param maxData the max data datagrams per block, at least 1.
     * @param maxRepair the max repair datagrams per block, at least 0. The sum of both is at most 255.
     * @throws TransportException if a count is out of range.
     */
    BlockCode(final int maxData, final int maxRepair) {
        if (maxData < 1 || maxRepair < 0 || maxData > MAX_TOTAL - maxRepair) {
            throw TransportException.badRequest("a block of " + maxData + " data and " + maxRepair
                    + " repair datagrams is invalid: it needs at least 1 data and 0 repair datagrams, and a total of at most "
                    + MAX_TOTAL);
        }
        this.maxData = maxData;
        this.maxRepair = maxRepair;
        this.coefficients = new int[maxRepair][maxData];
        for (int row = 0; row < maxRepair; row++) {
            for (int index = 0; index < maxData; index++) {
                coefficients[row][index] =
                        GaloisField.divide(FIRST_ROW_ELEMENT ^ index, (FIRST_ROW_ELEMENT - row) ^ index);
            }
        }
        this.missing = new int[maxRepair];
        this.rows = new int[maxRepair];
        this.matrix = new int[maxRepair][maxRepair];
        this.inverse = new int[maxRepair][maxRepair];
    }

    /**
     * Writes the little-endian length prefix of a datagram.
     *
     * @param length the datagram length, 0 to 65535 bytes.
     */
    static void putLength(final MutableDirectBuffer buffer, final int offset, final int length) {
        buffer.putShort(offset, (short) length, ByteOrder.LITTLE_ENDIAN);
    }

    /**
     * Reads the length prefix of a datagram.
     *
     * @param codedLength the encoded length, including prefix and padding.
     * @return the datagram length, or {@link #MISSING} if it does not fit in the encoded length.
     */
    static int lengthAt(final DirectBuffer buffer, final int offset, final int codedLength) {
        if (codedLength < LENGTH_BYTES) {
            return MISSING;
        }
        final int length = buffer.getShort(offset, ByteOrder.LITTLE_ENDIAN) & MAX_LENGTH;
        return length <= codedLength - LENGTH_BYTES ? length : MISSING;
    }

    /**
     * Accumulates a data datagram into a repair datagram. Add each data datagram once, in any order. The repair
     * datagram must start as all zeros and be as long as the longest data in the block.
     *
     * @param repairRow the zero-based index of the repair datagram.
     * @param dataIndex the zero-based index of the data datagram.
     * @param data the length prefix and the datagram.
     */
    void addData(
            final int repairRow,
            final int dataIndex,
            final DirectBuffer data,
            final int offset,
            final int length,
            final MutableDirectBuffer repair,
            final int repairOffset) {
        GaloisField.addProduct(coefficients[repairRow][dataIndex], data, offset, length, repair, repairOffset);
    }

    /**
     * Recovers all missing data of a block, or none. The block is an array of {@code maxData} data slots followed by
     * one slot per repair row. Received datagrams start at the beginning of their slots. Recovered datagrams are
     * written in place and get the length of the repair datagrams, including padding. The first available repair rows
     * are used and are not modified.
     *
     * @param slotBytes the slot stride, at least the largest length.
     * @param lengths the length of each of the {@code maxData + maxRepair} slots, or {@link #MISSING}.
     * @param dataCount the number of data datagrams in this block, 1 to {@code maxData}. Later data slots are ignored.
     * @return whether all data is now present. If false, nothing has changed: there are too few repair datagrams, or
     *     their lengths are inconsistent with each other or with the data.
     */
    boolean recover(
            final MutableDirectBuffer block,
            final int offset,
            final int slotBytes,
            final int[] lengths,
            final int dataCount) {
        final int count = findMissing(lengths, dataCount);
        if (count == 0) {
            return true;
        }
        if (count > maxRepair || !findRows(lengths, count)) {
            return false;
        }
        final int codedLength = lengths[maxData + rows[0]];
        for (int index = 0; index < dataCount; index++) {
            if (lengths[index] > codedLength) {
                return false;
            }
        }
        invert(count);
        for (int i = 0; i < count; i++) {
            final int target = offset + missing[i] * slotBytes;
            block.setMemory(target, codedLength, (byte) 0);
            for (int index = 0; index < dataCount; index++) {
                if (lengths[index] != MISSING) {
                    final int coefficient = dataCoefficient(i, index, count);
                    GaloisField.addProduct(
                            coefficient, block, offset + index * slotBytes, lengths[index], block, target);
                }
            }
            for (int j = 0; j < count; j++) {
                final int source = offset + (maxData + rows[j]) * slotBytes;
                GaloisField.addProduct(inverse[i][j], block, source, codedLength, block, target);
            }
        }
        for (int i = 0; i < count; i++) {
            lengths[missing[i]] = codedLength;
        }
        return true;
    }

    /** Returns the coefficient of a data datagram in a repair row. */
    int coefficient(final int repairRow, final int dataIndex) {
        return coefficients[repairRow][dataIndex];
    }

    private int findMissing(final int[] lengths, final int dataCount) {
        int count = 0;
        for (int index = 0; index < dataCount; index++) {
            if (lengths[index] == MISSING) {
                if (count < maxRepair) {
                    missing[count] = index;
                }
                count++;
            }
        }
        return count;
    }

    private boolean findRows(final int[] lengths, final int required) {
        int count = 0;
        for (int row = 0; row < maxRepair && count < required; row++) {
            final int length = lengths[maxData + row];
            if (length != MISSING) {
                if (count > 0 && length != lengths[maxData + rows[0]]) {
                    return false;
                }
                rows[count] = row;
                count++;
            }
        }
        return count == required;
    }

    /**
     * Returns the coefficient of a received data datagram in a missing one, which is inverse * (repair + received
     * data).
     */
    private int dataCoefficient(final int missingAt, final int index, final int count) {
        int coefficient = 0;
        for (int j = 0; j < count; j++) {
            coefficient ^= GaloisField.multiply(inverse[missingAt][j], coefficients[rows[j]][index]);
        }
        return coefficient;
    }

    /**
     * Inverts the matrix by Gauss-Jordan elimination. All leading submatrices are invertible, so no pivoting is needed.
     */
    private void invert(final int count) {
        for (int i = 0; i < count; i++) {
            for (int j = 0; j < count; j++) {
                matrix[i][j] = coefficients[rows[i]][missing[j]];
                inverse[i][j] = i == j ? 1 : 0;
            }
        }
        for (int pivot = 0; pivot < count; pivot++) {
            final int scale = GaloisField.divide(1, matrix[pivot][pivot]);
            for (int j = 0; j < count; j++) {
                matrix[pivot][j] = GaloisField.multiply(scale, matrix[pivot][j]);
                inverse[pivot][j] = GaloisField.multiply(scale, inverse[pivot][j]);
            }
            for (int i = 0; i < count; i++) {
                final int coefficient = i == pivot ? 0 : matrix[i][pivot];
                for (int j = 0; j < count; j++) {
                    matrix[i][j] ^= GaloisField.multiply(coefficient, matrix[pivot][j]);
                    inverse[i][j] ^= GaloisField.multiply(coefficient, inverse[pivot][j]);
                }
            }
        }
    }

    /**
     * Arithmetic in GF(2^8) with the polynomial {@code x^8 + x^4 + x^3 + x^2 + 1} (0x11d), as in RFC 5510 section 8.1.
     * Elements are ints from 0 to 255, addition is XOR, and 2 is a generator.
     */
    static final class GaloisField {
        /** The number of field elements. */
        static final int SIZE = 256;

        private static final int POLYNOMIAL = 0x11d;
        private static final int ORDER = SIZE - 1;
        private static final int BYTE_MASK = 0xff;
        private static final int[] LOG = new int[SIZE];
        private static final int[] EXP = new int[2 * ORDER];
        private static final byte[][] PRODUCTS = new byte[SIZE][SIZE];

        static {
            int power = 1;
            for (int i = 0; i < ORDER; i++) {
                EXP[i] = power;
                EXP[i + ORDER] = power;
                LOG[power] = i;
                power <<= 1;
                if (power >= SIZE) {
                    power ^= POLYNOMIAL;
                }
            }
            for (int a = 1; a < SIZE; a++) {
                for (int b = 1; b < SIZE; b++) {
                    PRODUCTS[a][b] = (byte) EXP[LOG[a] + LOG[b]];
                }
            }
        }

        private GaloisField() {}

        static int multiply(final int a, final int b) {
            return PRODUCTS[a][b] & BYTE_MASK;
        }

        /** Returns the quotient. The divisor must not be zero. */
        static int divide(final int dividend, final int divisor) {
            return dividend == 0 ? 0 : EXP[LOG[dividend] + ORDER - LOG[divisor]];
        }

        /** Computes {@code target[i] += coefficient * source[i]} for each byte. */
        static void addProduct(
                final int coefficient,
                final DirectBuffer source,
                final int sourceOffset,
                final int length,
                final MutableDirectBuffer target,
                final int targetOffset) {
            if (coefficient == 1) {
                add(source, sourceOffset, length, target, targetOffset);
            } else if (coefficient != 0) {
                addProduct(PRODUCTS[coefficient], source, sourceOffset, length, target, targetOffset);
            }
        }

        private static void add(
                final DirectBuffer source,
                final int sourceOffset,
                final int length,
                final MutableDirectBuffer target,
                final int targetOffset) {
            int i = 0;
            for (; i <= length - Long.BYTES; i += Long.BYTES) {
                target.putLong(targetOffset + i, target.getLong(targetOffset + i) ^ source.getLong(sourceOffset + i));
            }
            for (; i < length; i++) {
                target.putByte(
                        targetOffset + i, (byte) (target.getByte(targetOffset + i) ^ source.getByte(sourceOffset + i)));
            }
        }

        private static void addProduct(
                final byte[] products,
                final DirectBuffer source,
                final int sourceOffset,
                final int length,
                final MutableDirectBuffer target,
                final int targetOffset) {
            int i = 0;
            for (; i <= length - Long.BYTES; i += Long.BYTES) {
                final long product = multiplyBytes(products, source.getLong(sourceOffset + i));
                target.putLong(targetOffset + i, target.getLong(targetOffset + i) ^ product);
            }
            for (; i < length; i++) {
                final byte product = products[source.getByte(sourceOffset + i) & BYTE_MASK];
                target.putByte(targetOffset + i, (byte) (target.getByte(targetOffset + i) ^ product));
            }
        }

        private static long multiplyBytes(final byte[] products, final long word) {
            long product = 0;
            for (int shift = 0; shift < Long.SIZE; shift += Byte.SIZE) {
                product |= (products[(int) (word >>> shift) & BYTE_MASK] & (long) BYTE_MASK) << shift;
            }
            return product;
        }
    }
}
