package io.highwater.build.archives;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// A folder of an archive while it is filled.
record Folder(Path path) {
    /// @param name empty or null for this folder itself
    Folder folder(@Nullable Path name) throws IOException {
        return new Folder(Files.createDirectories(name == null ? path : path.resolve(name)));
    }

    Folder folder(String name) throws IOException {
        return folder(Path.of(name));
    }

    void clear() throws IOException {
        if (Files.exists(path)) {
            try (var files = Files.walk(path)) {
                for (var file : files.sorted(Comparator.reverseOrder()).toList()) {
                    Files.delete(file);
                }
            }
        }
        Files.createDirectories(path);
    }

    /// A file or a whole folder, under its own name.
    void copy(Path source) throws IOException {
        if (Files.isDirectory(source)) {
            folder(source.getFileName()).copyAll(source);
        } else {
            Files.copy(
                    source,
                    path.resolve(source.getFileName()),
                    StandardCopyOption.REPLACE_EXISTING,
                    StandardCopyOption.COPY_ATTRIBUTES);
        }
    }

    /// What is in a folder, without the folder itself.
    void copyAll(Path source) throws IOException {
        try (var files = Files.newDirectoryStream(source)) {
            for (var file : files) {
                copy(file);
            }
        }
    }

    void write(String name, String text) throws IOException {
        Files.writeString(path.resolve(name), text);
    }

    List<Path> jars() throws IOException {
        try (var files = Files.list(path)) {
            return files.filter(file -> file.toString().endsWith(".jar")).toList();
        }
    }

    /// Puts it into an archive beside it.
    void pack(String suffix) throws IOException, InterruptedException {
        setPermissions();
        Command.run(
                "tar",
                "-czf",
                path + suffix + ".tar.gz",
                "-C",
                path.resolveSibling(".").normalize().toString(),
                path.getFileName().toString());
    }

    /// Not those of the checkout, which may have lost its run bits or be closed to other users.
    private void setPermissions() throws IOException {
        try (var files = Files.walk(path)) {
            for (var file : files.toList()) {
                var permissions = Files.isDirectory(file) || isScript(file) ? "rwxr-xr-x" : "rw-r--r--";
                Files.setPosixFilePermissions(file, PosixFilePermissions.fromString(permissions));
            }
        }
    }

    private static boolean isScript(Path file) throws IOException {
        try (var content = Files.newInputStream(file)) {
            return content.read() == '#' && content.read() == '!';
        }
    }
}
