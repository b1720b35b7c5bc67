package io.highwater.console.page.attention;

import io.highwater.console.flow.Observation;
import io.highwater.console.service.Health;
import java.util.List;
import java.util.TreeMap;

/// Something that a service waits for, according to its health. The relay's quarantine has a section of its own.
///
/// @param page the console's page on which an operator can act on it, or empty
record ServiceWait(String service, String awaited, String page) {
    static List<ServiceWait> allIn(Observation seen) {
        return new TreeMap<>(seen.processes())
                .entrySet().stream()
                        .flatMap(service -> service.getValue().waits().stream()
                                .filter(wait -> !wait.component().equals("quarantine"))
                                .map(wait -> new ServiceWait(service.getKey(), wait.awaited(), pageOf(wait))))
                        .toList();
    }

    private static String pageOf(Health.Wait wait) {
        return switch (wait.component()) {
            case "deadlines" -> wait.awaited().contains("parked input") ? "/sagas/failed-inputs" : "/sagas";
            case "listeners" -> wait.awaited().contains("read model") ? "/cluster/read-models" : "/cluster/groups";
            case "outboxScheduling" -> "/cluster/scheduled";
            default -> "";
        };
    }
}
