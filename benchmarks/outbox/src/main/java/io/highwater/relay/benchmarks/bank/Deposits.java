package io.highwater.relay.benchmarks.bank;

import java.util.Collections;
import java.util.Random;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import org.springframework.boot.CommandLineRunner;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;
import org.springframework.transaction.support.TransactionTemplate;
import tools.jackson.databind.json.JsonMapper;

/// Reads a [Load] as JSON from each line of standard input, runs it, and prints `done`.
@Component
class Deposits implements CommandLineRunner {
    private static final int WRITERS = 8;
    private static final int ACCOUNTS = 1_000;
    private static final String REFERENCE = "0123456789".repeat(23);
    private static final String DEPOSIT = """
        INSERT INTO account VALUES (?, ?)
        ON CONFLICT (id) DO UPDATE SET version = account.version + excluded.version RETURNING version
        """;

    private final JdbcClient jdbc;
    private final TransactionTemplate transactions;
    private final Consumer<Deposited> outbox;
    private final Random random = new Random(1);

    Deposits(JdbcClient jdbc, TransactionTemplate transactions, Consumer<Deposited> outbox) {
        this.jdbc = jdbc;
        this.transactions = transactions;
        this.outbox = outbox;
    }

    @Override
    public void run(String... arguments) throws InterruptedException, ExecutionException {
        try (var writers = Executors.newFixedThreadPool(WRITERS)) {
            for (String line = IO.readln(); line != null; line = IO.readln()) {
                var writer = Executors.callable(writer(JsonMapper.shared().readValue(line, Load.class)));
                for (var result : writers.invokeAll(Collections.nCopies(WRITERS, writer))) {
                    result.get();
                }
                IO.println("done");
            }
        }
    }

    private Runnable writer(Load load) {
        var nextNs = new AtomicLong(System.nanoTime());
        long endNs = nextNs.get() + TimeUnit.SECONDS.toNanos(load.seconds());
        long periodNs = load.perSecond() == 0 ? 0 : TimeUnit.SECONDS.toNanos(1) / load.perSecond();
        return () -> {
            while (System.nanoTime() - endNs < 0) {
                LockSupport.parkNanos(nextNs.getAndAdd(periodNs) - System.nanoTime());
                transactions.executeWithoutResult(_ -> deposit(random.nextInt(ACCOUNTS), load.events()));
            }
        };
    }

    private void deposit(int account, int times) {
        int last = jdbc.sql(DEPOSIT)
                .params(account, times)
                .query((row, _) -> row.getInt(1))
                .single();
        for (int version = last - times + 1; version <= last; version++) {
            outbox.accept(new Deposited(account, version, System.nanoTime(), REFERENCE));
        }
    }
}
