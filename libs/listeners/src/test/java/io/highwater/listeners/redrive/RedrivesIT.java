package io.highwater.listeners.redrive;

import static org.assertj.core.api.Assertions.assertThat;

import io.highwater.contracts.MessageType;
import io.highwater.kafka.deadletter.DeadLetter;
import io.highwater.kafka.deadletter.DeadLetterHeaders;
import io.highwater.kafka.deadletter.Plan;
import io.highwater.kafka.deadletter.Selection.Action;
import io.highwater.listeners.internal.redrive.DeadLetterCleanup;
import io.highwater.listeners.internal.retry.DeliveryFailures;
import io.highwater.listeners.mapping.RecordsFixture;
import io.highwater.outbox.consume.EveryDelivery;
import io.highwater.outbox.housekeeping.CleanupJob;
import io.highwater.testing.TestBroker;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.kafka.listener.CommonErrorHandler;
import org.springframework.messaging.handler.annotation.Payload;

@Tag("full")
class RedrivesIT extends RecordsFixture {

    private static final String[] TYPE = {"ce_type", "Address.v1", "ce_source", "/desk"};

    @AutoClose
    private final TestOperator operator = new TestOperator(TestBroker.bootstrapServers(), name);

    @MessageType("Address.v1")
    record Address(String street) {}

    /// Refuses the streets that begin with `bad`, until it is mended.
    abstract static class Mendable extends Listener {
        private volatile boolean isMended;

        void mend() {
            isMended = true;
        }

        void check(String street) {
            if (!isMended && street.startsWith("bad")) {
                throw new IllegalStateException("not stored", new IllegalArgumentException("no such street"));
            }
        }
    }

    static class Addresses extends Mendable {
        private final List<String> seen = new CopyOnWriteArrayList<>();

        @KafkaListener(topics = TOPIC)
        void on(@Payload(required = false) Address address, ConsumerRecord<?, ?> record) {
            var street = address == null ? "erased" : address.street();
            check(street);
            var headers = Stream.of(record.headers().toArray())
                    .map(header -> header.key())
                    .toList();
            seen.add("%s@%s %s".formatted(record.topic(), record.offset(), headers));
            note(street);
        }
    }

    /// Has no inbox, which would hide a second delivery.
    static class Billing {
        private final AtomicInteger calls = new AtomicInteger();

        @KafkaListener(topics = TOPIC, groupId = TOPIC + "-billing")
        @EveryDelivery
        void on(Address unused) {
            calls.incrementAndGet();
        }
    }

    static class Untyped extends Mendable {
        private final List<String> seen = new CopyOnWriteArrayList<>();

        @KafkaListener(topics = TOPIC, properties = "auto.offset.reset=earliest", concurrency = "2")
        void on(String json, ConsumerRecord<String, String> record) {
            check(json.substring("{\"street\": \"".length()));
            seen.add(record.topic() + " " + record.key());
        }
    }

    static class DeadLettersOfUntyped {
        @Bean
        CommonErrorHandler errorHandler(DeliveryFailures failures, KafkaTemplate<?, ?> template) {
            return failures.untypedErrorHandler(template);
        }
    }

    @Test
    void onlyTheFailedGroupGetsEachRecordOnceThoughARedriveIsKilledAndTwoRunAtOnce() {
        List.of("ann", "bob", "cyd").forEach(key -> sendAddress(key, "bad " + key));

        application(Addresses.class, Billing.class)
                .withPropertyValues("spring.application.name=clinic", "highwater.listener.attempts=2")
                .run(context -> {
                    var letter = new DeadLetter(deadLetters(3).getFirst());
                    assertThat(letter.failedBy())
                            .isEqualTo(
                                    "group %s, application clinic, listener Addresses.on(Address, ConsumerRecord), attempts 2",
                                    name);
                    assertThat(letter.cause()).isEqualTo("not stored; no such street");
                    assertThat(letter.rootCause()).isEqualTo("java.lang.IllegalArgumentException: no such street");
                    context.getBean(Addresses.class).mend();

                    var redrive = startRedrive();
                    try {
                        awaitEffects("bad ann");
                    } finally {
                        redrive.destroyForcibly().waitFor();
                    }
                    var plans = List.of(operator.plan(Action.REDRIVE, ""), operator.plan(Action.REDRIVE, ""));
                    operator.carryOut(plans.getFirst());
                    awaitThat(() -> assertThat(operator.waiting()).isEmpty());
                    operator.carryOut(plans.getLast());

                    awaitEffects("bad ann", "bad bob", "bad cyd");
                    assertThat(operator.waiting()).isEmpty();
                    assertThat(context.getBean(Addresses.class).seen.getLast())
                            .isEqualTo(name + "@2 [ce_id, ce_type, ce_source, highwater_redrives]");
                    assertThat(context.getBean(Billing.class).calls).hasValue(3);
                    assertThat(readByAPlainConsumer(name)).containsExactly("ann", "bob", "cyd");
                });
    }

    @Test
    void theResendsOfACommandShareItsDeadLetterAcrossARestartAndDoNotOvertakeIt() {
        var saga = UUID.randomUUID().toString();
        sendCommand(saga, "1");
        sendCommand(saga, "1");
        sendAddress("ann", "first");
        application(Addresses.class).run(_ -> awaitEffects("first"));
        var plan = operator.plan(Action.REDRIVE, "");

        sendCommand(saga, "1");
        sendAddress("ann", "second");
        application(Addresses.class).run(context -> {
            awaitEffects("first", "second");
            assertThat(readByAPlainConsumer(name + "-dlt")).containsExactly(saga);
            context.getBean(Addresses.class).mend();

            operator.carryOut(plan);

            awaitEffects("first", "second", "bad 1");
            awaitThat(() -> assertThat(operator.waiting()).isEmpty());
        });
    }

    @Test
    void anotherCommandOrAResendAfterADiscardGetsADeadLetterOfItsOwn() {
        var saga = UUID.randomUUID().toString();
        sendCommand(saga, "1");
        sendCommand(saga, "2");
        sendCommand(saga, "1");
        sendAddress("ann", "last");

        application(Addresses.class).run(_ -> {
            awaitEffects("last");
            deadLetters(2);
            operator.carryOut(operator.plan(Action.DISCARD, ""));

            sendCommand(saga, "1");

            awaitThat(() -> assertThat(operator.waiting()).hasSize(1));
        });
    }

    private void sendCommand(String saga, String id) {
        var headers = Stream.concat(Stream.of("ce_id", name + id), Stream.of(TYPE));
        send(saga, "{'street': 'bad %s'}".formatted(id), headers.toArray(String[]::new));
    }

    @Test
    void anOvertakenRecordIsLeftOutUnlessTheOperatorAsksForIt() {
        sendAddress("ann", "bad ann");
        sendAddress("bob", "bad bob 1");
        sendAddress("bob", "bad bob 2");
        sendAddress("cyd", "bad cyd");
        sendAddress("ann", null);

        application(Addresses.class).run(context -> {
            deadLetters(4);
            awaitEffects("erased");
            context.getBean(Addresses.class).mend();
            var plan = operator.plan(Action.REDRIVE, "");
            assertThat(plan.items()).map(Plan.Item::isTaken).containsExactly(false, true, true, true);
            sendAddress("cyd", "after the dry run");

            operator.carryOut(plan);

            awaitThat(() -> assertThat(operator.waiting())
                    .map(Plan.Item::remark)
                    .containsExactly(
                            "", "last redrive: left out, because a later record of its key has arrived since"));
            awaitEffects("erased", "after the dry run", "bad bob 1", "bad bob 2");
            operator.redrive();
            awaitEffects("erased", "after the dry run", "bad bob 1", "bad bob 2", "bad ann", "bad cyd");
        });
    }

    @Test
    void aRecordThatFailsAgainIsStillOneDeadLetterAndARedriveOutlastsARestart() throws Exception {
        sendAddress("ann", "bad ann");
        application(Addresses.class).run(_ -> {
            deadLetters(1);
            operator.redrive();
            awaitThat(() -> assertThat(operator.waiting())
                    .map(Plan.Item::remark)
                    .containsExactly("last redrive: failed again"));
        });

        operator.redrive();

        application(Addresses.class).withInitializer(RedrivesIT::mendAtOnce).run(context -> {
            awaitEffects("bad ann");
            awaitThat(() -> assertThat(operator.waiting()).isEmpty());
            context.getBean(CleanupJob.class).run();
            assertThat(readByAPlainConsumer(name + "-dlt")).isEmpty();
        });
    }

    @Test
    void theInboxRemembersARecordWhoseDeadLetterWaits() throws Exception {
        sendAddress("ann", "bad ann");
        application(Addresses.class).run(_ -> deadLetters(1));
        admin.alterConsumerGroupOffsets(name, Map.of(new TopicPartition(name, 0), new OffsetAndMetadata(0)))
                .all()
                .get();

        application(Addresses.class).withInitializer(RedrivesIT::mendAtOnce).run(context -> {
            awaitEffects("bad ann");
            JdbcClient.create(context.getBean(DataSource.class))
                    .sql("UPDATE inbox_message SET received_at = now() - interval '1 year' WHERE consumer = ?")
                    .param(name)
                    .update();
            context.getBean(CleanupJob.class).run();

            operator.redrive();

            awaitThat(() -> assertThat(operator.waiting()).isEmpty());
            awaitEffects("bad ann");
        });
    }

    @Test
    void aLaterDeadLetterThatWasReadAgainAndTookEffectOvertakesToo() throws Exception {
        sendAddress("ann", "bad old");
        sendAddress("ann", "bad new");
        application(Addresses.class).run(_ -> deadLetters(2));
        admin.alterConsumerGroupOffsets(name, Map.of(new TopicPartition(name, 0), new OffsetAndMetadata(1)))
                .all()
                .get();

        application(Addresses.class).withInitializer(RedrivesIT::mendAtOnce).run(_ -> {
            awaitEffects("bad new");

            operator.carryOut(operator.plan(Action.REDRIVE, ""));

            awaitThat(() -> assertThat(operator.waiting())
                    .map(Plan.Item::remark)
                    .containsExactly("last redrive: left out, because a later record of its key has arrived since"));
            awaitEffects("bad new");
        });
    }

    @Test
    void aDeadLetterThatNamesNoGroupGoesToTheOneThatTheOperatorNames() {
        sendAddress("ann", "bad ann");

        application(Addresses.class, Billing.class).run(context -> {
            var letter = deadLetters(1).getFirst();
            operator.carryOut(operator.plan(Action.DISCARD, ""));
            Stream.of(letter.headers().toArray())
                    .map(header -> header.key())
                    .filter(key -> key.startsWith("highwater_dlt")
                            || key.equals(DeadLetterHeaders.GROUP)
                            || key.equals(DeadLetterHeaders.ATTEMPTS))
                    .forEach(letter.headers()::remove);
            send(new ProducerRecord<>(letter.topic(), 0, letter.key(), letter.value(), letter.headers()));
            context.getBean(Addresses.class).mend();
            awaitThat(() -> assertThat(operator.plan(Action.REDRIVE, "").items())
                    .map(Plan.Item::remark)
                    .containsExactly(
                            "it names no group, and its topic is read by [%s, %s-billing]".formatted(name, name)));

            operator.carryOut(operator.plan(Action.REDRIVE, name));

            awaitEffects("bad ann");
            assertThat(context.getBean(Billing.class).calls).hasValue(1);
        });
    }

    @Test
    void anUntypedListenerWithAnIdleConsumerGetsItsDeadLetterToo() {
        sendAddress("ann", "bad ann");

        application(Untyped.class, DeadLettersOfUntyped.class)
                .withPropertyValues("highwater.listener.attempts=2")
                .run(context -> {
                    assertThat(new DeadLetter(deadLetters(1).getFirst()).failedBy())
                            .isEqualTo(
                                    "group %s, application application, listener RedrivesIT$Untyped.on, attempts 2",
                                    name);
                    var listener = context.getBean(Untyped.class);
                    listener.mend();

                    operator.redrive();

                    awaitThat(() -> assertThat(operator.waiting()).isEmpty());
                    sendAddress("bob", "good");
                    awaitThat(() -> assertThat(listener.seen).containsExactly(name + " ann", name + " bob"));
                });
    }

    @Test
    void anOversizedRecordIsRedrivenFromItsOwnTopic() throws Exception {
        var small = new NewTopic(name + "-dlt", 1, (short) 1).configs(Map.of("max.message.bytes", "5000"));
        admin.createTopics(List.of(small)).all().get();
        var street = "bad " + "x".repeat(10_000);
        sendAddress("ann", street);

        application(Addresses.class).run(context -> {
            assertThat(deadLetters(1).getFirst().value()).isNull();
            context.getBean(Addresses.class).mend();
            context.getBean(CleanupJob.class).run();
            assertThat(context.getBean(DeadLetterCleanup.class).mayForgetIds()).isTrue();

            operator.redrive();

            awaitEffects(street);
        });
    }

    @Test
    void theRootCauseOfAPayloadHasThePathOfItsField() {
        send("ann", "{'street': {}}", "ce_id", "1", "ce_type", "Address.v1");

        application(Addresses.class)
                .run(_ -> assertThat(new DeadLetter(deadLetters(1).getFirst()).rootCause())
                        .startsWith("tools.jackson.databind.exc.MismatchedInputException: Address.v1.street"));
    }

    private static void mendAtOnce(ConfigurableApplicationContext context) {
        context.getBeanFactory().addBeanPostProcessor(new BeanPostProcessor() {
            @Override
            public Object postProcessBeforeInitialization(Object bean, String beanName) {
                if (bean instanceof Mendable listener) {
                    listener.mend();
                }
                return bean;
            }
        });
    }

    private void sendAddress(String key, String street) {
        var headers = Stream.concat(Stream.of("ce_id", UUID.randomUUID().toString()), Stream.of(TYPE));
        send(key, street == null ? null : "{'street': '%s'}".formatted(street), headers.toArray(String[]::new));
    }

    private Process startRedrive() throws IOException {
        return new ProcessBuilder(
                        ProcessHandle.current().info().command().orElseThrow(),
                        "-XX:TieredStopAtLevel=1",
                        "-cp",
                        System.getProperty("java.class.path"),
                        TestOperator.class.getName(),
                        TestBroker.bootstrapServers(),
                        name)
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .start();
    }

    /// Returns the keys of all records.
    private static List<String> readByAPlainConsumer(String topic) {
        try (var consumer = new KafkaConsumer<>(CLIENT, new StringDeserializer(), new StringDeserializer())) {
            var partition = new TopicPartition(topic, 0);
            consumer.assign(List.of(partition));
            consumer.seekToBeginning(List.of(partition));
            var end = consumer.endOffsets(List.of(partition)).get(partition);
            var keys = new ArrayList<String>();
            while (consumer.position(partition) < end) {
                consumer.poll(Duration.ofSeconds(1)).forEach(record -> keys.add(record.key()));
            }
            return keys;
        }
    }
}
