package io.highwater.listeners.internal.endpoint;

import io.highwater.outbox.Envelope;
import io.highwater.outbox.consume.InboxEntry;
import io.highwater.outbox.schema.SetupException;
import java.util.Arrays;
import java.util.Objects;
import java.util.Properties;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.core.convert.support.DefaultConversionService;
import org.springframework.kafka.annotation.RetryableTopic;
import org.springframework.kafka.config.MethodKafkaListenerEndpoint;
import org.springframework.kafka.config.MultiMethodKafkaListenerEndpoint;
import org.springframework.kafka.listener.MessageListenerContainer;
import org.springframework.kafka.listener.adapter.ConsumerRecordMetadata;
import org.springframework.kafka.retrytopic.RetryTopicConfiguration;
import org.springframework.kafka.support.KafkaNull;
import org.springframework.kafka.support.ShareAcknowledgment;
import org.springframework.kafka.support.TopicPartitionOffset;
import org.springframework.messaging.handler.annotation.SendTo;
import org.springframework.util.StringUtils;

/// Rejects a typed listener that cannot work as declared.
public record EndpointCheck(
        MethodKafkaListenerEndpoint<?, ?> endpoint, ListenerDeclaration listener, ListableBeanFactory beans) {
    /// @throws SetupException if the listener cannot work; the message names the method and the remedy
    public void run() {
        new MappingCheck(endpoint, listener).run();
        for (var method : listener.methods()) {
            checkPayload(method);
            checkOtherParameters(method);
            checkResult(method);
        }
        checkRetryTopics();
        checkConsumerProperties();
    }

    private void checkPayload(ListenerMethod method) {
        if (!method.messageParameters().allMatch(PayloadParameter::isSupported)) {
            throw refusal(
                    method,
                    "has its message in a type that is not supported: take the message itself, a Message or a"
                            + " ConsumerRecord of it, or a List of one of these");
        }
        if (!(endpoint instanceof MultiMethodKafkaListenerEndpoint)) {
            return;
        }
        var isChosenByClass = method.messageParameters().anyMatch(PayloadParameter::isPlain);
        if (method.mentionsMessages() && (method.takesList() || !(isChosenByClass || method.isDefault()))) {
            throw refusal(
                    method,
                    "would never be called, because a @KafkaHandler is chosen by the class of its payload: take %s itself"
                            .formatted(method.messageClasses().getFirst().getSimpleName()));
        }
        if (method.confusesHeaderWithPayload()) {
            throw refusal(method, "would get the payload in place of a @Header: take an Envelope or @Headers");
        }
        if (!method.mentionsMessages() && !method.takes(KafkaNull.class) && !listener.any(ListenerMethod::isDefault)) {
            throw refusal(method, "takes no class with @MessageType, so it would never be called: set isDefault");
        }
    }

    private static void checkOtherParameters(ListenerMethod method) {
        if (method.takes(ShareAcknowledgment.class)) {
            throw refusal(method, "takes a ShareAcknowledgment: remove it, or name a share container factory");
        }
        if (method.takesList()
                && Stream.of(Envelope.class, InboxEntry.class, ConsumerRecordMetadata.class)
                        .anyMatch(method::takes)) {
            throw refusal(method, "takes many messages, but the details of only one: take a List of ConsumerRecord");
        }
        var key = method.recordFormat().orElse(RecordFormat.BYTES).key();
        if (key != byte[].class && !DefaultConversionService.getSharedInstance().canConvert(String.class, key)) {
            throw refusal(method, "takes its key as %s: take it as String or byte[]".formatted(key.getSimpleName()));
        }
    }

    private void checkResult(ListenerMethod method) {
        if (method.replies() || method.has(SendTo.class)) {
            throw refusal(
                    method,
                    "replies by @SendTo or by returning a Message, which is outside its transaction: return void, and"
                            + " call Outbox.append");
        }
        if (method.isFireAndForgetOn(endpoint.getBean())) {
            throw refusal(
                    method,
                    "is @Async, so its message would count as handled before its work is done: remove @Async, and"
                            + " set highwater.listener.concurrent-keys");
        }
    }

    private void checkRetryTopics() {
        var topics = Stream.concat(
                        endpoint.getTopics().stream(),
                        Stream.ofNullable(endpoint.getTopicPartitionsToAssign())
                                .flatMap(Arrays::stream)
                                .map(TopicPartitionOffset::getTopic))
                .toArray(String[]::new);
        if (listener.any(method -> method.has(RetryableTopic.class))) {
            throw refusal(listener, "has its own retries: remove @RetryableTopic, and set highwater.listener.attempts");
        }
        if (beans.getBeansOfType(RetryTopicConfiguration.class).values().stream()
                .anyMatch(retryTopics -> retryTopics.hasConfigurationForTopics(topics))) {
            throw refusal(listener, "has its own retries: exclude its topics from the RetryTopicConfiguration");
        }
    }

    private void checkConsumerProperties() {
        var properties = Objects.requireNonNullElseGet(endpoint.getConsumerProperties(), Properties::new);
        for (var deserializer : Deserializers.values()) {
            if (!deserializer.mayGiveBytes(properties)) {
                throw refusal(
                        listener,
                        "decodes its records itself: remove %s from its properties. A @RecordMapping can name a deserializer for values"
                                .formatted(deserializer.setting()));
            }
        }
    }

    /// Checks the container, once the application has customized it.
    ///
    /// @param starts whether it starts automatically
    public void checkGroup(MessageListenerContainer container, boolean starts) {
        var properties = container.getContainerProperties();
        var hasGroup = StringUtils.hasText(container.getGroupId())
                || properties.getKafkaConsumerProperties().containsKey(ConsumerConfig.GROUP_ID_CONFIG);
        if (!hasGroup && starts && properties.getTopicPartitions() == null) {
            throw refusal(listener, "has no consumer group: set its groupId, or spring.kafka.consumer.group-id");
        }
    }

    static SetupException refusal(Object method, String sentence) {
        return new SetupException("The typed listener %s %s.".formatted(method, sentence));
    }
}
