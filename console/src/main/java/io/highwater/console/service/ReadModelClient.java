package io.highwater.console.service;

import io.highwater.console.access.Operator;
import java.time.Instant;
import java.util.List;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.service.annotation.GetExchange;
import org.springframework.web.service.annotation.HttpExchange;
import org.springframework.web.service.annotation.PostExchange;

/// The REST client for one service's read models.
@HttpExchange(url = "/actuator/readmodels", accept = "application/json")
public interface ReadModelClient {
    /// The read models of a service.
    record Report(List<ReadModel> readModels) {}

    /// @param generation the number of replays so far
    /// @param summary the state and the progress in words
    /// @param replays the latest replays, the newest first
    record ReadModel(
            String group,
            String state,
            int generation,
            long readOffsets,
            long totalOffsets,
            String summary,
            List<Replay> replays) {
        public boolean isBuilding() {
            return state.equals("BUILDING");
        }
    }

    /// @param missingRecords what the operator has accepted to be missing, or empty
    record Replay(String operator, String reason, String missingRecords, Instant startedAt) {}

    /// Actuator takes all values as text.
    ///
    /// @param generation the generation that the operator has seen, so that a form that is sent twice replays once
    record Request(String group, String generation, String operator, String reason, String acceptMissingRecords) {}

    @GetExchange
    Report list(Operator operator);

    @PostExchange
    void replay(Operator operator, @RequestBody Request request);
}
