package cases;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;

/** netty/netty#13942: io.netty:netty-buffer 4.1.108.Final to 4.1.109.Final. */
@State(Scope.Thread)
public class NettyLastIndexOf {
    private ByteBuf buffer;
    private int size = 32;

    @Setup
    public void setup() {
        buffer = Unpooled.directBuffer(size, size);
        buffer.writeByte('\n');
        while (buffer.isWritable()) {
            buffer.writeByte('a' + buffer.writerIndex() % 26);
        }
    }

    @Benchmark
    public int searchBackwards() {
        return buffer.indexOf(size, 0, (byte) '\n'); // from > to searches backwards
    }
}
