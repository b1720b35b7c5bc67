package io.highwater.outbox.consume;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.kafka.listener.CommonErrorHandler;
import org.springframework.kafka.listener.DefaultErrorHandler;
import org.springframework.kafka.listener.MessageListenerContainer;
import org.springframework.kafka.listener.adapter.RecordFilterStrategy;
import org.springframework.util.backoff.FixedBackOff;

@Tag("full")
class SlowHandlersIT extends ConfiguredListenerFixture {
    @Test
    void aStopEndsAfterTheRunningHandlerAndKeepsWhatIsDone() {
        send(0, "ann", "ben", "cem", "dan");
        var end = new Semaphore(1);

        application(_ -> end.acquireUninterruptibly(), "max-batch-time=1h").run(context -> {
            desk(context).start();
            awaitThat(end::hasQueuedThreads);
            var stopped = new AtomicBoolean();
            desk(context).stop(() -> stopped.set(true));
            end.release(100);
            awaitThat(stopped::get);
            assertThat(handled).containsExactly("ann", "ben");
            assertThat(committed()).isEqualTo(2);

            desk(context).start();
            awaitThat(() -> handled.contains("dan"));
        });

        assertThat(calls).containsExactly("ann", "ben", "cem", "dan");
    }

    @ParameterizedTest
    @ValueSource(strings = {"nothing", "a Kafka transaction", "an interceptor"})
    void eachHandlerPastTheTimeIsCommittedBeforeTheNext(String onTheContainer) {
        send(0, "ann", "ben", "ann", "cem");
        var committedBefore = new CopyOnWriteArrayList<Integer>();
        var intercepted = ConcurrentHashMap.<Long>newKeySet();

        application(_ -> committedBefore.add(handled.size()), "max-batch-time=0")
                .run(context -> {
                    if (onTheContainer.equals("a Kafka transaction")) {
                        desk(context).getContainerProperties().setKafkaAwareTransactionManager(kafkaTransactions());
                    } else if (onTheContainer.equals("an interceptor")) {
                        desk(context)
                                .setBatchInterceptor((records, _) -> intercepted.add(
                                                records.records(first).getLast().offset())
                                        ? records
                                        : null);
                    }
                    desk(context).start();
                    awaitThat(() -> committed() == 4);
                    assertThat(handled).containsExactly("ann", "ben", "ann", "cem");
                });

        assertThat(committedBefore).containsExactly(0, 1, 2, 3);
    }

    @Test
    void anErrorHandlerThatSkipsItsBatchSkipsNoUntriedRecord() {
        send(0, "ann", "bad", "ben", "cem");

        application(key -> assertThat(key).isNotEqualTo("bad"), "max-batch-time=0")
                .run(context -> {
                    desk(context).setCommonErrorHandler(new CommonErrorHandler() {
                        @Override
                        public <K, V> ConsumerRecords<K, V> handleBatchAndReturnRemaining(
                                Exception thrown,
                                ConsumerRecords<?, ?> batch,
                                Consumer<?, ?> consumer,
                                MessageListenerContainer container,
                                Runnable listener) {
                            return ConsumerRecords.empty();
                        }
                    });
                    desk(context).start();
                    awaitThat(() -> handled.contains("cem"));
                });

        assertThat(handled).containsExactly("ann", "ben", "cem");
    }

    @Test
    void springsErrorHandlerCountsTheAttemptsOfASlowFailure() {
        send(0, "bad", "ann");

        application(key -> assertThat(key).isNotEqualTo("bad"), "max-batch-time=0")
                .run(context -> {
                    desk(context)
                            .setCommonErrorHandler(new DefaultErrorHandler(
                                    (_, _) -> handled.add("recovered"), new FixedBackOff(0, 2)));
                    desk(context).start();
                    awaitThat(() -> handled.containsAll(List.of("ann", "recovered")));
                });
    }

    @Test
    void aStopLosesNothingToAFilterOfRepetitions() {
        send(0, "ann", "ben", "cem");
        var seen = ConcurrentHashMap.<Long>newKeySet();
        RecordFilterStrategy<Object, Object> filter = record -> !seen.add(record.offset());
        var end = new Semaphore(0);

        application(_ -> end.acquireUninterruptibly())
                .withBean(RecordFilterStrategy.class, () -> filter)
                .run(context -> {
                    desk(context).start();
                    awaitThat(end::hasQueuedThreads);
                    var stopped = new AtomicBoolean();
                    desk(context).stop(() -> stopped.set(true));
                    end.release(100);
                    awaitThat(stopped::get);
                });

        assertThat(handled).hasSameSizeAs(seen).containsExactly("ann");
    }

    @Test
    void messagesThatShareAnIdTakeEffectOncePerSource() {
        for (var source : List.of("ann", "ben", "ann", "cem", "ben", "dan")) {
            var record = record(0, source);
            record.headers().remove("ce_id").add("ce_id", new byte[] {'1'}).add("ce_source", record.key());
            kafka.send(record).join();
        }

        application(_ -> {}, "max-batch-time=0").run(context -> {
            desk(context).start();
            awaitThat(() -> handled.contains("dan"));
        });

        assertThat(calls).containsExactly("ann", "ben", "cem", "dan");
    }
}
