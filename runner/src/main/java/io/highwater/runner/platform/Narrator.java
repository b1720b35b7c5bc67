package io.highwater.runner.platform;

import java.io.IOException;
import java.io.PrintStream;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/// Weaves the processes' log files into one story: each line with its process's name in front, coloured on a terminal,
/// and kept in `logs/platform.log`.
///
/// Thread-safety: safe; lines are printed whole.
final class Narrator implements AutoCloseable {
    private static final long POLL_MS = 250;
    private static final int MOST_BYTES_A_POLL = 1 << 20;
    /// Of each log. Then it goes on in an empty file, and the former one is kept beside it.
    private static final long MOST_LOG_BYTES = 50L << 20;

    private static final String RESET = "\u001b[0m";
    private static final List<String> COLOURS = List.of(
            "\u001b[36m",
            "\u001b[33m",
            "\u001b[32m",
            "\u001b[35m",
            "\u001b[34m",
            "\u001b[96m",
            "\u001b[93m",
            "\u001b[92m",
            "\u001b[95m",
            "\u001b[94m");

    private final PrintStream out = System.out;
    private final boolean coloured = Boolean.getBoolean("highwater.terminal");
    private final RunDirectory directory;
    private final Path story;
    private final int nameWidth;
    private final Map<String, Tail> tails = new LinkedHashMap<>();
    private final Thread follower;
    private final long mostLogBytes;
    private long storyBytes;

    Narrator(RunDirectory directory, List<String> processes) {
        this(directory, processes, MOST_LOG_BYTES);
    }

    Narrator(RunDirectory directory, List<String> processes, long mostLogBytes) {
        this.mostLogBytes = mostLogBytes;
        directory.rotateLog("platform");
        story = directory.log("platform");
        nameWidth = processes.stream().mapToInt(String::length).max().orElse(0);
        this.directory = directory;
        processes.forEach(this::follow);
        follower = Thread.ofPlatform().name("narrator").daemon().unstarted(this::follow);
    }

    /// Tells of one more process.
    synchronized void follow(String process) {
        tails.put(process, new Tail(directory.log(process), COLOURS.get(tails.size() % COLOURS.size())));
    }

    void start() {
        follower.start();
    }

    /// A line of the runner's own.
    void say(String message) {
        print("highwater", "\u001b[1m", List.of(message));
    }

    @Override
    public void close() {
        follower.interrupt();
        try {
            follower.join();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        poll();
    }

    private void follow() {
        try {
            while (true) {
                poll();
                Thread.sleep(POLL_MS);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    synchronized void poll() {
        if (storyBytes > mostLogBytes) {
            directory.rotateLog("platform");
            storyBytes = 0;
        }
        tails.forEach((process, tail) -> {
            print(process, tail.colour, tail.newLines());
            if (tail.position > mostLogBytes) {
                directory.emptyLog(process);
            }
        });
    }

    private synchronized void print(String process, String colour, List<String> lines) {
        if (lines.isEmpty()) {
            return;
        }
        String name = process + " ".repeat(Math.max(0, nameWidth - process.length())) + " |";
        out.print(woven(coloured ? colour + name + RESET : name, lines));
        out.flush();
        byte[] told = woven(name, lines).getBytes(StandardCharsets.UTF_8);
        storyBytes += told.length;
        try {
            Files.write(story, told, StandardOpenOption.APPEND);
        } catch (IOException e) {
            out.println("highwater | cannot write " + story + ": " + e.getMessage());
        }
    }

    private static String woven(String name, List<String> lines) {
        return lines.stream().map(line -> name + " " + line + "\n").collect(Collectors.joining());
    }

    /// Reads what is new at the end of a growing file.
    private static final class Tail {
        private final Path file;
        private final String colour;
        private long position;
        private String unfinished = "";

        Tail(Path file, String colour) {
            this.file = file;
            this.colour = colour;
        }

        List<String> newLines() {
            byte[] bytes = newBytes();
            if (bytes.length == 0) {
                return List.of();
            }
            String text = unfinished + new String(bytes, StandardCharsets.UTF_8);
            int end = text.lastIndexOf('\n') + 1;
            unfinished = text.substring(end);
            return text.substring(0, end).lines().toList();
        }

        private byte[] newBytes() {
            if (file.toFile().length() == position) { // also when there is none yet
                return new byte[0];
            }
            try (var reader = new RandomAccessFile(file.toFile(), "r")) {
                long size = reader.length();
                if (size < position) {
                    // A new run's file took the place of the one that was read.
                    position = 0;
                }
                var bytes = new byte[(int) Math.min(size - position, MOST_BYTES_A_POLL)];
                reader.seek(position);
                reader.readFully(bytes);
                position += bytes.length;
                return bytes;
            } catch (IOException e) {
                return new byte[0];
            }
        }
    }
}
