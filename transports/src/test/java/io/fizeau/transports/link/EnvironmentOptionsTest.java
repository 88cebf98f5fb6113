package io.fizeau.transports.link;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class EnvironmentOptionsTest {
    @Test
    void shouldReadTheFilesThatAVariableNames(@TempDir Path directory) throws IOException {
        Path arguments = Files.writeString(directory.resolve("arguments"), """
                # it's a comment -Dignored=1
                -Da="b #c\\td\\\\" --add-modules jdk.net
                '-De=f\\
                    g'
                """);
        Path options = Files.writeString(directory.resolve("options"), "-Dh='i j'\n-ea");

        assertThat(EnvironmentOptions.parse(
                                List.of("'@" + arguments + "' @missing", "'-XX:VMOptionsFile=" + options + "'"))
                        .options())
                .containsExactly("-Da=b #c\td\\", "--add-modules=jdk.net", "-De=fg", "-Dh=i j", "-ea");
    }
}
