package io.highwater.outbox.boot;

import io.highwater.outbox.internal.message.PayloadWriter;
import io.highwater.outbox.schema.SetupException;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;
import tools.jackson.databind.json.JsonMapper;

/// Settings of the outbox.
///
/// @param source Producer name in each message, of at most 64 characters. Defaults to a slash followed by the
///     application name.
/// @param relayRole Database role of the relay, which is granted access to the outbox. Empty if you grant it yourself.
/// @param publication Name of the outbox's publication. Defaults to outbox or, if that is taken, to outbox_ followed by
///     the schema name.
/// @param readBack Whether to reject a payload that a listener could not read as the same class. By default it is
///     published, with one warning per class. If false, payloads are not checked.
@ConfigurationProperties("highwater.outbox")
record OutboxSettings(
        @Nullable String source,
        @DefaultValue("relay") String relayRole,
        @DefaultValue("") String publication,
        @Nullable Boolean readBack) {
    /// Width of `outbox_event.source`.
    private static final int MAX_SOURCE_CHARS = 64;

    PayloadWriter payloadWriter(JsonMapper json) {
        return readBack == null ? new PayloadWriter(json) : new PayloadWriter(json, readBack);
    }

    String sourceOf(String application) {
        var name = source == null || source.isEmpty() ? "/" + application : source;
        if (name.length() > MAX_SOURCE_CHARS) {
            throw new SetupException(
                    "The source of messages, %s, has more than %s characters: set highwater.outbox.source."
                            .formatted(name, MAX_SOURCE_CHARS));
        }
        return name;
    }
}
