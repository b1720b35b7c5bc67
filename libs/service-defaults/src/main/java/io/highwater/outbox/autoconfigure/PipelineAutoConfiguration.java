package io.highwater.outbox.autoconfigure;

import org.springframework.boot.autoconfigure.AutoConfiguration;

/// An empty auto-configuration, kept because applications may exclude it or order themselves after it.
///
/// @deprecated [JdbcMetricsAutoConfiguration] provides the metrics
@Deprecated
@AutoConfiguration
public final class PipelineAutoConfiguration {
    PipelineAutoConfiguration() {}
}
