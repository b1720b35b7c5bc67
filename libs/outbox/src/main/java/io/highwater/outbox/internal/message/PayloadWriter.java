package io.highwater.outbox.internal.message;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.highwater.outbox.LogText;
import io.highwater.outbox.internal.json.Difference;
import io.highwater.outbox.internal.json.EnumNames;
import io.highwater.outbox.internal.json.RoundTrip;
import io.highwater.outbox.internal.row.Limits;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.databind.json.JsonMapper;

/// Encodes payloads, and detects those that a listener could not read back as the same class with the same values.
///
/// Thread-safety: any thread.
public final class PayloadWriter {
    private static final Logger LOG = LoggerFactory.getLogger(PayloadWriter.class);

    /// A warning-only check samples the first `SAMPLE_SIZE` payloads of each class, then one in `SAMPLE_SIZE`.
    private static final int SAMPLE_SIZE = 100;

    private final JsonMapper json;
    private final @Nullable PayloadReader reader;
    private final RoundTrip roundTrip;
    private final boolean refuses;
    private final Set<Class<?>> warnedOf = ConcurrentHashMap.newKeySet();
    private final Set<Class<?>> knownToDiffer = ConcurrentHashMap.newKeySet();
    private final Map<Class<?>, AtomicLong> written = new ConcurrentHashMap<>();

    /// Creates a writer that accepts all payloads, and warns once per class if a sample fails the [PayloadReader].
    public PayloadWriter(JsonMapper json) {
        this(json, new PayloadReader(json), false);
    }

    /// @param readBack whether each payload must pass the [PayloadReader]; if false, none is read back
    public PayloadWriter(JsonMapper json, boolean readBack) {
        this(json, readBack ? new PayloadReader(json) : null, readBack);
    }

    private PayloadWriter(JsonMapper json, @Nullable PayloadReader reader, boolean refuses) {
        this.json = EnumNames.addTo(json);
        this.reader = reader;
        this.roundTrip = new RoundTrip(this.json);
        this.refuses = refuses;
    }

    /// @param type the message type
    /// @throws IllegalArgumentException if read-back is required and fails
    public String write(Object payload, String type) {
        var text = json.writeValueAsString(payload);
        Limits.requirePayload(text, type); // Checked first, because a warning below could quote the payload.
        var isSampled = isSampled(payload.getClass());
        if (reader != null && (refuses || isSampled) && !warnedOf.contains(payload.getClass())) {
            try {
                var copy = reader.readBack(text.getBytes(UTF_8), type, payload.getClass());
                if (isSampled) {
                    compare(payload, copy, type);
                }
            } catch (RuntimeException | StackOverflowError e) { // Application deserializers may throw these too.
                report(payload.getClass(), type, e);
            }
        }
        return text;
    }

    private boolean isSampled(Class<?> type) {
        long before = written.computeIfAbsent(type, any -> new AtomicLong()).getAndIncrement();
        return before < SAMPLE_SIZE || before % SAMPLE_SIZE == 0;
    }

    /// Logs a difference only as a warning, because listeners may use other classes.
    private void compare(Object payload, Object copy, String type) {
        if (!knownToDiffer.contains(payload.getClass())) {
            firstDifference(payload, copy)
                    .filter(difference -> knownToDiffer.add(payload.getClass()))
                    .ifPresent(difference -> LOG.warn(
                            "{} is published, but a listener would read other values: {}",
                            type,
                            LogText.of(difference)));
        }
    }

    private Optional<String> firstDifference(Object payload, Object copy) {
        try {
            return payload instanceof Record && payload.equals(copy)
                    ? Optional.empty()
                    : roundTrip.differences(payload, copy).stream().findFirst().map(Difference::toString);
        } catch (RuntimeException e) {
            return Optional.of("a method of its copy throws " + e);
        }
    }

    private void report(Class<?> unreadable, String type, Throwable cause) {
        if (refuses) {
            throw new IllegalArgumentException(
                    "no listener could read this message as its class (see highwater.outbox.read-back): "
                            + cause.getMessage(),
                    cause);
        }
        if (warnedOf.add(unreadable)) {
            LOG.warn(
                    "{} is published, but a listener could not read it as {} (see highwater.outbox.read-back): {}",
                    type,
                    unreadable.getName(),
                    LogText.of(cause.getMessage()));
        }
    }
}
