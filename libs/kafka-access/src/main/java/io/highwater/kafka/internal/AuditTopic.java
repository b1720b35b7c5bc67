package io.highwater.kafka.internal;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.errors.TopicExistsException;

/// Creates audit topics for operator actions: one partition for total order, and unlimited retention.
public final class AuditTopic {
    private AuditTopic() {}

    /// Creates the topic unless it exists.
    public static void create(Admin admin, String name) throws InterruptedException, ExecutionException {
        if (admin.listTopics().names().get().contains(name)) {
            return;
        }
        var topic = new NewTopic(name, Optional.of(1), Optional.empty()).configs(Map.of("retention.ms", "-1"));
        try {
            admin.createTopics(List.of(topic)).all().get();
        } catch (ExecutionException e) {
            if (!(e.getCause() instanceof TopicExistsException)) {
                throw e;
            }
        }
    }
}
