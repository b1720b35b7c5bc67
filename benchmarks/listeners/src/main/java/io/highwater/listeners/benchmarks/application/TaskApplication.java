package io.highwater.listeners.benchmarks.application;

import io.confluent.parallelconsumer.ParallelConsumerOptions;
import io.confluent.parallelconsumer.ParallelStreamProcessor;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.ApplicationRunner;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Profile;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.stereotype.Component;
import tools.jackson.databind.json.JsonMapper;

/// Consumes tasks with one handler, through a typed listener, plain spring-kafka or parallel-consumer.
@SpringBootApplication
public class TaskApplication {
    private static final Duration WAIT = Duration.ofMillis(50);

    public static void main(String[] arguments) {
        SpringApplication.run(TaskApplication.class, arguments);
    }

    @Bean
    Consumer<Task> handler(JdbcClient jdbc) {
        return task -> {
            try {
                Thread.sleep(WAIT);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new IllegalStateException(e);
            }
            jdbc.sql("INSERT INTO effect (key, number) VALUES (?, ?)")
                    .params(task.key(), task.number())
                    .update();
        };
    }

    @Component
    @Profile("highwater")
    record TypedListener(Consumer<Task> handler) {
        @KafkaListener(topics = "${topic}")
        void on(Task task) {
            handler.accept(task);
        }
    }

    @Component
    @Profile("spring_kafka")
    record PlainListener(Consumer<Task> handler) {
        @KafkaListener(topics = "${topic}")
        void on(String json) {
            handler.accept(JsonMapper.shared().readValue(json, Task.class));
        }
    }

    @Bean
    @Profile("parallel_consumer")
    ApplicationRunner parallelConsumer(
            Consumer<Task> handler,
            @Value("${spring.kafka.bootstrap-servers}") String servers,
            @Value("${topic}") String topic,
            @Value("${keys-at-once}") int keysAtOnce) {
        Map<String, Object> settings = Map.of(
                "bootstrap.servers",
                servers,
                "group.id",
                topic,
                "group.instance.id",
                "only",
                "auto.offset.reset",
                "earliest",
                "enable.auto.commit",
                false);
        return _ -> {
            var processor =
                    ParallelStreamProcessor.createEosStreamProcessor(ParallelConsumerOptions.<String, String>builder()
                            .consumer(new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer()))
                            .ordering(ParallelConsumerOptions.ProcessingOrder.KEY)
                            .maxConcurrency(keysAtOnce)
                            .commitInterval(Duration.ofSeconds(1))
                            .build());
            processor.subscribe(List.of(topic));
            processor.poll(polled -> handler.accept(JsonMapper.shared().readValue(polled.value(), Task.class)));
        };
    }
}
