package io.highwater.testkit.internal.isolated;

import io.highwater.broker.server.api.Dispatcher;
import io.highwater.testkit.internal.bridge.FaultRule;
import io.highwater.testkit.internal.bridge.FaultRule.Effect;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.MetadataResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;

/// Holds the fault rules of one broker, and selects the oldest rule that matches a request. Thread-safe.
final class FaultInjector {
    private final List<FaultRule> rules = new CopyOnWriteArrayList<>();

    /// Topic names by id, taken from Metadata responses, because Produce and Fetch identify topics by id.
    private final Map<Uuid, String> topicNames = new ConcurrentHashMap<>();

    void add(FaultRule rule) {
        for (var api : rule.target().apis()) {
            requireKnown("API", api, ApiKeys.clientApis().stream().map(key -> key.name));
        }
        if (rule.effect() instanceof Effect.Fail(String error)) {
            var errors = Arrays.stream(Errors.values()).filter(known -> known != Errors.NONE);
            requireKnown("error", error, errors.map(Errors::name));
        }
        rules.add(rule);
        var _ = rule.healed().thenRun(() -> rules.remove(rule));
    }

    private static void requireKnown(String kind, String name, Stream<String> names) {
        var known = names.sorted().toList();
        if (!known.contains(name)) {
            throw new IllegalArgumentException(
                    "There is no %s '%s'. There are: %s".formatted(kind, name, String.join(", ", known)));
        }
    }

    Dispatcher around(Dispatcher broker) {
        return (Dispatcher.Releasing) (connection, frame, releaseFrame) ->
                new InterceptedRequest(this, broker, connection, frame, releaseFrame).dispatch();
    }

    boolean isIdle() {
        return rules.stream().noneMatch(FaultRule::isActive);
    }

    /// Returns the first active rule for this API that names no topic, and counts a hit.
    Optional<FaultRule> hit(ApiKeys api) {
        return first(rulesOf(api).filter(rule -> rule.target().topic() == null));
    }

    /// Returns the first active rule for this API that names one of these topics, and counts a hit.
    Optional<FaultRule> hit(ApiKeys api, Set<String> topics) {
        return first(rulesOf(api).filter(rule -> topics.contains(rule.target().topic())));
    }

    private Stream<FaultRule> rulesOf(ApiKeys api) {
        return rules.stream()
                .filter(rule ->
                        rule.target().apis().isEmpty() || rule.target().apis().contains(api.name));
    }

    private static Optional<FaultRule> first(Stream<FaultRule> candidates) {
        for (var rule : candidates.toList()) {
            if (rule.tryHit()) {
                return Optional.of(rule);
            }
        }
        return Optional.empty();
    }

    void learn(MetadataResponseData metadata) {
        for (var topic : metadata.topics()) {
            if (topic.name() != null && !topic.topicId().equals(Uuid.ZERO_UUID)) {
                topicNames.put(topic.topicId(), topic.name());
            }
        }
    }

    /// @param name empty in the protocol versions that use topic ids
    String topicName(String name, Uuid id) {
        return name.isEmpty() ? topicNames.getOrDefault(id, "") : name;
    }
}
