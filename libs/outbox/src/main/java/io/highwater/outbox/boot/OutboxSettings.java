package io.highwater.outbox.boot;

import io.highwater.outbox.schema.SetupException;
import java.net.URI;
import java.net.URISyntaxException;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/// Settings of the outbox.
///
/// @param source Producer name in each message: a URI reference of at most 64 characters. Defaults to a slash followed
///     by the percent-encoded application name.
/// @param relayRole Database role of the relay, which is granted access to the outbox. Empty if you grant it yourself.
/// @param publication Name of the outbox's publication. Defaults to outbox or, if that is taken, to outbox_ followed by
///     the schema name.
@ConfigurationProperties("highwater.outbox")
record OutboxSettings(
        @Nullable String source,
        @DefaultValue("relay") String relayRole,
        @DefaultValue("") String publication) {
    /// Width of `outbox_event.source`.
    private static final int MAX_SOURCE_CHARS = 64;

    String sourceOf(String application) {
        var name = source == null || source.isEmpty() ? pathOf(application) : source;
        try {
            new URI(name);
        } catch (URISyntaxException e) {
            throw new SetupException(
                    "highwater.outbox.source must be a URI reference, as CloudEvents requires: " + e.getMessage(), e);
        }
        if (name.length() > MAX_SOURCE_CHARS) {
            throw new SetupException(
                    "The source of messages, %s, has more than %s characters: set highwater.outbox.source."
                            .formatted(name, MAX_SOURCE_CHARS));
        }
        return name;
    }

    private static String pathOf(String application) {
        try {
            return new URI(null, null, "/" + application, null).toASCIIString();
        } catch (URISyntaxException e) {
            throw new SetupException(
                    "spring.application.name cannot be the source of messages: set highwater.outbox.source.", e);
        }
    }
}
