package io.fizeau.bench.common.host;

import io.fizeau.core.host.HostFiles;
import java.lang.management.ManagementFactory;
import javax.management.JMException;
import javax.management.ObjectName;

/** In-process access to HotSpot's {@code jcmd} diagnostic commands, which other JVMs may lack. Thread-safe. */
public final class DiagnosticCommands {
    private static final String BEAN = "com.sun.management:type=DiagnosticCommand";

    private DiagnosticCommands() {}

    /**
     * Runs a diagnostic command.
     *
     * @param operation the MBean operation name, such as {@code vmFlags}.
     * @return the output, or a {@link HostFiles#UNAVAILABLE} value.
     */
    public static String run(final String operation, final String... arguments) {
        try {
            final Object text = ManagementFactory.getPlatformMBeanServer()
                    .invoke(new ObjectName(BEAN), operation, new Object[] {arguments}, new String[] {
                        String[].class.getName()
                    });
            return String.valueOf(text);
        } catch (final JMException | RuntimeException e) {
            return HostFiles.UNAVAILABLE + "this JVM has no diagnostic command " + operation + " (" + e + ")";
        }
    }
}
