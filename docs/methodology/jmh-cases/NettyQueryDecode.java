package cases;

import io.netty.handler.codec.http.QueryStringDecoder;
import java.net.URLEncoder;
import java.util.List;
import java.util.Map;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;

/** netty/netty#9886: io.netty:netty-codec-http 4.1.44.Final to 4.1.45.Final. */
@State(Scope.Thread)
public class NettyQueryDecode {
    private String query;

    @Setup
    public void setup() throws Exception {
        // Two plain and two percent-encoded parameters, like the "mixed" case of the source.
        query = "page=7&" + URLEncoder.encode("\u90fd\u5e02", "UTF-8") + "="
                + URLEncoder.encode("\u6771\u4eac", "UTF-8") + "&sort=asc&" + URLEncoder.encode("\u5929\u6c17", "UTF-8")
                + "=" + URLEncoder.encode("\u6674\u308c", "UTF-8");
    }

    @Benchmark
    public Map<String, List<String>> decode() {
        return new QueryStringDecoder(query, false).parameters();
    }
}
