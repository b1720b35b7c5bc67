package io.highwater.examples.queue;

import java.util.HashMap;
import org.apache.kafka.clients.consumer.AcknowledgeType;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.springframework.boot.ApplicationRunner;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.context.annotation.Bean;
import org.springframework.core.NestedExceptionUtils;
import org.springframework.kafka.config.ShareKafkaListenerContainerFactory;
import org.springframework.kafka.core.DefaultShareConsumerFactory;
import org.springframework.kafka.core.KafkaAdmin;
import org.springframework.kafka.core.KafkaTemplate;

/// Starts workers that consume jobs from a topic as a queue.
@SpringBootApplication
public class WorkQueueApplication {
    public static void main(String[] args) {
        SpringApplication.run(WorkQueueApplication.class, args);
    }

    /// Configures share consumers. Spring Boot does not, and they reject some of its consumer settings.
    @Bean
    ShareKafkaListenerContainerFactory<String, String> workers(KafkaAdmin admin) {
        var settings = new HashMap<>(admin.getConfigurationProperties());
        // One job at a time, so that no job waits behind a slow one.
        settings.put(ConsumerConfig.SHARE_ACQUIRE_MODE_CONFIG, "record_limit");
        settings.put(ConsumerConfig.MAX_POLL_RECORDS_CONFIG, 1);
        var consumers = new DefaultShareConsumerFactory<>(settings, StringDeserializer::new, StringDeserializer::new);
        var factory = new ShareKafkaListenerContainerFactory<>(consumers);
        // By default every exception rejects its record.
        factory.setShareConsumerRecordRecoverer((_, failure) -> verdict(failure));
        return factory;
    }

    private static AcknowledgeType verdict(Exception failure) {
        boolean isHopeless = NestedExceptionUtils.getMostSpecificCause(failure) instanceof IllegalArgumentException;
        return isHopeless ? AcknowledgeType.REJECT : AcknowledgeType.RELEASE;
    }

    /// Sends each command-line argument as a job.
    @Bean
    ApplicationRunner submit(KafkaTemplate<String, String> kafka) {
        return arguments -> arguments
                .getNonOptionArgs()
                .forEach(job -> kafka.send(QueueSetup.TOPIC, job).join());
    }
}
