package io.highwater.listeners;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.highwater.outbox.AfterCommit;
import java.io.IOException;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicBoolean;
import org.aopalliance.intercept.MethodInterceptor;
import org.aopalliance.intercept.MethodInvocation;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.kafka.listener.RecordInterceptor;
import org.springframework.kafka.listener.adapter.RecordFilterStrategy;

@Tag("full")
class SlowHandlersIT extends ConfiguredListenerFixture {
    @Test
    void aStopEndsAfterTheRunningHandlerAndKeepsWhatIsDone() {
        send(0, "ann", "ben", "cem", "dan");
        var end = new Semaphore(1);

        application(_ -> end.acquireUninterruptibly()).run(context -> {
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

    @Test
    void aRecordThatTheContainersInterceptorSkipsCommitsNoEarlierOne() throws Exception {
        send(0, "bad", "skipped", "ann");

        application(key -> assertThat(key).isNotEqualTo("bad"), "backoff.delay=1d")
                .run(context -> {
                    desk(context)
                            .setBatchInterceptor((records, _) ->
                                    records.records(first).getFirst().offset() == 1 ? null : records);
                    desk(context).start();
                    awaitThat(() -> handled.contains("ann"));
                    desk(context).stop();
                });

        assertThat(calls).containsExactly("bad", "ann");
        assertThat(committed()).isZero();
    }

    @Test
    void aKafkaTransactionManagerOnTheContainerIsRefused() {
        application(_ -> {}).run(context -> {
            desk(context).getContainerProperties().setKafkaAwareTransactionManager(kafkaTransactions());

            assertThatThrownBy(desk(context)::start).hasMessageContaining("remove the transaction manager");
        });
    }

    @Test
    void anAdviceChainOnTheContainerIsRefused() {
        application(_ -> {}).run(context -> {
            desk(context).getContainerProperties().setAdviceChain((MethodInterceptor) MethodInvocation::proceed);

            assertThatThrownBy(desk(context)::start).hasMessageContaining("use a RecordInterceptor");
        });
    }

    @Test
    void aCallbackThatThrowsACheckedExceptionEndsNoWorker() {
        send(0, "ann", "bob");

        application(_ -> AfterCommit.run(() -> throwUndeclared(new IOException("no mail"))))
                .run(context -> {
                    desk(context).start();
                    awaitThat(() -> committed() == 2);
                });

        assertThat(calls).containsExactly("ann", "bob");
    }

    /// Throws a checked exception without declaring it, as Kotlin and Lombok do.
    @SuppressWarnings("unchecked")
    private static <E extends Exception> void throwUndeclared(Exception failure) throws E {
        throw (E) failure;
    }

    @Test
    void aHandlerThatCallsTheConsumerWaitsForNoPoll() {
        send(0, Collections.nCopies(300, "ann").toArray(String[]::new));
        var waitsNs = new CopyOnWriteArrayList<Long>();
        RecordInterceptor<Object, Object> tracing = (record, consumer) -> {
            var startNs = System.nanoTime();
            assertThat(consumer.groupMetadata().groupId()).isEqualTo(name);
            waitsNs.add(System.nanoTime() - startNs);
            return record;
        };

        application(_ -> {}).withBean(RecordInterceptor.class, () -> tracing).run(context -> {
            desk(context).start();
            awaitThat(() -> handled.size() == 300);
        });

        var medianNs = waitsNs.stream().sorted().toList().get(150);
        assertThat(Duration.ofNanos(medianNs)).isLessThan(Duration.ofMillis(20));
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

        application(_ -> {}).run(context -> {
            desk(context).start();
            awaitThat(() -> handled.contains("dan"));
        });

        assertThat(calls).containsExactly("ann", "ben", "cem", "dan");
    }
}
