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
 * buffer.putShort(98, (short) 5, ByteOrder.LITTLE_ENDIAN);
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

    private static final int MAX_BLOCK_DATAGRAMS = 255;
    private static final int FIRST_ROW_ELEMENT = 255;
    private static final int MAX_LENGTH = 0xffff;

    private final int maxDataCount;
    private final int maxRepairCount;
    private final int[][] coefficients;

    private final int[] missingIndices;
    private final int[] repairRows;
    private final int[][] matrix;
    private final int[][] inverse;

    /**
     * Precomputes the coefficients and allocates scratch space.
     *
     * @param maxDataCount the maximum number of data datagrams per block, at least 1.
     * @param maxRepairCount the maximum number of repair datagrams per block, at least 0. The sum of both counts is at most
     *     255.
     * @throws TransportException if a count is out of range.
     */
    BlockCode(final int maxDataCount, final int maxRepairCount) {
        if (maxDataCount < 1 || maxRepairCount < 0 || maxDataCount > MAX_BLOCK_DATAGRAMS - maxRepairCount) {
            throw TransportException.badRequest("a block of " + maxDataCount + " data and " + maxRepairCount
                    + " repair datagrams is invalid: it needs at least 1 data and 0 repair datagrams, and a total of at most "
                    + MAX_BLOCK_DATAGRAMS);
        }
        this.maxDataCount = maxDataCount;
        this.maxRepairCount = maxRepairCount;
        this.coefficients = new int[maxRepairCount][maxDataCount];
        for (int row = 0; row < maxRepairCount; row++) {
            for (int index = 0; index < maxDataCount; index++) {
                coefficients[row][index] =
                        GaloisField.divide(FIRST_ROW_ELEMENT ^ index, (FIRST_ROW_ELEMENT - row) ^ index);
            }
        }
        this.missingIndices = new int[maxRepairCount];
        this.repairRows = new int[maxRepairCount];
        this.matrix = new int[maxRepairCount][maxRepairCount];
        this.inverse = new int[maxRepairCount][maxRepairCount];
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
     * Recovers all missing data of a block, or none. The block is an array of {@code maxDataCount} data slots followed by
     * one slot per repair row. Received datagrams start at the beginning of their slots. Recovered datagrams are
     * written in place and get the length of the repair datagrams, including padding. The first available repair rows
     * are used and are not modified.
     *
     * @param slotBytes the slot stride, at least the largest length.
     * @param lengths the length of each of the {@code maxDataCount + maxRepairCount} slots, or {@link #MISSING}.
     * @param dataCount the number of data datagrams in this block, 1 to {@code maxDataCount}. Later data slots are ignored.
     * @return whether all data is now present. If false, nothing has changed: there are too few repair datagrams, or
     *     their lengths are inconsistent with each other or with the data.
     */
    boolean recover(
            final MutableDirectBuffer block,
            final int offset,
            final int slotBytes,
            final int[] lengths,
            final int dataCount) {
        final int missingCount = findMissing(lengths, dataCount);
        if (missingCount == 0) {
            return true;
        }
        if (missingCount > maxRepairCount || !findRepairRows(lengths, missingCount)) {
            return false;
        }
        final int codedLength = lengths[maxDataCount + repairRows[0]];
        for (int index = 0; index < dataCount; index++) {
            if (lengths[index] > codedLength) {
                return false;
            }
        }
        invert(missingCount);
        for (int i = 0; i < missingCount; i++) {
            final int targetOffset = offset + missingIndices[i] * slotBytes;
            block.setMemory(targetOffset, codedLength, (byte) 0);
            for (int index = 0; index < dataCount; index++) {
                if (lengths[index] != MISSING) {
                    final int coefficient = dataCoefficient(i, index, missingCount);
                    GaloisField.addProduct(
                            coefficient, block, offset + index * slotBytes, lengths[index], block, targetOffset);
                }
            }
            for (int j = 0; j < missingCount; j++) {
                final int sourceOffset = offset + (maxDataCount + repairRows[j]) * slotBytes;
                GaloisField.addProduct(inverse[i][j], block, sourceOffset, codedLength, block, targetOffset);
            }
        }
        for (int i = 0; i < missingCount; i++) {
            lengths[missingIndices[i]] = codedLength;
        }
        return true;
    }

    /** Returns the coefficient of a data datagram in a repair row. */
    int coefficient(final int repairRow, final int dataIndex) {
        return coefficients[repairRow][dataIndex];
    }

    private int findMissing(final int[] lengths, final int dataCount) {
        int missingCount = 0;
        for (int index = 0; index < dataCount; index++) {
            if (lengths[index] == MISSING) {
                if (missingCount < maxRepairCount) {
                    missingIndices[missingCount] = index;
                }
                missingCount++;
            }
        }
        return missingCount;
    }

    private boolean findRepairRows(final int[] lengths, final int requiredCount) {
        int rowCount = 0;
        for (int row = 0; row < maxRepairCount && rowCount < requiredCount; row++) {
            final int length = lengths[maxDataCount + row];
            if (length != MISSING) {
                if (rowCount > 0 && length != lengths[maxDataCount + repairRows[0]]) {
                    return false;
                }
                repairRows[rowCount] = row;
                rowCount++;
            }
        }
        return rowCount == requiredCount;
    }

    /**
     * Returns the coefficient with which a received data datagram contributes to a missing one. The missing data equals
     * the inverse matrix times the sum of the repair datagrams and the encoded received data.
     */
    private int dataCoefficient(final int missingIndex, final int index, final int missingCount) {
        int coefficient = 0;
        for (int j = 0; j < missingCount; j++) {
            coefficient ^= GaloisField.multiply(inverse[missingIndex][j], coefficients[repairRows[j]][index]);
        }
        return coefficient;
    }

    /**
     * Inverts the matrix by Gauss-Jordan elimination. All leading submatrices are invertible, so no pivoting is needed.
     */
    private void invert(final int missingCount) {
        for (int i = 0; i < missingCount; i++) {
            for (int j = 0; j < missingCount; j++) {
                matrix[i][j] = coefficients[repairRows[i]][missingIndices[j]];
                inverse[i][j] = i == j ? 1 : 0;
            }
        }
        for (int pivot = 0; pivot < missingCount; pivot++) {
            final int scale = GaloisField.divide(1, matrix[pivot][pivot]);
            for (int j = 0; j < missingCount; j++) {
                matrix[pivot][j] = GaloisField.multiply(scale, matrix[pivot][j]);
                inverse[pivot][j] = GaloisField.multiply(scale, inverse[pivot][j]);
            }
            for (int i = 0; i < missingCount; i++) {
                final int coefficient = i == pivot ? 0 : matrix[i][pivot];
                for (int j = 0; j < missingCount; j++) {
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
