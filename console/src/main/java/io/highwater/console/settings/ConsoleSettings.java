package io.highwater.console.settings;

import java.time.Duration;
import java.util.Set;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/// What an operator may set; `docs/settings.md` has the table.
///
/// @param attentionAfter when a saga counts as stuck, and a group as lagging
/// @param traceUrl       put before a trace id, it makes a link; empty for no links
/// @param hosts          further host names to answer to, in lower case
/// @param runDirectory   the runner's `data/run`; empty when no runner supervises the platform
@ConfigurationProperties("highwater.console")
public record ConsoleSettings(
        @DefaultValue("10s") Duration attentionAfter,
        @DefaultValue("") String traceUrl,
        @DefaultValue Set<String> hosts,
        @DefaultValue("") String runDirectory) {}
