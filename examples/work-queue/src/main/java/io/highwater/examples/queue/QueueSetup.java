package io.highwater.examples.queue;

import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.common.config.ConfigResource;
import org.springframework.beans.factory.InitializingBean;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.kafka.config.TopicBuilder;
import org.springframework.kafka.core.KafkaAdmin;

/// Declares the topics and configures the share group. A queue is configured in the cluster, not in its consumers.
@Configuration(proxyBeanMethods = false)
class QueueSetup {
    static final String TOPIC = "labels";
    static final String GROUP = "label-printers";
    static final String DEAD_LETTERS = "dlq.labels";

    @Bean
    KafkaAdmin.NewTopics topics() {
        return new KafkaAdmin.NewTopics(
                TopicBuilder.name(TOPIC).partitions(1).build(),
                TopicBuilder.name(DEAD_LETTERS)
                        .partitions(1)
                        .config("errors.deadletterqueue.group.enable", "true")
                        .build());
    }

    /// Applies the group's configuration before the listeners start.
    @Bean
    InitializingBean groupSettings(KafkaAdmin kafka) {
        var settings = List.of(
                set("share.auto.offset.reset", "earliest"),
                set("share.delivery.count.limit", "3"),
                set("highwater.share.release.backoff.ms", "500"),
                set("errors.deadletterqueue.topic.name", DEAD_LETTERS),
                set("errors.deadletterqueue.copy.record.enable", "true"));
        var group = new ConfigResource(ConfigResource.Type.GROUP, GROUP);
        return () -> {
            try (var admin = Admin.create(kafka.getConfigurationProperties())) {
                admin.incrementalAlterConfigs(Map.of(group, settings)).all().get();
            }
        };
    }

    private static AlterConfigOp set(String name, String value) {
        return new AlterConfigOp(new ConfigEntry(name, value), AlterConfigOp.OpType.SET);
    }
}
