package cases;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.handler.codec.http2.DefaultHttp2Headers;
import io.netty.handler.codec.http2.DefaultHttp2HeadersDecoder;
import io.netty.handler.codec.http2.DefaultHttp2HeadersEncoder;
import io.netty.handler.codec.http2.Http2Exception;
import io.netty.handler.codec.http2.Http2Headers;
import io.netty.handler.codec.http2.Http2HeadersEncoder;
import java.util.Random;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;

/** netty/netty#9307: io.netty:netty-codec-http2 4.1.37.Final to 4.1.38.Final. */
@State(Scope.Thread)
public class NettyHpackDecode {
    private static final String ALPHABET = "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789-_";
    private DefaultHttp2HeadersDecoder decoder;
    private ByteBuf block;

    @Setup
    public void setup() throws Http2Exception {
        // 4.1.38 only Huffman-codes strings of 512 bytes or more (#9260). Long values under
        // static-table names make both versions produce the same block.
        Random random = new Random(1);
        Http2Headers headers = new DefaultHttp2Headers();
        for (String name : new String[] {"authorization", "cookie", "referer"}) {
            StringBuilder value = new StringBuilder();
            while (value.length() < 600) {
                value.append(ALPHABET.charAt(random.nextInt(ALPHABET.length())));
            }
            headers.add(name, value.toString());
        }
        block = Unpooled.buffer(4096);
        new DefaultHttp2HeadersEncoder(Http2HeadersEncoder.ALWAYS_SENSITIVE).encodeHeaders(3, headers, block);
        if (block.readableBytes() >= 1800) {
            throw new IllegalStateException("block is not Huffman-coded");
        }
        decoder = new DefaultHttp2HeadersDecoder(false);
    }

    @Benchmark
    public Http2Headers decode() throws Http2Exception {
        return decoder.decodeHeaders(3, block.readerIndex(0));
    }
}
