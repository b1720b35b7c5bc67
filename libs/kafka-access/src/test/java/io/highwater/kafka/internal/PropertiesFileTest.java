package io.highwater.kafka.internal;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PropertiesFileTest {
    @TempDir
    private Path folder;

    @ParameterizedTest
    @ValueSource(strings = {"id=Zoë", "\uFEFFid=Zoë\r\n", "\uFEFF# grün\r\nid=Zoë\r\n", "# grün\rid=Zoë\r"})
    void markAndLineEndsMakeNoDifference(String text) throws IOException {
        assertThat(read(text, UTF_8)).isEqualTo(Map.of("id", "Zoë"));
    }

    @Test
    void aCommentMayBeInLatin1() throws IOException {
        assertThat(read("# für René\nid=7", ISO_8859_1)).isEqualTo(Map.of("id", "7"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"ISO-8859-1", "UTF-16", "UTF-16LE"})
    void aValueInAnotherEncodingIsRefused(Charset charset) {
        assertThatIOException()
                .isThrownBy(() -> read("# a comment\nid=Zoë\n", charset))
                .withMessageEndingWith("a.properties: a key or value is not in UTF-8");
    }

    @Test
    void aPathOfWindowsWithSingleBackslashesIsRefused() {
        assertThatIOException()
                .isThrownBy(() -> read("folder=C:\\users", UTF_8))
                .withMessageContainingAll("a.properties", "Malformed \\uxxxx");
    }

    private Map<String, String> read(String text, Charset charset) throws IOException {
        return PropertiesFile.read(Files.writeString(folder.resolve("a.properties"), text, charset));
    }
}
