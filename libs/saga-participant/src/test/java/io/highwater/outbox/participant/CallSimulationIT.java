package io.highwater.outbox.participant;

import static org.assertj.core.api.Assertions.assertThat;

import com.zaxxer.hikari.HikariDataSource;
import io.highwater.contracts.MessageType;
import io.highwater.listeners.internal.retry.NackException;
import io.highwater.outbox.AfterCommit;
import io.highwater.outbox.OutboxMessage;
import io.highwater.outbox.internal.schema.SagaStepTable;
import io.highwater.outbox.internal.schema.Schemas;
import io.highwater.outbox.internal.schema.TableSettings;
import io.highwater.outbox.internal.schema.Tables;
import io.highwater.outbox.internal.tenant.CurrentTenant;
import io.highwater.testing.TestDatabase;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.UUID;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.datasource.DelegatingDataSource;

/// Charges a card for each seed, while instances are killed or frozen and the compensation overtakes. The database is
/// real. All else runs on one thread, so `-Dsim.seed=` replays a saga.
@Tag("full")
class CallSimulationIT {
    private static final int SAGAS = 300;
    private static final Tables TABLES =
            new TableSettings("cards", "", new TableSettings.Names("", "", "", "", "")).resolve(CurrentTenant.NONE);

    sealed interface Reply {}

    @MessageType("Charged.v1")
    record Charged(String charge) implements Reply {}

    @MessageType("Refunded.v1")
    record Refunded() implements Reply {}

    private enum Fault {
        NONE,
        KILLED_BEFORE_THE_CALL,
        KILLED_WITH_THE_REQUEST_ON_ITS_WAY,
        KILLED_AFTER_THE_CALL,
        KILLED_WHILE_STORING,
        ANSWER_LOST,
        OVERTAKEN_WHILE_RUNNING,
        OVERTAKEN_WHILE_FROZEN
    }

    @AutoClose
    private final HikariDataSource database = new HikariDataSource();

    private final JdbcClient jdbc = JdbcClient.create(database);
    private final Set<Fault> faults = EnumSet.noneOf(Fault.class);
    private final Set<Class<?>> outcomes = new HashSet<>();

    @Test
    void chargesMinusRefundsEqualTheCompletedSagas() {
        database.setJdbcUrl(TestDatabase.jdbcUrl("sagas"));
        database.setUsername("sagas");
        database.setPassword("sagas");
        database.setMaximumPoolSize(1); // A call that held a connection would block whatever happens during it.
        database.setConnectionInitSql("SET synchronous_commit = off");
        new Schemas(database, TABLES, "").migrate(SagaStepTable.SCHEMA);
        var replay = Long.getLong("sim.seed");

        for (long seed = 0; seed < (replay == null ? SAGAS : 1); seed++) {
            var saga = new Saga(Objects.requireNonNullElse(replay, seed));
            saga.run();

            assertThat(saga.charges.size() - saga.refunds.size())
                    .as("charges minus refunds with the seed %s", saga.seed)
                    .isEqualTo(saga.isCancelled ? 0 : 1);
        }

        if (replay == null) {
            assertThat(faults).containsExactlyInAnyOrder(Fault.values());
            assertThat(outcomes).containsExactlyInAnyOrder(StepOutcome.class.getPermittedSubclasses());
        }
    }

    /// One saga with its provider, which acts once for each idempotency key.
    private final class Saga {
        final long seed;
        final Set<String> charges = new HashSet<>();
        final Set<String> refunds = new HashSet<>();
        boolean isCancelled;

        private final UUID id = UUID.randomUUID();
        private final SplittableRandom random;
        private final List<Object> replies = new ArrayList<>();
        private final List<Runnable> requestsOnTheirWay = new ArrayList<>();

        Saga(long seed) {
            this.seed = seed;
            this.random = new SplittableRandom(seed);
        }

        void run() {
            while (replies.stream().noneMatch(isCancelled ? Refunded.class::isInstance : Charged.class::isInstance)) {
                switch (random.nextInt(8)) {
                    case 0, 1 -> expireLeases();
                    case 2 -> compensate();
                    default -> {
                        if (isCancelled && random.nextBoolean()) {
                            compensate();
                        } else {
                            charge();
                        }
                    }
                }
            }
            charge(); // As after a redrive.
            requestsOnTheirWay.forEach(Runnable::run);
        }

        private void charge() {
            var instance = new Instance();
            var fault = nextFault(EnumSet.allOf(Fault.class));
            instance.run(() -> instance.steps.call(
                    "replies",
                    id,
                    "charge",
                    Reply.class,
                    key -> {
                        overtake(fault);
                        call(instance, fault, () -> charges.add(key));
                        return key;
                    },
                    key -> instance.storing(fault, new Charged(key))));
        }

        private void overtake(Fault fault) {
            if (fault == Fault.OVERTAKEN_WHILE_RUNNING) {
                var before = List.copyOf(replies);
                compensate();
                assertThat(replies)
                        .as("replies during a call with the seed %s", seed)
                        .isEqualTo(before);
            } else if (fault == Fault.OVERTAKEN_WHILE_FROZEN) {
                expireLeases();
                compensate();
            }
        }

        private void compensate() {
            isCancelled = true;
            var instance = new Instance();
            var fault = nextFault(EnumSet.range(Fault.NONE, Fault.ANSWER_LOST));
            instance.run(() -> instance.steps.compensateCall(
                    "replies",
                    id,
                    "charge",
                    Reply.class,
                    (outcome, key) -> {
                        outcomes.add(outcome.getClass());
                        call(instance, fault, () -> refund(outcome, key));
                        return key;
                    },
                    _ -> instance.storing(fault, new Refunded())));
        }

        private void refund(StepOutcome<Reply> outcome, String key) {
            if (outcome instanceof StepOutcome.Unknown<Reply>(var chargeKey)) {
                charges.add(chargeKey);
            }
            if (!(outcome instanceof StepOutcome.NeverTried)) {
                refunds.add(key);
            }
        }

        private void call(Instance instance, Fault fault, Runnable request) {
            faults.add(fault);
            switch (fault) {
                case KILLED_BEFORE_THE_CALL -> throw instance.kill();
                case KILLED_WITH_THE_REQUEST_ON_ITS_WAY -> {
                    requestsOnTheirWay.add(request);
                    throw instance.kill();
                }
                default -> request.run();
            }
            if (fault == Fault.KILLED_AFTER_THE_CALL) {
                throw instance.kill();
            }
            if (fault == Fault.ANSWER_LOST) {
                throw new Interrupted();
            }
        }

        private Fault nextFault(Set<Fault> among) {
            return random.nextInt(4) == 0 ? Fault.NONE : List.copyOf(among).get(random.nextInt(among.size()));
        }

        private void expireLeases() {
            jdbc.sql(TABLES.in("UPDATE saga_step SET running_until = '-infinity' WHERE saga_id = ?"))
                    .param(id)
                    .update();
        }

        /// A process of the participant. Once it is killed, nothing of it reaches the database.
        private final class Instance extends DelegatingDataSource {
            private final ParticipantInstance library = new ParticipantInstance(this, TABLES, this::append);
            private final SagaSteps steps = library.steps;
            private boolean isKilled;

            Instance() {
                super(database);
            }

            void run(Runnable handler) {
                try (var _ = library.calls) {
                    handler.run();
                } catch (Interrupted | NackException _) {
                    // The command comes again.
                }
            }

            Reply storing(Fault fault, Reply reply) {
                if (fault == Fault.KILLED_WHILE_STORING) {
                    throw kill();
                }
                return reply;
            }

            Interrupted kill() {
                isKilled = true;
                return new Interrupted();
            }

            @Override
            public Connection getConnection() throws SQLException {
                if (isKilled) {
                    throw new SQLException("killed");
                }
                return super.getConnection();
            }

            private UUID append(OutboxMessage message) {
                AfterCommit.run(() -> replies.add(message.payload()));
                return Objects.requireNonNull(message.id());
            }
        }
    }

    @SuppressWarnings("serial")
    private static final class Interrupted extends RuntimeException {}
}
