package io.highwater.runner.shop.reconcile;

import java.time.Duration;
import java.util.function.Consumer;

/// Reports the progress of a long run every five seconds. Not thread-safe.
final class ProgressLines {
    private static final Duration INTERVAL = Duration.ofSeconds(5);

    private final Consumer<String> lines;
    private long lastLineNs = System.nanoTime();
    private String counted = "";
    private long count;

    ProgressLines(Consumer<String> lines) {
        this.lines = lines;
    }

    /// Postpones the next progress line by a full interval.
    void restart() {
        lastLineNs = System.nanoTime();
    }

    void note(String line) {
        lines.accept(line);
    }

    /// @param what the label printed after the count
    void begin(String what) {
        counted = what;
        count = 0;
    }

    void advance() {
        count++;
        if (System.nanoTime() - lastLineNs > INTERVAL.toNanos()) {
            restart();
            lines.accept("... %s %s".formatted(count, counted));
        }
    }
}
