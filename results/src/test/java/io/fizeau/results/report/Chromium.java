package io.fizeau.results.report;

import java.io.BufferedReader;
import java.io.File;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.WebSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.node.ObjectNode;

/**
 * A headless Chromium with one page, driven by the DevTools protocol over a WebSocket. Every call has a timeout.
 * Closing kills only this process and its descendants.
 */
final class Chromium implements AutoCloseable {
    private static final long TIMEOUT_SECONDS = 60;
    private static final ObjectMapper JSON = new ObjectMapper();

    private final Process process;
    private final WebSocket socket;
    private final Map<Integer, CompletableFuture<JsonNode>> pendingCalls = new ConcurrentHashMap<>();
    private final ConcurrentLinkedQueue<JsonNode> events = new ConcurrentLinkedQueue<>();
    private String session = "";
    private int lastId;

    private Chromium(final Process process, final String url) throws Exception {
        this.process = process;
        this.socket = HttpClient.newHttpClient()
                .newWebSocketBuilder()
                .buildAsync(URI.create(url), new MessageListener())
                .get(TIMEOUT_SECONDS, TimeUnit.SECONDS);
    }

    /** Returns the executable on the PATH, if any. */
    static Optional<Path> findExecutable() {
        return Arrays.stream(System.getenv().getOrDefault("PATH", "").split(File.pathSeparator, -1))
                .flatMap(directory -> List.of("chromium", "chromium-browser", "google-chrome").stream()
                        .map(name -> Path.of(directory, name)))
                .filter(Files::isExecutable)
                .findFirst();
    }

    /** Starts a browser with a private profile and a blank page. */
    static Chromium start(final Path executable, final Path profile) throws Exception {
        final ProcessBuilder builder = new ProcessBuilder(
                        executable.toString(),
                        "--headless=new",
                        "--no-sandbox",
                        "--disable-gpu",
                        "--no-first-run",
                        "--disable-background-networking",
                        "--remote-debugging-port=0",
                        "--user-data-dir=" + profile,
                        "about:blank")
                .redirectOutput(ProcessBuilder.Redirect.DISCARD);
        // Keep its temporary files in a directory that the test deletes.
        builder.environment().put("TMPDIR", Files.createDirectories(profile).toString());
        final Process process = builder.start();
        try {
            final String url =
                    CompletableFuture.supplyAsync(() -> debuggerUrl(process)).get(TIMEOUT_SECONDS, TimeUnit.SECONDS);
            final Chromium chromium = new Chromium(process, url);
            final String target = chromium.call("Target.createTarget", Map.of("url", "about:blank"))
                    .path("targetId")
                    .asString();
            chromium.session = chromium.call("Target.attachToTarget", Map.of("targetId", target, "flatten", true))
                    .path("sessionId")
                    .asString();
            for (final String domain : List.of("Page", "Runtime", "Log", "Network")) {
                chromium.call(domain + ".enable", Map.of());
            }
            return chromium;
        } catch (final Exception e) {
            kill(process);
            throw e;
        }
    }

    private static String debuggerUrl(final Process process) {
        final BufferedReader lines = process.errorReader();
        final String prefix = "DevTools listening on ";
        final String url = lines.lines()
                .filter(line -> line.startsWith(prefix))
                .map(line -> line.substring(prefix.length()))
                .findFirst()
                .orElseThrow(() -> new IllegalStateException("chromium ended without a debugger"));
        // Drain stderr, so that the browser never blocks on a full pipe.
        final Thread drain = new Thread(() -> lines.lines().forEach(line -> {}), "chromium-stderr");
        drain.setDaemon(true);
        drain.start();
        return url;
    }

    /** Calls a method and waits for its result. */
    JsonNode call(final String method, final Map<String, Object> params) throws Exception {
        final int id = ++lastId;
        final CompletableFuture<JsonNode> responseFuture = new CompletableFuture<>();
        pendingCalls.put(id, responseFuture);
        final ObjectNode message = JSON.createObjectNode().put("id", id).put("method", method);
        message.set("params", JSON.valueToTree(params));
        if (!session.isEmpty()) {
            message.put("sessionId", session);
        }
        socket.sendText(message.toString(), true).get(TIMEOUT_SECONDS, TimeUnit.SECONDS);
        final JsonNode response = responseFuture.get(TIMEOUT_SECONDS, TimeUnit.SECONDS);
        if (response.has("error")) {
            throw new IllegalStateException(method + ": " + response.get("error"));
        }
        return response.path("result");
    }

    /** Opens a file and waits until it has loaded. */
    void open(final Path file) throws Exception {
        call("Page.navigate", Map.of("url", file.toUri().toString()));
        await("document.readyState === 'complete' && !!window.fizeau");
    }

    /** Evaluates an expression in the page. */
    JsonNode eval(final String script) throws Exception {
        final JsonNode result =
                call("Runtime.evaluate", Map.of("expression", script, "returnByValue", true, "awaitPromise", true));
        if (result.has("exceptionDetails")) {
            throw new IllegalStateException(script + ": " + result.get("exceptionDetails"));
        }
        return result.path("result").path("value");
    }

    /** Waits until an expression is true or the timeout expires. */
    void await(final String script) throws Exception {
        final long deadlineNs = System.nanoTime() + TimeUnit.SECONDS.toNanos(TIMEOUT_SECONDS);
        while (!eval("new Promise(done => requestAnimationFrame(() => setTimeout(() => done(!!(" + script + ")), 20)))")
                .asBoolean()) {
            if (System.nanoTime() > deadlineNs) {
                throw new IllegalStateException("never true: " + script);
            }
        }
    }

    /** Returns all events of a DevTools method received so far. */
    List<JsonNode> events(final String method) {
        return events.stream()
                .filter(event -> event.path("method").asString().equals(method))
                .toList();
    }

    @Override
    public void close() {
        socket.abort();
        kill(process);
    }

    /** Kills the process tree and waits for its exit, so that nothing writes to the profile afterwards. */
    private static void kill(final Process process) {
        final List<ProcessHandle> all = Stream.concat(process.descendants(), Stream.of(process.toHandle()))
                .toList();
        all.forEach(ProcessHandle::destroyForcibly);
        all.forEach(each ->
                each.onExit().orTimeout(TIMEOUT_SECONDS, TimeUnit.SECONDS).join());
    }

    private final class MessageListener implements WebSocket.Listener {
        private final StringBuilder parts = new StringBuilder();

        @Override
        public CompletionStage<?> onText(final WebSocket webSocket, final CharSequence data, final boolean last) {
            parts.append(data);
            if (last) {
                try {
                    final JsonNode message = JSON.readTree(parts.toString());
                    final CompletableFuture<JsonNode> call =
                            pendingCalls.remove(message.path("id").asInt(-1));
                    if (call == null) {
                        events.add(message);
                    } else {
                        call.complete(message);
                    }
                } catch (final JacksonException e) {
                    pendingCalls.values().forEach(call -> call.completeExceptionally(e));
                }
                parts.setLength(0);
            }
            webSocket.request(1);
            return CompletableFuture.completedStage(null);
        }
    }
}
