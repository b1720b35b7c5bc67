package io.highwater.listeners.forms;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.highwater.listeners.forms.AttributeForms.WithoutAnn;
import io.highwater.listeners.internal.endpoint.RecordFormat;
import io.highwater.outbox.consume.EveryDelivery;
import io.micrometer.observation.Observation;
import io.micrometer.observation.ObservationHandler;
import io.micrometer.observation.ObservationRegistry;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.function.Function;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.SerializationException;
import org.springframework.context.annotation.Bean;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.kafka.config.ConcurrentKafkaListenerContainerFactory;
import org.springframework.kafka.config.ContainerCustomizer;
import org.springframework.kafka.core.ConsumerFactory;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.kafka.listener.BatchInterceptor;
import org.springframework.kafka.listener.CommonErrorHandler;
import org.springframework.kafka.listener.ConcurrentMessageListenerContainer;
import org.springframework.kafka.listener.ConsumerAwareRebalanceListener;
import org.springframework.kafka.listener.DefaultErrorHandler;
import org.springframework.kafka.listener.MessageListenerContainer;
import org.springframework.kafka.listener.RecordInterceptor;
import org.springframework.kafka.listener.adapter.RecordFilterStrategy;
import org.springframework.kafka.retrytopic.RetryTopicConfiguration;
import org.springframework.kafka.retrytopic.RetryTopicConfigurationBuilder;
import org.springframework.kafka.support.converter.RecordMessageConverter;
import org.springframework.kafka.support.converter.StringJacksonJsonMessageConverter;
import org.springframework.kafka.support.micrometer.KafkaListenerObservationConvention;
import org.springframework.messaging.Message;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.util.backoff.FixedBackOff;

/// Forms with the beans that Spring Boot applies to its containers.
interface BeanForms {
    abstract class Listening extends Form {
        @KafkaListener(topics = TOPIC)
        void on(Visit visit) {
            handle(visit);
        }
    }

    class Filter extends WithoutAnn {
        @Bean
        RecordFilterStrategy<Object, Object> notAnn() {
            return record -> "key".equals(record.key()) && ((String) record.value()).contains("ann");
        }

        @KafkaListener(topics = TOPIC)
        void on(Visit visit) {
            handle(visit);
        }
    }

    @Row(
            properties =
                    "spring.kafka.consumer.value-deserializer=org.springframework.kafka.support.serializer.JacksonJsonDeserializer")
    class FilterBehindJsonDeserializer extends Filter {
        @Bean
        @Override
        RecordFilterStrategy<Object, Object> notAnn() {
            return record ->
                    record.value() instanceof Visit visit && visit.patient().equals("ann");
        }
    }

    class HooksOfOtherListeners extends Listening {
        @Bean
        RecordFilterStrategy<Object, Object> filter() {
            return record -> (Integer) record.value() > 0;
        }

        @Bean
        RecordInterceptor<Object, Object> interceptor() {
            return (record, consumer) -> (Integer) record.value() > 0 ? null : record;
        }
    }

    @Row(properties = "highwater.listener.container-beans=false")
    class SwitchedOff extends Listening {
        @Bean
        RecordFilterStrategy<Object, Object> filter() {
            return record -> true;
        }

        @Bean
        RecordInterceptor<Object, Object> interceptor() {
            return (record, consumer) -> null;
        }
    }

    class Interceptor extends Listening {
        @Bean
        RecordInterceptor<Object, Object> interceptor() {
            return new RecordInterceptor<>() {
                @Override
                public ConsumerRecord<Object, Object> intercept(
                        ConsumerRecord<Object, Object> record, Consumer<Object, Object> consumer) {
                    note(record, "intercept");
                    return record;
                }

                @Override
                public void success(ConsumerRecord<Object, Object> record, Consumer<Object, Object> consumer) {
                    note(record, "success");
                }

                @Override
                public void failure(
                        ConsumerRecord<Object, Object> record, Exception failure, Consumer<Object, Object> consumer) {
                    note(record, failure.getCause().getMessage());
                }

                @Override
                public void afterRecord(ConsumerRecord<Object, Object> record, Consumer<Object, Object> consumer) {
                    note(record, "after");
                }
            };
        }

        private void note(ConsumerRecord<?, ?> record, String callback) {
            if (record.offset() == 0 && !TransactionSynchronizationManager.isActualTransactionActive()) {
                notes.add(callback);
            }
        }

        @Override
        void verify() {
            assertThat(notes)
                    .containsExactly(
                            "intercept", "the calendar does not answer", "after", "intercept", "success", "after");
        }
    }

    class InterceptorThatChangesRecords extends Listening {
        @Bean
        RecordInterceptor<Object, Object> interceptor() {
            return (record, consumer) -> RecordFormat.copy(
                    record, record.key(), ((String) record.value()).replace("ann", "Ann"), record.headers());
        }

        @Override
        List<String> effectsOfAnn() {
            return List.of("Ann");
        }
    }

    /// The interceptor fails once, with a kind of exception that a failed commit also throws.
    class InterceptorOfBatches extends Form {
        @Bean
        BatchInterceptor<Object, Object> interceptor() {
            return (records, consumer) -> {
                var isFirst = notes.isEmpty();
                records.forEach(record -> notes.add((String) record.key()));
                if (isFirst) {
                    throw new SerializationException("not yet");
                }
                return records;
            };
        }

        @KafkaListener(topics = TOPIC, batch = "true")
        void on(List<Visit> visits) {
            visits.forEach(this::handle);
        }

        @Override
        void verify() {
            assertThat(notes).containsOnly("key");
        }
    }

    @Row(properties = "spring.kafka.listener.change-consumer-thread-name=true")
    class OfConsumerAndThread extends Listening {
        @Bean
        ConsumerAwareRebalanceListener rebalances() {
            return new ConsumerAwareRebalanceListener() {
                @Override
                public void onPartitionsAssigned(Consumer<?, ?> consumer, Collection<TopicPartition> partitions) {
                    notes.add("assigned on " + Thread.currentThread().getName());
                }
            };
        }

        @Bean
        Function<MessageListenerContainer, String> threadNames() {
            return container -> "desk";
        }

        @Bean
        ObservationRegistry observations() {
            var registry = ObservationRegistry.create();
            registry.observationConfig().observationHandler(new ObservationHandler<>() {
                @Override
                public boolean supportsContext(Observation.Context context) {
                    return true;
                }

                @Override
                public void onStop(Observation.Context context) {
                    notes.add(context.getName());
                }
            });
            return registry;
        }

        @Bean
        KafkaListenerObservationConvention convention() {
            return new KafkaListenerObservationConvention() {
                @Override
                public String getName() {
                    return "visits";
                }
            };
        }

        @Override
        void verify() {
            assertThat(notes).contains("assigned on desk");
            // Once for each transaction: the failed call, its retry, the duplicate, and bob's visit.
            await().atMost(Duration.ofSeconds(30))
                    .untilAsserted(
                            () -> assertThat(notes).filteredOn("visits"::equals).hasSize(4));
        }
    }

    /// The bean is meant for an untyped listener that wants only new records.
    class RebalanceListenerThatSeeks extends Listening {
        @Bean
        ConsumerAwareRebalanceListener rebalances() {
            return new ConsumerAwareRebalanceListener() {
                @Override
                public void onPartitionsAssigned(Consumer<?, ?> consumer, Collection<TopicPartition> partitions) {
                    consumer.seekToEnd(partitions);
                }
            };
        }
    }

    @Row(properties = "spring.kafka.listener.poll-timeout=1m")
    class Unused extends Listening {
        @Bean
        CommonErrorHandler errorHandler() {
            return new DefaultErrorHandler(new FixedBackOff(0, 0));
        }

        @Bean
        ContainerCustomizer<Object, Object, ConcurrentMessageListenerContainer<Object, Object>> customizer() {
            return container -> container.setAutoStartup(false);
        }
    }

    class OwnFactory extends Form {
        @Bean
        RecordFilterStrategy<Object, Object> ofOtherListeners() {
            return record -> true;
        }

        @Bean
        ConcurrentKafkaListenerContainerFactory<Object, Object> kafkaListenerContainerFactory(
                ConsumerFactory<Object, Object> consumers) {
            var factory = new ConcurrentKafkaListenerContainerFactory<>();
            factory.setConsumerFactory(consumers);
            return factory;
        }

        @KafkaListener(topics = TOPIC)
        void on(Message<Visit> message) {
            handle(message.getPayload());
        }
    }

    @Row(refusal = "exclude its topics from the RetryTopicConfiguration")
    class RetryTopicsForAll extends Listening {
        @Bean
        static RetryTopicConfiguration retryTopics(KafkaTemplate<Object, Object> template) {
            return RetryTopicConfigurationBuilder.newInstance()
                    .doNotAutoCreateRetryTopics()
                    .create(template);
        }
    }

    class BesideConverter extends Form {
        @Bean
        RecordMessageConverter converter() {
            return new StringJacksonJsonMessageConverter();
        }

        @KafkaListener(topics = TOPIC)
        void on(Message<Visit> message) {
            handle(message.getPayload());
        }
    }

    @Row(
            properties =
                    "spring.kafka.consumer.value-deserializer=org.springframework.kafka.support.serializer.JacksonJsonDeserializer")
    class BesideDeserializer extends Form {
        @KafkaListener(topics = TOPIC)
        void on(ConsumerRecord<String, Visit> record) {
            handle(record.value());
        }
    }

    /// A listener that names the application's factory, and so stays untyped.
    abstract class Converted extends Form {
        static final String FACTORY = "kafkaListenerContainerFactory";

        void take(Visit visit) {
            if (visit.patient() != null) {
                handleElsewhere(visit);
            }
        }

        @Override
        List<String> effectsBeforeBob() {
            return List.of("ann");
        }
    }

    class ConverterBean extends Converted {
        @Bean
        static RecordMessageConverter converter() {
            return new StringJacksonJsonMessageConverter();
        }

        @EveryDelivery
        @KafkaListener(topics = TOPIC, containerFactory = FACTORY)
        void on(Message<Visit> message) {
            take(message.getPayload());
        }
    }

    @Row(refusal = "remove its containerFactory")
    class UntypedWithTheLibrarysFactory extends Form {
        @KafkaListener(topics = TOPIC, containerFactory = "highwaterListenerContainerFactory")
        void on(String text) {
            write(text);
        }
    }
}
