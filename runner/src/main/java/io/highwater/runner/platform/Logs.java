package io.highwater.runner.platform;

import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// Reads the interleaved log back.
public final class Logs {
    private static final long POLL_MS = 200;

    private final RunDirectory directory;

    public Logs(RunDirectory directory) {
        this.directory = directory;
    }

    /// @param processes only these processes' lines; all when empty
    /// @param text  only lines that contain it; all when empty
    public int print(List<String> processes, String text, boolean follow) throws InterruptedException {
        processes.forEach(directory.ports()::of);
        Path log = directory.log("platform");
        try {
            do {
                printFile(log, line -> isWanted(line, processes, text), follow);
            } while (follow);
            return 0;
        } catch (NoSuchFileException e) {
            throw new PlatformException(
                    "nothing was logged in %s yet; './highwater up' starts the platform".formatted(directory.root()),
                    e);
        } catch (IOException e) {
            throw new PlatformException("cannot read " + directory.log("platform") + ": " + e, e);
        }
    }

    /// For a message about a failure.
    static String lastLines(Path log, int count) {
        try {
            List<String> lines = Files.exists(log) ? Files.readAllLines(log) : List.of();
            return String.join("\n", lines.subList(Math.max(0, lines.size() - count), lines.size()));
        } catch (IOException e) {
            return "(" + log + " cannot be read: " + e.getMessage() + ")";
        }
    }

    /// Returns at the end of the file; with `follow`, when a new file has taken its place.
    private static void printFile(Path log, Predicate<String> isWanted, boolean follow)
            throws IOException, InterruptedException {
        try (BufferedReader reader = Files.newBufferedReader(log)) {
            @Nullable
            Object file = Files.readAttributes(log, BasicFileAttributes.class).fileKey();
            while (true) {
                String line = reader.readLine();
                if (line != null && isWanted.test(line)) {
                    System.out.println(line);
                } else if (line == null && (!follow || isReplaced(log, file))) {
                    return;
                } else if (line == null) {
                    Thread.sleep(POLL_MS);
                }
            }
        }
    }

    private static boolean isReplaced(Path log, @Nullable Object file) throws IOException {
        try {
            return !Objects.equals(
                    Files.readAttributes(log, BasicFileAttributes.class).fileKey(), file);
        } catch (NoSuchFileException _) {
            // The new one is about to be created.
            return false;
        }
    }

    private static boolean isWanted(String line, List<String> processes, String text) {
        boolean ofProcess =
                processes.isEmpty() || processes.stream().anyMatch(process -> line.startsWith(process + " "));
        return ofProcess && line.contains(text);
    }
}
