package io.highwater.console.saga;

import java.time.Instant;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/// A saga in a list.
///
/// @param service the service that runs the saga
/// @param sagaPage the path of the saga's page
/// @param step the saga's pending step
public record SagaSummary(
        UUID sagaId,
        String service,
        String sagaPage,
        String type,
        String businessKey,
        @Nullable String tenant,
        String state,
        String step,
        String reason,
        Instant startedAt) {}
