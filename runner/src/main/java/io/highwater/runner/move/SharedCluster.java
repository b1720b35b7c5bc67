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

/// Source and target may be two users of one cluster, if they see different topics: one of them belongs to a tenant.
record SharedCluster(Admin source, Admin target) {
    /// A relay that finds the same cluster id trusts this topic instead of its own file, so it has to come along.
    static final String RELAY_POSITIONS = "__outbox_positions";

    /// Only a super user sees topics under the names that the broker stores for tenants.
    private static final Pattern STORED_NAME = Pattern.compile("[a-z0-9][a-z0-9-]{0,31}\\.[0-9a-f]{8}\\..+");

    boolean exists() throws ExecutionException, InterruptedException {
        return Objects.equals(
                source.describeCluster().clusterId().get(),
                target.describeCluster().clusterId().get());
    }

    /// What the operator has to know if [#RELAY_POSITIONS] would be left behind.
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

    /// Why the one cannot be copied to the other; empty when it can, or when they are different clusters.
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
