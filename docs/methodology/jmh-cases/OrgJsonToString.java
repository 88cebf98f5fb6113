package cases;

import org.json.JSONArray;
import org.json.JSONObject;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;

/** stleary/JSON-java#867: org.json:json 20240303 to 20241224. */
@State(Scope.Thread)
public class OrgJsonToString {
    private JSONObject document;

    @Setup
    public void setup() {
        JSONArray users = new JSONArray();
        for (int i = 0; i < 8; i++) {
            users.put(new JSONObject()
                    .put("id", 1000 + i)
                    .put("name", "Person number " + i)
                    .put("email", "person" + i + "@example.org")
                    .put("active", i % 2 == 0)
                    .put("city", "Springfield"));
        }
        document = new JSONObject().put("users", users);
    }

    @Benchmark
    public String serialize() {
        return document.toString();
    }
}
