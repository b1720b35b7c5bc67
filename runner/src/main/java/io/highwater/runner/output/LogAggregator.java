package io.highwater.runner.output;

import io.highwater.runner.directory.RunDirectory;
import io.highwater.runner.log.FileTailer;
import io.highwater.runner.log.Layout;
import io.highwater.runner.log.Line;
import io.highwater.runner.log.LineParser;
import io.highwater.runner.log.LineSorter;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Clock;
import java.time.LocalTime;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Merges the processes' log files by timestamp. `logs/platform.log` receives every line in full; standard output
/// receives the important ones in the short form.
///
/// Thread-safety: safe; lines are never interleaved.
public final class LogAggregator implements AutoCloseable {
    private static final String RUNNER = "highwater";
    private static final long POLL_MS = 200;
    /// The size at which a log file is rotated. One previous file is kept.
    private static final long MOST_LOG_BYTES = 50L << 20;

    private final Clock clock;
    private final Layout onOutput;
    private final Layout inFile;
    private final Map<String, FileTailer> tails = new LinkedHashMap<>();
    private final LineSorter order = new LineSorter();
    private final List<Line> said = new ArrayList<>();
    private final Thread follower =
            Thread.ofPlatform().name("narrator").daemon().unstarted(this::follow);
    private final RunDirectory directory;
    private final PrintStream out;
    private final boolean verbose;
    private final long mostLogBytes;
    private long storyBytes;
    private boolean starting = true;

    /// @param verbose whether standard output also receives every line in full
    public LogAggregator(RunDirectory directory, boolean verbose) {
        this(directory, System.out, verbose, MOST_LOG_BYTES, Clock.system(ZoneId.systemDefault()));
    }

    LogAggregator(RunDirectory directory, PrintStream out, boolean verbose, long mostLogBytes, Clock clock) {
        this.clock = clock;
        this.onOutput = Layout.ofOutput(clock.getZone());
        this.inFile = new Layout(false, clock.getZone());
        this.directory = directory;
        this.out = out;
        this.verbose = verbose;
        this.mostLogBytes = mostLogBytes;
        directory.rotateLog("platform");
    }

    /// Rotates the log of a process that is about to start, and begins tailing it.
    public synchronized void follow(String process) {
        directory.rotateLog(process);
        tails.put(process, new FileTailer(directory.log(process), new LineParser(process, clock)));
    }

    public void start() {
        follower.start();
    }

    /// Ends the startup phase, during which the services' INFO lines without a correlation id are not printed.
    public synchronized void allStarted() {
        flush();
        starting = false;
    }

    /// Logs a message of the runner itself at INFO.
    public synchronized void say(String message) {
        message.lines().forEach(line -> add("INFO", line));
    }

    /// Logs the message's first line at WARN, and the remaining lines at INFO.
    public synchronized void warn(String message) {
        message.lines().limit(1).forEach(line -> add("WARN", line));
        message.lines().skip(1).forEach(line -> add("INFO", line));
    }

    private void add(String level, String line) {
        String time = Layout.TIME.format(LocalTime.now(clock));
        said.add(new LineParser(RUNNER, clock).parse(String.join(" ", time, level, line)));
    }

    @Override
    public void close() {
        follower.interrupt();
        try {
            follower.join();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        flush();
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
        var read = new ArrayList<Line>();
        tails.forEach((process, tail) -> {
            read.addAll(tail.newLines());
            if (tail.position() > mostLogBytes) {
                directory.emptyLog(process);
            }
        });
        read.addAll(said);
        said.clear();
        tell(order.next(read));
    }

    private synchronized void flush() {
        poll();
        tell(order.next(List.of()));
    }

    private void tell(List<Line> lines) {
        if (lines.isEmpty()) {
            return;
        }
        keep(joined(lines.stream().map(inFile::whole)).getBytes(StandardCharsets.UTF_8));
        out.print(joined(
                verbose
                        ? lines.stream().map(onOutput::whole)
                        : lines.stream().filter(this::matters).map(onOutput::brief)));
        out.flush();
    }

    private boolean matters(Line line) {
        return switch (line.kind()) {
            case ROUTINE -> false;
            case INFO ->
                !starting
                        || line.process().equals(RUNNER)
                        || !line.correlationId().isEmpty();
            case WARN, ERROR, UNKNOWN -> true;
        };
    }

    private void keep(byte[] lines) {
        if (storyBytes > mostLogBytes) {
            directory.rotateLog("platform");
            storyBytes = 0;
        }
        storyBytes += lines.length;
        Path story = directory.log("platform");
        try {
            Files.write(story, lines, StandardOpenOption.APPEND);
        } catch (IOException e) {
            out.println("highwater: cannot write " + story + ": " + e.getMessage());
        }
    }

    private static String joined(Stream<String> lines) {
        return lines.map(line -> line + "\n").collect(Collectors.joining());
    }
}
