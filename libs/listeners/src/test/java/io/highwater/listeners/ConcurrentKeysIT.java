package io.highwater.listeners;

import static org.assertj.core.api.Assertions.assertThat;

import io.highwater.outbox.consume.PreparesBatches;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.io.UncheckedIOException;
import java.net.ConnectException;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.dao.OptimisticLockingFailureException;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.kafka.config.ContainerPostProcessor;
import org.springframework.kafka.config.KafkaListenerEndpointRegistry;
import org.springframework.kafka.event.ListenerContainerIdleEvent;
import org.springframework.kafka.listener.AbstractMessageListenerContainer;
import org.springframework.kafka.listener.DefaultErrorHandler;
import org.springframework.kafka.listener.KafkaListenerErrorHandler;
import org.springframework.kafka.support.KafkaHeaders;
import org.springframework.messaging.handler.annotation.Header;
import org.springframework.util.Assert;

@Tag("full")
class ConcurrentKeysIT extends ConfiguredListenerFixture {
    /// Keys whose handlers block while they are in this set.
    private final Set<String> blocked = ConcurrentHashMap.newKeySet();

    @Autowired
    private JdbcTemplate jdbc;

    private ApplicationContextRunner fourKeys(Consumer<String> handler, String... settings) {
        return application(handler, settings)
                .withPropertyValues("highwater.listener.overrides.desk.concurrent-keys=4")
                .withBean(SimpleMeterRegistry.class);
    }

    private void block(String key) {
        if (blocked.contains(key)) {
            awaitThat(() -> !blocked.contains(key));
        }
    }

    private static double gauge(ApplicationContext context, String name) {
        return context.getBean(MeterRegistry.class)
                .get("highwater.consumer." + name)
                .gauge()
                .value();
    }

    private static String health(ApplicationContext context) {
        return context.getBean(ListenersHealthIndicator.class).health().toString();
    }

    @Test
    void aSlowKeyKeepsTheOffsetAndDelaysNoOther() {
        blocked.add("slow");
        send(0, "ann", "slow", "slow", "bob");
        var idleEvents = new AtomicInteger();

        fourKeys(this::block).run(context -> {
            context.getSourceApplicationContext(ConfigurableApplicationContext.class)
                    .addApplicationListener(event -> {
                        if (event instanceof ListenerContainerIdleEvent && !calls.isEmpty()) {
                            idleEvents.incrementAndGet();
                        }
                    });
            desk(context).start();
            awaitThat(() -> committed() == 1);
            send(0, "cat");
            awaitThat(() -> handled.size() == 3 && gauge(context, "running.keys") == 1);

            assertThat(calls).containsExactlyInAnyOrder("ann", "slow", "bob", "cat");
            assertThat(gauge(context, "lag")).isGreaterThanOrEqualTo(2);
            assertThat(gauge(context, "waiting")).isZero();
            assertThat(committed()).isEqualTo(1);
            assertThat(idleEvents).hasValue(0);
            blocked.clear();
            awaitThat(() -> committed() == 5 && idleEvents.get() > 0);
        });
    }

    @Test
    void aStopWaitsForTheRunningKeysAndCommitsThemAndStartsNoOther() {
        var keys = List.of("a", "b", "c", "d", "e", "f");
        blocked.addAll(keys);
        send(0, keys.toArray(String[]::new));
        var stopped = new AtomicBoolean();

        fourKeys(this::block).run(context -> {
            desk(context).start();
            awaitThat(() -> calls.size() == 4);
            desk(context).stop(() -> stopped.set(true));
            blocked.clear();
            awaitThat(stopped::get);

            assertThat(handled).containsExactlyInAnyOrder("a", "b", "c", "d");
            awaitThat(() -> committed() == 4);
        });
    }

    @Test
    void aHotKeyFillsOnlyTheBufferWhichIsNoFailure() {
        blocked.add("hot");
        send(0, Collections.nCopies(500, "hot").toArray(String[]::new));

        fourKeys(this::block, "retry-buffer=20KB")
                .withPropertyValues("spring.kafka.consumer.max-poll-records=10")
                .run(context -> {
                    desk(context).start();
                    awaitThat(() -> calls.contains("hot"));
                    send(1, "ann");
                    awaitThat(() -> handled.contains("ann"));
                    var fetched = desk(context).metrics().values().stream()
                            .flatMap(client -> client.entrySet().stream())
                            .filter(metric -> metric.getKey().name().equals("records-lag"))
                            .filter(metric -> "0".equals(metric.getKey().tags().get("partition")))
                            .map(metric -> 500 - (Double) metric.getValue().metricValue());

                    assertThat(fetched).singleElement().matches(count -> count <= 41);
                    assertThat(health(context)).startsWith("UP");
                    blocked.clear();
                    awaitThat(() -> handled.size() == 501);
                });
    }

    @Test
    void aDeadlockUsesUpNoAttempt() {
        jdbc.execute("DROP TABLE IF EXISTS shelf; CREATE TABLE shelf AS SELECT unnest('{ann,bob}'::text[]) AS owner");
        send(0, "ann", "bob");
        var haveTheirOwnRow = ConcurrentHashMap.<String>newKeySet();

        fourKeys(
                        key -> {
                            if (!haveTheirOwnRow.contains(key)) {
                                jdbc.queryForList("SELECT FROM shelf WHERE owner = ? FOR UPDATE", key);
                                haveTheirOwnRow.add(key);
                                awaitThat(() -> haveTheirOwnRow.size() == 2);
                                jdbc.queryForList("SELECT FROM shelf FOR UPDATE");
                            } else if (calls.size() < 6) {
                                throw new OptimisticLockingFailureException("changed meanwhile");
                            }
                        },
                        "attempts=1")
                .run(context -> {
                    desk(context).start();
                    awaitThat(() -> handled.size() == 2);
                });

        assertThat(calls).hasSize(6);
    }

    @Test
    void anOutageOfOneKeyShowsInHealthAndUsesUpNoAttempt() {
        send(0, "ann", "bob");
        var isDown = new AtomicBoolean(true);

        fourKeys(
                        key -> {
                            if (key.equals("ann") && isDown.get()) {
                                throw new UncheckedIOException(new ConnectException("the calendar is down"));
                            }
                        },
                        "attempts=1",
                        "outage-exceptions=java.io.IOException")
                .run(context -> {
                    desk(context).start();
                    awaitThat(() -> Collections.frequency(calls, "ann") > 2 && handled.contains("bob"));
                    assertThat(health(context)).contains("WAITING", "the calendar is down");
                    isDown.set(false);
                    awaitThat(() -> handled.contains("ann") && health(context).startsWith("UP"));
                });
    }

    @Test
    void aHandlerIsAbortedAtItsTimeout() {
        send(0, "ann");

        fourKeys(_ -> jdbc.queryForList("SELECT pg_sleep(?)", calls.size() == 1 ? 600 : 0), "handler-timeout=1s")
                .run(context -> {
                    desk(context).start();
                    awaitThat(() -> handled.contains("ann"));
                });

        assertThat(calls).hasSizeGreaterThan(1);
    }

    @Test
    void anErrorStopsTheContainerWhoseSlowKeyThenKeepsNoPartition() {
        blocked.add("slow");
        send(0, "slow", "ann");

        fourKeys(key -> {
                    block(key);
                    if (key.equals("ann") && Collections.frequency(calls, key) == 1) {
                        throw new NoClassDefFoundError("Calendar");
                    }
                })
                .run(context -> {
                    desk(context).getContainerProperties().setShutdownTimeout(100);
                    desk(context).start();
                    awaitThat(() -> !calls.isEmpty() && !desk(context).isInExpectedState());
                    desk(context).stop();
                    desk(context).start();
                    send(1, "bob");
                    awaitThat(() -> handled.containsAll(List.of("ann", "bob")));
                    blocked.clear();
                    awaitThat(() -> committed() == 2);
                });

        assertThat(handled).containsExactlyInAnyOrder("slow", "ann", "bob");
    }

    record Counter(AtomicInteger calls) {
        @KafkaListener(id = "counter", groupId = "${name}-counter", topics = "${name}", errorHandler = "discard")
        void on(Note note) {
            if (calls.incrementAndGet() == 1) {
                throw new OptimisticLockingFailureException("changed by another key");
            }
        }
    }

    @Test
    void aConflictDoesNotReachAnErrorHandlerThatWouldDiscardTheMessage() {
        send(0, "ann");
        var counter = new Counter(new AtomicInteger());

        application(_ -> {}, "concurrent-keys=2")
                .withBean(Counter.class, () -> counter)
                .withBean("discard", KafkaListenerErrorHandler.class, () -> (_, _) -> "discarded")
                .run(_ -> awaitThat(() -> counter.calls().get() == 2));
    }

    static final class Archive implements PreparesBatches {
        private final List<List<Object>> prepared = new CopyOnWriteArrayList<>();
        private final List<String> seen = new CopyOnWriteArrayList<>();

        @Override
        public void prepare(List<Object> messages) {
            prepared.add(messages);
        }

        @KafkaListener(id = "archive", groupId = "${name}-archive", topics = "${name}", autoStartup = "false")
        void on(
                Note note,
                @Header(KafkaHeaders.GROUP_ID) String group,
                @Header(KafkaHeaders.DELIVERY_ATTEMPT) int attempt,
                org.apache.kafka.clients.consumer.Consumer<?, ?> consumer) {
            Assert.state(!note.key().equals("bob") || attempt == 2, "not yet");
            seen.add("%s %s %s"
                    .formatted(note.key(), group, consumer.assignment().size()));
        }
    }

    @Test
    void aWorkerPreparesTheMessagesOfOneKeyAndKnowsGroupAttemptAndConsumer() {
        send(0, "ann", "bob", "ann");

        application(_ -> {}, "concurrent-keys=2").withBean(Archive.class).run(context -> {
            var archive = context.getBean(Archive.class);
            context.getBean(KafkaListenerEndpointRegistry.class)
                    .getListenerContainer("archive")
                    .start();
            awaitThat(() -> archive.seen.size() == 3);

            assertThat(archive.prepared).containsExactly(List.of(new Note("ann"), new Note("ann")));
            assertThat(archive.seen).containsOnly("ann " + name + "-archive 2", "bob " + name + "-archive 2");
        });
    }

    @Test
    void aPausedContainerStartsNoKey() {
        var keys = IntStream.range(0, 8).mapToObj(number -> "key-" + number).toList();
        blocked.addAll(keys);
        send(0, keys.toArray(String[]::new));

        fourKeys(this::block).run(context -> {
            desk(context).start();
            awaitThat(() -> calls.size() == 4);
            desk(context).pause();
            awaitThat(desk(context)::isContainerPaused);
            blocked.clear();
            awaitThat(() -> committed() == 4);

            assertThat(calls).hasSize(4);
            desk(context).resume();
            awaitThat(() -> handled.size() == 8);
        });
    }

    static final class Untyped {
        @KafkaListener(id = "raw", groupId = "${name}-raw", topics = "${name}", autoStartup = "false")
        void on(String text) {}
    }

    @Test
    @ExtendWith(OutputCaptureExtension.class)
    void theStartWarnsOfASmallPoolAndOfAnUntypedListener(CapturedOutput log) {
        var application =
                application(_ -> {}).withConfiguration(AutoConfigurations.of(DataSourceAutoConfiguration.class));

        application
                .withPropertyValues("highwater.listener.concurrent-keys=2")
                .run(_ -> assertThat(log).doesNotContain("concurrent-keys"));
        application
                .withPropertyValues("highwater.listener.concurrent-keys=32", "highwater.listener.concurrency=2")
                .withBean(Untyped.class)
                .run(_ ->
                        assertThat(log).contains("pool is too small", "can use 64 connections", "is not used for raw"));
    }

    static final class OwnErrors {
        @KafkaListener(id = "own", groupId = "${name}-own", topics = "${name}", containerPostProcessor = "ownErrors")
        void on(Note note) {}
    }

    @Test
    void anErrorHandlerOfTheApplicationIsRefused() {
        ContainerPostProcessor<Object, Object, AbstractMessageListenerContainer<Object, Object>> ownErrors =
                container -> container.setCommonErrorHandler(new DefaultErrorHandler());

        application(_ -> {})
                .withBean("ownErrors", ContainerPostProcessor.class, () -> ownErrors)
                .withBean("listener", OwnErrors.class)
                .run(context -> assertThat(context)
                        .getFailure()
                        .hasStackTraceContaining("The typed listener own has its own retries"));
    }
}
