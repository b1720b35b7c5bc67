package io.highwater.files;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FileFaultTest {
    @Test
    void whoMayNotDoItIsToldWhoseItIs(@TempDir Path folder) {
        Path below = folder.resolve("data/logs");

        assertThat(FileFault.reason(below, new AccessDeniedException(below.toString())))
                .contains(System.getProperty("user.name") + " may not", folder + " belongs to", "permissions rwx");
    }

    @Test
    void aFileInPlaceOfAFolderIsFoundInAnyLanguage(@TempDir Path folder) throws IOException {
        Path file = Files.createFile(folder.resolve("data"));
        Path below = file.resolve("logs");

        assertThat(FileFault.reason(below, new FileSystemException(below.toString(), null, "Ist kein Verzeichnis")))
                .isEqualTo(file + " is a file, not a folder");
    }

    @Test
    void theWordsOfTheSystemAreKept(@TempDir Path folder) {
        assertThat(FileFault.reason(folder, new FileSystemException(folder.toString(), null, "Read-only file system")))
                .isEqualTo("Read-only file system");
        assertThat(FileFault.reason(folder, new IOException("Input/output error")))
                .isEqualTo("Input/output error");
        assertThat(FileFault.reason(folder, new IOException())).isEqualTo("java.io.IOException");
    }
}
