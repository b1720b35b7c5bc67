package io.highwater.broker.server.logging;

import java.io.PrintStream;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.ILoggerFactory;
import org.slf4j.Logger;

/// The loggers of the process and their levels, which can change at runtime. A package's level applies to all loggers
/// below it that have none of their own.
///
/// Thread-safety: any thread may create loggers and change levels.
public final class LineLoggers implements ILoggerFactory {
    /// The name of the root logger, as in Kafka's tools.
    public static final String ROOT = "root";

    private final Map<String, LineLogger> loggers = new ConcurrentHashMap<>();
    private final PrintStream out;
    private volatile Map<String, LogLevel> levels;

    /// @param levels the levels by logger or package name; must include [#ROOT]
    LineLoggers(Map<String, LogLevel> levels, PrintStream out) {
        this.levels = Map.copyOf(levels);
        this.out = out;
    }

    @Override
    public Logger getLogger(String name) {
        return loggers.computeIfAbsent(name, _ -> new LineLogger(name, () -> effective(name), out));
    }

    /// Returns the effective level of every logger and of every package that has its own level.
    public Map<String, LogLevel> levels() {
        var all = new TreeMap<>(levels);
        loggers.keySet().forEach(name -> all.put(name, effective(name)));
        return all;
    }

    /// Whether a logger, or a package with loggers, has this name.
    public boolean has(String name) {
        return levels.containsKey(name)
                || loggers.keySet().stream().anyMatch(logger -> logger.equals(name) || logger.startsWith(name + "."));
    }

    /// Sets the level of a logger or package.
    public synchronized void set(String name, LogLevel level) {
        var changed = new TreeMap<>(levels);
        changed.put(name, level);
        apply(changed);
    }

    /// Removes a logger's own level, so that it inherits its parent's. Has no effect on [#ROOT].
    public synchronized void unset(String name) {
        var changed = new TreeMap<>(levels);
        if (!name.equals(ROOT)) {
            changed.remove(name);
        }
        apply(changed);
    }

    private void apply(Map<String, LogLevel> changed) {
        levels = Map.copyOf(changed);
        loggers.values().forEach(LineLogger::refresh);
    }

    private LogLevel effective(String logger) {
        Map<String, LogLevel> known = levels;
        for (String name = logger; !name.isEmpty(); name = name.substring(0, Math.max(0, name.lastIndexOf('.')))) {
            LogLevel own = known.get(name);
            if (own != null) {
                return own;
            }
        }
        return Optional.ofNullable(known.get(ROOT)).orElse(LogLevel.INFO);
    }
}
