package cases;

import com.google.gson.stream.JsonWriter;
import java.io.BufferedWriter;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStreamWriter;
import java.nio.charset.StandardCharsets;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;

/** google/gson#1576: com.google.code.gson:gson 2.8.5 to 2.8.6. */
@State(Scope.Thread)
public class GsonWriteStrings {
    private final ByteArrayOutputStream bytes = new ByteArrayOutputStream(16384);
    private final String[] words = new String[500];
    private BufferedWriter out;

    @Setup
    public void setup() {
        for (int i = 0; i < words.length; i++) {
            words[i] = "item-" + i;
        }
        out = new BufferedWriter(new OutputStreamWriter(bytes, StandardCharsets.UTF_8), 8192);
    }

    @Benchmark
    public int write() throws IOException {
        bytes.reset();
        JsonWriter json = new JsonWriter(out);
        json.beginArray();
        for (String word : words) {
            json.value(word);
        }
        json.endArray();
        json.flush();
        return bytes.size();
    }
}
