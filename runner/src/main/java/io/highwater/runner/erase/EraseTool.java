package io.highwater.runner.erase;

import io.highwater.catalog.ErasurePlan;
import io.highwater.runner.PlatformException;
import io.highwater.runner.actuator.ActuatorClient;
import java.io.PrintStream;
import java.time.Duration;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SequencedMap;
import tools.jackson.databind.JsonNode;

/// Erases keys in all services. It asks each one first, because only a saga's own service knows whether it has ended.
///
/// @param tenant empty for services without tenants
public record EraseTool(SequencedMap<String, ActuatorClient> services, String tenant, PrintStream out) {
    /// An erasure reads the dead letter topics, and searches tables that have no index for it.
    private static final Duration TIMEOUT = Duration.ofMinutes(15);

    /// Asks each service whether it would erase the keys.
    ///
    /// @throws PlatformException if a service refuses, or does not answer
    public ErasurePlan check(List<String> keys) throws InterruptedException {
        if (keys.stream().anyMatch(key -> key.lines().count() != 1)) {
            throw new PlatformException("a key must be one line, and not empty");
        }
        var checked = new LinkedHashMap<String, List<String>>();
        for (var service : services.entrySet()) {
            var found = post(service.getValue(), keys, true, "keys");
            checked.put(
                    service.getKey(),
                    found.valueStream().map(JsonNode::asString).toList());
        }
        return ErasurePlan.of(keys, checked);
    }

    /// Prints each service's report.
    ///
    /// @return false if the erasure must be repeated
    public boolean erase(ErasurePlan plan) throws InterruptedException {
        var isComplete = true;
        var remaining = new LinkedHashSet<String>();
        for (var service : plan.services()) {
            for (var keys : plan.portions()) {
                var report = post(Objects.requireNonNull(services.get(service)), keys, false, "report");
                out.printf("%s has erased %s%n", service, describeErased(report.path("erased")));
                report.path("remaining").forEach(remainder -> remaining.add(describeRemainder(remainder)));
                isComplete &= report.path("isComplete").asBoolean();
            }
        }
        out.println("what may remain, and what removes it:");
        remaining.stream().sorted().forEach(line -> out.println("  " + line));
        if (!isComplete) {
            out.println("the erasure is not complete: run it again");
        }
        return isComplete;
    }

    private JsonNode post(ActuatorClient service, Collection<String> keys, boolean isDryRun, String member)
            throws InterruptedException {
        var body = Map.of("keys", String.join("\n", keys), "tenant", tenant, "dryRun", String.valueOf(isDryRun));
        return service.post("erasure", body, member, TIMEOUT);
    }

    private static String describeErased(JsonNode counts) {
        var kinds = counts.propertyStream()
                .filter(kind -> kind.getValue().asInt() > 0)
                .map(kind -> kind.getKey() + ": " + kind.getValue().asInt())
                .toList();
        return kinds.isEmpty() ? "nothing" : String.join(", ", kinds);
    }

    private static String describeRemainder(JsonNode remainder) {
        var until = remainder.path("until").asString("");
        return "%s: %s%s"
                .formatted(
                        remainder.path("place").asString(),
                        remainder.path("remedy").asString(),
                        until.contains("T") ? ", by " + until.substring(0, until.indexOf('T')) : "");
    }
}
