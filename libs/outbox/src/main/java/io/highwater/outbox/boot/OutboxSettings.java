package io.highwater.outbox.boot;

import io.highwater.outbox.schema.SetupException;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/// Settings of the outbox.
///
/// @param source    Name of the producer in each message, of at most 64 characters. By default a slash and the
///                  application's name.
/// @param relayRole Database role of the relay, which is granted access to the outbox. Empty if you grant it yourself.
@ConfigurationProperties("highwater.outbox")
record OutboxSettings(
        @Nullable String source, @DefaultValue("relay") String relayRole) {
    /// Width of `outbox_event.source`.
    private static final int MAX_SOURCE_CHARS = 64;

    String sourceOf(String application) {
        var name = source == null ? "/" + application : source;
        if (name.length() > MAX_SOURCE_CHARS) {
            throw new SetupException(
                    "The source of messages, %s, has more than %s characters: set highwater.outbox.source."
                            .formatted(name, MAX_SOURCE_CHARS));
        }
        return name;
    }
}
