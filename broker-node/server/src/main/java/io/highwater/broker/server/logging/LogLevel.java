package io.highwater.broker.server.logging;

import java.util.Optional;
import java.util.stream.Stream;
import org.slf4j.event.Level;

/// The log levels, named as in Kafka's tools. Nothing is logged at FATAL, so it is equivalent to OFF.
public enum LogLevel {
    OFF(Integer.MAX_VALUE),
    FATAL(Integer.MAX_VALUE),
    ERROR(Level.ERROR.toInt()),
    WARN(Level.WARN.toInt()),
    INFO(Level.INFO.toInt()),
    DEBUG(Level.DEBUG.toInt()),
    TRACE(Level.TRACE.toInt());

    private final int threshold;

    LogLevel(int threshold) {
        this.threshold = threshold;
    }

    /// Returns the level with exactly this name, case-sensitively.
    public static Optional<LogLevel> named(String name) {
        return Stream.of(values()).filter(level -> level.name().equals(name)).findFirst();
    }

    boolean includes(Level level) {
        return level.toInt() >= threshold;
    }
}
