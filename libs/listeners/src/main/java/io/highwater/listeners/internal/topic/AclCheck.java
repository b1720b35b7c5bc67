package io.highwater.listeners.internal.topic;

import io.highwater.kafka.deadletter.DeadLetterTopics;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.DescribeTopicsOptions;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.errors.GroupAuthorizationException;
import org.springframework.kafka.listener.MessageListenerContainer;

/// Checks at startup that a service is authorized for its topics and groups. An unauthorized consumer would otherwise
/// fail repeatedly while it runs.
///
/// @param topics the topics that the service reads. It writes only their dead letters; the relay publishes its outbox
public record AclCheck(List<String> topics, List<String> groups) {

    public static AclCheck of(List<? extends MessageListenerContainer> containers) {
        return new AclCheck(
                containers.stream()
                        .flatMap(container -> Stream.ofNullable(
                                container.getContainerProperties().getTopics()))
                        .flatMap(Arrays::stream)
                        .toList(),
                containers.stream()
                        .map(container -> String.valueOf(container.getGroupId()))
                        .toList());
    }

    /// Returns the topics that are read, and their dead letter topics.
    public List<String> usedTopics() {
        return topics.stream()
                .flatMap(topic -> Stream.of(topic, topic + DeadLetterTopics.SUFFIX))
                .distinct()
                .toList();
    }

    /// Returns the first missing ACL, such as `READ on topic loans`. Empty if none is missing, or if the
    /// cluster does not report the authorized operations.
    Optional<String> missing(Admin admin) throws ExecutionException, InterruptedException {
        var described = admin.describeTopics(
                        usedTopics(), new DescribeTopicsOptions().includeAuthorizedOperations(true))
                .allTopicNames()
                .get();
        for (TopicDescription topic : described.values()) {
            Set<AclOperation> allowed = topic.authorizedOperations();
            var wanted = topics.contains(topic.name()) ? AclOperation.READ : AclOperation.WRITE;
            if (allowed != null && !allowed.isEmpty() && !allowed.contains(wanted)) {
                return Optional.of("%s on topic %s".formatted(wanted, topic.name()));
            }
        }
        return missingGroup(admin);
    }

    private Optional<String> missingGroup(Admin admin) throws InterruptedException {
        for (String group : groups) {
            try {
                admin.listConsumerGroupOffsets(group)
                        .partitionsToOffsetAndMetadata()
                        .get();
            } catch (ExecutionException e) {
                if (e.getCause() instanceof GroupAuthorizationException) {
                    return Optional.of("READ on group " + group);
                }
                // The consumer itself waits out other errors, such as a coordinator election.
            }
        }
        return Optional.empty();
    }
}
