package io.highwater.files;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_16BE;
import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchIOException;

import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

class PropertiesFileTest {
    private static final char MARK = '\uFEFF';
    private static final String LINES = "security.protocol=SSL\n# grün\nclient.id=Zoë\n";

    @TempDir
    private Path folder;

    static Stream<Arguments> asEditorsSaveIt() {
        return Stream.of(
                Arguments.of("as it is", LINES, UTF_8),
                Arguments.of("with a mark", MARK + LINES, UTF_8),
                Arguments.of("two files with marks, joined", MARK + "a=b\n" + MARK + LINES, UTF_8),
                Arguments.of("by Windows", MARK + LINES.replace("\n", "\r\n"), UTF_8),
                Arguments.of("without a line end at the end", LINES.strip(), UTF_8),
                Arguments.of("as 'Unicode'", MARK + LINES, UTF_16LE),
                Arguments.of("as 'Unicode big endian'", MARK + LINES, UTF_16BE),
                Arguments.of("by PowerShell without a mark", LINES, UTF_16LE),
                Arguments.of("with a blank copied from a page", "\u00A0" + LINES, UTF_8));
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource
    void asEditorsSaveIt(String how, String text, Charset charset) throws IOException {
        assertThat(read(text.getBytes(charset)))
                .as(how)
                .containsEntry("security.protocol", "SSL")
                .containsEntry("client.id", "Zoë");
    }

    @Test
    void aCommentMayHaveAnyEncoding() throws IOException {
        assertThat(read("# f\u00fcr alle\nnode.id=7".getBytes(ISO_8859_1))).containsExactly(Map.entry("node.id", "7"));
    }

    @Test
    void aValueInAnotherEncodingIsNamedWithItsLine() {
        assertThatThrownBy(() -> read("a=b\r\nlog.dirs=/f\u00fcr\n".getBytes(ISO_8859_1)))
                .hasMessageContaining("server.properties: line 2 is not in UTF-8");
    }

    @Test
    void aPathOfWindowsWithSingleBackslashesIsNamedWithItsLine() {
        assertThatThrownBy(() -> read("# C:\\users\na=\\u00e9\nlog.dirs=C:\\users\\kafka".getBytes(UTF_8)))
                .hasMessageContaining("server.properties: line 3 has \\u without")
                .hasMessageContaining("write a backslash as \\\\");
    }

    @Test
    void aFolderIsNamedWithTheWordsOfTheSystem() {
        String words = catchIOException(() -> Files.readAllBytes(folder)).getMessage();

        assertThatThrownBy(() -> PropertiesFile.read(folder)).hasMessage("cannot read %s: %s", folder, words);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "missing.properties | there is no such file",
                "no/folder/a.properties | there is no such file",
                "file/a.properties | file is a file, not a folder",
                "link.properties | it is a link to nowhere, which is not there"
            })
    void aFileThatCannotBeReadIsNamedWithTheReason(String name, String reason) throws IOException {
        Files.createFile(folder.resolve("file"));
        Files.createSymbolicLink(folder.resolve("link.properties"), Path.of("nowhere"));

        assertThatThrownBy(() -> PropertiesFile.read(folder.resolve(name)))
                .hasMessageStartingWith("cannot read " + folder.resolve(name) + ": ")
                .hasMessageEndingWith(reason);
    }

    private Map<String, String> read(byte[] content) throws IOException {
        return PropertiesFile.read(Files.write(folder.resolve("server.properties"), content));
    }
}
