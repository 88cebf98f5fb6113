package io.fizeau.transports.link.namespace;

import static org.assertj.core.api.Assertions.assertThat;

import io.fizeau.core.host.HostFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class NamespaceRemedyTest {
    @ParameterizedTest
    @CsvSource({
        ".dockerenv, 0, --privileged",
        "proc/sys/kernel/apparmor_restrict_unprivileged_userns, 1, -w kernel.apparmor_restrict_unprivileged_userns=0'",
        "proc/sys/kernel/unprivileged_userns_clone, 0, -w kernel.unprivileged_userns_clone=1'",
        "proc/sys/user/max_user_namespaces, 0, -w user.max_user_namespaces=10000'",
        "proc/sys/user/max_user_namespaces, 9, as root"
    })
    void shouldNameOnlyWhatForbidsNamespacesOnTheHost(String file, String value, String remedy, @TempDir Path root)
            throws IOException {
        Files.createDirectories(root.resolve(file).getParent());
        Files.writeString(root.resolve(file), value);

        assertThat(NetworkNamespace.remedy(new HostFiles(root))).endsWith(remedy);
    }
}
