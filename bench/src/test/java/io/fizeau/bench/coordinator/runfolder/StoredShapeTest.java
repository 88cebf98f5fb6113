package io.fizeau.bench.coordinator.runfolder;

import static org.assertj.core.api.Assertions.assertThat;

import io.fizeau.results.run.Intervention;
import io.fizeau.results.run.Manifest;
import io.fizeau.results.store.StoreTable;
import java.io.IOException;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The fields of each stored format must be those that were released under its version. A released file never changes. */
class StoredShapeTest {
    private static final Path SHAPES = Path.of("src/test/resources/shapes");

    @Test
    void shouldKeepTheShapeOfTheManifest() throws IOException {
        assertShape(Manifest.SCHEMA, fields("", Manifest.class));
    }

    @Test
    void shouldKeepTheShapeOfInterventions() throws IOException {
        assertShape(Intervention.SCHEMA, fields("", Intervention.class));
    }

    @Test
    void shouldKeepTheShapeOfTheStore() throws IOException {
        assertShape(
                StoreTable.SCHEMA,
                Stream.of(StoreTable.values()).map(table -> table.label() + ": " + table.definition()));
    }

    private static void assertShape(String schema, Stream<String> shape) throws IOException {
        List<String> lines = shape.sorted().toList();
        Path file = SHAPES.resolve(schema.replace('/', '-') + ".txt");
        if (Boolean.getBoolean("golden.update") && Files.notExists(file)) {
            Files.write(file, lines);
        }
        assertThat(lines)
                .as(
                        "%s has changed: raise its version, add a step to io.fizeau.results.migration, and run with -Dgolden.update=true",
                        schema)
                .containsExactlyElementsOf(Files.readAllLines(file));
    }

    private static Stream<String> fields(String path, Type type) {
        if (type instanceof ParameterizedType container) {
            Type[] arguments = container.getActualTypeArguments();
            return fields(path + (arguments.length == 1 ? "[]" : "{}"), arguments[arguments.length - 1]);
        }
        Class<?> kind = (Class<?>) type;
        if (kind.isRecord()) {
            return Stream.of(kind.getRecordComponents())
                    .flatMap((RecordComponent field) -> fields(path + '.' + field.getName(), field.getGenericType()));
        }
        return Stream.of(path + ": " + (kind.isEnum() ? List.of(kind.getEnumConstants()) : kind.getSimpleName()));
    }
}
