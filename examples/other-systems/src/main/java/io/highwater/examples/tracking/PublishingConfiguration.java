package io.highwater.examples.tracking;

import com.google.protobuf.Message;
import io.highwater.examples.tracking.schema.ParcelMoved;
import io.highwater.outbox.OutboxSerializer;
import java.io.IOException;
import java.util.List;
import org.apache.kafka.common.errors.SerializationException;
import org.apache.kafka.common.serialization.Serializer;
import org.apache.kafka.common.utils.Utils;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.kafka.config.TopicBuilder;
import org.springframework.kafka.core.KafkaAdmin;

/// Declares the output topics and their serializers. With a schema registry, pass its serializers instead.
@Configuration(proxyBeanMethods = false)
class PublishingConfiguration {
    @Bean
    KafkaAdmin.NewTopics parcelTopics() {
        return new KafkaAdmin.NewTopics(
                TopicBuilder.name(ParcelPublisher.MOVES).partitions(1).build(),
                TopicBuilder.name(ParcelPublisher.LOCATIONS)
                        .partitions(1)
                        .compact()
                        .build());
    }

    @Bean
    OutboxSerializer avroMoves() {
        Serializer<ParcelMoved> singleObjectEncoding = (_, move) -> {
            try {
                return Utils.toArray(move.toByteBuffer());
            } catch (IOException e) {
                throw new SerializationException(e);
            }
        };
        return OutboxSerializer.forTopics(List.of(ParcelPublisher.MOVES), singleObjectEncoding, "application/avro");
    }

    @Bean
    OutboxSerializer protobuf() {
        return OutboxSerializer.forClass(Message.class, (_, message) -> message.toByteArray(), "application/protobuf");
    }
}
