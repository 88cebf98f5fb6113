package io.fizeau.transports.arq.nak;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;

import io.fizeau.core.error.TransportException;
import io.fizeau.transports.link.model.LossFormulas;
import java.nio.ByteOrder;
import java.util.Random;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class BlockCodeTest {
    private static final int MAX_BYTES = 45;

    @Test
    void shouldHaveAllOnesInFirstRow() {
        final BlockCode code = new BlockCode(254, 1);
        for (int index = 0; index < 254; index++) {
            assertThat(code.coefficient(0, index)).isEqualTo(1);
        }
    }

    @Test
    void shouldHaveOnlyInvertibleSquareSubmatrices() {
        final int data = 8;
        final int repair = 5;
        final BlockCode code = new BlockCode(data, repair);
        int squares = 0;
        for (int rows = 1; rows < 1 << repair; rows++) {
            for (int columns = 1; columns < 1 << data; columns++) {
                if (Integer.bitCount(rows) == Integer.bitCount(columns)) {
                    assertThat(determinant(code, rows, columns))
                            .as("rows %x, columns %x", rows, columns)
                            .isNotZero();
                    squares++;
                }
            }
        }
        assertThat(squares).isEqualTo(1286);
    }

    @Test
    void shouldMatchReferenceEncoding() {
        final Block block = new Block(7, 4, 7, new Random(11));
        for (int row = 0; row < 4; row++) {
            for (int at = 0; at < block.codedLength; at++) {
                int sum = 0;
                for (int index = 0; index < 7; index++) {
                    sum ^= GaloisFieldTest.slowProduct(
                            quotient(255 ^ index, (255 - row) ^ index),
                            at < block.sent[index] ? block.at(index, at) : 0);
                }
                assertThat(block.at(7 + row, at)).isEqualTo(sum);
            }
        }
    }

    @Test
    void shouldRecoverOrReportFailureForEveryLossPatternOfSmallBlocks() {
        final Random random = new Random(3);
        for (int maxData = 1; maxData <= 6; maxData++) {
            for (int maxRepair = 0; maxRepair <= 3; maxRepair++) {
                for (int count = 1; count <= maxData; count++) {
                    for (int lost = 0; lost < 1 << (count + maxRepair); lost++) {
                        final Block block = new Block(maxData, maxRepair, count, random);
                        for (int i = 0; i < count + maxRepair; i++) {
                            if ((lost >> i & 1) == 1) {
                                block.lose(i < count ? i : maxData + i - count, random);
                            }
                        }
                        block.recoverAndCheck();
                    }
                }
            }
        }
    }

    @ParameterizedTest
    @CsvSource({"32, 8, 32", "32, 8, 19", "200, 55, 200", "1, 254, 1", "127, 128, 127"})
    void shouldRecoverLargeBlocksFromAnyKDatagrams(final int maxData, final int maxRepair, final int count) {
        final long seed = System.nanoTime();
        final Random random = new Random(seed);
        for (int round = 0; round < 30; round++) {
            final Block block = new Block(maxData, maxRepair, count, random);
            int left = maxRepair + (round % 5 == 0 ? 1 : 0);
            while (left > 0) {
                final int i = random.nextInt(count + maxRepair);
                if (block.lose(i < count ? i : maxData + i - count, random)) {
                    left--;
                }
            }
            assertThat(block.recoverAndCheck())
                    .as("seed %d, round %d", seed, round)
                    .isEqualTo(round % 5 != 0 || block.isDataComplete());
        }
    }

    @Test
    void shouldChangeNothingIfRepairLengthIsInconsistent() {
        final Random random = new Random(5);
        final Block differing = new Block(4, 2, 4, random);
        differing.lose(0, random);
        differing.lose(1, random);
        differing.lengths[5]--;
        final Block shorter = new Block(4, 1, 4, random);
        final int longest = shorter.lengths[0] == shorter.codedLength ? 0 : -1;
        shorter.lose(longest == 0 ? 1 : 0, random);
        shorter.lengths[4] = 1;
        for (final Block block : new Block[] {differing, shorter}) {
            final byte[] before = block.bytes.clone();
            final int[] lengths = block.lengths.clone();

            assertThat(block.recover()).isFalse();

            assertThat(block.bytes).isEqualTo(before);
            assertThat(block.lengths).isEqualTo(lengths);
        }
    }

    @Test
    void shouldReadLengthOrReportOverflow() {
        final UnsafeBuffer buffer = new UnsafeBuffer(new byte[4]);
        buffer.putShort(1, (short) 65_535, ByteOrder.LITTLE_ENDIAN);

        assertThat(BlockCode.lengthAt(buffer, 1, 65_537)).isEqualTo(65_535);
        assertThat(BlockCode.lengthAt(buffer, 1, 65_536)).isEqualTo(BlockCode.MISSING);
        assertThat(BlockCode.lengthAt(buffer, 1, 1)).isEqualTo(BlockCode.MISSING);
    }

    @ParameterizedTest
    @CsvSource({"0, 1", "1, -1", "255, 1", "128, 128", "2147483647, 2147483647"})
    void shouldRejectSizesOutOfRange(final int maxData, final int maxRepair) {
        assertThatThrownBy(() -> new BlockCode(maxData, maxRepair)).isInstanceOf(TransportException.class);
    }

    /**
     * Blocks are independent, so the mean residual loss is normally distributed around the model. A deviation of 5
     * standard errors occurs for about one seed in millions, and the seed is fixed.
     */
    @ParameterizedTest
    @CsvSource({"10, 2, 0.05", "8, 1, 0.02", "16, 4, 0.15"})
    void shouldMatchResidualLossModel(final int data, final int repair, final double loss) {
        final Random random = new Random(17);
        final int blocks = 40_000;
        final Block block = new Block(data, repair, data, random);
        double sum = 0;
        double squares = 0;
        for (int i = 0; i < blocks; i++) {
            block.restore();
            for (int slot = 0; slot < data + repair; slot++) {
                if (random.nextDouble() < loss) {
                    block.lengths[slot] = BlockCode.MISSING;
                }
            }
            block.recover();
            int lost = 0;
            for (int index = 0; index < data; index++) {
                lost += block.lengths[index] == BlockCode.MISSING ? 1 : 0;
            }
            final double fraction = (double) lost / data;
            sum += fraction;
            squares += fraction * fraction;
        }
        final double mean = sum / blocks;
        final double standardError = Math.sqrt((squares / blocks - mean * mean) / blocks);
        assertThat(mean).isCloseTo(LossFormulas.fecResidual(data + repair, repair, loss), within(5 * standardError));
    }

    private static int quotient(final int dividend, final int divisor) {
        int quotient = 0;
        while (GaloisFieldTest.slowProduct(quotient, divisor) != dividend) {
            quotient++;
        }
        return quotient;
    }

    /** Computes the determinant by Laplace expansion. Signs do not matter in GF(2^8). */
    private static int determinant(final BlockCode code, final int rows, final int columns) {
        if (rows == 0) {
            return 1;
        }
        final int row = Integer.numberOfTrailingZeros(rows);
        int sum = 0;
        for (int left = columns; left != 0; left &= left - 1) {
            final int column = Integer.numberOfTrailingZeros(left);
            sum ^= GaloisFieldTest.slowProduct(
                    code.coefficient(row, column), determinant(code, rows & ~(1 << row), columns & ~(1 << column)));
        }
        return sum;
    }

    /** A block of datagrams of random length and content, in slots at an odd offset. */
    private static final class Block {
        private static final int OFFSET = 3;
        private static final int SLOT_BYTES = MAX_BYTES + BlockCode.LENGTH_BYTES + 2;

        private final BlockCode code;
        private final int dataCount;
        private final int maxData;
        private final byte[] bytes;
        private final byte[] sentBytes;
        private final int[] lengths;
        private final int[] sent;
        private final UnsafeBuffer buffer;
        private final int codedLength;

        Block(final int maxData, final int maxRepair, final int dataCount, final Random random) {
            this.code = new BlockCode(maxData, maxRepair);
            this.maxData = maxData;
            this.dataCount = dataCount;
            this.bytes = new byte[OFFSET + (maxData + maxRepair) * SLOT_BYTES + OFFSET];
            this.buffer = new UnsafeBuffer(bytes);
            this.lengths = new int[maxData + maxRepair];
            int longest = 0;
            for (int index = 0; index < maxData; index++) {
                final byte[] datagram = new byte[random.nextInt(MAX_BYTES + 1)];
                random.nextBytes(datagram);
                buffer.putShort(offset(index), (short) datagram.length, ByteOrder.LITTLE_ENDIAN);
                buffer.putBytes(offset(index) + BlockCode.LENGTH_BYTES, datagram);
                lengths[index] = index < dataCount ? BlockCode.LENGTH_BYTES + datagram.length : BlockCode.MISSING;
                longest = Math.max(longest, lengths[index]);
            }
            this.codedLength = longest;
            for (int row = 0; row < maxRepair; row++) {
                for (int index = 0; index < dataCount; index++) {
                    code.addData(row, index, buffer, offset(index), lengths[index], buffer, offset(maxData + row));
                }
                lengths[maxData + row] = codedLength;
            }
            this.sent = lengths.clone();
            this.sentBytes = bytes.clone();
        }

        int offset(final int slot) {
            return OFFSET + slot * SLOT_BYTES;
        }

        int at(final int slot, final int index) {
            return bytes[offset(slot) + index] & 0xff;
        }

        boolean lose(final int slot, final Random random) {
            if (lengths[slot] == BlockCode.MISSING) {
                return false;
            }
            lengths[slot] = BlockCode.MISSING;
            final byte[] junk = new byte[SLOT_BYTES];
            random.nextBytes(junk);
            buffer.putBytes(offset(slot), junk);
            return true;
        }

        void restore() {
            System.arraycopy(sent, 0, lengths, 0, sent.length);
            buffer.putBytes(0, sentBytes);
        }

        boolean isDataComplete() {
            return count(0, dataCount) == dataCount;
        }

        boolean recover() {
            return code.recover(buffer, OFFSET, SLOT_BYTES, lengths, dataCount);
        }

        boolean recoverAndCheck() {
            final byte[] before = bytes.clone();
            final int[] lengthsBefore = lengths.clone();
            final int receivedCount = count(0, dataCount) + count(maxData, lengths.length);
            final boolean isPossible = isDataComplete() || receivedCount >= dataCount;

            assertThat(recover()).isEqualTo(isPossible);

            if (!isPossible) {
                assertThat(bytes).isEqualTo(before);
                assertThat(lengths).isEqualTo(lengthsBefore);
                return false;
            }
            for (int index = 0; index < dataCount; index++) {
                if (lengthsBefore[index] == BlockCode.MISSING) {
                    assertThat(lengths[index]).isEqualTo(codedLength);
                    System.arraycopy(bytes, offset(index), before, offset(index), codedLength);
                }
                final int length = BlockCode.lengthAt(buffer, offset(index), lengths[index]);
                assertThat(length).isEqualTo(sent[index] - BlockCode.LENGTH_BYTES);
                for (int i = 0; i < lengths[index]; i++) {
                    final int expected = i < sent[index] ? sentBytes[offset(index) + i] & 0xff : 0;
                    assertThat(at(index, i)).isEqualTo(expected);
                }
            }
            assertThat(bytes).as("only what was missing is written").isEqualTo(before);
            return true;
        }

        private int count(final int from, final int to) {
            int count = 0;
            for (int slot = from; slot < to; slot++) {
                count += lengths[slot] == BlockCode.MISSING ? 0 : 1;
            }
            return count;
        }
    }
}
