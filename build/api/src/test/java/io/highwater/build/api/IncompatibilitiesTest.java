package io.highwater.build.api;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import java.util.spi.ToolProvider;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class IncompatibilitiesTest {
    @TempDir
    private Path folder;

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        class A { public void a(int x) {} }      | class A { public void a(long x) {} }        | METHOD_REMOVED
        interface A {}                           | interface A { void a(); }                   | METHOD_ADDED
        interface A {}                           | sealed interface A { enum B implements A {} } | is not sealed
        interface A { void a(); }                | interface A { default void a() {} }         | one abstract method
        record A(int a, int b) {}                | record A(int b, int a) {}                   | has a before b
        @interface A { int a() default 1; }      | @interface A { int a(); }                   | has a default
        interface A { Class<Class<Long>> a(); }  | interface A { Class<Class<Byte>> a(); }     | java/lang/Long
        """)
    void aBreakIsNamed(String released, String current, String words) throws IOException {
        assertThat(Incompatibilities.between(jar("released", released), jar("current", current)))
                .anyMatch(line -> line.contains(words));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        interface A {}     | interface A { default void a() {} }
        @interface A {}    | @interface A { int a() default 1; }
        record A(int a) {} | record A(int a, int b) { public A(int a) { this(a, 0); } }
        """)
    void anAdditionPasses(String released, String current) throws IOException {
        assertThat(Incompatibilities.between(jar("released", released), jar("current", current)))
                .isEmpty();
    }

    private Path jar(String name, String type) throws IOException {
        var source = Files.writeString(folder.resolve("A.java"), "public " + type);
        var javac = ToolProvider.findFirst("javac").orElseThrow();
        assertThat(javac.run(System.out, System.err, "-cp", folder.toString(), source.toString()))
                .isZero();
        var classes = new TreeMap<>(Map.of("A", Files.readAllBytes(folder.resolve("A.class"))));
        return Files.write(folder.resolve(name + ".jar"), new OfferedTypes(classes).toJar());
    }
}
