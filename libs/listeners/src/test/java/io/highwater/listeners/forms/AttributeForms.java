package io.highwater.listeners.forms;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.net.ConnectException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import org.apache.kafka.common.errors.SerializationException;
import org.apache.kafka.common.serialization.Deserializer;
import org.springframework.context.annotation.Bean;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.kafka.annotation.KafkaListenerAnnotationBeanPostProcessor.AnnotationEnhancer;
import org.springframework.kafka.annotation.KafkaListenerConfigurer;
import org.springframework.kafka.annotation.RetryableTopic;
import org.springframework.kafka.annotation.TopicPartition;
import org.springframework.kafka.config.ContainerPostProcessor;
import org.springframework.kafka.config.KafkaListenerEndpointRegistrar;
import org.springframework.kafka.config.KafkaListenerEndpointRegistry;
import org.springframework.kafka.listener.AbstractMessageListenerContainer;
import org.springframework.kafka.listener.ConsumerSeekAware;
import org.springframework.kafka.listener.ContainerGroupSequencer;
import org.springframework.kafka.listener.ContainerProperties.AckMode;
import org.springframework.kafka.listener.KafkaListenerErrorHandler;
import org.springframework.kafka.listener.adapter.RecordFilterStrategy;
import org.springframework.kafka.support.Acknowledgment;
import org.springframework.kafka.support.KafkaHeaders;
import org.springframework.messaging.converter.JacksonJsonMessageConverter;
import org.springframework.messaging.converter.SmartMessageConverter;
import org.springframework.messaging.handler.annotation.Header;
import org.springframework.messaging.handler.annotation.Payload;
import org.springframework.transaction.annotation.EnableTransactionManagement;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.validation.Validator;
import org.springframework.validation.annotation.Validated;

/// Forms that vary the attributes of `@KafkaListener`, and the annotations next to it.
interface AttributeForms {
    class OfTheContainer extends Form {
        @KafkaListener(
                id = "desk",
                idIsGroup = false,
                groupId = TOPIC,
                topics = TOPIC,
                clientIdPrefix = "desk",
                concurrency = "1",
                autoStartup = "true",
                containerGroup = "desks",
                info = "front",
                batch = "true",
                splitIterables = false,
                properties = "max.poll.records=1")
        void on(Visit visit, @Header(KafkaHeaders.LISTENER_INFO) String info) {
            assertThat(info).isEqualTo("front");
            handle(visit);
        }
    }

    class ByPattern extends Form {
        @KafkaListener(topicPattern = TOPIC + ".*")
        void on(Visit visit) {
            handle(visit);
        }
    }

    class ByPartition extends Form {
        @KafkaListener(topicPartitions = @TopicPartition(topic = TOPIC, partitions = "0"))
        void on(Visit visit) {
            handle(visit);
        }
    }

    @Row(refusal = "set its groupId", properties = "spring.kafka.consumer.group-id=")
    class WithoutGroup extends Form {
        @KafkaListener(topics = TOPIC)
        void on(Visit visit) {}
    }

    class ErrorHandlerThatReturns extends Form {
        @KafkaListener(topics = TOPIC, errorHandler = "#{__listener.errorHandler()}")
        void on(Visit visit) {
            handle(visit);
        }

        public KafkaListenerErrorHandler errorHandler() {
            return (message, failure) -> {
                write(((Visit) message.getPayload()).patient() + ": "
                        + failure.getCause().getMessage());
                return "told";
            };
        }

        @Override
        List<String> effectsOfAnn() {
            return List.of("ann: the calendar does not answer");
        }
    }

    @EnableTransactionManagement
    class ErrorHandlerOfTransactional extends ErrorHandlerThatReturns {
        @Override
        @Transactional
        void on(Visit visit) {
            super.on(visit);
        }
    }

    class ErrorHandlerOfFuture extends Form {
        @KafkaListener(topics = TOPIC, errorHandler = "#{__listener.errorHandler()}")
        CompletableFuture<Void> on(Visit visit) {
            write(visit.patient());
            return isFirstCall()
                    ? CompletableFuture.failedFuture(new IllegalStateException("too late"))
                    : CompletableFuture.completedFuture(null);
        }

        public KafkaListenerErrorHandler errorHandler() {
            return (message, failure) -> {
                write("told");
                notes.add(failure.getCause().getMessage());
                throw failure;
            };
        }

        @Override
        void verify() {
            assertThat(notes).containsExactly("too late");
        }
    }

    class Validating extends Form implements KafkaListenerConfigurer {
        @Override
        public void configureKafkaListeners(KafkaListenerEndpointRegistrar registrar) {
            registrar.setValidator(Validator.forInstanceOf(Visit.class, (visit, errors) -> {
                if (isFirstCall()) {
                    errors.reject("closed");
                }
            }));
        }

        @KafkaListener(topics = TOPIC, errorHandler = "#{__listener.errorHandler()}")
        void on(@Validated @Payload Visit visit) {
            write(visit.patient());
        }

        public KafkaListenerErrorHandler errorHandler() {
            return (message, failure) -> {
                write("invalid");
                return "told";
            };
        }

        @Override
        List<String> effectsOfAnn() {
            return List.of("invalid");
        }
    }

    abstract class WithoutAnn extends Form {
        @Override
        List<String> effectsOfAnn() {
            return List.of();
        }
    }

    class FilterOfMessages extends WithoutAnn {
        @Bean
        static RecordFilterStrategy<String, Visit> notAnn() {
            return record ->
                    "key".equals(record.key()) && record.value().patient().equals("ann");
        }

        @KafkaListener(topics = TOPIC, filter = "notAnn")
        void on(Visit visit) {
            handle(visit);
        }
    }

    class FilterOfObjects extends WithoutAnn {
        @Bean
        static RecordFilterStrategy<Object, Object> notAnn() {
            return record -> ((String) record.value()).contains("ann");
        }

        @KafkaListener(topics = TOPIC, filter = "#{@notAnn}")
        void on(List<Visit> visits) {
            visits.forEach(this::handle);
        }
    }

    /// The filter is declared for the records of other listeners, but reads only a header.
    @Row(warning = "whose value it got as byte[]")
    class FilterOfOtherClasses extends WithoutAnn {
        @Bean
        static RecordFilterStrategy<Long, Duration> notAnn() {
            return record -> new String(record.headers().lastHeader("ce_id").value(), UTF_8).equals("ann");
        }

        @KafkaListener(topics = TOPIC, filter = "notAnn")
        void on(Visit visit) {
            handle(visit);
        }
    }

    /// After the interrupt the filter returns "discard", which must be ignored.
    @Row(warning = "aborting it", properties = "highwater.listener.handler-timeout=1s")
    class FilterThatHangs extends Form {
        public RecordFilterStrategy<Object, Object> filter() {
            return record -> {
                var hangs = isFirstCall();
                while (hangs && !Thread.currentThread().isInterrupted()) {
                    LockSupport.park();
                }
                return hangs;
            };
        }

        @KafkaListener(topics = TOPIC, filter = "#{__listener.filter()}")
        void on(Visit visit) {
            handle(visit);
        }
    }

    class FilterFromEnhancer extends FilterOfMessages {
        @Bean
        static RecordFilterStrategy<String, Visit> keepAll() {
            return record -> false;
        }

        @Bean
        static AnnotationEnhancer enhancer() {
            return (attributes, element) -> {
                attributes.put("filter", "keepAll");
                return attributes;
            };
        }

        @Override
        List<String> effectsOfAnn() {
            return List.of("ann");
        }
    }

    /// The filter fails once, and would discard a record that it saw twice.
    class FilterThatRemembers extends Form {
        private final AtomicBoolean hasThrown = new AtomicBoolean();
        private final Set<Long> seen = ConcurrentHashMap.newKeySet();

        public RecordFilterStrategy<Object, Object> filter() {
            return record -> {
                assertThat(hasThrown.getAndSet(true)).isTrue();
                return !seen.add(record.offset());
            };
        }

        @KafkaListener(topics = TOPIC, beanRef = "__desk", filter = "#{__desk.filter()}")
        void on(Visit visit) {
            handle(visit);
        }
    }

    class RepeatedWithOtherFilters extends WithoutAnn {
        @Bean
        static RecordFilterStrategy<String, String> notAnn() {
            return record -> record.value().contains("ann");
        }

        @KafkaListener(topics = TOPIC, filter = "notAnn")
        @KafkaListener(topics = TOPIC, groupId = "idle", autoStartup = "false")
        void on(Visit visit) {
            handle(visit);
        }
    }

    class ManualAckMode extends Form {
        @KafkaListener(topics = TOPIC, ackMode = "MANUAL_IMMEDIATE")
        void on(Visit visit, Acknowledgment acknowledgment) {
            handle(visit);
            acknowledgment.acknowledge();
        }
    }

    class PostProcessed extends Form {
        private final AtomicBoolean hasThrown = new AtomicBoolean();

        public ContainerPostProcessor<byte[], byte[], AbstractMessageListenerContainer<byte[], byte[]>> processor() {
            return container -> {
                container.getContainerProperties().setAckMode(AckMode.MANUAL);
                container.setBatchInterceptor((records, consumer) -> {
                    if (!hasThrown.getAndSet(true)) {
                        throw new SerializationException("not from a commit");
                    }
                    return records;
                });
                container.setRecordInterceptor((record, consumer) -> {
                    notes.add(new String(record.key(), UTF_8));
                    return record;
                });
            };
        }

        @KafkaListener(topics = TOPIC, containerPostProcessor = "#{__listener.processor()}")
        void on(Visit visit) {
            handle(visit);
        }

        @Override
        void verify() {
            assertThat(notes).containsOnly("key");
        }
    }

    class ContentTypeConverter extends Form {
        @Bean
        static SmartMessageConverter json() {
            return new JacksonJsonMessageConverter();
        }

        @KafkaListener(topics = TOPIC, contentTypeConverter = "json")
        void on(Visit visit) {
            handle(visit);
        }
    }

    class AutoCommit extends Form {
        @KafkaListener(topics = TOPIC, properties = "enable.auto.commit=true")
        void on(Visit visit) {
            handle(visit);
        }
    }

    @Row(refusal = "remove value.deserializer")
    class OwnDeserializer extends Form {
        @KafkaListener(
                topics = TOPIC,
                properties = "value.deserializer=org.springframework.kafka.support.serializer.JacksonJsonDeserializer")
        void on(Visit visit) {}
    }

    class DeserializerOfBytes extends Form {
        public static final class Decrypting implements Deserializer<byte[]> {
            @Override
            public byte[] deserialize(String topic, byte[] bytes) {
                return new String(bytes, UTF_8).replace("ann", "Ann").getBytes(UTF_8);
            }
        }

        @KafkaListener(
                topics = TOPIC,
                properties =
                        "value.deserializer=io.highwater.listeners.forms.AttributeForms$DeserializerOfBytes$Decrypting")
        void on(Visit visit) {
            handle(visit);
        }

        @Override
        List<String> effectsOfAnn() {
            return List.of("Ann");
        }
    }

    @Row(refusal = "remove @RetryableTopic")
    class RetryTopics extends Form {
        @RetryableTopic(autoCreateTopics = "false")
        @KafkaListener(topics = TOPIC)
        void on(Visit visit) {}
    }

    @Row(refusal = "it would have no inbox")
    class FactoryOfTheApplication extends Form {
        @KafkaListener(topics = TOPIC, containerFactory = "kafkaListenerContainerFactory")
        void on(Visit visit) {}
    }

    /// The callback is kept as in spring-kafka's manual.
    class SeeksFromItsMethod extends Form implements ConsumerSeekAware {
        @SuppressWarnings("ThreadLocalUsage") // The listener is a singleton.
        private final ThreadLocal<ConsumerSeekCallback> seeks = new ThreadLocal<>();

        private final AtomicBoolean hasSought = new AtomicBoolean();

        @Override
        public void registerSeekCallback(ConsumerSeekCallback callback) {
            seeks.set(callback);
        }

        @KafkaListener(topics = TOPIC)
        void on(Visit visit) {
            handle(visit);
            if (!hasSought.get()) {
                seeks.get().seekToBeginning(name, 0);
                hasSought.set(true);
            }
        }
    }

    class RepeatedInOneGroup extends Form {
        @KafkaListener(topics = TOPIC, properties = "heartbeat.interval.ms=100")
        @KafkaListener(id = "standby", groupId = TOPIC, topics = TOPIC, properties = "heartbeat.interval.ms=100")
        void on(Visit visit) {
            handle(visit);
        }
    }

    class ErrorHandlerInAnOutage extends Form {
        @KafkaListener(topics = TOPIC, errorHandler = "#{__listener.errorHandler()}")
        void on(Visit visit) throws ConnectException {
            if (isFirstCall()) {
                throw new ConnectException();
            }
            write(visit.patient());
        }

        public KafkaListenerErrorHandler errorHandler() {
            return (_, _) -> "discarded";
        }
    }

    class Sequenced extends Form {
        @Bean
        static ContainerGroupSequencer sequencer(KafkaListenerEndpointRegistry registry) {
            return new ContainerGroupSequencer(registry, 60_000, "first", "second");
        }

        @KafkaListener(topics = TOPIC, containerGroup = "first")
        void on(Visit visit) {
            handle(visit);
        }

        @KafkaListener(id = "second", topics = TOPIC, containerGroup = "second")
        void afterwards(Visit visit) {
            write("too early");
        }
    }

    class SeekAware extends Form implements ConsumerSeekAware {
        @Override
        public void onPartitionsAssigned(
                Map<org.apache.kafka.common.TopicPartition, Long> assignments, ConsumerSeekCallback callback) {
            notes.add("assigned " + assignments.size());
        }

        @KafkaListener(topics = TOPIC)
        void on(Visit visit) {
            handle(visit);
        }

        @Override
        void verify() {
            assertThat(notes).contains("assigned 1");
        }
    }
}
