package io.highwater.listeners.readmodel;

import io.highwater.contracts.MessageType;
import io.highwater.listeners.TestApplication;
import io.highwater.outbox.Outbox;
import io.highwater.outbox.consume.ReadModels;
import io.highwater.outbox.consume.ResetHandler;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import java.util.function.IntConsumer;
import javax.sql.DataSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.SpringApplication;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.kafka.annotation.KafkaListener;

/// A read model whose digests differ if any entry of an account is lost, doubled or out of order. It announces each
/// entry through the outbox. It runs in a test, or as a process that a test can kill.
class Accounts {
    static final String TABLES = """
        CREATE TABLE IF NOT EXISTS account (model text, name text, digest bigint, PRIMARY KEY (model, name));
        CREATE TABLE IF NOT EXISTS account_reset (model text)\
        """;

    private final JdbcClient jdbc;
    private final Outbox outbox;
    private final String model;

    /// Runs for each entry, and with 0 at the end of a reset.
    volatile IntConsumer hook = _ -> {};

    @MessageType("Entry.v1")
    record Entry(String account, int number) {}

    @Autowired
    Accounts(DataSource database, Outbox outbox, @Value("${name}") String model) {
        this.jdbc = JdbcClient.create(database);
        this.outbox = outbox;
        this.model = model;
        jdbc.sql(TABLES).update();
    }

    static long digest(long before, int number) {
        return (before * 31 + number) % 1_000_000_007;
    }

    @KafkaListener(id = "accounts", groupId = "${name}", topics = "${name}")
    void on(List<Entry> entries) {
        for (var entry : entries) {
            hook.accept(entry.number());
            jdbc.sql("""
                        INSERT INTO account VALUES (?, ?, ?) ON CONFLICT (model, name)
                        DO UPDATE SET digest = (account.digest * 31 + excluded.digest) % 1000000007\
                        """).params(model, entry.account(), entry.number()).update();
            outbox.append(model + "-announced", String.valueOf(entry.number()), entry);
        }
    }

    @ResetHandler
    void clear() {
        jdbc.sql("DELETE FROM account WHERE model = ?").param(model).update();
        jdbc.sql("INSERT INTO account_reset VALUES (?)").param(model).update();
        hook.accept(0);
    }

    /// Runs an instance. Once a replay has begun, it takes 5 ms for each entry.
    public static void main(String[] arguments) {
        var context = SpringApplication.run(new Class<?>[] {TestApplication.class, Accounts.class}, arguments);
        var models = context.getBean(ReadModels.class);
        var accounts = context.getBean(Accounts.class);
        accounts.hook = _ -> {
            if (models.status(accounts.model).generation() > 0) {
                LockSupport.parkNanos(5_000_000);
            }
        };
    }
}
