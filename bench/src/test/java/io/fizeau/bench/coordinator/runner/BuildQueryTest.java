package io.fizeau.bench.coordinator.runner;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.fizeau.core.error.TransportException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests queries to builds that start a child process which keeps their standard output open. */
@Timeout(90)
class BuildQueryTest {
    private static final long CHILD_LIFETIME_S = 100;

    @TempDir
    Path directory;

    private final List<String> tests = new ArrayList<>();

    @Test
    void shouldKillBuildAndItsChildrenOnTimeout() throws IOException {
        Map<String, Object> response = query("child.waitFor()", 10);

        assertThat(tests).containsExactly("\u00e9t\u00e9");
        ProcessHandle.of(((Number) response.get("child")).longValue())
                .ifPresent(child -> await().atMost(Duration.ofSeconds(20)).until(() -> !child.isAlive()));
    }

    @Test
    void shouldNotWaitForOrphanedChildren() throws IOException {
        Map<String, Object> response = query("System.exit(0)", CHILD_LIFETIME_S);

        assertThat(tests).containsExactly("\u00e9t\u00e9");
        ProcessHandle.of(((Number) response.get("child")).longValue()).ifPresent(ProcessHandle::destroyForcibly);
    }

    @Test
    void shouldRejectATruncatedResponse() {
        assertThatThrownBy(() -> query("child.destroy(); System.out.println(\"fizeau-response {\")", CHILD_LIFETIME_S))
                .isInstanceOf(TransportException.class)
                .hasMessageContaining("damaged");
    }

    private Map<String, Object> query(String lastStatement, long timeoutS) throws IOException {
        Path source = Files.createDirectories(directory.resolve("io/fizeau/bench/coordinator/runner"))
                .resolve("BuildQueryMain.java");
        Files.writeString(source, """
            package io.fizeau.bench.coordinator.runner;
            public class BuildQueryMain {
                public static void main(String[] question) throws Exception {
                    Process child = new ProcessBuilder("sleep", "%d").inheritIO().start();
                    System.out.write("fizeau-test \\u00e9t\\u00e9\\n".getBytes("UTF-8"));
                    System.out.println("fizeau-response {\\"child\\":" + child.pid() + "}");
                    System.out.flush();
                    %s;
                }
            }
            """.formatted(CHILD_LIFETIME_S, lastStatement));
        assertThat(ToolProvider.getSystemJavaCompiler().run(null, null, null, source.toString()))
                .isZero();
        return new BuildQuery("--against other.jar", "", directory.toString(), "", "")
                .execute(timeoutS, tests::add, List.of("tck", "x"));
    }
}
