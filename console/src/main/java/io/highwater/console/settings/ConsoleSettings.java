package io.highwater.console.settings;

import java.time.Duration;
import java.util.Set;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/// Settings under `highwater.console`, documented in `docs/settings.md`.
///
/// @param attentionAfter the age at which a saga counts as stuck and a group as lagging
/// @param traceUrl the URL prefix that turns a trace id into a link; empty for no links
/// @param hosts additional accepted host names, in lower case
/// @param runDirectory the runner's `data/run`; empty if no runner supervises the platform
@ConfigurationProperties("highwater.console")
public record ConsoleSettings(
        @DefaultValue("10s") Duration attentionAfter,
        @DefaultValue("") String traceUrl,
        @DefaultValue Set<String> hosts,
        @DefaultValue("") String runDirectory) {}
