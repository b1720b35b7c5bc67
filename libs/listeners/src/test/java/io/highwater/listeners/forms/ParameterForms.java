package io.highwater.listeners.forms;

import static org.assertj.core.api.Assertions.assertThat;

import io.highwater.outbox.AfterCommit;
import io.highwater.outbox.Envelope;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.common.TopicPartition;
import org.springframework.core.MethodParameter;
import org.springframework.kafka.annotation.KafkaHandler;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.kafka.annotation.KafkaListenerConfigurer;
import org.springframework.kafka.config.KafkaListenerEndpointRegistrar;
import org.springframework.kafka.listener.adapter.ConsumerRecordMetadata;
import org.springframework.kafka.support.Acknowledgment;
import org.springframework.kafka.support.KafkaHeaders;
import org.springframework.kafka.support.ShareAcknowledgment;
import org.springframework.messaging.Message;
import org.springframework.messaging.handler.annotation.Header;
import org.springframework.messaging.handler.annotation.Payload;
import org.springframework.messaging.handler.invocation.HandlerMethodArgumentResolver;

/// Forms that vary the parameters of a listener method.
interface ParameterForms {
    class Plain extends Form {
        @KafkaListener(topics = TOPIC)
        void on(@Payload Visit visit, Envelope envelope, ConsumerRecordMetadata metadata) {
            assertThat(metadata.offset()).isEqualTo(envelope.offset());
            assertThat(Thread.getAllStackTraces().keySet())
                    .as("the consumer's thread, which keeps an application without a web server running")
                    .anyMatch(thread -> thread.getName().startsWith(name) && !thread.isDaemon());
            handle(visit);
        }
    }

    class InMessage extends Form {
        @KafkaListener(topics = TOPIC)
        void on(Message<Visit> message) {
            assertThat(message.getHeaders()).containsEntry(KafkaHeaders.RECEIVED_KEY, "key");
            notes.add("attempt " + message.getHeaders().get(KafkaHeaders.DELIVERY_ATTEMPT));
            handle(message.getPayload());
        }

        @Override
        void verify() {
            assertThat(notes).containsExactly("attempt 1", "attempt 2", "attempt 1");
        }
    }

    class InOptional extends Form {
        @KafkaListener(topics = TOPIC)
        void on(Optional<Visit> visit) {
            handle(visit.orElseThrow());
        }
    }

    class InRecord extends Form {
        @KafkaListener(topics = TOPIC)
        void on(ConsumerRecord<String, Visit> record) {
            assertThat(record.key()).isEqualTo("key");
            handle(record.value());
        }
    }

    class BesideRecordOfBytes extends Form {
        @KafkaListener(topics = TOPIC)
        void on(Visit visit, ConsumerRecord<?, ?> record) {
            assertThat((byte[]) record.value()).asString().contains(visit.patient());
            handle(visit);
        }
    }

    class InList extends Form {
        @KafkaListener(topics = TOPIC, batch = "true")
        void on(List<Visit> visits, @Header(KafkaHeaders.RECEIVED_KEY) List<String> keys) {
            assertThat(keys).hasSameSizeAs(visits).containsOnly("key");
            visits.forEach(this::handle);
        }
    }

    @Row(refusal = "or a List of one of these")
    class InSet extends Form {
        @KafkaListener(topics = TOPIC)
        void on(Set<Visit> visits) {}
    }

    class ByArgumentResolver extends Form implements KafkaListenerConfigurer, HandlerMethodArgumentResolver {
        @Override
        public void configureKafkaListeners(KafkaListenerEndpointRegistrar registrar) {
            registrar.setCustomMethodArgumentResolvers(this);
        }

        @Override
        public boolean supportsParameter(MethodParameter parameter) {
            return parameter.getParameterType() == Boolean.class;
        }

        @Override
        public Object resolveArgument(MethodParameter parameter, Message<?> message) {
            return message.getHeaders().keySet().containsAll(List.of("ce_id", KafkaHeaders.NATIVE_HEADERS));
        }

        @KafkaListener(topics = TOPIC)
        void on(Optional<Visit> visit, Boolean hasHeaders) {
            assertThat(hasHeaders).isTrue();
            handle(visit.orElseThrow());
        }
    }

    class BesideResolvedTypeOfMessages extends Form implements KafkaListenerConfigurer, HandlerMethodArgumentResolver {
        @Override
        public void configureKafkaListeners(KafkaListenerEndpointRegistrar registrar) {
            registrar.setCustomMethodArgumentResolvers(this);
        }

        @Override
        public boolean supportsParameter(MethodParameter parameter) {
            return parameter.getParameterType() == Set.class;
        }

        @Override
        public Object resolveArgument(MethodParameter parameter, Message<?> message) {
            return Set.of();
        }

        @KafkaListener(topics = TOPIC)
        void on(Visit visit, Set<Visit> earlierVisits) {
            handle(visit);
        }
    }

    class InArray extends Form {
        @KafkaListener(topics = TOPIC)
        void on(Visit[] visits) {
            Stream.of(visits).forEach(this::handle);
        }
    }

    class InListOfMessages extends Form {
        @KafkaListener(topics = TOPIC, batch = "true")
        void on(List<? extends Message<Visit>> messages) {
            messages.forEach(message -> handle(message.getPayload()));
        }
    }

    class InListOfRecords extends Form {
        @KafkaListener(topics = TOPIC, batch = "true")
        void on(List<ConsumerRecord<String, Visit>> records, Acknowledgment acknowledgment) {
            records.forEach(record -> handle(record.value()));
            acknowledgment.acknowledge();
        }
    }

    class InConsumerRecords extends Form {
        @KafkaListener(topics = TOPIC, batch = "true")
        void on(ConsumerRecords<String, Visit> records) {
            records.forEach(record -> handle(record.value()));
        }
    }

    abstract class Generic<T> extends Form {
        @KafkaListener(topics = TOPIC)
        void on(T message) {
            handle(visitOf(message));
        }

        abstract Visit visitOf(T message);
    }

    class AsTypeArgument extends Generic<Form.Visit> {
        @Override
        Visit visitOf(Visit visit) {
            return visit;
        }
    }

    class Acknowledged extends Form {
        @KafkaListener(topics = TOPIC)
        void on(Visit visit, Acknowledgment acknowledgment) {
            acknowledgment.acknowledge();
            handle(visit);
        }
    }

    @Row(properties = "highwater.listener.attempts=1")
    class Nacked extends Form {
        @KafkaListener(topics = TOPIC)
        void on(Visit visit, Acknowledgment acknowledgment) {
            write(visit.patient());
            if (isFirstCall()) {
                acknowledgment.nack(Duration.ofMillis(50));
            } else {
                acknowledgment.acknowledge();
            }
        }
    }

    @Row(warning = "has returned without acknowledge()")
    class NotAcknowledged extends Form {
        @KafkaListener(topics = TOPIC)
        void on(Visit visit, Acknowledgment acknowledgment) {
            var isFirst = isFirstCall();
            write(isFirst ? "not acknowledged" : visit.patient());
            if (!isFirst) {
                acknowledgment.acknowledge();
            }
        }
    }

    class AcknowledgedAfterTheCommit extends Form {
        @KafkaListener(topics = TOPIC)
        void on(Visit visit, Acknowledgment acknowledgment) {
            handle(visit);
            AfterCommit.run(acknowledgment::acknowledge);
        }
    }

    class AcknowledgedByAnotherThread extends Form {
        @KafkaListener(topics = TOPIC)
        void on(Visit visit, Acknowledgment acknowledgment) {
            handle(visit);
            CompletableFuture.delayedExecutor(50, TimeUnit.MILLISECONDS).execute(acknowledgment::acknowledge);
        }
    }

    class CommitsByItself extends Form {
        @KafkaListener(topics = TOPIC)
        void on(Visit visit, Envelope envelope, Consumer<?, ?> consumer) {
            consumer.commitSync();
            var committed = consumer.committed(consumer.assignment()).get(new TopicPartition(name, 0));
            assertThat(committed == null ? 0 : committed.offset()).isLessThanOrEqualTo(envelope.offset());
            handle(visit);
        }
    }

    @KafkaListener(topics = Form.TOPIC)
    class DefaultHandler extends Form {
        @KafkaHandler
        void on(Visit visit) {
            handle(visit);
        }

        @KafkaHandler(isDefault = true)
        void other(Object json, Envelope envelope) {
            write(envelope.type() + " " + json);
        }

        @Override
        List<String> effectsBeforeBob() {
            return List.of("DoorOpened.v1 {\"door\":7}");
        }
    }

    @KafkaListener(topics = Form.TOPIC)
    class DefaultHandlerOfMaps extends Form {
        @KafkaHandler
        void on(Visit visit) {
            handle(visit);
        }

        @KafkaHandler(isDefault = true)
        void other(Message<Map<String, Object>> message) {
            write("door " + message.getPayload().get("door"));
        }

        @Override
        List<String> effectsBeforeBob() {
            return List.of("door 7");
        }
    }

    @Row(refusal = "HandlerOfText.other(String) takes no class with @MessageType")
    @KafkaListener(topics = Form.TOPIC)
    class HandlerOfText extends Form {
        @KafkaHandler
        void on(Visit visit) {
            handle(visit);
        }

        @KafkaHandler
        void other(String text) {}
    }

    @Row(refusal = "take Visit itself")
    @KafkaListener(topics = Form.TOPIC)
    class WrappedInHandler extends Form {
        @KafkaHandler
        void on(Message<Visit> message) {}
    }

    @Row(refusal = "take the message itself")
    class InMap extends Form {
        @KafkaListener(topics = TOPIC)
        void on(Map<String, Visit> visits) {}
    }

    @Row(refusal = "take a List of ConsumerRecord")
    class ListWithEnvelope extends Form {
        @KafkaListener(topics = TOPIC)
        void on(List<Visit> visits, Envelope envelope) {}
    }

    @Row(refusal = "take it as String or byte[]")
    class KeyOfOtherClass extends Form {
        @KafkaListener(topics = TOPIC)
        void on(ConsumerRecord<Runnable, Visit> record) {}
    }

    @Row(refusal = "name a share container factory")
    class ShareAcknowledged extends Form {
        @KafkaListener(topics = TOPIC)
        void on(Visit visit, ShareAcknowledgment acknowledgment) {}
    }
}
