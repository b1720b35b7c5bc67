package io.highwater.listeners.readmodel;

import static org.assertj.core.api.Assertions.assertThat;

import io.highwater.listeners.redrive.TestOperator;
import io.highwater.outbox.Inbox;
import io.highwater.outbox.Outbox;
import io.highwater.outbox.consume.ReadModels;
import io.highwater.testing.TestBroker;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import javax.sql.DataSource;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.core.io.ClassPathResource;
import org.springframework.kafka.annotation.KafkaListener;

@Tag("full")
@ExtendWith(OutputCaptureExtension.class)
class ResetOffsetsIT extends AccountsFixture {
    /// Has the effects of [Accounts], without being a read model.
    static class Bookings {
        final Accounts accounts;

        Bookings(DataSource database, Outbox outbox, @Value("${name}") String model) {
            accounts = new Accounts(database, outbox, model);
        }

        @KafkaListener(id = "accounts", groupId = TOPIC, topics = TOPIC)
        void on(Accounts.Entry entry) {
            accounts.on(List.of(entry));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"earliest", "none"})
    void recordsWhoseInboxRowsHaveExpiredAreSkippedAndTheLogSaysSoOnce(String policy, CapturedOutput log)
            throws Exception {
        resetOffsets(0);

        application(Bookings.class)
                .withBean(SimpleMeterRegistry.class)
                .withPropertyValues("spring.kafka.consumer.auto-offset-reset=" + policy)
                .run(context -> {
                    context.getBean(Bookings.class).accounts.hook = failing(30);
                    sendEntries(30);
                    deadLetters(1);
                    listener(context).stop();
                    expireInbox(context);
                    context.getBean(Bookings.class).accounts.hook = failing();
                    resetOffsets(0);
                    sendEntries(5);

                    listener(context).start();

                    awaitTableOf(number -> number != 30);
                    assertThat(context.getBean(MeterRegistry.class)
                                    .get("highwater.consumer.skipped")
                                    .counter()
                                    .count())
                            .isEqualTo(30);
                    assertThat(log.getAll()).containsOnlyOnce("./highwater replay " + name);
                    try (var operator = new TestOperator(TestBroker.bootstrapServers(), name)) {
                        operator.redrive();
                    }
                    awaitWholeTable();
                });
    }

    @Test
    void aGroupThatBeganAtTheEndCanReadEachPartOfTheHistoryOnce() {
        sendEntries(4);

        application(Bookings.class)
                .withPropertyValues("spring.kafka.consumer.auto-offset-reset=latest")
                .run(context -> {
                    awaitThat(() -> assertThat(jdbc.sql("SELECT next_offset FROM inbox_position WHERE consumer = ?")
                                    .param(name)
                                    .query(Long.class)
                                    .list())
                            .containsExactly(4L));
                    sendEntries(2);
                    awaitTableOf(number -> number > 4);
                    for (var offset : List.of(2, 0, 0)) {
                        listener(context).stop();
                        expireInbox(context);
                        resetOffsets(offset);
                        sendEntries(1);
                        listener(context).start();

                        awaitTableOf(number -> number > offset);
                    }
                });
    }

    @Test
    void aNewTopicOfTheSameNameIsHandledThoughItsRecordsAreAsOld() {
        sendEntries(10);
        application(Bookings.class).run(context -> {
            awaitWholeTable();
            listener(context).stop();
            expireInbox(context);
        });

        application(Bookings.class)
                .withPropertyValues("spring.kafka.listener.auto-startup=false")
                .run(context -> {
                    admin.deleteTopics(List.of(name)).all().get();
                    awaitThat(() -> assertThat(admin.createTopics(List.of(new NewTopic(name, 1, (short) 1)))
                                    .all())
                            .succeedsWithin(Duration.ofSeconds(10)));
                    newProducer();
                    sendEntries(15);

                    listener(context).start();

                    awaitWholeTable();
                });
    }

    @Test
    void whatTheInboxOfAnEarlierReleaseHasForgottenIsSkippedToo() throws Exception {
        var schema = name.replace('-', '_');
        var scripts = Inbox.SCHEMA.scripts().subList(0, 3).stream().map(ClassPathResource::new);
        jdbc.sql("CREATE SCHEMA " + schema).update();
        for (var script : scripts.toList()) {
            jdbc.sql("SET search_path = %s; %s".formatted(schema, script.getContentAsString(StandardCharsets.UTF_8)))
                    .update();
        }
        jdbc.sql("INSERT INTO %s.inbox_position VALUES (?, ?, 0, 8, now())".formatted(schema))
                .params(name, name)
                .update();
        sendEntries(10);

        application(Accounts.class)
                .withPropertyValues("highwater.schema.name=" + schema)
                .run(context -> {
                    awaitTableOf(number -> number > 8);
                    assertThat(context.getBean(ReadModels.class).hasCaughtUp(name))
                            .isTrue();

                    context.getBean(ReadModels.class).replay(name, REQUEST);

                    awaitWholeTable();
                });
    }

    @Test
    void aNewGroupSaysWhereItBegins(CapturedOutput log) throws Exception {
        sendEntries(5);
        deleteBefore(3);

        application(Bookings.class)
                .run(_ -> awaitThat(() -> assertThat(log)
                        .contains("the new group %1$s begins at %1$s-0@3, because the records before that were deleted"
                                .formatted(name))));
    }

    private void resetOffsets(long offset) {
        var offsets = Map.of(new TopicPartition(name, 0), new OffsetAndMetadata(offset));
        awaitThat(
                () -> assertThat(admin.alterConsumerGroupOffsets(name, offsets).all())
                        .succeedsWithin(Duration.ofSeconds(10)));
    }
}
