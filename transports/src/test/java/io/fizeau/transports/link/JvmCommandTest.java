package io.fizeau.transports.link;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class JvmCommandTest {
    @Test
    void shouldShareTheUsersOptionsButNotThoseOfJmhOrItsProfilers() {
        final List<String> fork = List.of(
                "-XX:+UseZGC",
                "-Xlog:gc",
                "-agentlib:jdwp=transport=dt_socket,address=5005",
                "-agentpath:/tmp/libasyncProfiler.so=start,jfr,file=/tmp/samples.jfr",
                "-XX:StartFlightRecording=settings=none,filename=/tmp/samples.jfr",
                "-Dfizeau.notes=/tmp/notes.json",
                "-Dfizeau.warmUpLimitMs=100",
                "-Dfizeau.windowOffsetMs=625",
                "-XX:SharedArchiveFile=/tmp/classes.jsa",
                "-Dfizeau.link=/tmp/link",
                "-Xlog:safepoint=info:file=/tmp/safepoints",
                "-XX:+UnlockDiagnosticVMOptions",
                "-XX:CompileCommandFile=/tmp/jmh");

        final JvmCommand command =
                new JvmCommand("/jdk", "a.jar", "", JvmCommand.sharedOptions(fork, new EnvironmentOptions(List.of())));

        assertThat(command.options())
                .containsExactly(
                        "-XX:+UseZGC", "-Xlog:gc", "-XX:SharedArchiveFile=/tmp/classes.jsa", "-Dfizeau.link=/tmp/link");
        assertThat(command.portable().options()).containsExactly("-XX:+UseZGC", "-Xlog:gc");
    }

    @Test
    void shouldNotRepeatOptionsThatAChildInheritsFromTheEnvironment() {
        final List<String> arguments = List.of("-Xmx1g", "-Da=b c", "--add-modules=jdk.net", "-Xms1g", "-Xmx1g");

        assertThat(JvmCommand.sharedOptions(
                        arguments, EnvironmentOptions.parse(List.of("-Xmx1g -Da='b c'", "--add-modules jdk.net"))))
                .containsExactly("-Xms1g", "-Xmx1g");
    }

    @Test
    void shouldNotRepeatTheOptionsThatAWrapperAdds() {
        final List<String> arguments = new ArrayList<>(List.of("-Da=1", "-javaagent:/wrapper.jar"));
        arguments.addAll(NamedJava.forkOptions("/wrapper"));
        arguments.addAll(List.of("-Da=1", "-Xmx1g"));

        assertThat(JvmCommand.sharedOptions(arguments, new EnvironmentOptions(List.of("-Da=1"))))
                .containsExactly("-Da=1", "-Xmx1g");
    }

    @Test
    void shouldAddNoDefaultExceptTheOpenedPackage() {
        final JvmCommand command = new JvmCommand("/jdk/bin/java", "a.jar", "p.jar", List.of("-XX:+UseG1GC"));

        assertThat(command.processBuilder(String.class, List.of("x")).command())
                .containsExactly(
                        "/jdk/bin/java",
                        "-cp",
                        "a.jar",
                        "-Dfizeau.java=/jdk/bin/java",
                        JvmCommand.ADD_OPENS,
                        "-XX:+UseG1GC",
                        "-Dfizeau.plugins=p.jar",
                        "java.lang.String",
                        "x");
    }

    @Test
    void shouldSendOptionsWithSeparatorsInALaunchRequest() {
        final JvmCommand jvm = new JvmCommand("/my jdk", "a.jar", "", List.of("-Da=b\tc\n+%", "-Xmx1g"));
        final LaunchRequest request = new LaunchRequest("SERVER", 1, "udp", List.of("x", "y"), jvm);

        assertThat(request.text()).hasLineCount(1);
        assertThat(LaunchRequest.parse(request.text())).isEqualTo(request);
    }
}
