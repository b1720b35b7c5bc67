package io.highwater.broker.server.logging;

import java.util.Locale;
import java.util.Map;
import org.slf4j.ILoggerFactory;
import org.slf4j.IMarkerFactory;
import org.slf4j.helpers.BasicMarkerFactory;
import org.slf4j.helpers.NOPMDCAdapter;
import org.slf4j.spi.MDCAdapter;
import org.slf4j.spi.SLF4JServiceProvider;

/// The broker's SLF4J provider, active only if [#install] is called before the first logger is created. It is not
/// registered as a service, so that it never conflicts with the logging of an embedding application.
public final class LineLogging implements SLF4JServiceProvider {
    private static final String PROVIDER = "slf4j.provider";
    private static final String LEVEL = "highwater.log.level";
    private static final String FOREIGN = "io.netty";
    private static final String API_VERSION = "2.0.99";

    private final LineLoggers loggers = new LineLoggers(levels(), System.out);
    private final IMarkerFactory markers = new BasicMarkerFactory();
    private final MDCAdapter mdc = new NOPMDCAdapter();

    /// Installs this SLF4J provider, unless `-Dslf4j.provider` is set.
    public static void install() {
        if (System.getProperty(PROVIDER) == null) {
            System.setProperty(PROVIDER, LineLogging.class.getName());
            System.setProperty("slf4j.internal.verbosity", "WARN");
        }
    }

    @Override
    public ILoggerFactory getLoggerFactory() {
        return loggers;
    }

    /// Returns the initial levels from `highwater.log.level`. Netty logs nothing below WARN.
    private static Map<String, LogLevel> levels() {
        LogLevel level = LogLevel.valueOf(System.getProperty(LEVEL, "INFO").toUpperCase(Locale.ROOT));
        return Map.of(LineLoggers.ROOT, level, FOREIGN, level.compareTo(LogLevel.WARN) > 0 ? LogLevel.WARN : level);
    }

    @Override
    public IMarkerFactory getMarkerFactory() {
        return markers;
    }

    @Override
    public MDCAdapter getMDCAdapter() {
        return mdc;
    }

    @Override
    public String getRequestedApiVersion() {
        return API_VERSION;
    }

    @Override
    public void initialize() {
        // Nothing to initialize.
    }
}
