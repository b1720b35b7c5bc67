package io.highwater.host;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.turbo.TurboFilter;
import ch.qos.logback.core.UnsynchronizedAppenderBase;
import ch.qos.logback.core.spi.FilterReply;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;
import org.slf4j.Marker;
import org.slf4j.bridge.SLF4JBridgeHandler;

/// Routes each log event to an application's log by the calling thread. The logger does not identify the application,
/// because it is a static field of a shared class.
///
/// Thread-safety: safe.
final class LogRouter {
    /// The log of threads that belong to no application.
    private static final ApplicationLog COMMON = new ApplicationLog(System.out);

    private static final ThreadLocal<@Nullable ApplicationLog> ASSIGNED = new InheritableThreadLocal<>();

    private static final Map<ClassLoader, ApplicationLog> BY_CLASS_LOADER = new ConcurrentHashMap<>();

    private LogRouter() {}

    /// Routes SLF4J, `java.util.logging` and uncaught exceptions through this class, for the whole JVM.
    static void install() {
        var shared = (LoggerContext) LoggerFactory.getILoggerFactory();
        shared.reset();
        shared.addTurboFilter(new Levels());
        var lines = new Lines();
        lines.setContext(shared);
        lines.start();
        shared.getLogger(Logger.ROOT_LOGGER_NAME).addAppender(lines);
        SLF4JBridgeHandler.removeHandlersForRootLogger();
        SLF4JBridgeHandler.install();
        Thread.setDefaultUncaughtExceptionHandler(
                (thread, e) -> shared.getLogger(Thread.class).error("thread {} has died", thread.getName(), e));
    }

    /// Assigns the log to the current thread and its descendants.
    static void assign(ApplicationLog log) {
        ASSIGNED.set(log);
    }

    /// Assigns the log by context class loader, for threads that inherit no thread locals (local saga steps).
    static void assign(ApplicationLog log, ClassLoader classes) {
        BY_CLASS_LOADER.put(classes, log);
    }

    static ApplicationLog current() {
        ApplicationLog assigned = ASSIGNED.get();
        if (assigned != null) {
            return assigned;
        }
        ClassLoader classes = Thread.currentThread().getContextClassLoader();
        return classes == null ? COMMON : BY_CLASS_LOADER.getOrDefault(classes, COMMON);
    }

    private static final class Levels extends TurboFilter {
        @Override
        public FilterReply decide(
                Marker marker, Logger logger, Level level, String format, Object[] arguments, Throwable thrown) {
            return level.isGreaterOrEqual(current().logger(logger.getName()).getEffectiveLevel())
                    ? FilterReply.ACCEPT
                    : FilterReply.DENY;
        }
    }

    private static final class Lines extends UnsynchronizedAppenderBase<ILoggingEvent> {
        @Override
        protected void append(ILoggingEvent event) {
            current().write(event);
        }
    }
}
