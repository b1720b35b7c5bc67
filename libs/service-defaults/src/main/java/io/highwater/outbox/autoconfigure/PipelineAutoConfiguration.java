package io.highwater.outbox.autoconfigure;

import org.springframework.boot.autoconfigure.AutoConfiguration;

/// Configures nothing. An application may still name it, to exclude it or to come after it.
///
/// @deprecated the metrics are those of [JdbcMetricsAutoConfiguration]
@Deprecated
@AutoConfiguration
public final class PipelineAutoConfiguration {
    PipelineAutoConfiguration() {}
}
