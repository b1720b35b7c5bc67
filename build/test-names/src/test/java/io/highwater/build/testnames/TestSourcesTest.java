package io.highwater.build.testnames;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TestSourcesTest {
    private static TestSources sources;

    @BeforeAll
    static void write(@TempDir Path folder) throws IOException {
        Path shop = Files.createDirectory(folder.resolve("shop"));
        Files.writeString(shop.resolve("Cart.java"), "class Cart { void adds() {} }");
        Files.writeString(shop.resolve("CartTest.java"), """
            @SpringBootTest
            class CartTest {
                @BeforeEach void prepares() {}
                @Test void adds() {}
                @ParameterizedTest @ValueSource(strings = "a -> b()") void removes(String line) {}
                @TestFactory Stream<DynamicTest> prices() {}
                @ArchTest static final ArchRule layers = null;
                @Nested class Empty { @Test void isFree() {} }
                void helps() {}
            }\
            """);
        sources = TestSources.in(List.of(folder.resolve("absent"), folder));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "None",
                "CartTest",
                "CartTest.java",
                "shop.CartTest",
                "shop.**",
                "shop/**/*Test",
                "Ca*",
                "%regex[.*Cart.*]",
                "CartTest#adds+removes+prices+layers",
                "#add*",
                "CartTest$Empty#isFree",
                "CartTest, !GoneTest"
            })
    void aNameThatSelectsATestIsKnown(String names) throws IOException {
        assertThat(sources.unknown(names)).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "CratTest",
                "cartTest",
                "Cart",
                "shp.CartTest",
                "*IT",
                "CartTest#add",
                "CartTest#helps",
                "CartTest#prepares",
                "CartTest$Full"
            })
    void aNameThatSelectsNoTestIsUnknown(String names) throws IOException {
        assertThat(sources.unknown(names)).hasSize(1);
    }

    @Test
    void aRightNameDoesNotHideAWrongOne() throws IOException {
        assertThat(sources.unknown("CartTest#adds+ads,CratTest")).containsExactly("CartTest#ads", "CratTest");
    }
}
