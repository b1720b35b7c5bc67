package io.highwater.catalog;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ServiceCatalogTest {
    private static final String PLATFORM = """
        outbox-relay: {port: 1}
        console: {port: 2}
        connect-worker: {port: 3}
        """;

    @TempDir
    private Path folder;

    @Test
    void theJarHasTheListOfTheCheckout() {
        assertThat(ServiceCatalog.current()).isEqualTo(ServiceCatalog.read(Path.of("../../services.yml")));
    }

    @Test
    void ownersOfDatabasesStartBeforeTheRelayWhereverTheyAreListed() throws IOException {
        var catalog = read(PLATFORM + """
            loans: {port: 4, database: loans}
            loans-worker: {port: 5, database: loans, module: loans}
            fines: {port: 6, database: fines, external: true}
            """);

        assertThat(catalog.applications())
                .extracting(ServiceDefinition::name)
                .containsExactly("loans", "fines", "outbox-relay", "console", "loans-worker");
        assertThat(catalog.databases()).containsExactly("loans", "fines");
        assertThat(catalog.modules()).containsExactly("outbox-relay", "console", "connect-worker", "loans");
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16LE"})
    void aFileFromWindowsIsRead(Charset charset) throws IOException {
        String text = "\uFEFF" + PLATFORM + "loan-service:\n  port: 4\n  reads: returns\n  writes:\n";
        Path file = Files.writeString(folder.resolve("services.yml"), text.replace("\n", "\r\n"), charset);

        assertThat(ServiceCatalog.read(file).get("loan-service"))
                .extracting(ServiceDefinition::label, ServiceDefinition::reads, ServiceDefinition::writes)
                .containsExactly("loan", List.of("returns"), List.of());
    }

    @Test
    void aFileInLatin1IsRefusedByName() throws IOException {
        Path file = Files.writeString(folder.resolve("services.yml"), "# für alle\n" + PLATFORM, ISO_8859_1);

        assertThatThrownBy(() -> ServiceCatalog.read(file)).hasMessage("cannot read %s: it is not in UTF-8", file);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        loans: {port: 2}                     | loans has the port of console
        console: {port: 4}                   | console is there twice
        loans: {heap: 1g}                    | needs a port
        loans: {port: 65536}                 | needs a port
        loans: {port: 4, heap: 128}          | a size such as 128m
        loans: {port: 4, read: [a]}          | one of port, heap
        loans: {port: 4, reads: [a b]}       | the name of a topic
        loans: {port: 4, database: a;b}      | a database such as
        loans: {port: 4, database: postgres} | a database such as
        loans-2: {port: 4}                   | a name such as
        loans: 4                             | key: value
        loans: {port: 4                      | expected
        """)
    void aMistakeIsNamedWithItsLine(String entry, String problem) {
        assertThatThrownBy(() -> read(PLATFORM + entry))
                .isInstanceOf(ServiceCatalogException.class)
                .hasMessageContainingAll("services.yml, line 4: ", problem);
    }

    @Test
    void aListNeedsOneServiceOfAnyName() throws IOException {
        assertThatThrownBy(() -> read("")).hasMessageContaining("is empty");
        assertThat(read("loans: {port: 4}").modules()).containsExactly("loans");
    }

    @ParameterizedTest
    @CsvSource({"TRUE, true", "True, true", "yes, true", "On, true", "FALSE, false", "no, false", "off, false"})
    void aBooleanIsWrittenAsInYaml(String text, boolean value) throws IOException {
        assertThat(read("loans: {port: 4, redis: %1$s, external: %1$s}".formatted(text))
                        .get("loans"))
                .extracting(ServiceDefinition::redis, ServiceDefinition::external)
                .containsOnly(value);
    }

    private ServiceCatalog read(String text) throws IOException {
        return ServiceCatalog.read(Files.writeString(folder.resolve("services.yml"), text));
    }
}
