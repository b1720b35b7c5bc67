package io.highwater.outbox.internal.json;

import io.highwater.outbox.LogText;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.LoggerFactory;

/// Logs each warning once. Thread-safe.
public final class Warnings {
    /// Bounds the set of logged warnings, which can contain map keys and are therefore unlimited in number.
    private static final int MAX_REMEMBERED = 1_000;

    private final Class<?> logger;
    private final Set<String> logged = ConcurrentHashMap.newKeySet();

    public Warnings(Class<?> logger) {
        this.logger = logger;
    }

    public void once(String warning) {
        if (logged.size() >= MAX_REMEMBERED) {
            logged.clear();
        }
        if (logged.add(warning)) {
            LoggerFactory.getLogger(logger).warn("{}", LogText.of(warning));
        }
    }
}
