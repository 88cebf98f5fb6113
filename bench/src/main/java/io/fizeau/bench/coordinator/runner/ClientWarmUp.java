package io.fizeau.bench.coordinator.runner;

import io.fizeau.bench.common.settings.BenchmarkJvm;
import io.fizeau.bench.coordinator.experiment.Params;
import io.fizeau.bench.engine.PlannedRow;
import io.fizeau.bench.jmh.EventLoopExecutor;
import io.fizeau.bench.server.EchoServerMain;
import io.fizeau.core.process.ManagedProcess;
import io.fizeau.core.registry.ConfiguredTransport;
import io.fizeau.core.registry.PluginLoader;
import io.fizeau.core.registry.TransportSpec;
import io.fizeau.core.settings.RequestOptions;
import io.fizeau.results.document.ShellCommand;
import io.fizeau.transports.http.HttpClientOptions;
import io.fizeau.transports.http.HttpUrl;
import io.fizeau.transports.keys.KeyDirectory;
import io.fizeau.transports.keys.KeyDirectoryGenerator;
import io.fizeau.transports.link.HarnessProperty;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.openjdk.jmh.runner.options.ChainedOptionsBuilder;
import org.openjdk.jmh.runner.options.Options;
import org.openjdk.jmh.runner.options.OptionsBuilder;
import org.openjdk.jmh.runner.options.TimeValue;
import org.openjdk.jmh.runner.options.VerboseMode;

/** A discarded block against the bundled echo server, in which the client's code for one protocol and load model is compiled. Immutable. */
record ClientWarmUp(boolean isHttp2, boolean isSecure, boolean isOpenLoop) {
    /** The typical time from the start of a client to its first measured block. */
    static final Duration TIME_ESTIMATE = Duration.ofSeconds(10);

    private static final Duration LIMIT = Duration.ofSeconds(10);
    private static final TimeValue ITERATION_TIME = TimeValue.milliseconds(50);
    private static final String RATE = "5k";

    static ClientWarmUp of(final PlannedRow row, final ConfiguredTransport transport) {
        return new ClientWarmUp(
                HttpClientOptions.isHttp2(transport.settings()),
                HttpUrl.parse(transport.settings().get(HttpClientOptions.URL)).isSecure(),
                row.params().containsKey(Params.RATE));
    }

    /** Returns the block's options, given those of the row that follows. Writes the request body and the TLS keys to a directory. */
    Options options(final Options ofRow, final ForkLaunch launch, final Path directory) throws IOException {
        final String spec = spec(ofRow.getJvm().get(), launch, directory);
        final List<String> properties = new ArrayList<>(PluginLoader.jvmArguments(launch.plugins()));
        properties.addAll(EventLoopExecutor.jvmArguments(spec));
        properties.add(HarnessProperty.WARM_UP_LIMIT_MS.option(LIMIT.toMillis()));
        final ChainedOptionsBuilder options = new OptionsBuilder()
                .include(ofRow.getIncludes().get(0))
                .shouldFailOnError(true)
                .param(Params.TRANSPORT, spec)
                .param(Params.RATE, RATE)
                .operationsPerInvocation(1)
                .warmupIterations(1)
                .warmupTime(ITERATION_TIME)
                .measurementIterations(1)
                .measurementTime(ITERATION_TIME)
                .verbosity(VerboseMode.SILENT)
                .jvmArgsAppend(properties.toArray(String[]::new));
        Params.UNUSED_BY_REQUESTS.forEach(options::param);
        ofRow.getBenchModes().forEach(options::mode);
        return options.build();
    }

    private String spec(final String java, final ForkLaunch launch, final Path directory) throws IOException {
        TransportSpec server = TransportSpec.parse(isHttp2 ? "http2" : "http1").with("wait", "select");
        TransportSpec client = TransportSpec.parse(HttpClientOptions.NAME)
                .with(
                        HttpClientOptions.URL.name(),
                        new HttpUrl(false, isSecure, "", ManagedProcess.HOST, ManagedProcess.PORT, "/").toString())
                .with(HttpClientOptions.HTTP2.name(), Boolean.toString(isHttp2))
                .with(RequestOptions.TIMEOUT.name(), "30s")
                .with(
                        HttpClientOptions.BODY.name(),
                        Files.write(directory.resolve("body"), new byte[1_000]).toString());
        if (isSecure) {
            final Path keys = directory.resolve("keys");
            KeyDirectoryGenerator.generateIfAbsent(keys);
            server = server.with("tls", "true").with(KeyDirectory.KEYS.name(), keys.toString());
            client = client.with(
                    HttpClientOptions.CA_FILE.name(),
                    KeyDirectory.open(keys).certificateFile().toString());
        }
        // Without C2, the server leaves the CPUs to the client's compilers.
        final List<String> command =
                new ArrayList<>(List.of(java, "-XX:TieredStopAtLevel=1", "-cp", launch.classPath()));
        command.addAll(BenchmarkJvm.flags());
        command.addAll(PluginLoader.jvmArguments(launch.plugins()));
        command.addAll(List.of(
                EchoServerMain.class.getName(), server.text(), ManagedProcess.HOST + ':' + ManagedProcess.PORT));
        return client.with("command", ShellCommand.quoted(command)).text();
    }
}
