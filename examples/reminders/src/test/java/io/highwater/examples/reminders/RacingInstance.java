package io.highwater.examples.reminders;

import io.highwater.examples.reminders.Appointments.ReminderWithdrawn;
import io.highwater.outbox.Outbox;
import io.highwater.outbox.OutboxMessage;
import io.highwater.outbox.Schedule;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.stream.IntStream;
import org.springframework.boot.SpringApplication;
import org.springframework.context.ApplicationContext;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.transaction.support.TransactionTemplate;

/// An application instance in a separate process. It sends due messages while it cancels and replaces messages near the
/// head of the queue. Each result is recorded in the table `answer`, in the transaction of its call.
final class RacingInstance {
    private static final int THREADS = 3;
    private static final int CHANGES_PER_THREAD = 300;

    private final Outbox outbox;
    private final JdbcClient jdbc;
    private final TransactionTemplate transactions;

    private RacingInstance(ApplicationContext context) {
        outbox = context.getBean(Outbox.class);
        jdbc = context.getBean(JdbcClient.class);
        transactions = context.getBean(TransactionTemplate.class);
    }

    /// @param number the instance's random seed, and its `application_name` in PostgreSQL
    static Process start(int number, String jdbcUrl, String user) throws IOException {
        return new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-XX:+UseSerialGC",
                        "-XX:TieredStopAtLevel=1",
                        "-Xmx128m",
                        "-cp",
                        System.getProperty("java.class.path"),
                        RacingInstance.class.getName(),
                        String.valueOf(number),
                        "--spring.datasource.url=" + jdbcUrl,
                        "--spring.datasource.username=" + user,
                        "--spring.datasource.password=" + user,
                        "--spring.datasource.hikari.data-source-properties.ApplicationName=" + number,
                        "--highwater.outbox.scheduling.batch-size=200")
                .redirectErrorStream(true)
                .redirectOutput(
                        Path.of("target", "instance-%s.log".formatted(number)).toFile())
                .start();
    }

    static void main(String[] arguments) throws IOException {
        var number = Integer.parseInt(arguments[0]);
        var instance = new RacingInstance(SpringApplication.run(RemindersApplication.class, arguments));
        instance.jdbc
                .sql("INSERT INTO instance VALUES (?, false)")
                .param(number)
                .update();
        instance.race(number);
        instance.jdbc
                .sql("UPDATE instance SET is_done = true WHERE number = ?")
                .param(number)
                .update();
        // Standard input is closed when the test's JVM exits.
        System.in.readAllBytes();
    }

    private void race(int seed) {
        jdbc.sql("SELECT pg_advisory_xact_lock_shared(0)").query().listOfRows();
        try (var threads = Executors.newFixedThreadPool(THREADS)) {
            IntStream.range(0, THREADS)
                    .mapToObj(thread -> new Random(seed * 100L + thread))
                    .map(random -> CompletableFuture.runAsync(() -> changeMany(random), threads))
                    .toList()
                    .forEach(CompletableFuture::join);
        }
    }

    private void changeMany(Random random) {
        for (var i = 0; i < CHANGES_PER_THREAD; i++) {
            transactions.executeWithoutResult(_ -> change(random));
        }
    }

    /// Cancels or replaces a random message. Each message is named after its row id.
    private void change(Random random) {
        var head = jdbc.sql(
                        "SELECT row_id FROM outbox_scheduled_message WHERE state = 'WAITING' ORDER BY due_at LIMIT 1")
                .query(Integer.class)
                .optional()
                .orElse(TwoInstancesIT.MESSAGES);
        var name = String.valueOf(Math.clamp(head + random.nextLong(-100, 400), 1, TwoInstancesIT.MESSAGES));
        if (random.nextBoolean()) {
            jdbc.sql("INSERT INTO answer (name, previous) VALUES (?, ?)")
                    .params(name, outbox.cancel(name).name())
                    .update();
        } else {
            var replacement = outbox.append(
                    OutboxMessage.of("reminders", name, new ReminderWithdrawn(name)),
                    Schedule.after(Duration.ofMillis(random.nextLong(50))).withName(name));
            jdbc.sql("INSERT INTO answer (name, previous, new_id) VALUES (?, ?, ?)")
                    .params(name, replacement.previous().name(), replacement.id())
                    .update();
        }
    }
}
