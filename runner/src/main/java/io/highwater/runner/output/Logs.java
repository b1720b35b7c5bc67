package io.highwater.runner.output;

import io.highwater.runner.PlatformException;
import io.highwater.runner.directory.RunDirectory;
import io.highwater.runner.log.Layout;
import io.highwater.runner.log.Line;
import io.highwater.runner.log.LineParser;
import io.highwater.runner.topology.Instance;
import io.highwater.runner.topology.ProcessLayout;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.time.Clock;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// Prints the merged log for `./highwater logs`.
public final class Logs {
    private static final long POLL_MS = 200;

    private final RunDirectory directory;
    private final boolean verbose;
    private final Clock clock = Clock.system(ZoneId.systemDefault());
    private final Layout layout = Layout.ofOutput(clock.getZone());
    private final Map<String, LineParser> parsers = new HashMap<>();

    /// @param verbose false prints the short form, and routine infrastructure lines only if a filter is given
    public Logs(RunDirectory directory, boolean verbose) {
        this.verbose = verbose;
        this.directory = directory;
    }

    /// @param processes the processes whose lines are printed; empty for all
    /// @param text a string that the full line must contain; empty for all lines
    public int print(List<String> processes, String text, boolean follow) throws InterruptedException {
        processes.stream()
                .filter(process -> !process.equals(ProcessLayout.HOST))
                .forEach(directory.ports()::of);
        var wanted = new ArrayList<>(processes);
        if (processes.contains(ProcessLayout.HOST)) {
            wanted.addAll(directory.layout().hosted());
        }
        Path log = directory.log("platform");
        try {
            do {
                printFile(log, line -> printLine(line, wanted, text), follow);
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

    /// Returns the last lines of a log file, for use in an error message.
    public static String lastLines(Path log, int count) {
        try {
            // Decode leniently: the operating system's messages may not be valid UTF-8.
            List<String> lines = Files.exists(log)
                    ? new String(Files.readAllBytes(log), StandardCharsets.UTF_8)
                            .lines()
                            .toList()
                    : List.of();
            return String.join("\n", lines.subList(Math.max(0, lines.size() - count), lines.size()));
        } catch (IOException e) {
            return "(" + log + " cannot be read: " + e.getMessage() + ")";
        }
    }

    /// Prints up to the end of the file or, with `follow`, until the file is rotated.
    private static void printFile(Path log, Consumer<String> printer, boolean follow)
            throws IOException, InterruptedException {
        try (BufferedReader reader = Files.newBufferedReader(log)) {
            @Nullable
            Object file = Files.readAttributes(log, BasicFileAttributes.class).fileKey();
            while (true) {
                String line = reader.readLine();
                if (line != null) {
                    printer.accept(line);
                } else if (!follow || isReplaced(log, file)) {
                    return;
                } else {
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
            // Rotation is in progress, and the new file does not exist yet.
            return false;
        }
    }

    private void printLine(String stored, List<String> processes, String text) {
        int bar = stored.indexOf(" | ");
        String process = bar < 0 ? "" : stored.substring(0, bar).strip();
        boolean isWanted = processes.isEmpty()
                || processes.contains(process)
                || processes.contains(Instance.named(process).service());
        if (!isWanted || !stored.contains(text)) {
            return;
        }
        Line line = parsers.computeIfAbsent(process, _ -> new LineParser(process, clock))
                .parse(bar < 0 ? stored : stored.substring(bar + 3));
        if (verbose) {
            System.out.println(layout.whole(line));
        } else if (line.kind() != Line.Kind.ROUTINE || !processes.isEmpty() || !text.isEmpty()) {
            System.out.println(layout.briefWithId(line));
        }
    }
}
