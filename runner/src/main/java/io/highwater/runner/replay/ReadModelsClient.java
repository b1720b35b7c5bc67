package io.highwater.runner.replay;

import io.highwater.runner.PlatformException;
import io.highwater.runner.actuator.ActuatorClient;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import tools.jackson.databind.json.JsonMapper;

/// Calls `/actuator/readmodels` of one service.
public record ReadModelsClient(ActuatorClient service) {
    private static final String ENDPOINT = "readmodels";
    private static final Duration READ_TIMEOUT = Duration.ofSeconds(10);

    /// A replay looks through the dead letters, and its reset may then take the handlers' timeout, a minute by default.
    private static final Duration REPLAY_TIMEOUT = Duration.ofMinutes(3);

    /// @param state `NOT_STARTED`, `NEEDS_OPERATOR`, `BUILDING` or `CAUGHT_UP`
    record Status(String group, String state, int generation, String summary) {}

    /// @throws PlatformException if no instance answers, or one refuses
    List<Status> list() throws InterruptedException {
        return List.of(
                JsonMapper.shared().treeToValue(service.get(ENDPOINT, "readModels", READ_TIMEOUT), Status[].class));
    }

    /// The request names the generation that it replaces, so a second instance does not repeat what the first has done.
    void replay(Status seen, String operator, String reason, boolean acceptsMissingRecords)
            throws InterruptedException {
        var body = Map.of(
                "group", seen.group(),
                "generation", String.valueOf(seen.generation()),
                "operator", operator,
                "reason", reason,
                "acceptMissingRecords", String.valueOf(acceptsMissingRecords));
        service.post(ENDPOINT, body, "readModel", REPLAY_TIMEOUT);
    }
}
