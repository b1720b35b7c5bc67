package io.highwater.testkit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.annotation.JsonAlias;
import com.fasterxml.jackson.annotation.JsonProperty;
import io.highwater.contracts.MessageType;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.PropertyNamingStrategies;
import tools.jackson.databind.json.JsonMapper;

class ContractsTest {
    private static final String LIBRARY = "io.highwater.testkit.library";
    private static final String TYPE = "Reserved.v1";

    @MessageType(TYPE)
    record Reserved(String bookId) {}

    @MessageType(TYPE)
    record Renamed(String book) {}

    @MessageType(TYPE)
    record RenamedInJava(
            @JsonProperty("bookId") @JsonAlias("book") String book,
            @Nullable List<String> notes) {}

    private Path file;

    @BeforeEach
    void accept(@TempDir Path folder) throws IOException {
        file = folder.resolve("asyncapi.yaml");
        with(Reserved.class).compare(file, "true");
    }

    @Test
    void theDocumentDescribesEachKindOfValue() throws IOException {
        Files.delete(file);
        Path services = Files.writeString(
                file.resolveSibling("services.yml"), "desk: {writes: [loans, other]}\nmail: {reads: [loans]}\n");

        Contracts.of(LIBRARY).services(services).compare(file, "true");

        assertThat(file).hasSameTextualContentAs(Path.of("src/test/resources/library.yaml"));
        Contracts.of(LIBRARY).services(services).compare(file, null);
    }

    @Test
    void aRenamedFieldIsRefusedWithItsRemedyEvenIfChangesAreAccepted() throws IOException {
        String before = Files.readString(file);

        assertThatThrownBy(() -> with(Renamed.class).compare(file, "true"))
                .isInstanceOf(AssertionError.class)
                .hasMessageContainingAll(
                        "Reserved.v1.bookId is gone",
                        "@JsonProperty(\"bookId\")",
                        "Reserved.v1.book is new and required",
                        "mvn test -Dcontracts.accept=Reserved.v1");
        assertThat(file).hasContent(before);
    }

    @Test
    void aBreakingChangeIsAcceptedByItsType() throws IOException {
        with(Renamed.class).compare(file, "Other.v1," + TYPE);

        assertThat(file).content().doesNotContain("bookId");
    }

    @Test
    void aCompatibleChangeMustBeAcceptedAndKeepsWhatPeopleWrote() throws IOException {
        Files.writeString(
                file,
                Files.readString(file)
                        .replace("bookId: {type: string}", "bookId: {type: string, description: On its spine.}")
                        .replace("address: reservations", "address: reservations\n    x-owner: desk")
                        .replace("\n", "\r\n"));
        with(Reserved.class).compare(file, null);

        assertThatThrownBy(() -> with(RenamedInJava.class).compare(file, null))
                .hasMessageEndingWith("lacks a compatible change. To write it, run: mvn test -Dcontracts.accept");
        with(RenamedInJava.class).compare(file, "true");

        assertThat(file).content().contains("notes:", "On its spine.", "x-owner: desk");
    }

    @Test
    void aMessageMayNeitherGoNorChangeItsTopic() {
        assertThatThrownBy(() -> Contracts.of(LIBRARY).compare(file, "true"))
                .hasMessageContaining("Reserved.v1 is gone");
        assertThatThrownBy(() ->
                        Contracts.of(LIBRARY).topic("holds", Reserved.class).compare(file, "true"))
                .hasMessageContaining("Reserved.v1 has left the topic reservations");
    }

    @Test
    void anotherNamingStrategyRenamesFields() {
        var snakeCase = JsonMapper.builder()
                .propertyNamingStrategy(PropertyNamingStrategies.SNAKE_CASE)
                .build();

        assertThatThrownBy(() -> with(Reserved.class).mapper(snakeCase).compare(file, null))
                .hasMessageContaining("Reserved.v1.book_id is new");
    }

    @Test
    void nothingPassesForLackOfSomethingToCompare() throws IOException {
        assertThatThrownBy(() -> Contracts.of("org.example.misspelt")).hasMessageContaining("has no class");
        assertThatThrownBy(() -> with(Reserved.class).topic("holds", Renamed.class))
                .hasMessageContaining("both have the type Reserved.v1");
        Files.writeString(file, "<<<<<<< HEAD\nasyncapi: 3.1.0\n");
        assertThatThrownBy(() -> with(Reserved.class).compare(file, "true")).hasMessageContaining("is not YAML");
        Files.writeString(file, "");
        assertThatThrownBy(() -> with(Reserved.class).compare(file, "true")).hasMessageContaining("not an AsyncAPI 3");
        Files.delete(file);
        assertThatThrownBy(() -> with(Reserved.class).compare(file, null)).hasMessageContaining("does not exist");
    }

    private static Contracts with(Class<?> message) {
        return Contracts.of(LIBRARY).topic("reservations", message);
    }
}
