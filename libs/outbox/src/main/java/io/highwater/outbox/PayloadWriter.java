package io.highwater.outbox;

import static java.nio.charset.StandardCharsets.UTF_8;

import org.jspecify.annotations.Nullable;
import tools.jackson.databind.json.JsonMapper;

/// Encodes payloads, and refuses those that would become dead letters.
///
/// Thread-safety: any thread.
public final class PayloadWriter {
    private final JsonMapper json;
    private final @Nullable PayloadReader reader;

    /// @param readBack whether each payload must pass the [PayloadReader]
    public PayloadWriter(JsonMapper json, boolean readBack) {
        this.json = json;
        this.reader = readBack ? new PayloadReader(json) : null;
    }

    /// @param type its name on the wire
    /// @throws IllegalArgumentException when it cannot be read back
    String write(Object payload, String type) {
        var text = json.writeValueAsString(payload);
        if (reader != null) {
            try {
                reader.read(text.getBytes(UTF_8), type, payload.getClass());
            } catch (UndecodableMessageException e) {
                throw new IllegalArgumentException(
                        "no listener could read this message as its class (see highwater.outbox.read-back): "
                                + e.getMessage(),
                        e);
            }
        }
        return text;
    }
}
