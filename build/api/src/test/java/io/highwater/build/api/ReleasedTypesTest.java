package io.highwater.build.api;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassTransform;
import java.lang.classfile.MethodModel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

class ReleasedTypesTest {
    private static final Path RELEASES = Path.of("releases");
    private static final Path CURRENT = Path.of("target/current.jar");
    private static OfferedTypes offered;

    @BeforeAll
    static void readTheCheckout() throws IOException {
        offered = OfferedTypes.of(Path.of("../.."));
        Files.write(CURRENT, offered.toJar());
    }

    static List<Path> releases() throws IOException {
        try (var files = Files.list(RELEASES)) {
            return files.filter(file -> file.toString().endsWith(".jar"))
                    .sorted()
                    .toList();
        }
    }

    @ParameterizedTest
    @MethodSource("releases")
    void whatAReleaseOfferedIsUnchanged(Path release) throws IOException {
        assertThat(Incompatibilities.between(release, CURRENT))
                .as("changes that break a program written for %s; see build/README.md", release)
                .isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"io.highwater.saga.DueSagas, scanOnceHeard", "io.highwater.broker.server.config.Endpoint, port"})
    void aRemovedMethodIsFound(String type, String name) throws IOException {
        var classes = new TreeMap<>(offered.classes());
        var removal = ClassTransform.dropping(member ->
                member instanceof MethodModel method && method.methodName().equalsString(name));
        classes.computeIfPresent(
                type.replace('.', '/'),
                (_, bytes) -> ClassFile.of().transformClass(ClassFile.of().parse(bytes), removal));
        var changed = Files.write(Path.of("target/without-" + name + ".jar"), new OfferedTypes(classes).toJar());

        assertThat(Incompatibilities.between(CURRENT, changed))
                .containsExactly(type + "#" + name + "(): METHOD_REMOVED");
    }
}
