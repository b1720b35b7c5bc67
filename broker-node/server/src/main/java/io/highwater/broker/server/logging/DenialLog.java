package io.highwater.broker.server.logging;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.logging.FileHandler;
import java.util.logging.Formatter;
import java.util.logging.Level;
import java.util.logging.LogRecord;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Logs denied requests to the logger `kafka.authorizer.logger` or to a rotating file. Above a maximum rate, denials
/// are only counted, so that a client cannot flood the log.
///
/// Thread-safety: any thread.
public final class DenialLog implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger("kafka.authorizer.logger");
    private static final int MAX_LINES_PER_SECOND = 1_000;
    private static final long FILE_BYTES = 20_000_000;
    private static final int FILES = 5;

    private final @Nullable FileHandler file;
    private long second;
    private long denials;

    /// @param path the file, or empty to use the logger; files get the suffixes `.0` (newest) to `.4`
    /// @throws UncheckedIOException if the file cannot be written
    public DenialLog(String path) {
        this.file = path.isEmpty() ? null : open(path);
    }

    private static FileHandler open(String path) {
        try {
            var handler = new FileHandler(path.replace("%", "%%"), FILE_BYTES, FILES, true);
            handler.setEncoding(UTF_8.name());
            handler.setFormatter(new Formatter() {
                @Override
                public String format(LogRecord line) {
                    return line.getInstant() + " " + line.getMessage() + "\n";
                }
            });
            return handler;
        } catch (IOException e) {
            throw new UncheckedIOException("cannot write highwater.authorizer.log.file = %s: %s".formatted(path, e), e);
        }
    }

    public synchronized void add(Supplier<String> line) {
        long now = TimeUnit.NANOSECONDS.toSeconds(System.nanoTime());
        if (now != second) {
            if (denials > MAX_LINES_PER_SECOND) {
                write("%s further denials were not logged".formatted(denials - MAX_LINES_PER_SECOND));
            }
            second = now;
            denials = 0;
        }
        if (++denials <= MAX_LINES_PER_SECOND) {
            write(LineLogger.onOneLine("%.2000s".formatted(line.get())));
        }
    }

    private void write(String line) {
        if (file == null) {
            LOG.info("{}", line);
        } else {
            file.publish(new LogRecord(Level.INFO, line));
        }
    }

    @Override
    public void close() {
        if (file != null) {
            file.close();
        }
    }
}
