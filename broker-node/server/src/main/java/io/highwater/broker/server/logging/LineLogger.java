package io.highwater.broker.server.logging;

import java.io.PrintStream;
import java.time.Instant;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeFormatterBuilder;
import java.util.HexFormat;
import java.util.Locale;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Marker;
import org.slf4j.event.Level;
import org.slf4j.helpers.LegacyAbstractLogger;
import org.slf4j.helpers.MessageFormatter;

/// An SLF4J logger that writes `time level name - message` on one line, followed by the stack trace, if any.
final class LineLogger extends LegacyAbstractLogger {
    private static final long serialVersionUID = 1L;
    private static final DateTimeFormatter TIME =
            new DateTimeFormatterBuilder().appendInstant(3).toFormatter(Locale.ROOT);

    private final transient Supplier<LogLevel> source;
    private final transient PrintStream out;
    private final String shortName;
    private volatile LogLevel current;

    /// @param source supplies the logger's effective level; read now and by [#refresh]
    LineLogger(String name, Supplier<LogLevel> source, PrintStream out) {
        this.name = name;
        String last = name.substring(name.lastIndexOf('.') + 1);
        boolean isClass = !last.isEmpty() && Character.isUpperCase(last.charAt(0));
        this.shortName = isClass ? last : name;
        this.source = source;
        this.out = out;
        this.current = source.get();
    }

    void refresh() {
        current = source.get();
    }

    @Override
    public boolean isTraceEnabled() {
        return isEnabled(Level.TRACE);
    }

    @Override
    public boolean isDebugEnabled() {
        return isEnabled(Level.DEBUG);
    }

    @Override
    public boolean isInfoEnabled() {
        return isEnabled(Level.INFO);
    }

    @Override
    public boolean isWarnEnabled() {
        return isEnabled(Level.WARN);
    }

    @Override
    public boolean isErrorEnabled() {
        return isEnabled(Level.ERROR);
    }

    private boolean isEnabled(Level level) {
        return current.includes(level);
    }

    /// Escapes control characters. Messages contain client-chosen names, which must not forge log lines or send
    /// escape codes to a terminal.
    static String onOneLine(String text) {
        if (text.chars().noneMatch(Character::isISOControl)) {
            return text;
        }
        return text.chars()
                .mapToObj(character -> Character.isISOControl(character)
                        ? "\\u" + HexFormat.of().toHexDigits((char) character)
                        : Character.toString(character))
                .collect(Collectors.joining());
    }

    @Override
    protected String getFullyQualifiedCallerName() {
        return LineLogger.class.getName();
    }

    @Override
    protected void handleNormalizedLoggingCall(
            Level level,
            @Nullable Marker marker,
            String message,
            Object @Nullable [] arguments,
            @Nullable Throwable failure) {
        String text = onOneLine(MessageFormatter.basicArrayFormat(message, arguments));
        String line = TIME.format(Instant.now()) + " " + level + " " + shortName + " - " + text;
        synchronized (out) {
            out.println(line);
            if (failure != null) {
                failure.printStackTrace(new StackTraceLines(out));
            }
        }
    }

    /// Keeps each stack frame and exception message on one line; a stack trace prints each with one `println`.
    private static final class StackTraceLines extends PrintStream {
        StackTraceLines(PrintStream target) {
            super(target, true, target.charset());
        }

        @Override
        public void println(@Nullable Object line) {
            String text = String.valueOf(line);
            int indent =
                    (int) text.chars().takeWhile(character -> character == '\t').count();
            println(text.substring(0, indent) + onOneLine(text.substring(indent)));
        }
    }
}
