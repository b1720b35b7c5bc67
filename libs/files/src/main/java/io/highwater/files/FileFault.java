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

/// Explains why a file could not be opened, created or changed. The JDK's exceptions often contain only the path.
public final class FileFault {
    private FileFault() {}

    /// Returns the reason as the end of a sentence, such as "it is a file, not a folder".
    ///
    /// @param path the path of the failed operation; the cause may be in a parent directory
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

    /// Decides by exception type, because the operating system's message is localized.
    private static boolean wantedFolder(FileSystemException fault) {
        return fault instanceof FileAlreadyExistsException || fault instanceof NotDirectoryException;
    }

    /// Returns the path if it exists, otherwise its nearest existing ancestor.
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
        // Java reports "?" for a user id without a name, as in containers.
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
