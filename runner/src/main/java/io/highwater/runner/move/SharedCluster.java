package io.highwater.runner.move;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.regex.Pattern;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;

/// Checks a copy within one cluster, which is possible if one user belongs to a tenant and so sees different topics.
record SharedCluster(Admin source, Admin target) {
    /// The topic that a relay prefers to its position file within one cluster, so it must be copied too.
    static final String RELAY_POSITIONS = "__outbox_positions";

    /// The internal names of tenants' topics, which only a super user sees.
    private static final Pattern STORED_NAME = Pattern.compile("[a-z0-9][a-z0-9-]{0,31}\\.[0-9a-f]{8}\\..+");

    boolean exists() throws ExecutionException, InterruptedException {
        return Objects.equals(
                source.describeCluster().clusterId().get(),
                target.describeCluster().clusterId().get());
    }

    /// Returns a warning if [#RELAY_POSITIONS] is needed but the source's user may not read it.
    Optional<String> warning() throws ExecutionException, InterruptedException {
        if (!exists()) {
            return Optional.empty();
        }
        try {
            source.describeTopics(List.of(RELAY_POSITIONS)).allTopicNames().get();
        } catch (ExecutionException e) {
            if (e.getCause() instanceof TopicAuthorizationException) {
                return Optional.of(
                        "the source's user may not read %s. Without that topic, a relay sends all kept rows again. If the team has one, allow it, and copy into an empty tenant"
                                .formatted(RELAY_POSITIONS));
            }
            if (!(e.getCause() instanceof UnknownTopicOrPartitionException)) {
                throw e;
            }
        }
        return Optional.empty();
    }

    /// Returns the reasons why a copy within the cluster is impossible; empty for two different clusters.
    List<String> obstacles() throws ExecutionException, InterruptedException {
        if (!exists()) {
            return List.of();
        }
        Map<String, TopicDescription> own = new Topics(source).all();
        Map<String, TopicDescription> others = new Topics(target).named(own.keySet());
        boolean sharesTopics = own.values().stream()
                .anyMatch(topic -> others.containsKey(topic.name())
                        && others.get(topic.name()).topicId().equals(topic.topicId()));
        if (own.isEmpty() || sharesTopics) {
            return List.of("source and target are the same cluster, and their users do not see different topics");
        }
        return own.keySet().stream()
                .filter(STORED_NAME.asMatchPredicate())
                .sorted()
                .limit(1)
                .map(
                        "source and target are the same cluster, and the source's user sees topics of tenants, such as %s. Copy as a user who sees only the team's topics"
                                ::formatted)
                .toList();
    }
}
