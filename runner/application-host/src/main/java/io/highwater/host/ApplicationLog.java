package io.highwater.host;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.encoder.PatternLayoutEncoder;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.OutputStreamAppender;
import ch.qos.logback.core.encoder.Encoder;
import io.micrometer.core.instrument.binder.logging.LogbackMetrics;
import java.io.OutputStream;
import java.util.List;
import org.springframework.boot.logging.logback.StructuredLogEncoder;
import org.springframework.core.env.Environment;

/// The log levels, format and output of one application: a Logback context that only [LogRouter] writes to.
///
/// Thread-safety: safe, once the format is set.
final class ApplicationLog {
    private static final String PLAIN = "%d{HH:mm:ss.SSS} %level %replace(%msg){'\\p{Cntrl}+', ' '}%n";

    private final LoggerContext context = new LoggerContext();
    private final OutputStreamAppender<ILoggingEvent> appender = new OutputStreamAppender<>();

    ApplicationLog(OutputStream output) {
        appender.setContext(context);
        use(pattern(PLAIN));
        appender.setOutputStream(output);
        appender.start();
        logger(Logger.ROOT_LOGGER_NAME).addAppender(appender);
        logger(Logger.ROOT_LOGGER_NAME).setLevel(Level.INFO);
    }

    /// Applies the console log format from the application's properties.
    void formatAs(Environment settings) {
        context.putObject(Environment.class.getName(), settings);
        String format = settings.getProperty("logging.structured.format.console", "");
        use(format.isEmpty() ? pattern(settings.getProperty("logging.pattern.console", PLAIN)) : structured(format));
    }

    Logger logger(String name) {
        return context.getLogger(name);
    }

    /// Returns metrics that count only this application's log events.
    LogbackMetrics metrics() {
        return new LogbackMetrics(List.of(), context);
    }

    void write(ILoggingEvent event) {
        Logger logger = logger(event.getLoggerName());
        // LogbackMetrics counts events in a turbo filter, which callAppenders bypasses.
        context.getTurboFilterList()
                .getTurboFilterChainDecision(null, logger, event.getLevel(), event.getMessage(), null, null);
        logger.callAppenders(event);
    }

    private void use(Encoder<ILoggingEvent> encoder) {
        encoder.setContext(context);
        encoder.start();
        appender.setEncoder(encoder);
    }

    private static Encoder<ILoggingEvent> pattern(String pattern) {
        var encoder = new PatternLayoutEncoder();
        encoder.setPattern(pattern);
        return encoder;
    }

    private static Encoder<ILoggingEvent> structured(String format) {
        var encoder = new StructuredLogEncoder();
        encoder.setFormat(format);
        return encoder;
    }
}
