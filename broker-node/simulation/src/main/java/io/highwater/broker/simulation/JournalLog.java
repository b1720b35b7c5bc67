package io.highwater.broker.simulation;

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

/// An SLF4J provider that writes the brokers' log output to the journal of the current run.
public final class JournalLog implements SLF4JServiceProvider {
    /// The journal of the run on this thread, inherited by the fibers that it starts.
    private static final ThreadLocal<@Nullable Journal> JOURNAL = new InheritableThreadLocal<>();

    private final IMarkerFactory markers = new BasicMarkerFactory();
    private final MDCAdapter mdc = new NOPMDCAdapter();

    /// Installs this SLF4J provider; must be called before any class creates a logger.
    static void install() {
        System.setProperty("slf4j.provider", JournalLog.class.getName());
        System.setProperty("slf4j.internal.verbosity", "WARN");
    }

    static void write(@Nullable Journal current) {
        if (current == null) {
            JOURNAL.remove();
        } else {
            JOURNAL.set(current);
        }
    }

    @Override
    public ILoggerFactory getLoggerFactory() {
        return JournalLogger::new;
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
        return "2.0.99";
    }

    @Override
    public void initialize() {
        // Nothing to initialize.
    }

    private static final class JournalLogger extends LegacyAbstractLogger {
        private static final long serialVersionUID = 1L;

        JournalLogger(String name) {
            this.name = name.substring(name.lastIndexOf('.') + 1);
        }

        @Override
        public boolean isTraceEnabled() {
            return false;
        }

        @Override
        public boolean isDebugEnabled() {
            return false;
        }

        @Override
        public boolean isInfoEnabled() {
            return JOURNAL.get() != null;
        }

        @Override
        public boolean isWarnEnabled() {
            return JOURNAL.get() != null;
        }

        @Override
        public boolean isErrorEnabled() {
            return JOURNAL.get() != null;
        }

        @Override
        protected String getFullyQualifiedCallerName() {
            return JournalLogger.class.getName();
        }

        @Override
        protected void handleNormalizedLoggingCall(
                Level level,
                @Nullable Marker marker,
                String message,
                Object @Nullable [] arguments,
                @Nullable Throwable failure) {
            Journal journal = JOURNAL.get();
            if (journal != null) {
                String text = MessageFormatter.basicArrayFormat(message, arguments);
                journal.note("    " + name + " " + level + " " + text + (failure == null ? "" : ": " + failure));
            }
        }
    }
}
