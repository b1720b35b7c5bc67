package io.highwater.listeners.readmodel;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.highwater.listeners.internal.readmodel.ReadModelsEndpoint;
import io.highwater.listeners.redrive.TestOperator;
import io.highwater.outbox.consume.ReadModelStatus;
import io.highwater.outbox.consume.ReadModelStatus.State;
import io.highwater.outbox.consume.ReadModels;
import io.highwater.outbox.consume.ReplayRefusedException;
import io.highwater.testing.TestBroker;
import io.highwater.testing.TestDatabase;
import java.io.File;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.common.config.ConfigResource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.boot.health.contributor.Status;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.util.Assert;

@Tag("full")
@ExtendWith(OutputCaptureExtension.class)
class ReplayIT extends AccountsFixture {
    @Test
    void aReplayRebuildsTheModelAndSendsOnlyWhatWasNotSentBefore() throws Exception {
        usePartitions(3);
        sendEntries(150);

        application(Accounts.class).run(context -> {
            var models = context.getBean(ReadModels.class);
            awaitWholeTable();
            listener(context).stop();
            expireInbox(context);
            listener(context).start();
            sendEntries(70);
            awaitWholeTable();
            listener(context).stop();
            sendEntries(40);

            var begun = models.replay(name, REQUEST);

            assertThat(table()).isEmpty();
            assertThat(begun.summary()).isEqualTo("has read 0 of 260 offsets (0%)");
            assertThat(models.hasCaughtUp(name)).isFalse();
            listener(context).start();
            awaitCaughtUp(context);
            assertThat(table()).isEqualTo(tableOf(_ -> true));
            assertEachAnnouncedOnce();
            assertThat(models.status(name).replays()).singleElement().satisfies(replay -> {
                assertThat(replay.operator()).isEqualTo("olga");
                assertThat(replay.reason()).isEqualTo("a new column");
                assertThat(replay.finishedAt()).isAfter(replay.startedAt());
            });
        });
    }

    @Test
    void aReplayWaitsForTheRunningHandlerAndReplacesRetriesAndDeadLetters() throws Exception {
        application(Accounts.class)
                .withPropertyValues(
                        "highwater.listener.attempts=2",
                        "highwater.listener.backoff.delay=1h",
                        "highwater.listener.backoff.max-delay=1h",
                        "highwater.listener.not-retryable-exceptions=java.lang.IllegalStateException")
                .run(context -> {
                    var accounts = context.getBean(Accounts.class);
                    accounts.hook = failing(1, 2, 3);
                    sendEntries(4);
                    deadLetters(3);
                    awaitTableOf(number -> number == 4);
                    listener(context).stop();
                    expireInbox(context);
                    listener(context).start();
                    var entered = new CompletableFuture<>();
                    var released = new CompletableFuture<>();
                    accounts.hook = failing(3).andThen(number -> {
                        Assert.isTrue(number != 5 || released.isDone(), "retried in an hour");
                        if (number == 6 && entered.complete(true)) {
                            released.join();
                        }
                    });
                    sendEntries(2);
                    entered.get(30, TimeUnit.SECONDS);
                    deleteBefore(1);

                    var replay = CompletableFuture.runAsync(
                            () -> context.getBean(ReadModels.class).replay(name, ACCEPTING));
                    awaitThat(() -> assertThat(waitingLocks()).isPositive());
                    released.complete(true);
                    replay.get(30, TimeUnit.SECONDS);

                    awaitCaughtUp(context);
                    assertThat(table()).isEqualTo(tableOf(number -> number != 1 && number != 3));
                    try (var operator = new TestOperator(TestBroker.bootstrapServers(), name)) {
                        assertThat(operator.waiting())
                                .as("the last copy of 1, and 3 anew")
                                .hasSize(2);
                        accounts.hook = failing();
                        operator.redrive();
                    }
                    awaitWholeTable();
                    assertEachAnnouncedOnce();
                });
    }

    @Test
    void anOldMessageThatFailsInAReplayIsNotAnnouncedAgainByTheNextOrByARedrive() {
        sendEntries(3);

        application(Accounts.class).run(context -> {
            var accounts = context.getBean(Accounts.class);
            awaitWholeTable();
            listener(context).stop();
            expireInbox(context);
            listener(context).start();
            for (var hook : List.of(failing(1, 2), failing(2))) {
                accounts.hook = hook;
                context.getBean(ReadModels.class).replay(name, REQUEST);
                awaitCaughtUp(context);
            }
            accounts.hook = failing();
            try (var operator = new TestOperator(TestBroker.bootstrapServers(), name)) {
                assertThat(operator.waiting()).hasSize(1);
                operator.redrive();
            }

            awaitWholeTable();
            assertEachAnnouncedOnce();
        });
    }

    private int waitingLocks() {
        return jdbc.sql("SELECT count(*) FROM pg_locks WHERE locktype = 'advisory' AND NOT granted")
                .query(Integer.class)
                .single();
    }

    @Test
    void aNewModelOnACutTopicReadsNothingUntilThatIsAccepted(CapturedOutput log) throws Exception {
        sendEntries(20);
        deleteBefore(7);

        application(Accounts.class)
                .withPropertyValues("spring.kafka.consumer.auto-offset-reset=latest")
                .run(context -> {
                    var models = context.getBean(ReadModels.class);
                    var loss = "the topic %s has lost its beginning: its first 7 offsets are deleted".formatted(name);
                    awaitThat(() -> assertThat(health(context).toString())
                            .contains("WAITING", loss, "--accept-missing-records"));
                    assertThat(log).contains("the new read model %s reads nothing, because %s".formatted(name, loss));
                    assertThat(models.status(name).state()).isEqualTo(State.NEEDS_OPERATOR);
                    assertThatThrownBy(() -> models.replay(name, REQUEST))
                            .isInstanceOf(ReplayRefusedException.class)
                            .hasMessageContaining(loss);
                    assertThat(table()).isEmpty();

                    var accepted = models.replay(name, ACCEPTING);

                    assertThat(accepted.replays().getFirst().missingRecords()).isEqualTo(loss);
                    awaitTableOf(number -> number > 7);
                    awaitThat(() -> assertThat(health(context).getStatus()).isEqualTo(Status.UP));
                });
    }

    @Test
    void aRefusedOrFailedReplayChangesNothingAndACompactedTopicIsWhole() throws Exception {
        sendEntries(20);

        application(Accounts.class).run(context -> {
            var models = context.getBean(ReadModels.class);
            var endpoint = context.getBean(ReadModelsEndpoint.class);
            awaitWholeTable();
            deleteBefore(2);
            setCleanupPolicy("compact,delete");
            assertThat(endpoint.replay(null, name, "olga", "", null, null).getStatus())
                    .isEqualTo(409);
            assertThat(endpoint.replay(null, name, " ", "", true, null).getStatus())
                    .isEqualTo(400);
            assertThat(endpoint.replay(null, name, "olga", "", true, 7).getStatus())
                    .isEqualTo(409);
            assertThatThrownBy(() -> models.replay("mailer", ACCEPTING))
                    .isInstanceOf(ReplayRefusedException.class)
                    .hasMessageContainingAll("mailer", "@ResetHandler", "send mail or take money");
            context.getBean(Accounts.class).hook = failing(0);
            assertThatThrownBy(() -> models.replay(name, ACCEPTING)).hasMessage("not now");
            sendEntries(1);
            awaitWholeTable();

            context.getBean(Accounts.class).hook = failing();
            setCleanupPolicy("compact");
            for (var repetition = 0; repetition < 2; repetition++) {
                assertThat(endpoint.replay(() -> "olga", name, "mallory", "", null, 0)
                                .getStatus())
                        .isEqualTo(202);
            }

            awaitTableOf(number -> number > 2);
            assertThat(resets()).isOne();
            assertThat(models.status(name).replays())
                    .extracting(ReadModelStatus.Replay::operator)
                    .containsExactly("olga");
        });
    }

    private void setCleanupPolicy(String policy) throws Exception {
        var topic = new ConfigResource(ConfigResource.Type.TOPIC, name);
        var change = new AlterConfigOp(new ConfigEntry("cleanup.policy", policy), AlterConfigOp.OpType.SET);
        admin.incrementalAlterConfigs(Map.of(topic, List.of(change))).all().get();
        awaitThat(() -> assertThat(admin.describeConfigs(List.of(topic))
                        .all()
                        .get()
                        .get(topic)
                        .get("cleanup.policy")
                        .value())
                .isEqualTo(policy));
    }

    @Test
    void twoInstancesReplayUnderNewWritesThoughOneIsKilledMidway() throws Exception {
        usePartitions(4);
        var session = "spring.kafka.consumer.properties.session.timeout.ms=6000";
        var heartbeat = "spring.kafka.consumer.properties.heartbeat.interval.ms=300";

        application(Accounts.class).withPropertyValues(session, heartbeat).run(context -> {
            var models = context.getBean(ReadModels.class);
            var other = startInstance(session, heartbeat);
            try {
                sendEntries(4_000);
                awaitWholeTable();
                awaitThat(() ->
                        assertThat(listener(context).getAssignedPartitions()).hasSize(2));

                models.replay(name, REQUEST);
                awaitThat(() -> {
                    sendEntries(3);
                    assertThat(progressByPartition()).allMatch(offset -> offset > 0);
                });
            } finally {
                other.destroyForcibly().waitFor();
            }

            var midway = models.status(name);
            assertThat(midway.state()).isEqualTo(State.BUILDING);
            assertThat(midway.timeLeft()).isPositive();
            assertThat(health(context).toString()).contains("the read model %s, which has read".formatted(name));
            awaitThat(() -> {
                sendEntries(1);
                assertThat(models.hasCaughtUp(name)).isTrue();
            });
            awaitWholeTable();
            assertEachAnnouncedOnce();
            assertThat(resets()).isOne();
        });
    }

    private List<Long> progressByPartition() {
        return jdbc.sql("SELECT next_offset FROM inbox_progress WHERE consumer = ?")
                .param(name)
                .query(Long.class)
                .list();
    }

    private Process startInstance(String... settings) throws IOException {
        var command = new ArrayList<>(List.of(
                ProcessHandle.current().info().command().orElseThrow(),
                "-XX:TieredStopAtLevel=1",
                "-cp",
                System.getProperty("java.class.path"),
                Accounts.class.getName(),
                "--name=" + name,
                "--spring.main.web-application-type=none",
                "--spring.datasource.url=" + TestDatabase.jdbcUrl("foreign"),
                "--spring.datasource.username=foreign",
                "--spring.datasource.password=foreign",
                "--spring.kafka.bootstrap-servers=" + TestBroker.bootstrapServers()));
        Stream.of(settings).map("--"::concat).forEach(command::add);
        return new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(new File("target/replay-instance.log"))
                .start();
    }
}
