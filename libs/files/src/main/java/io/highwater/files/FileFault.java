package io.highwater.files;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.NotDirectoryException;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;

/// Why the system refused to open, create or change a file. Its exceptions often name nothing but the path.
public final class FileFault {
    private FileFault() {}

    /// The reason as the end of a sentence, such as "it is a file, not a folder".
    ///
    /// @param path what was to be used; the cause may lie in a folder above it
    public static String reason(Path path, IOException fault) {
        Path nearest = nearest(path.toAbsolutePath().normalize());
        boolean isItself = nearest.equals(path.toAbsolutePath().normalize());
        String what = isItself ? "it" : nearest.toString();
        if (Files.isSymbolicLink(nearest) && !Files.exists(nearest)) {
            return what + " is a link to " + targetOf(nearest) + ", which is not there";
        }
        return switch (fault) {
            case AccessDeniedException ignored -> denied(nearest, what);
            case NoSuchFileException ignored when isItself -> "it is not there any more";
            case NoSuchFileException ignored when Files.isDirectory(nearest) -> "there is no such file";
            case FileSystemException refused
            when !Files.isDirectory(nearest) && (!isItself || wantedFolder(refused)) ->
                what + " is a file, not a folder";
            case FileSystemException refused when refused.getReason() != null -> refused.getReason();
            default -> fault.getMessage() == null ? fault.toString() : fault.getMessage();
        };
    }

    /// By its type, because the system's words are in the user's language.
    private static boolean wantedFolder(FileSystemException fault) {
        return fault instanceof FileAlreadyExistsException || fault instanceof NotDirectoryException;
    }

    /// The path itself, or the innermost folder above it that is there.
    private static Path nearest(Path path) {
        Path nearest = path;
        while (!Files.exists(nearest, LinkOption.NOFOLLOW_LINKS) && nearest.getParent() != null) {
            nearest = nearest.getParent();
        }
        return nearest;
    }

    private static String targetOf(Path link) {
        try {
            return Files.readSymbolicLink(link).toString();
        } catch (IOException e) {
            return "something";
        }
    }

    private static String denied(Path path, String what) {
        String name = System.getProperty("user.name");
        // So Java calls one that is only a number, as in containers.
        String user = name.equals("?") ? "this user" : "user " + name;
        try {
            return "%s may not do that; %s belongs to %s and has the permissions %s"
                    .formatted(
                            user,
                            what,
                            Files.getOwner(path).getName(),
                            PosixFilePermissions.toString(Files.getPosixFilePermissions(path)));
        } catch (IOException | UnsupportedOperationException e) {
            return user + " may not do that";
        }
    }
}
