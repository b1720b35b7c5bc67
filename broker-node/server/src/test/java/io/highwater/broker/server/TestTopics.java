package io.highwater.broker.server;

import java.util.List;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.errors.TopicExistsException;

final class TestTopics {
    private TestTopics() {}

    /// Creates the topic unless it exists, and returns its id. Clients and forwarding brokers retry after a lost
    /// response, so in an unstable cluster even the first call can find a topic that it has created itself.
    static Uuid createIfMissing(Admin admin, NewTopic topic) throws ExecutionException, InterruptedException {
        try {
            return admin.createTopics(List.of(topic)).topicId(topic.name()).get();
        } catch (ExecutionException e) {
            if (!(e.getCause() instanceof TopicExistsException)) {
                throw e;
            }
            var described =
                    admin.describeTopics(List.of(topic.name())).allTopicNames().get();
            return described.get(topic.name()).topicId();
        }
    }
}
