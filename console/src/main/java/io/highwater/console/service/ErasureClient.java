package io.highwater.console.service;

import io.highwater.console.access.Operator;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.springframework.web.bind.annotation.RequestAttribute;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.service.annotation.HttpExchange;
import org.springframework.web.service.annotation.PostExchange;

/// The REST client for one service's erasure.
@HttpExchange(url = "/actuator/erasure", accept = "application/json")
public interface ErasureClient {
    /// Actuator takes all values as text.
    ///
    /// @param keys one key on each line
    record Request(String keys, String tenant, String dryRun) {}

    /// @param keys of a dry run: the given keys, and the ids of their sagas
    /// @param report null for a dry run
    record Answer(@Nullable List<String> keys, @Nullable Report report) {}

    /// @param erased how many items of each kind were erased
    /// @param isComplete false if the erasure must be repeated
    record Report(Map<String, Integer> erased, List<Remainder> remaining, boolean isComplete) {}

    /// A place that may still hold the data.
    record Remainder(String place, @Nullable Instant until, String remedy) {}

    @PostExchange
    Answer send(
            Operator operator,
            @RequestBody Request request,
            @RequestAttribute(ServiceClients.DRY_RUN) boolean isDryRun);
}
