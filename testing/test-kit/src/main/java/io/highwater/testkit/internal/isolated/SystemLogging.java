package io.highwater.testkit.internal.isolated;

import org.jspecify.annotations.Nullable;
import org.slf4j.ILoggerFactory;
import org.slf4j.IMarkerFactory;
import org.slf4j.Marker;
import org.slf4j.event.Level;
import org.slf4j.helpers.BasicMarkerFactory;
import org.slf4j.helpers.LegacyAbstractLogger;
import org.slf4j.helpers.MessageFormatter;
import org.slf4j.helpers.NOPMDCAdapter;
import org.slf4j.spi.MDCAdapter;
import org.slf4j.spi.SLF4JServiceProvider;

/// Routes the logging of the isolated classes to [System.Logger], under `highwater.testkit`. Warnings and errors of the
/// broker and the relay keep their level. Other levels are lowered, so as not to flood the application's log.
public final class SystemLogging implements SLF4JServiceProvider {
    @Override
    public ILoggerFactory getLoggerFactory() {
        return Lowered::new;
    }

    @Override
    public IMarkerFactory getMarkerFactory() {
        return new BasicMarkerFactory();
    }

    @Override
    public MDCAdapter getMDCAdapter() {
        return new NOPMDCAdapter();
    }

    @Override
    public String getRequestedApiVersion() {
        return "2.0.99";
    }

    @Override
    public void initialize() {
        // There is no state.
    }

    private static final class Lowered extends LegacyAbstractLogger {
        private final transient System.Logger target;
        private final boolean isOwn;

        Lowered(String name) {
            this.name = name;
            this.target = System.getLogger("highwater.testkit." + name);
            this.isOwn = name.startsWith("io.highwater.");
        }

        private System.Logger.Level lowered(Level level) {
            return switch (level) {
                case ERROR -> isOwn ? System.Logger.Level.ERROR : System.Logger.Level.DEBUG;
                case WARN -> isOwn ? System.Logger.Level.WARNING : System.Logger.Level.DEBUG;
                case INFO -> isOwn ? System.Logger.Level.DEBUG : System.Logger.Level.TRACE;
                case DEBUG, TRACE -> System.Logger.Level.TRACE;
            };
        }

        @Override
        protected void handleNormalizedLoggingCall(
                Level level,
                @Nullable Marker marker,
                String pattern,
                Object @Nullable [] arguments,
                @Nullable Throwable cause) {
            target.log(lowered(level), MessageFormatter.basicArrayFormat(pattern, arguments), cause);
        }

        @Override
        protected String getFullyQualifiedCallerName() {
            return Lowered.class.getName();
        }

        @Override
        public boolean isTraceEnabled() {
            return false;
        }

        @Override
        public boolean isDebugEnabled() {
            return isOwn && target.isLoggable(lowered(Level.DEBUG));
        }

        @Override
        public boolean isInfoEnabled() {
            return target.isLoggable(lowered(Level.INFO));
        }

        @Override
        public boolean isWarnEnabled() {
            return target.isLoggable(lowered(Level.WARN));
        }

        @Override
        public boolean isErrorEnabled() {
            return target.isLoggable(lowered(Level.ERROR));
        }
    }
}
